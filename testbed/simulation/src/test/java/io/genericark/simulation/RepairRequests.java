package io.genericark.simulation;

import io.genericark.core.Safeguard;
import io.genericark.core.node.NodeEvent;
import java.util.List;

/**
 * Under some seeds, asks any node at any moment to repair a resource, whether or not it runs there. Only an owner with a lease may act on that,
 * and it must move nothing.
 */
final class RepairRequests {
    /** Separates its random stream from all others, so that each seed without repairs keeps its meaning. */
    private static final long STREAM = 0x72657061;

    private static final double SEEDS = 0.15;
    private static final int REQUESTS = 40;
    private static final long WITHIN_MILLIS = 30_000;

    private RepairRequests() {}

    static void schedule(World world) {
        var chance = new Chance(world.plan.seed() ^ STREAM);
        if (!chance.happens(SEEDS) || !world.safeguards.containsAll(Safeguard.ALL)) {
            return;
        }
        for (var i = 0; i < REQUESTS; i++) {
            world.agenda.in(chance.millis(1, WITHIN_MILLIS), () -> {
                var tags = List.copyOf(world.log.newest().resources().keySet());
                if (!tags.isEmpty()) {
                    chance.pick(List.copyOf(world.machines()))
                            .deliver(new NodeEvent.RepairRequested(chance.pick(tags)));
                }
            });
        }
    }
}
