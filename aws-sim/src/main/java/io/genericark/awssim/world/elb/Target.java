package io.genericark.awssim.world.elb;

import io.genericark.awssim.world.elb.TargetHealth.Reason;
import io.genericark.awssim.world.elb.TargetHealth.State;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A registered target.
 *
 * @param probed its health according to the probes; not shown while it is unused or draining
 * @param inRow how many probes in a row contradicted {@code probed}; negative if they failed
 * @param nextProbe the time of the next probe
 * @param drainedAt when a deregistered target disappears; null while it is registered
 */
public record Target(
        Key key,
        TargetHealth probed,
        int inRow,
        Instant nextProbe,
        @Nullable Instant drainedAt) {

    /** An instance id or an IP address, and the port at which it serves. */
    public record Key(String id, int port) {}

    public static Target registered(Key key, Instant now) {
        return new Target(key, TargetHealth.of(State.INITIAL, Reason.REGISTRATION_IN_PROGRESS), 0, now, null);
    }

    /** A copy in the state of a target that has just been registered. */
    public Target reset() {
        return registered(key, nextProbe);
    }

    public Target probedNextAt(Instant time) {
        TargetHealth now = probed.state() == State.INITIAL
                ? TargetHealth.of(State.INITIAL, Reason.INITIAL_HEALTH_CHECKING)
                : probed;
        return new Target(key, now, inRow, time, drainedAt);
    }

    public Target draining(Instant until) {
        return new Target(key, probed, inRow, nextProbe, until);
    }

    /** Applies the result of a probe: the health changes after as many equal results in a row as the check requires. */
    public Target after(TargetHealth seen, HealthCheck check) {
        if (seen.state() == probed.state()) {
            return new Target(key, seen, 0, nextProbe, drainedAt);
        }
        boolean healthy = seen.state() == State.HEALTHY;
        int row = (inRow > 0) == healthy ? Math.abs(inRow) + 1 : 1;
        if (row >= (healthy ? check.healthyThreshold() : check.unhealthyThreshold())) {
            return new Target(key, seen, 0, nextProbe, drainedAt);
        }
        return new Target(key, probed, healthy ? row : -row, nextProbe, drainedAt);
    }
}
