package io.genericark.core.placement;

/**
 * Keeps one wanted resource, and what needs it, out of service for a while. The rest of its hierarchy goes on running.
 *
 * @param retries of a failed resource, since it last ran for long
 * @param since the log index at which the pause began, so that a late end of an earlier one is ignored
 * @param sinceMillis when it entered its stage
 */
public record PartPause(Stage stage, int retries, long since, long sinceMillis) {

    public enum Stage {
        /** An operator has asked for a restart. The pause ends as soon as the resource has stopped. */
        RESTART,
        /** The resource has failed, and waits for its retry. */
        FAILED,
        RETRYING,
        /** It runs again, or is started with all others. Only the number of its retries still counts. */
        OVER
    }

    /** Whether the owner stops the resource, and does not start it. */
    public boolean holds() {
        return stage == Stage.RESTART || stage == Stage.FAILED;
    }

    public boolean isFailure() {
        return stage == Stage.FAILED || stage == Stage.RETRYING;
    }

    /** How long the resource stays stopped. */
    public long millis() {
        return stage == Stage.FAILED ? Placement.pauseMillis(retries) : 0;
    }

    public PartPause at(Stage next, long atMillis) {
        return new PartPause(next, retries, since, atMillis);
    }
}
