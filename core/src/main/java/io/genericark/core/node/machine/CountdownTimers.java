package io.genericark.core.node.machine;

import io.genericark.core.command.Command;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Countdown;
import io.genericark.core.resource.Policy;
import java.util.TreeMap;

/** Times the decisions that wait, and reports when each is due; see {@link Countdown}. */
final class CountdownTimers {
    private CountdownTimers() {}

    static void pass(NodeStep step) {
        var before = new TreeMap<>(step.countdowns);
        step.countdowns.clear();
        step.cluster.policies().countdowns().forEach((tag, countdown) -> {
            var nanos = Math.clamp(countdown.millis(), 0, Policy.LONGEST_MILLIS) * 1_000_000;
            var until = before.getOrDefault(countdown, step.now + nanos);
            step.countdowns.put(countdown, until);
            if (step.now >= until && step.isCurrent() && ReleaseTimers.speaks(step, step.cluster.placementOf(tag))) {
                step.ask(new Command.CountdownOver(step.self, step.incarnation, tag, countdown.since()));
            }
        });
    }
}
