package io.genericark.aws.calls;

import static io.genericark.api.KitException.Kind.BROKEN;
import static io.genericark.api.KitException.Kind.DENIED;
import static io.genericark.api.KitException.Kind.INDETERMINATE;
import static io.genericark.api.KitException.Kind.TRANSIENT;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.AwsCall.Effect;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Translates errors from AWS and from the network into {@link KitException}s: what the runtime may do next, and a message for
 * the operator. Pure.
 *
 * <p>A refusal (4xx with a known code, throttling) means that nothing was changed. A lost reply or a server error leaves the
 * outcome of a write unknown: INDETERMINATE; a read is simply repeated: TRANSIENT. A code that is not in the table is judged by
 * its HTTP status.
 */
public final class AwsErrors {

    private record Entry(Kind kind, String why, String next) {
        /** The rows of the table for these codes. */
        Stream<Map.Entry<String, Entry>> of(String... codes) {
            return Stream.of(codes).map(code -> Map.entry(code, this));
        }
    }

    /** Stands for the error code of a 401, whose body the JDK's HTTP client discards. EC2 sends 401 only for bad credentials. */
    private static final String BODILESS_AUTH_FAILURE = "HTTP 401";

    /** The code with which EC2 says that it could not use the key of a volume, whatever the reason. */
    public static final String KEY_REFUSED = "CustomerKeyHasBeenRevoked";

    private static final String AUTH_FAILURE = "AuthFailure";
    /** What EC2 means by AuthFailure with status 400, for example for the Elastic IP of a load balancer. */
    private static final Entry NOT_YOURS =
            new Entry(DENIED, "this account may not use a resource that %s names", "correct the resource's parameters");

    /** Policies that deny what the role's own allows. AWS names them only in its message. */
    private static final Pattern OTHER_POLICY =
            Pattern.compile("(service control|resource control|VPC endpoint|session) policy|permissions boundary");

    private static final String NO_STEP = "";

    /** The advice for a failure that passes by itself, while an action retries; see {@link #withoutRetry}. */
    public static final String RETRY = "nothing; it is retried automatically";

    /** The usual reason why a node gets no answer: its only way out was the address that moves. */
    private static final String OWN_WAY =
            "give this node its own way to AWS, which does not depend on the service's address"
                    + " (a VPC interface endpoint with private DNS, or another public address)";

    private static final Set<String> THROTTLED = Set.of(
            "RequestLimitExceeded",
            "Throttling",
            "ThrottlingException",
            "ThrottledException",
            "TooManyRequestsException",
            "SlowDown",
            "EC2ThrottledException",
            "RequestThrottled",
            "RequestThrottledException",
            "PriorRequestNotComplete");
    private static final Set<String> UNAUTHORIZED =
            Set.of("UnauthorizedOperation", "AccessDenied", "AccessDeniedException", "Client.UnauthorizedOperation");

    private static final Set<String> BAD_CREDENTIALS = Set.of(
            AUTH_FAILURE,
            BODILESS_AUTH_FAILURE,
            "ExpiredToken",
            "ExpiredTokenException",
            "InvalidClientTokenId",
            "UnrecognizedClientException",
            "SignatureDoesNotMatch",
            "RequestExpired",
            "RequestTimeTooSkewed");

    private static final Map<String, Entry> TABLE = table();

    private AwsErrors() {}

    /** Translates the error of a failed call. */
    public static KitException translate(AwsCall call, SdkException error) {
        for (Throwable at = error; at != null; at = at.getCause()) {
            if (at instanceof RoleNotAssumed unsent) {
                return unsent.toFailure(call);
            }
            if (at instanceof CredentialsNotLoaded unsent) {
                return unsent.toFailure(call);
            }
            if (at instanceof ProxiedHttpClient.ProxyFailure proxy) {
                String why = proxy.getMessage() + " (" + root(error) + ")";
                String next = "check that proxy, and HTTPS_PROXY and NO_PROXY of this node";
                return isUnreachable(error)
                        ? failure(call, TRANSIENT, why, next, error)
                        : unanswered(call, why, next, error);
            }
        }
        if (WrongTime.isReasonFor(error)) {
            return failure(
                    call,
                    TRANSIENT,
                    "this node's clock is wrong, so " + call.region() + " refused " + call.action(),
                    "set the clock, and run a time service such as chrony; until then calls are repeated with the"
                            + " right time",
                    error);
        }
        if (error instanceof AwsServiceException answered) {
            return answered(call, answered);
        }
        if (isUnreachable(error)) {
            return failure(
                    call,
                    TRANSIENT,
                    "the endpoint in " + call.region() + " cannot be reached (" + root(error) + ")",
                    OWN_WAY + "; otherwise check network, endpoint and the AWS Health Dashboard",
                    error);
        }
        if (error instanceof ApiCallTimeoutException && call.effect() == Effect.READ) {
            return failure(
                    call,
                    TRANSIENT,
                    "no answer from " + call.region() + " within the time of the action",
                    "raise the resource's policy check-timeout for a check, or restore-timeout for a restore; if no call is ever answered, check this node's way to AWS",
                    error);
        }
        return unanswered(
                call,
                "no answer from " + call.region() + " (" + root(error) + ")",
                "nothing if it passes; otherwise " + OWN_WAY,
                error);
    }

