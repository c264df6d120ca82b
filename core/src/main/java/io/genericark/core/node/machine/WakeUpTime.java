package io.genericark.core.node.machine;

import io.genericark.core.node.Activity;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.PeerState;
import io.genericark.core.node.lease.FailureDetector;

/** The latest time for the next step of a node. */
final class WakeUpTime {
    private WakeUpTime() {}

    static long at(NodeStep step) {
        var at = step.lease.nextHeartbeatNanos();
        if (step.activity == Activity.HOLDING) {
            at = sooner(step, at, step.lease.untilNanos());
            at = sooner(step, at, step.lease.frozenUntilNanos());
        }
        for (var peer : step.peers.values()) {
            if (peer.stance() == PeerState.Stance.TRUSTING) {
                at = sooner(step, at, peer.promisedNanos() + FailureDetector.promiseNanos(step));
            }
        }
        at = sooner(step, at, step.actions.due().next(step.now));
        for (var until : step.releases.values()) {
            at = sooner(step, at, until);
        }
        for (var pause : step.pauses.values()) {
            at = sooner(step, at, pause.untilNanos());
        }
        for (var until : step.countdowns.values()) {
            at = sooner(step, at, until);
        }
        return at;
    }

    private static long sooner(NodeStep step, long at, long other) {
        return other > step.now && other < at ? other : at;
    }
}
