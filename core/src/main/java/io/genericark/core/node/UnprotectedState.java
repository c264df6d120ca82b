package io.genericark.core.node;

/**
 * What a node knows about services that run here without a lease because ark was stopped in maintenance, or that it is about to leave
 * running so.
 *
 * @param fromIndex the state from this log index on shows them; {@link #NONE} when all that runs here was started by this process
 * @param sinceNanos since when this node wants to take them over, or to stop without them; {@link Lease#NONE} when it does neither
 */
public record UnprotectedState(long fromIndex, long sinceNanos) {
    static final long NONE = -1;

    public static final UnprotectedState NOTHING = new UnprotectedState(NONE, Lease.NONE);

    public boolean isAnything() {
        return fromIndex != NONE;
    }

    public UnprotectedState since(long nanos) {
        return new UnprotectedState(fromIndex, nanos);
    }
}
