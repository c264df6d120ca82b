package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.advice.Remedies;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlacementPolicies;
import io.genericark.core.placement.PlacementRules;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a hierarchy from moving by itself where the {@link Failover} of its resources does not allow that.
 *
 * <pre>
 * its node is lost or stops, or it fails there     moves to the best node that the policy allows; without one it waits
 *                                                  for its node, or is retried there
 * an operator restores it or moves it away         moves freely, until it is in service again
 * </pre>
 *
 * <p>The limit counts from the <i>home</i> of the hierarchy: the node that has it, or had it last. The home is remembered while the
 * hierarchy is wanted. Otherwise a hierarchy without an owner would look like a new one, and start on any node, for example in another
 * site.
 */
public final class FailoverLimits {
    private FailoverLimits() {}

    /** The strictest policy among the resources of the hierarchy. */
    public static Failover of(ClusterState state, Hierarchy hierarchy) {
        return policy(state, hierarchy).failover();
    }

    /** The policy of the resource with the strictest one. */
    public static FailoverPolicy policy(ClusterState state, Hierarchy hierarchy) {
        var rules = state.policies().rules();
        var strictest = FailoverPolicy.DEFAULT;
        for (var tag : hierarchy.members()) {
            var policy = rules.failoverOf(tag);
            strictest = policy.failover().compareTo(strictest.failover()) > 0 ? policy : strictest;
        }
        return strictest;
    }

    /** Why the hierarchy moves to this node only when an operator asks for it, or null when it moves there by itself. */
    public static @Nullable Message obstacle(ClusterState state, Hierarchy hierarchy, NodeId id) {
        var failover = of(state, hierarchy);
        var home = failover == Failover.AUTOMATIC ? null : home(state, hierarchy);
        if (home == null || home.equals(id) || isRequested(state, hierarchy)) {
            return null;
        }
        return switch (failover) {
            case AUTOMATIC -> null;
            case SITE -> otherSite(state.policies().rules(), home, id);
            case ASK ->
                Message.of(
                        hierarchy.members().stream().anyMatch(state.policies().rejected()::contains)
                                ? "failover=ask, and the failover was rejected"
                                : "failover=ask");
            case NOTIFY -> Message.of("failover=notify");
        };
    }

    private static @Nullable Message otherSite(PlacementRules rules, NodeId home, NodeId id) {
        var here = rules.siteOf(home);
        var there = rules.siteOf(id);
        if (here.equals(there)) {
            return null;
        }
        return there.isEmpty()
                ? Message.of("it has no site, and {} is in {}", home, here)
                : here.isEmpty()
                        ? Message.of("it is in site {}, and {} has none", there, home)
                        : Message.of("it is in site {}, and {} in {}", there, home, here);
    }

    /** The node that has the hierarchy, or had it last. Null when it may start anywhere. */
    static @Nullable NodeId home(ClusterState state, Hierarchy hierarchy) {
        var owner =
                state.placements().getOrDefault(hierarchy.key(), Placement.NONE).owner();
        if (owner != null) {
            return owner;
        }
        var homes = state.policies().homes();
        return hierarchy.members().stream()
                .filter(homes::containsKey)
                .findFirst()
                .map(homes::get)
                .filter(state.nodes()::containsKey)
                .orElse(null);
    }

    private static boolean isRequested(ClusterState state, Hierarchy hierarchy) {
        return hierarchy.members().stream().anyMatch(state.policies().requested()::contains);
    }

    /**
     * The node that a hierarchy out of service would move to if its policy allowed that; empty when it may move, or when no node can take
     * it.
     */
    public static Optional<NodeId> onRequest(ClusterState present, Hierarchy hierarchy) {
        var placement = present.placementOf(hierarchy.key());
        if (placement.phase() != Phase.OUT
                || !present.anyWanted(hierarchy)
                || of(present, hierarchy) == Failover.AUTOMATIC) {
            return Optional.empty();
        }
        var state = FencedNodes.assumingFenced(present);
        if (Candidates.best(state, hierarchy, placement).isPresent()) {
            return Optional.empty();
        }
        var free = state.withPolicies(
                PlacementPolicies.NONE.withRules(state.policies().rules().strict()));
        return Candidates.best(free, hierarchy, placement)
                .or(() -> Candidates.best(free, hierarchy, placement.withoutFailures()))
                .filter(node -> obstacle(state, hierarchy, node) != null);
    }

