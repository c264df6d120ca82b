package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.node.Latency;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * After the cluster has settled, state disks stay slow without hanging. They delay every commit, and above the limit their votes come too
 * late for an election. Then a node dies. No other node's service stops, and without a problem its own services fail over. Uses its own
 * random stream.
 */
final class LastingSlowDisks {
    private static final long STREAM = 0x666C7573;
    private static final long PROBE_NANOS = 2 * World.SECOND;

    /** Half of the longest election timeout of the default profile: a vote takes two flushes. */
    private static final long LIMIT_NANOS = 450_000_000;

    /** The time within which a slow disk must be reported, as {@code docs/internals/failure-model.md} promises. */
    private static final long DETECTION_NANOS = 75 * World.SECOND;

    private final World world;
    private final Chance chance;
    private final Map<NodeId, Latency> slow = new TreeMap<>();
    private long flushNanos;

    LastingSlowDisks(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ STREAM);
    }

    /** Runs this part of the simulation to its end; false if the run has none. */
    boolean play() {
        if (!chance.happens(0.1) || !world.judgesOutages() || world.silent.exists()) {
            return false;
        }
        if (!world.await(2 * DETECTION_NANOS, () -> world.store.vote().of() == null)) {
            return false;
        }
        var nodes = List.copyOf(world.log.newest().voters());
        flushNanos = (long) (LIMIT_NANOS * chance.pick(List.of(0.95, 0.95, 1.05, 20.0)));
        for (var node : chance.happens(0.5) ? nodes : List.of(chance.pick(nodes))) {
            slow.put(node, Latency.OF_DISK);
            probe(node);
        }
        world.trace.add(
                world.agenda.now(),
                "*",
                () -> "for good: a flush takes " + flushNanos / 1e9 + " s on " + slow.keySet());
        var _ = world.await(flushNanos > LIMIT_NANOS ? DETECTION_NANOS : 5 * PROBE_NANOS, this::isShown);
        OkSurvivesAnyLoss.lose(world, world.machine(chance.pick(nodes)));
        return true;
    }

    private void probe(NodeId node) {
        world.agenda.in(PROBE_NANOS + flushNanos, () -> {
            slow.computeIfPresent(node, (_, latency) -> latency.with(flushNanos, LIMIT_NANOS));
            probe(node);
        });
    }

    /** True when a node shows its disk as a problem. */
    boolean isShown() {
        return slow.values().stream().anyMatch(Latency::isTooSlow);
    }

    long commitNanos() {
        return flushNanos;
    }

    boolean votesInTime(NodeId voter) {
        return flushNanos <= LIMIT_NANOS || !slow.containsKey(voter);
    }
}
