package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.data.ReplicationCommands;
import io.genericark.core.rules.scheduler.AutomaticSwitchback;
import io.genericark.core.rules.scheduler.PlacementScheduler;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.Scope;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Which hierarchies a drill gives back, and when it can. The return waits only for what the move itself needs, and never for a service
 * that is down: the return may be what starts it.
 */
final class DrillReturn {
    private DrillReturn() {}

    /** The homes of the hierarchies that are neither there nor on their way there. */
    static SortedMap<Tag, NodeId> displaced(ClusterState state, DrillRun run) {
        var homes = new TreeMap<>(run.homes());
        homes.entrySet().removeIf(home -> {
            var placement = state.placementOf(home.getKey());
            var isMoving = placement.phase() == Phase.RELEASING || placement.phase() == Phase.OUT;
            var returning = placement
                    .preparing()
                    .filter(move -> move.kind() == PlannedMove.Kind.RETURN)
                    .map(PlannedMove::to);
            return home.getValue().equals(isMoving ? placement.next() : returning.orElse(placement.owner()))
                    || (placement.phase() != Phase.PLACED && !state.has(Feature.DRILLS_GIVE_BACK));
        });
        return homes;
    }

    /** What the return still waits for; empty when it can begin. */
    static Optional<Message> awaited(ClusterState state, DrillRun run) {
        var needed = state.nodes().values().stream()
                .filter(node -> isNeeded(state, run, node))
                .toList();
        var displaced = displaced(state, run);
        var isHarmless = run.verdict() == DrillResult.PASSED && DrillChecks.isServed(state, run);
        return DrillChecks.unsettled(needed)
                .or(() -> isHarmless ? DrillChecks.takenVote(state) : Optional.empty())
                .or(() -> displaced.entrySet().stream()
                        .filter(home -> needed.contains(state.nodes().get(home.getValue())))
                        .flatMap(home -> delay(state, Hierarchies.of(state, home.getKey()), home.getValue()).stream())
                        .findFirst())
                .or(() -> displaced.isEmpty() ? DrillChecks.outage(state, run) : Optional.empty())
                .or(() -> DrillChecks.unready(run, needed));
    }

    /** Whether the return waits for this node: a fault may have hit it, or it is the observer and can measure. */
    private static boolean isNeeded(ClusterState state, DrillRun run, ClusterNode node) {
        var id = node.id();
        return id.equals(run.home())
                || run.plan().cases().stream().anyMatch(kind -> DrillChecks.mayLose(state, kind, run.home(), id))
                || (id.equals(run.plan().from())
                        && node.presence() == MembershipState.JOINED
                        && run.verdict() != DrillResult.ABORTED);
    }

    /** An obstacle to the return that is worth waiting for: a maintenance, or a copy that is not current yet. */
    private static Optional<Message> delay(ClusterState state, Hierarchy hierarchy, NodeId home) {
        var owner = state.placementOf(hierarchy.key()).owner();
        if (Stream.concat(Stream.of(home), Stream.ofNullable(owner))
                .anyMatch(node -> Maintenance.includes(state, hierarchy, node))) {
            return Optional.of(Message.of("{} or its node is in maintenance", hierarchy.name()));
        }
        return Optional.ofNullable(CopyObstacles.of(state, hierarchy, home))
                .map(why -> Message.of(MessageId.COPY_CANNOT_TAKE_OVER, home, why));
    }

    static boolean isPossible(ClusterState state, Tag key, NodeId home) {
        var hierarchy = Hierarchies.of(state, key);
        return Candidates.obstacleOnRequest(state, hierarchy, home) == null
                && delay(state, hierarchy, home).isEmpty();
    }

    /** Restores a hierarchy that has no owner. Unlike a restore by an operator, this keeps the failures on other nodes. */
    static void restore(ClusterTransaction tx, Hierarchy hierarchy, NodeId home) {
        tx.placement(hierarchy, p -> p.cleared(home).preferring(home, Message.of("restore on {} requested", home)));
        AutomaticSwitchback.chosen(tx, hierarchy, home);
        FailoverLimits.requested(tx, hierarchy);
        tx.info(hierarchy.name(), MessageId.RESTORE_REQUESTED_ON_NODE, hierarchy.name(), home);
        tx.scope = Scope.ALL;
        PlacementScheduler.settle(tx);
        ReplicationCommands.settle(tx);
    }

    /** The homes after an operator's command: by the present keys, and without the hierarchies about which the operator has decided. */
    static SortedMap<Tag, NodeId> homesAfter(ClusterTransaction tx, DrillRun run, Command command) {
        var state = tx.state();
        var homes = new TreeMap<Tag, NodeId>();
        run.homes()
                .forEach((key, home) -> Hierarchies.of(tx.before, key).members().stream()
                        .filter(state.resources()::containsKey)
                        .map(member -> Hierarchies.of(state, member))
                        .filter(each -> isWantedOn(state, each, home) && !places(state, command, each))
                        .forEach(each -> homes.putIfAbsent(each.key(), home)));
        return homes;
    }

    private static boolean isWantedOn(ClusterState state, Hierarchy hierarchy, NodeId home) {
        var node = state.nodes().get(home);
        return node != null
                && node.mode() != NodeMode.STANDBY
                && !state.isStopped()
                && state.anyWanted(hierarchy)
                && hierarchy.isExtendedTo(home, state.resources());
    }

    /**
     * Whether the command has chosen a node for the hierarchy. A scheduled switchover that has failed, and so stays in the state, has not.
     */
    private static boolean places(ClusterState state, Command command, Hierarchy hierarchy) {
        var members = hierarchy.members();
        return switch (command) {
            case Command.Switchover c -> members.contains(c.tag());
            case Command.SwitchoverDue c ->
                members.contains(c.tag()) && !state.policies().switchovers().containsKey(c.tag());
            case Command.Restore c -> members.contains(c.tag()) && c.on() != null;
            default -> false;
        };
    }
}
