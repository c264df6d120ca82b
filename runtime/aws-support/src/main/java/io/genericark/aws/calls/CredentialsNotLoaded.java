package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkServiceException;

/** A call was not sent because this node's credentials could not be loaded. */
final class CredentialsNotLoaded extends SdkClientException {
    private static final long serialVersionUID = 1L;

    /** Whether the fetch was interrupted, timed out or throttled, so that there may well be credentials. */
    private final boolean isUnfinished;

    /** Made on the thread that has asked the sources, from the failure of each. */
    CredentialsNotLoaded(List<RuntimeException> failures) {
        super(SdkClientException.builder()
                .message(failures.stream()
                        .map(failure -> String.valueOf(failure.getMessage()))
                        .collect(Collectors.joining("; ")))
                .cause(failures.stream()
                        .filter(CredentialsNotLoaded::passes)
                        .findFirst()
                        .orElse(failures.getLast())));
        isUnfinished =
                Thread.currentThread().isInterrupted() || failures.stream().anyMatch(CredentialsNotLoaded::passes);
    }

    private static boolean passes(RuntimeException failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof InterruptedException
                        || cause instanceof InterruptedIOException
                        || cause instanceof ApiCallTimeoutException
                        || cause instanceof ApiCallAttemptTimeoutException
                        || (cause instanceof SdkServiceException answer
                                && (answer.isThrottlingException() || answer.statusCode() >= 500)));
    }

    private static Stream<Throwable> causes(Throwable failure) {
        Throwable cause = failure.getCause();
        return Stream.concat(Stream.of(failure), cause == null ? Stream.empty() : causes(cause));
    }

    /** Whether a call has failed only because a fetch of credentials did not finish. */
    static boolean isUnfinishedIn(KitException failure) {
        return causes(failure).anyMatch(cause -> cause instanceof CredentialsNotLoaded it && it.isUnfinished);
    }

    /** Translates this into the failure of the call. An instance profile that was just attached shows up only after a while. */
    KitException toFailure(AwsCall call) {
        String root = " (" + AwsErrors.root(this) + ")";
        if (isUnfinished) {
            return new KitException(
                    Kind.TRANSIENT,
                    call.what(),
                    "fetching this node's AWS credentials did not finish" + root,
                    "nothing if it passes; otherwise check that the instance metadata service answers on this node",
                    this);
        }
        return SdkSystemSetting.AWS_EC2_METADATA_DISABLED.getBooleanValueOrThrow()
                ? new KitException(
                        Kind.DENIED,
                        call.what(),
                        "this node has no AWS credentials (" + getMessage() + ")",
                        "attach an instance profile to this instance, and unset AWS_EC2_METADATA_DISABLED",
                        this)
                : new KitException(
                        Kind.TRANSIENT,
                        call.what(),
                        "no AWS credentials were found" + root,
                        "attach an instance profile to this instance, and enable its metadata service",
                        this);
    }
}
