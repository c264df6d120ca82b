package io.genericark.guard;

/**
 * One release of everything.
 *
 * @param number which order it answers; 0 when the guard acted by itself
 * @param tookMillis since it began, all attempts together
 */
public record ReleaseReport(Cause cause, long number, ReleaseOutcome outcome, long tookMillis) {
    /** Why the guard released everything. */
    public enum Cause {
        LEASE_RAN_OUT("the lease ran out and the node did not extend it"),
        PIPE_CLOSED("the node process ended or closed the pipe"),
        CLOCK_JUMPED("the wall clock jumped past the end of the lease, and the node did not renew it"),
        ASKED("requested by the node");

        private final String words;

        Cause(String words) {
            this.words = words;
        }

        /** The text for the operator. */
        public String words() {
            return words;
        }
    }
}
