package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import java.io.IOException;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkClientException;

/** Turns failures into preflight findings. Pure. */
public final class PreflightFindings {

    private PreflightFindings() {}

    /** A failed read: nothing else could be checked. */
    public static Finding unseen(KitException e) {
        return refused(e.what(), Severity.ERROR, e);
    }

    /**
     * A call that was refused, or whose result is unknown. Throttling says nothing about a restore, and neither does a dry run that was
     * sent and not answered, or a fetch of credentials that did not finish. If AWS cannot be reached, a restore would fail.
     *
     * @param whenRefused the severity if AWS refuses it or cannot be reached
     */
    public static Finding refused(String what, Severity whenRefused, KitException e) {
        boolean passes = e.kind() == Kind.INDETERMINATE || (e.kind() == Kind.TRANSIENT && !isUnreachable(e));
        return new Finding(passes ? Severity.UNKNOWN : whenRefused, what, e.why(), e.next());
    }

    private static boolean isUnreachable(KitException e) {
        Optional<Throwable> cause = Optional.ofNullable(e.getCause());
        return cause.filter(it -> it instanceof SdkClientException || it instanceof IOException)
                        .isPresent()
                && !CredentialsNotLoaded.isUnfinishedIn(e);
    }
}
