package io.genericark.guard;

/**
 * Receives the guard's answers. Called on threads of {@link Guard}, or, {@link #onStuck} only, inside a call of it; must only pass on what
 * it receives.
 */
public interface GuardListener {
    /** The guard runs; {@code scheduling} is {@code realtime} or {@code normal}. */
    void onReady(String scheduling);

    /** A jump of the wall clock has shortened or ended the lease: the node should renew it at once. */
    void onClockJumped();

    /** The guard starts to release everything, by itself or on request; {@link #onReleaseDone} follows. */
    void onLettingGo(ReleaseReport.Cause cause);

    /**
     * The guard has released everything, by itself or on request. The node holds nothing any more and must start its resources again before
     * it acts on them: a lease that it has extended meanwhile may be armed already, but does not bring anything back.
     */
    void onReleaseDone(ReleaseReport report);

    /** The answer to {@link Guard#leaveRunning}: from now on this process may end without a release. */
    void onLeftRunning();

    /** The answer to {@link Guard#removeTag} and {@link Guard#forgetTag}. */
    void onRemoved(String tag, ReleaseOutcome outcome);

    /** The answer to {@link Guard#removeTag} for a resource that had neither processes nor release steps. */
    void onNothingFound(String tag);

    /** The guard woke this much late, which uses up release time. */
    void onLate(long millis);

    /** What is wrong, why it matters, and what the operator should do next; also the notices of an earlier guard that no node has received. */
    void onNotice(Answer.Notice notice);

    /** The guard did not {@link Guard#quit}, because of this. */
    void onStillHeld(String what);

    /** The guard does not answer or does not read: nothing enforces the lease. Called once. */
    void onStuck(String why);

    /** The guard process ended unexpectedly: nothing enforces the lease. */
    void onDied(String how);
}
