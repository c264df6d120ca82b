package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;

/** A call was not sent because its role could not be assumed. */
final class RoleNotAssumed extends SdkClientException {
    private static final long serialVersionUID = 1L;

    private final String role;
    private final String region;
    private final SdkException reason;

    RoleNotAssumed(Role role, String region, SdkException reason) {
        super(SdkClientException.builder().message("cannot assume role " + role).cause(reason));
        this.role = role.arn();
        this.region = region;
        this.reason = reason;
    }

    /** Translates this into the failure of the call that needs the role. The call was not sent and has changed nothing. */
    KitException toFailure(AwsCall call) {
        if (reason instanceof ApiCallTimeoutException || reason instanceof ApiCallAttemptTimeoutException) {
            return new KitException(
                    Kind.TRANSIENT,
                    call.what(),
                    "cannot assume role " + role + ": STS in " + region + " did not answer in time",
                    "nothing if it passes; otherwise check the parameter sts-endpoint, and this node's way to STS, which needs its own VPC endpoint",
                    this);
        }
        KitException refusal = AwsErrors.translate(AwsCall.read("sts:AssumeRole", region, call.what()), reason);
        return new KitException(
                refusal.kind(),
                call.what(),
                "cannot assume role " + role + ": " + refusal.why(),
                refusal.kind() == Kind.DENIED
                        ? "allow it in the policy of this node's role, and this node's role in the trust policy"
                        : refusal.next(),
                this);
    }
}
