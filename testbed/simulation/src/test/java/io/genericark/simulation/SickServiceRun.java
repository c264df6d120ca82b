package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.simulation.LastingCase.Layout;
import io.genericark.simulation.SickService.Ailment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A healthy cluster with default policies, whose {@link SickService} has one fault after another. <b>If a stop and a start on some node would
 * cure the service, it is back within a bound:</b>
 *
 * <ul>
 *   <li>a minute and a quarter plus its start, if it had served for {@link #SETTLED_NANOS} and no other node is sick. On a sick node, a
 *       service that declares a slow start also uses up that time;
 *   <li>otherwise twenty minutes, plus the time of a start on each node.
 * </ul>
 *
 * In the first case, a stall restarts nothing, a repair that cures it is not followed by a move, and one that does not is neither repeated nor followed by a pause.
 */
final class SickServiceRun {
    static final Set<Safeguard> SAFEGUARDS = Set.of(
            Safeguard.SILENT_STAY_ENDS,
            Safeguard.SHORT_SILENCE_IS_TOLERATED,
            Safeguard.FAILED_REPAIR_IS_NOT_REPEATED,
            Safeguard.SLOW_START_KEEPS_ITS_TIME,
            Safeguard.OLD_FAILURE_ALLOWS_FAILOVER);

    static final long HOUR = 3_600 * World.SECOND;
    private static final long MINUTE = 60 * World.SECOND;
    private static final long SETTLED_NANOS = 75 * World.SECOND;
    private static final long USUAL_BOUND_NANOS = 75 * World.SECOND;
    private static final long STALL_NANOS = 15 * World.SECOND;
    private static final long SLOW_START_NANOS = 135 * World.SECOND;
    /** Days pass sooner with few heartbeats. */
    static final Timing RARE_HEARTBEATS = new Timing(10_000, 60_000, 500, 1_000);

    private static final Tag TAG = new Tag("a0");

    private enum Fault {
        CRASH,
        HANG,
        STALL,
        SICK_NODE,
        HUNG_NODE,
        /** As when all nodes mount a server that hangs. */
        ALL_NODES_HANG
    }

    private final World world;
    private final Chance chance;
    private final LastingCase given;
    private final SickService service;
    private final boolean startsSlowly;
    private final long restoreNanos;
    private long servedSinceNanos;
    private long faultNanos = -HOUR;

    SickServiceRun(long seed, Set<Safeguard> safeguards, Trace trace) {
        chance = new Chance(seed ^ Plan.SILENCE);
        var layout = chance.happens(0.5) ? Layout.WITNESS : Layout.THREE_NODES;
        given = new LastingCase(seed, layout, 1, LastingCase.N1, LastingCase.Detection.NOTHING, List.of(), 0);
        world = new World(
                given.plan().small(layout.nodes().size(), RARE_HEARTBEATS).only(Map.of(), 0),
                given.storePlan(),
                safeguards,
                trace);
        startsSlowly = chance.happens(0.25);
        restoreNanos = startsSlowly ? 10 * MINUTE : 2 * MINUTE;
        var types = Tracking.Type.values();
        var type = types[chance.below(types.length)];
        service = new SickService(world, type, chance.happens(0.5), chance.millis(100, 3_000));
        world.sickService = service;
    }

    void run(long nanos) {
        form();
        while (now() < nanos) {
            var pause = chance.millis(0, chance.happens(0.3) ? 60_000 : chance.happens(0.7) ? 300_000 : 1_200_000);
            var starts = service.starts();
            world.until(now() + pause);
            require(service.starts() == starts, "it was started again without a fault");
            if (startsSlowly) { // as when it has a log to replay
                service.startsIn(chance.happens(0.5) ? SLOW_START_NANOS : World.SECOND);
            }
            suffer(Fault.values()[chance.below(Fault.values().length)], server().orElseThrow());
        }
    }

    private void suffer(Fault fault, NodeId owner) {
        world.trace.add(now(), owner, fault::toString);
        var isUsual =
                now() - servedSinceNanos >= SETTLED_NANOS && servers().stream().allMatch(service::isCurableOn);
        var hasRepairsLeft = isUsual && now() - faultNanos > 11 * MINUTE + restoreNanos;
        var starts = service.starts();
        var lasts = chance.happens(0.5) ? chance.millis(30_000, 60_000) : chance.millis(900_000, 1_800_000);
        var retries = world.log.newest().placementOf(TAG).retries();
        faultNanos = now();
        switch (fault) {
            case CRASH -> service.strike(owner, Ailment.FAILS);
            case HANG -> service.strike(owner, Ailment.HANGS);
            case STALL -> service.stall(owner, STALL_NANOS);
            case SICK_NODE -> service.strikeNode(owner, Ailment.FAILS, lasts);
            case HUNG_NODE -> service.strikeNode(owner, Ailment.HANGS, lasts);
            case ALL_NODES_HANG -> servers().forEach(node -> service.strikeNode(node, Ailment.HANGS, lasts));
        }
        var isOfNode = !service.isCurableOn(owner);
        var usualBound = USUAL_BOUND_NANOS + service.startNanos() + (startsSlowly && isOfNode ? restoreNanos : 0);
        var anyBound = 20 * MINUTE + servers().size() * (restoreNanos + MINUTE);
        awaitService(isUsual && fault != Fault.ALL_NODES_HANG ? usualBound : anyBound, fault);
        if (fault == Fault.STALL) {
            world.until(now() + STALL_NANOS);
            require(service.starts() == starts, "a stall has restarted it");
        } else if (isUsual && fault != Fault.ALL_NODES_HANG) {
            require(service.starts() - starts <= (isOfNode ? 2 : 1), "a repair was repeated next to a standby");
            require(world.log.newest().placementOf(TAG).retries() <= retries, "it has paused next to a standby");
            require(isOfNode || !hasRepairsLeft || server().equals(Optional.of(owner)), "it has moved without need");
        }
    }

    /** The bound counts only while some node could cure the service. */
    private void awaitService(long boundNanos, Fault fault) {
        var curableNanos = 0L;
        while (server().isEmpty() || !isConfirmed(server().get())) {
            require(curableNanos <= boundNanos, "it is still down " + boundNanos / World.SECOND + " s after " + fault);
            world.until(now() + World.SECOND);
            curableNanos = servers().stream().anyMatch(service::isCurableOn) ? curableNanos + World.SECOND : 0;
        }
        servedSinceNanos = now();
    }

    private boolean isConfirmed(NodeId node) {
        return world.log.newest().statusOf(TAG, node).state().inService();
    }

    private void form() {
        world.invariants.removeIf(invariant -> !Invariants.isAboutSafety(invariant));
        world.formCalmly(given.members());
        require(
                world.await(
                        5 * MINUTE,
                        () -> world.machines().stream()
                                .allMatch(machine ->
                                        world.log.newest().isCurrent(machine.id, machine.lastIncarnation()))),
                "the cluster does not form");
        var policy = Policy.DEFAULT
                .withCheckTimeoutMillis(10_000)
                .withRestoreTimeoutMillis(restoreNanos / 1_000_000)
                .withRecoverTimeoutMillis(restoreNanos / 1_000_000);
        world.submit(new Command.CreateResource(
                Resource.of(TAG, KitHost.PLAIN, TAG.value(), new TreeMap<>()).withPolicy(policy)));
        world.submit(new Command.Restore(TAG, LastingCase.N1));
        awaitService(5 * MINUTE, Fault.CRASH);
    }

    private List<NodeId> servers() {
        return given.layout().servers();
    }

    private Optional<NodeId> server() {
        return servers().stream().filter(service::serves).findFirst();
    }

    private long now() {
        return world.agenda.now();
    }

    private void require(boolean promise, String otherwise) {
        if (!promise) {
            throw new Violation("SickServiceRun", now(), otherwise);
        }
    }
}
