package io.genericark.kithost.host;

import io.genericark.process.Boottime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The rights that the node has given to this process: the lease, the longest call, and the latest epoch of each resource. Thread-safe; never
 * blocks.
 */
final class Rights {

    private final Map<String, Long> epochs = new ConcurrentHashMap<>();
    private volatile long leaseUntil;
    /** The end of the lease by the wall clock, so that a jump shortens the lease here as it does in node and guard. */
    private volatile long leaseUntilWallMillis;

    private volatile long longestCallMillis = Long.MAX_VALUE;

    void leaseUntil(long boottimeNanos) {
        leaseUntilWallMillis = System.currentTimeMillis() + (boottimeNanos - Boottime.nanos()) / 1_000_000;
        leaseUntil = boottimeNanos;
    }

    void longestCall(long millis) {
        longestCallMillis = millis;
    }

    /** The time limit for one external call of an action that was started with this one. */
    Duration longestCall(Duration given) {
        return Duration.ofMillis(Math.min(given.toMillis(), longestCallMillis));
    }

    /** Records the epoch of a new action: actions with a lower one may no longer write. */
    void reached(String tag, long epoch) {
        epochs.merge(tag, epoch, Math::max);
    }

    /** The reason why an action may not write now; empty when it may. */
    Optional<String> refusal(String tag, long epoch) {
        long latest = epochs.getOrDefault(tag, epoch);
        if (epoch < latest) {
            return Optional.of("its epoch " + epoch + " was superseded by " + latest);
        }
        long late = Boottime.nanos() - leaseUntil;
        if (late >= 0 || System.currentTimeMillis() > leaseUntilWallMillis) {
            return Optional.of(leaseUntil == 0 ? "this node holds no lease" : "this node's lease has expired");
        }
        return Optional.empty();
    }
}
