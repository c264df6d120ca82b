package io.genericark.core.protection;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.forecast.LossForecast;
import io.genericark.core.placement.Phase;
import io.genericark.core.protection.Protection.NotProtected;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeRole;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Judges the services of one node by the forecast of its loss.
 *
 * <pre>
 * nothing checks the service                      not protected ({@link NodeFindings})
 * the cluster has no other node for services      restarts in place, if nothing is against that
 * the scheduler gives it to no node               not protected ({@link Obstacles})
 * its restore would fail on that node             the scheduler is asked for the next one
 * that node has reported another fault            not protected ({@link NodeFindings})
 * the forecast has assumed too much               not protected, or unknown ({@link Assumptions})
 * otherwise                                       protected
 * </pre>
 */
final class OwnerLoss {
    private final ClusterState state;
    private final NodeId owner;

    /** The state after the loss; the present one if the other nodes could not declare the loss. */
    private final ClusterState afterLoss;

    /** The state after the restores that are known to fail have failed, too. */
    private final ClusterState afterRestores;

    private final Obstacles obstacles;
    private final Risks risks;

    OwnerLoss(ClusterState state, NodeId owner) {
        this.state = state;
        this.owner = owner;
        var forecast = LossForecast.after(state, owner);
        afterLoss = forecast.node(owner).presence().mayAct() ? state : forecast;
        afterRestores = afterFailingRestores();
        obstacles = new Obstacles(state, FencedNodes.assumingFenced(afterLoss), owner);
        risks = new Risks(state, afterLoss, afterRestores, owner);
    }

    /** The scheduler does not read preflights when a node is lost: it tries the best node, and then the next. */
    private ClusterState afterFailingRestores() {
        var after = afterLoss;
        for (var round = 1; round < state.nodes().size(); round++) {
            var reached = after;
            var failing = Hierarchies.withPlacement(state, placement -> owner.equals(placement.owner())).stream()
                    .filter(hierarchy -> successor(reached, hierarchy)
                            .flatMap(node -> NodeFindings.failedPreflight(state, hierarchy, node))
                            .isPresent())
                    .toList();
            if (failing.isEmpty()) {
                break;
            }
            after = LossForecast.afterFailedRestores(after, owner, failing);
        }
        return after;
    }

    private Optional<NodeId> successor(ClusterState after, Hierarchy hierarchy) {
        var placement = after.placementOf(hierarchy.key());
        return Optional.ofNullable(placement.owner())
                .filter(node -> !node.equals(owner) && placement.phase() == Phase.PLACED);
    }

    ServiceProtection judge(Hierarchy hierarchy) {
        var standby = successor(afterRestores, hierarchy)
                .or(() -> successor(afterLoss, hierarchy))
                .or(() -> obstacles.closest(hierarchy))
                .orElse(null);
        return new ServiceProtection(
                hierarchy,
                owner,
                standby,
                verdict(hierarchy, standby),
                standby == null ? risks.unnoticedHangs(hierarchy) : risks.of(hierarchy, standby));
    }

    /** Why a service is left without a node when the restore of another one has failed, such as one that it must run with. */
    private Optional<NotProtected> afterOtherFailure(Hierarchy hierarchy, NodeId standby) {
        return successor(afterRestores, hierarchy).isPresent()
                ? Optional.empty()
                : new Obstacles(state, FencedNodes.assumingFenced(afterRestores), owner).of(hierarchy, standby);
    }

    private Protection onSingleServer(Hierarchy hierarchy) {
        var reason = new Obstacles(state, state, owner)
                .of(hierarchy, owner)
                .or(() -> NodeFindings.failedPreflight(state, hierarchy, owner));
        return reason.isPresent() ? reason.get() : new Protection.RestartsInPlace();
    }

    private Protection verdict(Hierarchy hierarchy, @Nullable NodeId standby) {
        var unchecked = NodeFindings.unchecked(state, hierarchy, owner);
        if (unchecked.isPresent()) {
            return unchecked.get();
        }
        if (standby == null) {
            return state.nodes().values().stream()
                                    .filter(node -> node.role() == NodeRole.VOTER)
                                    .count()
                            == 1
                    ? onSingleServer(hierarchy)
                    : obstacles.noStandby(hierarchy);
        }
        var isPlaced = successor(afterLoss, hierarchy).isPresent();
        Optional<NotProtected> obstacle = isPlaced ? Optional.empty() : obstacles.of(hierarchy, standby);
        var reason = obstacle.or(() -> obstacles.ofReplica(hierarchy, standby))
                .or(() -> NodeFindings.ofStandby(state, hierarchy, standby))
                .or(() -> Assumptions.noQuorum(state, owner, standby))
                .or(() -> Assumptions.failingFence(state, owner))
                .or(() -> afterOtherFailure(hierarchy, standby));
        if (reason.isPresent()) {
            return reason.get();
        }
        return Assumptions.unreported(state, owner, standby)
                .or(() -> NodeFindings.uncheckedCopies(state, hierarchy, owner))
                .or(() -> Assumptions.difference(state, hierarchy, standby))
                .orElse(
                        successor(afterRestores, hierarchy).isPresent()
                                ? new Protection.Protected(standby)
                                : new Protection.Unknown(
                                        Message.of("no node would start it at once"),
                                        Advice.of(Remedies.inspect("ark simulate lose {}", owner))));
    }
}
