package io.genericark.metrics;

import io.genericark.core.health.ClusterProblems;
import io.genericark.core.health.ClusterView;
import io.genericark.core.health.PlannedProblems;
import io.genericark.core.health.Problem;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.replica.CopyStatus;
import io.genericark.core.resource.DataState;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.PausedParts;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** What the cluster has agreed on, from the replicated state alone: the same on every node. */
final class ClusterSeries {
    private static final String SUSPECTED = "suspected";
    private static final List<String> NODE_STATES =
            List.of("online", "standby", "maintenance", SUSPECTED, "leaving", "stopped", "lost", "absent");

    private final ClusterState state;
    private final ClusterView view;
    private final Series series;

    ClusterSeries(ClusterState state, Series series) {
        this.state = state;
        this.view = ClusterView.withoutClock(state);
        this.series = series;
    }

    void add() {
        state.nodes().forEach((id, node) -> series.addChoice(Metric.NODE_STATE, word(node), NODE_STATES, id));
        var grades = Arrays.stream(HealthVerdict.Grade.values())
                .map(HealthVerdict.Grade::word)
                .toList();
        state.nodes()
                .forEach((id, node) -> series.addChoice(
                        Metric.NODE_HEALTH, node.health().grade().word(), grades, id));
        Hierarchies.all(state).forEach(this::add);
        CopyStatus.all(state).forEach(this::add);
        state.resources()
                .forEach((tag, resource) -> resource.priorities()
                        .keySet()
                        .forEach(node -> NodeSeries.addProblems(
                                series,
                                Metric.RESTORE_PROBLEMS,
                                state.preflights().of(tag, node),
                                tag,
                                node)));
        var problems = ClusterProblems.of(state);
        NodeSeries.addProblems(
                series,
                Metric.PROBLEMS,
                problems.stream().map(Problem::diagnostic).toList());
        series.add(
                Metric.UNPLANNED_PROBLEMS,
                problems.stream()
                        .filter(problem -> !PlannedProblems.includes(state, problem))
                        .count());
        series.add(Metric.PLACEMENTS, state.epoch());
        series.add(Metric.FORMAT_LEVEL, state.formatLevel());
    }

    /** A node's state as in {@code ark status}, except that a sick node is online: alerting rules expect that of every running node. */
    private static String word(ClusterNode node) {
        return switch (node.presence()) {
            case ABSENT -> "absent";
            case LEFT -> "stopped";
            case LOST -> "lost";
            case LEAVING -> "leaving";
            case JOINED -> node.suspectedBy().isEmpty() ? word(node.mode()) : SUSPECTED;
        };
    }

    private static String word(NodeMode mode) {
        return mode.name().toLowerCase(Locale.ROOT);
    }

    private void add(CopyStatus copy) {
        var roles = Arrays.stream(CopyStatus.Role.values())
                .map(CopyStatus.Role::word)
                .toList();
        series.addChoice(Metric.COPY_ROLE, copy.role().word(), roles, copy.tag(), copy.node());
        series.addFlag(Metric.COPY_CURRENT, copy.state() == DataState.CURRENT, copy.tag(), copy.node());
        if (copy.lag() != null) {
            series.add(Metric.COPY_LAG, copy.lag(), copy.tag(), copy.node(), copy.unit());
        }
        if (copy.replayLag() != null) {
            series.add(Metric.COPY_REPLAY_LAG, copy.replayLag(), copy.tag(), copy.node(), copy.unit());
        }
    }

    private void add(Hierarchy hierarchy) {
        var name = hierarchy.name();
        var placement = state.placements().getOrDefault(hierarchy.key(), Placement.NONE);
        series.addFlag(Metric.WANTED, state.anyWanted(hierarchy), name);
        series.addFlag(Metric.IN_SERVICE, view.inService(hierarchy, placement), name);
        series.addFlag(Metric.SERVING, view.isServing(hierarchy, placement), name);
        series.add(Metric.PARTS_DOWN, PausedParts.down(state, hierarchy).size(), name);
        series.addFlag(Metric.UNPROTECTED, placement.phase() == Phase.UNPROTECTED, name);
        series.add(Metric.FAILED_NODES, placement.failedOn().size(), name);
        for (var node : state.nodes().keySet()) {
            series.addFlag(Metric.OWNER, node.equals(placement.owner()), name, node);
        }
        for (var tag : hierarchy.members()) {
            series.addChoice(Metric.RESOURCE_STATE, view.stateOf(tag), List.of(ResourceState.values()), name, tag);
            var resource = state.resources().get(tag);
            series.addFlag(Metric.MONITORED, resource == null || resource.monitoring() == Monitoring.ON, name, tag);
        }
    }
}
