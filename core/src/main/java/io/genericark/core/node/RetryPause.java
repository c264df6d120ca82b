package io.genericark.core.node;

import io.genericark.core.placement.Placement;

/**
 * The pause before the retry of a hierarchy that failed on every node that can take it, as timed by this node.
 *
 * @param epoch the epoch of its last placement
 * @param retries the number of earlier retries
 * @param untilNanos when it is retried, by this node's clock
 */
public record RetryPause(long epoch, int retries, long untilNanos) {
    public boolean isOf(Placement placement) {
        return epoch == placement.epoch() && retries == placement.retries();
    }
}