    private static boolean isUnreachable(SdkException error) {
        return isAnyOf(
                error,
                ConnectException.class,
                UnknownHostException.class,
                NoRouteToHostException.class,
                SSLHandshakeException.class);
    }

    /** Whether AWS has answered with one of these error codes. */
    public static boolean hasCode(KitException failure, Set<String> codes) {
        return failure.getCause() instanceof AwsServiceException error && codes.contains(codeOf(error));
    }

    /** Whether AWS has denied a call, and blames no other policy than that of the caller's role. */
    public static boolean isMissingFromRole(KitException failure) {
        return failure.getCause() instanceof AwsServiceException error
                && UNAUTHORIZED.contains(codeOf(error))
                && !OTHER_POLICY.matcher(messageOf(error)).find();
    }

    /** Whether AWS has objected to what a request says, and neither to its caller nor to the moment. */
    static boolean objectsToContent(KitException failure) {
        return failure.getCause() instanceof AwsServiceException error
                && error.statusCode() == 400
                && (failure.kind() == BROKEN || codeOf(error).matches("Invalid(Input|Parameter.*)"));
    }

    static boolean rejectsCredentials(AwsServiceException error) {
        return BAD_CREDENTIALS.contains(codeOf(error)) && !isAboutResource(error);
    }

    private static boolean isAboutResource(AwsServiceException error) {
        return codeOf(error).equals(AUTH_FAILURE) && error.statusCode() == 400;
    }

    /** Whether a call was abandoned at its time limit. */
    public static boolean isTimeout(KitException failure) {
        return isAnyOf(
                failure, ApiCallTimeoutException.class, ApiCallAttemptTimeoutException.class, TimeoutException.class);
    }

    /** The failure as an action reports it that gives up: without the promise of a retry. */
    public static KitException withoutRetry(KitException failure) {
        return failure.next().equals(RETRY)
                ? new KitException(
                        failure.kind(),
                        failure.what(),
                        failure.why(),
                        "check the AWS Health Dashboard and what else in this account calls that API, then try again",
                        failure.getCause())
                : failure;
    }

    /** Whether a failure is only throttling, which passes by itself. */
    public static boolean isThrottled(KitException failure) {
        return failure.getCause() instanceof AwsServiceException error && isThrottled(error);
    }

    static boolean isThrottled(AwsServiceException error) {
        return THROTTLED.contains(codeOf(error)) || reportsThrottling(error);
    }

    private static boolean reportsThrottling(AwsServiceException error) {
        return error.isThrottlingException() || error.statusCode() == 429;
    }

    private static KitException answered(AwsCall call, AwsServiceException error) {
        String code = codeOf(error);
        Entry entry = isAboutResource(error) ? NOT_YOURS : TABLE.get(code);
        Matcher policy = OTHER_POLICY.matcher(messageOf(error));
        if (entry != null && policy.find()) {
            entry = new Entry(entry.kind(), "a " + policy.group() + " denies %s", "allow %s in that " + policy.group());
        }
        Optional<String> keys = KeySource.of(error);
        if (entry != null && keys.isPresent()) {
            entry = new Entry(
                    entry.kind(),
                    entry.why(),
                    "renew the keys in " + keys.get() + ", or remove them so that the instance profile applies;"
                            + " if they are valid, check the clock of this node and the parameter region");
        }
        if (entry != null) {
            String why = entry.why().formatted(call.action()) + " (" + code + " in " + call.region() + ": "
                    + messageOf(error) + ")";
            return failure(call, entry.kind(), why, entry.next().formatted(call.action()), error);
        }
        if (reportsThrottling(error)) {
            return failure(
                    call,
                    TRANSIENT,
                    call.action() + " is throttled in " + call.region() + " (" + code + ")",
                    RETRY,
                    error);
        }
        String said = code + " from " + call.action() + " in " + call.region() + ": " + messageOf(error);
        if (error.statusCode() >= 500) {
            return unanswered(call, said, RETRY, error);
        }
        return failure(
                call,
                code.endsWith(".NotFound") ? DENIED : BROKEN,
                said,
                "check the resource's parameters against what exists in " + call.region(),
                error);
    }

    private static KitException unanswered(AwsCall call, String why, String next, SdkException error) {
        return call.effect() == Effect.WRITE
                ? new KitException(
                        INDETERMINATE,
                        call.action() + " was sent, but its outcome is unknown (" + call.what() + "?)",
                        why,
                        isAnyOf(error, ProxiedHttpClient.ProxyFailure.class) ? next : NO_STEP,
                        error)
                : failure(call, TRANSIENT, why, next, error);
    }

    private static KitException failure(AwsCall call, Kind kind, String why, String next, SdkException error) {
        return new KitException(kind, call.what(), why, next, error);
    }

