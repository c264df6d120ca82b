package io.genericark.core.health;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.PlacementPolicies;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Services that have lost their last standby by a command: the node was removed, or is drained or in maintenance. Whatever else keeps a node
 * from taking over is a problem of its own. A standby is also of no use if it would have no quorum.
 *
 * <p>A hierarchy that was only ever extended to one node has lost nothing. Maintenance of the service and colocation are as the operator
 * wants them.
 */
public final class StandbyProblems {
    private StandbyProblems() {}

    static List<Problem> of(ClusterState state) {
        var unconstrained = state.withPolicies(PlacementPolicies.NONE);
        var found = new ArrayList<Problem>();
        var hasStandby = false;
        for (var hierarchy : Hierarchies.withPlacement(state, placement -> placement.phase() == Phase.PLACED)) {
            var owner =
                    Objects.requireNonNull(state.placementOf(hierarchy.key()).owner());
            if (state.anyWanted(hierarchy) && !Maintenance.includes(state, hierarchy, owner)) {
                var standbys = standbys(state, hierarchy, owner);
                hasStandby |= !standbys.isEmpty();
                (standbys.isEmpty() ? removed(state, hierarchy, owner) : withdrawn(unconstrained, hierarchy, standbys))
                        .ifPresent(found::add);
            }
        }
        if (hasStandby && !state.hasSpareVoter()) {
            found.add(noThirdVoter(state));
        }
        return found;
    }

    private static Problem noThirdVoter(ClusterState state) {
        return Problem.warning(
                        Kind.STATE,
                        "voters",
                        state.cluster(),
                        Message.of(MessageId.NO_FAILOVER_POSSIBLE),
                        addThirdVoter())
                .withWhy(Message.of("of two voters, neither has quorum without the other"));
    }

    /** The advice for two voters. */
    public static Advice addThirdVoter() {
        return Advice.choice(
                "{}; or add a third node: {}",
                Remedies.decide("ark cluster store add"),
                Remedies.decide("ark node add NAME ADDRESS"));
    }

    /** The nodes to which it fails over by itself; if its policy allows none, those to which an operator can move it. */
    private static List<ClusterNode> standbys(ClusterState state, Hierarchy hierarchy, NodeId owner) {
        var all = state.nodes().values().stream()
                .filter(node -> !node.id().equals(owner) && hierarchy.isExtendedTo(node.id(), state.resources()))
                .toList();
        var automatic = all.stream()
                .filter(node -> FailoverLimits.obstacle(state, hierarchy, node.id()) == null)
                .toList();
        return automatic.isEmpty() ? all : automatic;
    }

    private static Optional<Problem> withdrawn(ClusterState state, Hierarchy hierarchy, List<ClusterNode> standbys) {
        var failedOn = state.placementOf(hierarchy.key()).failedOn();
        var obstacles = new ArrayList<Message>();
        for (var node : standbys) {
            var obstacle = failedOn.containsKey(node.id())
                    ? failedOn.get(node.id())
                    : Candidates.obstacleOnRequest(state, hierarchy, node.id());
            if (obstacle == null) {
                return Optional.empty();
            }
            obstacles.add(Message.of("{}: {}", node.id(), obstacle));
        }
        return standbys.stream()
                .filter(node -> node.mode() != NodeMode.ONLINE && node.presence() == MembershipState.JOINED)
                .findFirst()
                .map(node -> Advice.of(Remedies.endMode(node)))
                .map(next -> problem(hierarchy, Message.joined(obstacles), next));
    }

    private static Optional<Problem> removed(ClusterState state, Hierarchy hierarchy, NodeId owner) {
        var removed = state.reconfiguration().removedStandbys();
        var root = state.resources().get(hierarchy.top());
        if (root == null || !removed.keySet().containsAll(hierarchy.members())) {
            return Optional.empty();
        }
        return Optional.of(problem(
                hierarchy,
                Message.of("{} was removed from the cluster", removed.get(root.tag())),
                Advice.choice(
                        "{}; or, to keep it on one node: {}",
                        Remedies.decide("ark resource extend {} NODE:PRIORITY", root.tag()),
                        Remedies.extend(root.tag(), owner, root.priorities().getOrDefault(owner, 1)))));
    }

    private static Problem problem(Hierarchy hierarchy, Message why, Advice next) {
        var name = hierarchy.name();
        return Problem.warning(Kind.STATE, "standby " + name, name, Message.of(MessageId.NO_STANDBY, name), next)
                .withWhy(why);
    }
}
