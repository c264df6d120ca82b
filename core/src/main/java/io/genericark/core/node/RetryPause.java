package io.genericark.core.node;

import io.genericark.core.placement.PartPause;
import io.genericark.core.placement.Placement;

/**
 * The pause before the retry of a hierarchy that failed on every node that can take it, or the pause of a part, as timed by this node.
 *
 * @param epoch the epoch of its last placement
 * @param retries the number of earlier retries
 * @param since the log index of the pause of a part; 0 for a hierarchy
 * @param untilNanos when it is retried, by this node's clock
 */
public record RetryPause(long epoch, int retries, long since, long untilNanos) {

    public static RetryPause of(PartPause pause, long nowNanos) {
        return new RetryPause(0, 0, pause.since(), nowNanos + pause.millis() * 1_000_000);
    }

    public boolean isOf(PartPause pause) {
        return since == pause.since();
    }

    public boolean isOf(Placement placement) {
        return epoch == placement.epoch() && retries == placement.retries();
    }
}