    private static String codeOf(AwsServiceException error) {
        String code =
                error.awsErrorDetails() == null ? null : error.awsErrorDetails().errorCode();
        return code == null || code.isEmpty() ? "HTTP " + error.statusCode() : code;
    }

    private static String messageOf(AwsServiceException error) {
        String message =
                error.awsErrorDetails() == null ? null : error.awsErrorDetails().errorMessage();
        // EC2 appends a long code that only sts:DecodeAuthorizationMessage can read; the cause keeps it
        return message == null
                ? "no message"
                : message.replaceFirst("\\s*Encoded authorization failure message:.*", "");
    }

    @SafeVarargs
    private static boolean isAnyOf(Throwable error, Class<? extends Throwable>... types) {
        for (Throwable at = error; at != null; at = at.getCause()) {
            for (Class<? extends Throwable> type : types) {
                if (type.isInstance(at)) {
                    return true;
                }
            }
        }
        return false;
    }

    static String root(Throwable error) {
        Throwable at = error;
        while (at.getCause() != null) {
            at = at.getCause();
        }
        @Nullable String message = at.getMessage();
        return message == null || message.isEmpty() ? at.getClass().getSimpleName() : message;
    }

    private static Map<String, Entry> table() {
        return Stream.of(
                        retried("%s is throttled").of(THROTTLED.toArray(String[]::new)),
                        denied("this node's role lacks %s", "allow %s in the role's policy")
                                .of(UNAUTHORIZED.toArray(String[]::new)),
                        denied(
                                        "AWS rejected this node's credentials for %s",
                                        "check the instance profile, the clock of this node, and the parameter region")
                                .of(BAD_CREDENTIALS.toArray(String[]::new)),
                        denied("this account cannot use %s in this region", "enable the region for this account")
                                .of("OptInRequired", "Blocked", "PendingVerification"),
                        retried("the route changed just before %s").of("RouteAlreadyExists", "InvalidRoute.NotFound"),
                        retried("the association changed just before %s")
                                .of("InvalidAssociationID.NotFound", "Resource.AlreadyAssociated"),
                        denied("%s needs an internet gateway", "attach an internet gateway to the VPC of the interface")
                                .of("Gateway.NotAttached"),
                        denied("%s failed: no such Elastic IP", "correct the parameter eip")
                                .of("InvalidAllocationID.NotFound", "InvalidAddress.NotFound"),
                        denied("%s failed: no such hosted zone", "correct the parameter zone")
                                .of("NoSuchHostedZone"),
                        denied("%s failed: no such target group", "correct the parameter target-group")
                                .of("TargetGroupNotFound"),
                        retried("the attachment of the volume is not as %s expects")
                                .of("VolumeInUse", "InvalidAttachment.NotFound"),
                        denied(
                                        "%s would exceed the volumes that this instance type can have",
                                        "detach another volume from this instance, or change its type")
                                .of("AttachmentLimitExceeded"),
                        denied(
                                        "%s would exceed the addresses that an interface of this instance type can have",
                                        "unassign another address, set the parameter eni to a further interface, or change the instance type")
                                .of("PrivateIpAddressLimitExceeded"),
                        denied(
                                        "EC2 may not use the volume's KMS key for %s",
                                        "allow kms:CreateGrant on that key for this node's role, and check that the key is enabled")
                                .of(KEY_REFUSED),
                        retried("a resource that %s needs is changing state").of("IncorrectState"),
                        denied("%s rejected a parameter", "check that the resource's parameters fit together")
                                .of("InvalidParameterValue", "InvalidParameterCombination", "InvalidInput"),
                        denied("%s would exceed a quota", "remove unused routes, or request a higher quota from AWS")
                                .of("RouteLimitExceeded", "MaxRoutesLimitExceeded"),
                        denied(
                                        "%s failed: no such route table",
                                        "nothing if it was just deleted; otherwise correct its id")
                                .of(
                                        "InvalidRouteTableID.NotFound",
                                        "InvalidRouteTableId.Malformed",
                                        "InvalidRouteTableID.Malformed"),
                        denied(
                                        "%s failed: this account cannot see the prefix list",
                                        "share the list with this account, or delete the routes that use it")
                                .of("InvalidPrefixListID.NotFound"),
                        retried("the instance is changing state, so EC2 refused %s")
                                .of("IncorrectInstanceState"),
                        denied("%s failed: no such network interface", "correct the parameters eni and region")
                                .of(
                                        "InvalidNetworkInterfaceID.NotFound",
                                        "InvalidNetworkInterfaceId.Malformed",
                                        "InvalidNetworkInterfaceID.Malformed"),
                        denied("%s failed: no such VPC", "correct the parameter vpc")
                                .of("InvalidVpcID.NotFound", "InvalidVpcId.Malformed", "InvalidVpcID.Malformed"))
                .flatMap(rows -> rows)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Entry denied(String why, String next) {
        return new Entry(DENIED, why, next);
    }

    private static Entry retried(String why) {
        return new Entry(TRANSIENT, why, RETRY);
    }
}
