package io.genericark.store.aws;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.http.Http;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The metadata service of this EC2 instance, version 2 only: a token first, then values with it. Blocks for some seconds at most. */
public final class InstanceMetadata {
    private static final Duration WITHIN = Duration.ofSeconds(1);
    private static final String ROLES = "iam/security-credentials/";

    private final AwsEnvironment environment;

    public InstanceMetadata(AwsEnvironment environment) {
        this.environment = environment;
    }

    /** The address that the variables of the AWS SDKs name, or else the fixed one. */
    URI endpoint() throws AwsAccessException {
        boolean byIpv6 = environment
                .variable("AWS_EC2_METADATA_SERVICE_ENDPOINT_MODE")
                .filter("IPv6"::equalsIgnoreCase)
                .isPresent();
        return environment
                .url("AWS_EC2_METADATA_SERVICE_ENDPOINT")
                .orElse(URI.create(byIpv6 ? "http://[fd00:ec2::254]" : "http://169.254.169.254"));
    }

    Credentials credentials() throws AwsAccessException, InterruptedException {
        String token = token();
        String role = value(token, ROLES)
                .flatMap(names -> names.lines().findFirst())
                .orElseThrow(() -> AwsAccessException.noCredentials(
                        Message.of("this instance has no IAM role"),
                        Message.of("attach an instance profile whose role may read and write the object")));
        String json = value(token, ROLES + role)
                .orElseThrow(() -> AwsAccessException.noCredentials(
                        Message.of("the metadata service has no keys for the role {}", role),
                        Message.of("attach the instance profile again")));
        return CredentialsJson.read(json, "the role " + role + " of this instance");
    }

    String region() throws AwsAccessException, InterruptedException {
        return value(token(), "placement/region")
                .orElseThrow(() -> new AwsAccessException(problem(Message.of("it does not know the region"))));
    }

    /** The current value at a path below {@code meta-data}; empty if there is none. */
    public Optional<String> value(String path) throws AwsAccessException, InterruptedException {
        return value(token(), path);
    }

    private String token() throws AwsAccessException, InterruptedException {
        if (environment.isTrue("AWS_EC2_METADATA_DISABLED")) {
            throw AwsAccessException.noCredentials(
                    Message.of(
                            "none are configured, and AWS_EC2_METADATA_DISABLED forbids to ask the metadata service"),
                    Message.of(
                            "set AWS_PROFILE or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY for the node's service, or unset AWS_EC2_METADATA_DISABLED"));
        }
        return send("PUT", "/latest/api/token", Map.of("x-aws-ec2-metadata-token-ttl-seconds", "60"))
                .orElseThrow(() -> new AwsAccessException(problem(Message.of("it has no version 2"))));
    }

    private Optional<String> value(String token, String path) throws AwsAccessException, InterruptedException {
        return send("GET", "/latest/meta-data/" + path, Map.of("x-aws-ec2-metadata-token", token));
    }

    /** Sends a request to the metadata service and returns the answer; empty if there is no such value. */
    private Optional<String> send(String method, String path, Map<String, String> headers)
            throws AwsAccessException, InterruptedException {
        URI url = URI.create(endpoint() + path);
        try {
            Http.Answer answer = environment.http().send(Http.Request.bodiless(method, url, headers, WITHIN));
            return switch (answer.status()) {
                case 200 -> Optional.of(answer.text().strip()).filter(text -> !text.isEmpty());
                case 404 -> Optional.empty();
                default -> throw new AwsAccessException(problem(Message.of("{} answers {}", url, answer.status())));
            };
        } catch (IOException e) {
            throw new AwsAccessException(problem(Message.of("no answer from {} ({})", url, e)), e);
        }
    }

    private static Diagnostic problem(Message why) {
        return Diagnostic.error(
                Message.of("the instance metadata service cannot be used"),
                why,
                Message.of(
                        "on EC2, enable IMDSv2 for this instance (in a container with HttpPutResponseHopLimit=2); elsewhere,"
                                + " set AWS_REGION, and AWS_PROFILE or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, for the node's service"));
    }
}
