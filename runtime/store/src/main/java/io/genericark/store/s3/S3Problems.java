package io.genericark.store.s3;

import io.genericark.core.Diagnostic;
import io.genericark.store.aws.Credentials;
import io.genericark.store.aws.Partition;
import io.genericark.tls.UntrustedServerException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Why S3 does not do what it was asked for, and the next step. */
final class S3Problems {
    private static final Pattern DENIED = Pattern.compile(
            "User: (\\S+) is not authorized to perform: (\\S+)(?: on resource: \"?([^\"\\s]+)\"?)?\\s*(.*)",
            Pattern.DOTALL);

    private static final String IF_ENCRYPTION_IS_DEMANDED =
            "; if it demands an encryption header, add sse=AES256 or sse=aws:kms&kms-key=ARN to ark.store";

    private final S3Address address;
    private final InstantSource clock;

    S3Problems(S3Address address, InstantSource clock) {
        this.address = address;
        this.clock = clock;
    }

    /** The request may succeed when it is sent again. */
    Diagnostic passing(String method, S3Target target, S3Error error) {
        return problem(
                method,
                "the service answers " + error.text(),
                target.ownServer()
                        .map(server -> "none: it is tried again; if this lasts, see the log of the S3 server " + server)
                        .orElse("none: it is tried again; if this lasts, see https://health.aws.amazon.com"));
    }

    /** No answer to any attempt, not even an error. */
    Diagnostic silent(String method, Optional<S3Target> target, int attempts, Duration within) {
        return problem(
                method,
                "no answer within " + within.toMillis() + " ms to " + attempts
                        + (attempts == 1 ? " attempt" : " attempts"),
                target.flatMap(S3Target::ownServer)
                        .map(S3Problems::checkServer)
                        .orElse("check the way from this node to S3"));
    }

    private static String checkServer(String server) {
        return "check that the S3 server runs on " + server + ", and that no firewall or proxy keeps this node from it";
    }

    Diagnostic unanswered(String method, S3Target target, IOException failure) {
        Optional<UntrustedServerException> untrusted = UntrustedServerException.behind(failure);
        if (untrusted.isPresent()) {
            return problem(
                    method,
                    "TLS: " + untrusted.get().getMessage(),
                    "check the name and the dates in the server's certificate, and add its authority to this machine with"
                            + " update-ca-certificates or update-ca-trust");
        }
        if (failure instanceof SSLException) {
            return problem(
                    method, "TLS: " + failure.getMessage(), "check the endpoint and the certificates that Java trusts");
        }
        if (hasCause(failure, UnresolvedAddressException.class)) {
            return problem(
                    method,
                    "the name of the service is unknown to DNS",
                    target.ownServer()
                            .map(server -> "check the name in " + server + ", and the DNS of this node")
                            .orElse("check region and endpoint in " + address + ", and the DNS of this node"));
        }
        if (failure instanceof ConnectException || failure instanceof HttpTimeoutException) {
            return problem(
                    method,
                    "no connection (" + failure + ")",
                    target.ownServer()
                            .map(S3Problems::checkServer)
                            .orElse(
                                    "give this node a way to S3: a gateway endpoint in its VPC, a NAT gateway, or https_proxy in the"
                                            + " environment of the node's service"));
        }
        return problem(method, "the connection broke (" + failure + ")", "none: it is tried again");
    }

    private static boolean hasCause(Throwable failure, Class<? extends Throwable> kind) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (kind.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }

    /** The request will not succeed before somebody has solved the problem. */
    Diagnostic refused(String method, S3Target target, Credentials credentials, S3Error error) {
        return switch (error.code()) {
            case "PermanentRedirect",
                    "TemporaryRedirect",
                    "AuthorizationHeaderMalformed",
                    "IllegalLocationConstraintException" -> otherRegion(method, target, error);
            case "RequestTimeTooSkewed" ->
                problem(method, "the clock of this node is wrong" + skew(error), "timedatectl set-ntp true");
            case "AccessDenied" -> denied(method, target, credentials, error);
            case "NoSuchBucket" ->
                problem(
                        method,
                        "there is no bucket " + address.bucket(),
                        "create it, or correct its name in the configuration");
            case "NotImplemented" ->
                problem(
                        method,
                        target.url().getHost() + " does not support conditional writes (" + error.text() + ")",
                        target.ownServer()
                                .map(server -> "upgrade the S3 server " + server + ", or use a shared directory")
                                .orElse("use a bucket of Amazon S3, or a shared directory"));
            default ->
                error.isAboutCredentials()
                        ? problem(
                                method,
                                "the access key " + credentials + " is not accepted (" + error.text() + ")",
                                target.ownServer()
                                        .map(server ->
                                                "correct the key and its secret there, or create that key on the S3 server "
                                                        + server)
                                        .orElse(
                                                "renew that key, or remove it so that the role of the instance is used"))
                        : problem(method, "the service answers " + error.text(), "check " + address);
        };
    }

    private Diagnostic otherRegion(String method, S3Target target, S3Error error) {
        Optional<String> region = error.find("Region").filter(name -> !name.equals(target.region()));
        if (region.isPresent()) {
            return problem(
                    method,
                    "the bucket is in the region " + region.get() + ", not in " + target.region(),
                    "write " + address.withRegion(region.get()) + " into the configuration");
        }
        return problem(
                method,
                "the service answers " + error.text(),
                target.ownServer()
                        .map(server -> "add the region of the S3 server " + server
                                + " to the address of the store, as region=REGION")
                        .orElse("aws s3api get-bucket-location --bucket " + address.bucket()
                                + ", and add that region to the configuration: " + address.uri() + "?region=..."));
    }

    private String skew(S3Error error) {
        try {
            Duration late = Duration.between(
                    clock.instant(), Instant.parse(error.find("ServerTime").orElse("")));
            return ": it is " + late.abs().toMinutes() + " minutes " + (late.isNegative() ? "fast" : "slow");
        } catch (DateTimeException e) {
            return ": it differs by more than 15 minutes from that of the service";
        }
    }

    private Diagnostic denied(String method, S3Target target, Credentials credentials, S3Error error) {
        String bucket = "arn:" + Partition.of(target.region()).name() + ":s3:::" + address.bucket();
        String object = bucket + "/" + address.key();
        Matcher matcher = DENIED.matcher(error.find("Message").orElse(""));
        if (matcher.matches()) {
            String action = String.valueOf(matcher.group(2));
            String resource = Optional.ofNullable(matcher.group(3)).orElse(object);
            String reason = String.valueOf(matcher.group(4)).strip();
            return problem(
                    method,
                    matcher.group(1) + " may not use " + action + " on " + resource
                            + (reason.isEmpty() ? "" : ", " + reason),
                    reason.contains("explicit deny")
                            ? "change the policy that denies it"
                                    + (method.equals("GET") ? "" : IF_ENCRYPTION_IS_DEMANDED)
                            : "allow " + action + " on " + resource + " in the policy of that user or role");
        }
        boolean reads = method.equals("GET");
        String action = reads ? "s3:GetObject" : "s3:PutObject";
        return problem(
                method,
                credentials + " may not use " + action + " on " + object + (reads ? ", or there is no such object" : "")
                        + " (" + error.text() + ")",
                "allow " + action + " on " + object
                        + (reads
                                ? "; with s3:ListBucket on " + bucket + ", S3 also says whether there is an object"
                                : ""));
    }

    private Diagnostic problem(String method, String why, String next) {
        String what = address.uri() + (method.equals("GET") ? " cannot be read" : " cannot be written");
        return Diagnostic.error(what, why, next);
    }
}
