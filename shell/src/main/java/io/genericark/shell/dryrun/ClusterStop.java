package io.genericark.shell.dryrun;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.health.ServiceProblems;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The commands that stop all services, and start them again. Pure.
 *
 * <p>Before {@link Feature#EXPLICIT_MODES}, a stop puts every node into standby, and a start ends the modes of all nodes. Both lists follow
 * from the state alone: after an interruption, a new list continues the old one or undoes it.
 */
public final class ClusterStop {
    private ClusterStop() {}

    /**
     * The commands of a start.
     *
     * @param held the services that the commands remove first and restore last
     */
    public record Start(List<Command> commands, List<Tag> held) {}

    /** The commands that stop the cluster. Where that drains each node, the owners come last, so that no node can take over a service. */
    public static List<Command> stop(ClusterState state) {
        if (state.has(Feature.EXPLICIT_MODES)) {
            return state.isStopped() ? List.of() : List.of(new Command.StopCluster());
        }
        var owners = Hierarchies.all(state).stream()
                .flatMap(each -> Stream.ofNullable(state.placementOf(each.key()).owner()))
                .toList();
        var commands = new ArrayList<Command>();
        var last = new ArrayList<NodeId>();
        for (var node : state.nodes().values()) {
            if (node.role() == NodeRole.VOTER && node.mode() != NodeMode.STANDBY) {
                if (owners.contains(node.id())) {
                    last.add(node.id());
                } else {
                    commands.add(new Command.SetMode(node.id(), NodeMode.STANDBY));
                }
            }
        }
        // in maintenance, a node keeps what it has and takes nothing
        last.stream().skip(1).forEach(node -> commands.add(new Command.SetMode(node, NodeMode.MAINTENANCE)));
        last.forEach(node -> commands.add(new Command.SetMode(node, NodeMode.STANDBY)));
        return commands;
    }

    /** @param except the nodes that get no services */
    public static Start start(ClusterState state, Collection<NodeId> except, long atMillis) {
        if (!state.has(Feature.EXPLICIT_MODES)) {
            return resume(state, except, atMillis);
        }
        var commands = new ArrayList<Command>();
        if (ServiceProblems.isAllStandby(
                state)) { // as an earlier version stops; no node takes a service before all are online
            commands.addAll(stop(state));
            state.nodes().values().stream()
                    .filter(node -> node.role() == NodeRole.VOTER && !except.contains(node.id()))
                    .forEach(node -> commands.add(new Command.EndMode(node.id(), NodeMode.STANDBY)));
        } else if (state.isStopped()) {
            except.forEach(node -> commands.add(new Command.SetMode(node, NodeMode.STANDBY)));
        } else {
            return new Start(List.of(), List.of());
        }
        commands.add(new Command.StartCluster());
        return new Start(commands, List.of());
    }

    /**
     * Nodes come online one by one, and the first would take every service. So that is the node with the most, and services that belong on
     * another node are held back until all are online.
     */
    private static Start resume(ClusterState state, Collection<NodeId> except, long atMillis) {
        var nodes = state.nodes().values().stream()
                .filter(node ->
                        node.role() == NodeRole.VOTER && node.mode() != NodeMode.ONLINE && !except.contains(node.id()))
                .map(ClusterNode::id)
                .toList();
        var waiting = Hierarchies.all(state).stream()
                .filter(each ->
                        state.anyWanted(each) && state.placementOf(each.key()).phase() == Phase.OUT)
                .toList();
        var best = after(state, holding(state, waiting, nodes), atMillis);
        var owners = waiting.stream()
                .flatMap(each -> Stream.ofNullable(best.placementOf(each.key()).owner()))
                .toList();
        var order = nodes.stream()
                .sorted(Comparator.comparingInt(node -> -Collections.frequency(owners, node)))
                .toList();
        var unheld = after(state, holding(state, List.of(), order), atMillis);
        var held = waiting.stream()
                .filter(each -> {
                    // what would not start anyway, such as after a rejected failover, is not restored either
                    var owner = unheld.placementOf(each.key()).owner();
                    var better = best.placementOf(each.key()).owner();
                    return owner != null && better != null && !owner.equals(better);
                })
                .toList();
        return new Start(holding(state, held, order), services(state, held));
    }

    /** The wanted resources of these hierarchies that nothing wanted needs. */
    public static List<Tag> services(ClusterState state, List<Hierarchy> hierarchies) {
        return hierarchies.stream()
                .flatMap(each -> Hierarchies.wantedRoots(state, each).stream())
                .toList();
    }

    private static List<Command> holding(ClusterState state, List<Hierarchy> held, List<NodeId> nodes) {
        var commands = new ArrayList<Command>();
        held.stream()
                .flatMap(each -> each.members().stream())
                .filter(tag -> Hierarchies.children(state, tag).isEmpty()
                        && Objects.requireNonNull(state.resources().get(tag)).wanted())
                .forEach(leaf -> commands.add(new Command.Remove(leaf)));
        nodes.forEach(node -> commands.add(new Command.SetMode(node, NodeMode.ONLINE)));
        services(state, held).forEach(tag -> commands.add(new Command.Restore(tag, null)));
        return commands;
    }

    private static ClusterState after(ClusterState state, List<Command> commands, long atMillis) {
        var dryRun = new DryRun(state, atMillis);
        commands.forEach(dryRun::submit);
        return dryRun.state();
    }
}