    /** The command line that starts the hierarchy on this node. */
    private static Message next(ClusterState state, Hierarchy hierarchy, NodeId to) {
        var top = state.has(Feature.STABLE_NAMES) ? Hierarchies.wantedTop(state, hierarchy) : hierarchy.top();
        return Remedies.start(top, to).text();
    }

    private static boolean isInService(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.owner();
        return owner != null
                && placement.phase() == Phase.PLACED
                && PausedParts.isRestInService(state, hierarchy, owner);
    }

    /** Adds the event that a hierarchy stays down because of its policy, and names the node that could take it. */
    public static void announceWait(ClusterTransaction tx, Hierarchy hierarchy, Message obstacles, NodeId to) {
        if (FailoverQuestions.isOpen(tx.state(), hierarchy)) {
            FailoverQuestions.ask(tx, hierarchy, obstacles, to);
            return;
        }
        var name = hierarchy.name();
        var retried = PlacementRetries.first(tx.state(), hierarchy);
        if (retried.isEmpty()) {
            tx.error(name, MessageId.OUTAGE_WITH_OTHER_NODE, name, obstacles, to, next(tx.state(), hierarchy, to));
        } else {
            tx.error(
                    name,
                    MessageId.OUTAGE_WITH_RETRY_ON_NODE,
                    name,
                    obstacles,
                    retried.get(),
                    tx.placement(hierarchy).pauseMillis() / 1_000,
                    to,
                    next(tx.state(), hierarchy, to));
        }
    }

    /** Lifts the policy until the hierarchy is in service, because an operator wants it started, or away from its node. */
    public static void requested(ClusterTransaction tx, Hierarchy hierarchy) {
        if (of(tx.state(), hierarchy) != Failover.AUTOMATIC) {
            tx.policies = tx.policies.requesting(hierarchy.members());
        }
    }

    /** Updates the home of each hierarchy with a limiting policy, and drops the requests, rejections and countdowns that are over. */
    public static void settle(ClusterTransaction tx) {
        if (tx.policies.equals(PlacementPolicies.NONE)) {
            return;
        }
        var state = tx.state();
        var homes = new TreeMap<>(tx.policies.homes());
        var requested = new TreeSet<>(tx.policies.requested());
        var rejected = new TreeSet<>(tx.policies.rejected());
        for (var hierarchy : tx.scope.hierarchies(state)) {
            hierarchy.members().forEach(homes::remove);
            hierarchy.members().forEach(requested::remove);
            if (of(state, hierarchy) != Failover.ASK
                    || !state.anyWanted(hierarchy)
                    || isRequested(state, hierarchy)
                    || isInService(state, hierarchy)) {
                rejected.removeAll(hierarchy.members());
            }
            if (of(state, hierarchy) == Failover.AUTOMATIC || !state.anyWanted(hierarchy)) {
                continue;
            }
            var home = home(state, hierarchy);
            if (home != null) {
                hierarchy.members().forEach(tag -> homes.put(tag, home));
            }
            if (isRequested(state, hierarchy) && !isInService(state, hierarchy)) {
                requested.addAll(hierarchy.members());
            }
        }
        var rules = tx.policies.rules();
        var switchovers = new TreeMap<>(tx.policies.switchovers());
        if (tx.scope.isAll()) {
            rules = rules.among(tx.nodes.keySet(), tx.resources.keySet());
            homes.keySet().retainAll(tx.resources.keySet());
            requested.retainAll(tx.resources.keySet());
            rejected.retainAll(tx.resources.keySet());
            switchovers.keySet().retainAll(tx.resources.keySet());
        }
        tx.policies = new PlacementPolicies(
                rules, homes, requested, rejected, tx.countdowns, switchovers, tx.policies.stops());
    }
}
