package io.genericark.core.health;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.PlacementPolicies;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.ColocationConstraints;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.FailoverQuestions;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.data.Elections;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import java.util.Optional;

/**
 * Chooses the advice for a wanted service that no node has: the command that removes what keeps it down, such as a drain, a policy or a
 * neighbour.
 */
public final class OutageAdvice {
    private OutageAdvice() {}

    public static Advice of(ClusterView view, Hierarchy hierarchy) {
        var state = view.state();
        var name = hierarchy.name();
        if (FailoverQuestions.isOpen(state, hierarchy)) {
            return FailoverQuestions.next(hierarchy);
        } else if (state.isStopped()) {
            return Advice.of(Remedies.startCluster());
        }
        var withdrawn = withdrawn(state, hierarchy).map(Remedies::endMode);
        var retry = Optional.of(Remedies.clear(name)).filter(_ -> view.millisToRetry(hierarchy) >= 0);
        return Maintenance.next(state, hierarchy)
                .or(() -> FailoverLimits.onRequest(state, hierarchy)
                        .map(to -> Advice.of(Remedies.start(Hierarchies.wantedTop(state, hierarchy), to))))
                .or(() -> withdrawn.flatMap(end -> retry.map(clear -> Advice.choice("{}, or: {}", end, clear))))
                .or(() -> withdrawn.or(() -> retry).map(Advice::of))
                .or(() -> state.policies().rules().colocations().isEmpty() || Elections.isInProgress(state, hierarchy)
                        ? Optional.empty()
                        : ofNeighbour(state, hierarchy))
                .or(() -> ofDefinition(state, hierarchy))
                .orElse(Advice.of(Remedies.why(name)));
    }

    /** Advice for a hierarchy that has no node, or no current copy on any node, although all its nodes are back. Waiting does not help it. */
    private static Optional<Advice> ofDefinition(ClusterState state, Hierarchy hierarchy) {
        var nodes = state.nodes().values().stream()
                .filter(node -> node.role() == NodeRole.VOTER && hierarchy.isExtendedTo(node.id(), state.resources()))
                .toList();
        if (nodes.isEmpty()) {
            return Optional.of(Advice.of(Remedies.decide("ark resource extend {} NODE:PRIORITY", hierarchy.top())));
        }
        var lacksData = !Elections.isInProgress(state, hierarchy)
                && nodes.stream()
                        .allMatch(node -> node.presence() == MembershipState.JOINED
                                && CopyObstacles.of(state, hierarchy, node.id()) != null);
        return Optional.of(Advice.choice(
                        "{}; to start on a copy that may lack writes: {}",
                        ReplicationProblems.DATA_STATUS,
                        Remedies.decide("ark data accept TAG NODE")))
                .filter(_ -> lacksData);
    }

    /** The best node that only its drain or its maintenance keeps from taking the hierarchy. */
    private static Optional<ClusterNode> withdrawn(ClusterState state, Hierarchy hierarchy) {
        return state.nodes().keySet().stream()
                .filter(id ->
                        state.node(id).mode() != NodeMode.ONLINE && Candidates.isAbleInAnyMode(state, hierarchy, id))
                .min(Candidates.bestFirst(state, hierarchy))
                .map(state::node);
    }

    /** Moves or starts the service whose place keeps the hierarchy off a node that could otherwise take it. */
    private static Optional<Advice> ofNeighbour(ClusterState state, Hierarchy hierarchy) {
        var unconstrained = state.withPolicies(PlacementPolicies.NONE);
        var able = state.nodes().keySet().stream()
                .filter(id -> Candidates.isAbleInAnyMode(unconstrained, hierarchy, id))
                .sorted(Candidates.bestFirst(state, hierarchy))
                .toList();
        return able.stream()
                .flatMap(id -> moveOfNeighbour(state, hierarchy, id).stream())
                .findFirst()
                .map(Advice::of)
                .or(() -> able.stream().findFirst().map(_ -> changeColocation(hierarchy.top())));
    }

    /** The advice for a service whose colocation leaves it no node. */
    public static Advice changeColocation(Tag name) {
        return Advice.choice(
                "{}; or change where it may run: {}",
                Remedies.why(name),
                Remedies.decide("ark resource set {} --policy NAME=VALUE", name));
    }

    private static Optional<Remedy> moveOfNeighbour(ClusterState state, Hierarchy hierarchy, NodeId node) {
        var leader = ColocationConstraints.missing(state, hierarchy, node);
        if (leader.isPresent()) {
            return state.anyWanted(Hierarchies.of(state, leader.get()))
                    ? move(state, hierarchy, node, leader.get(), node)
                    : leader.map(Remedies::start);
        }
        return ColocationConstraints.conflictOn(state, hierarchy, node)
                .flatMap(other -> state.nodes().keySet().stream()
                        .filter(to -> !to.equals(node))
                        .flatMap(to -> move(state, hierarchy, node, other, to).stream())
                        .findFirst());
    }

    /** The next step of moving a running neighbour, so that the hierarchy can run on the node; empty if that move would not help. */
    private static Optional<Remedy> move(ClusterState state, Hierarchy hierarchy, NodeId node, Tag tag, NodeId to) {
        var neighbour = Hierarchies.of(state, tag);
        if (state.placementOf(tag).phase() != Phase.PLACED
                || !Candidates.isAbleInAnyMode(state, neighbour, to)
                || !ColocationConstraints.wouldMakeRoom(state, hierarchy, node, neighbour, state.node(to))) {
            return Optional.empty();
        }
        return Optional.of(
                state.node(to).mode() == NodeMode.ONLINE
                        ? Remedies.switchover(tag, to)
                        : Remedies.endMode(state.node(to)));
    }
}
