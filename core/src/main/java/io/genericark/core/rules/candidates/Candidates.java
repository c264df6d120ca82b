package io.genericark.core.rules.candidates;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.candidates.Obstacle.Kind;
import io.genericark.core.rules.releases.BlockedStops;
import io.genericark.core.rules.releases.UnreleasedResources;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.QuorumEnd;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node for a hierarchy. Nodes that can take it are ordered: unsuspected before suspected, those that are to be shut down last, the same kits before
 * unknown and different ones and before a kit-host that does not work, those without an outdated copy first, healthy before recovering before sick,
 * those without a hierarchy that it avoids first, then by the priority of the first root, then by name.
 *
 * <p>A node cannot take a hierarchy for three kinds of reasons. An {@linkplain #inability inability} holds whatever an operator asks: the
 * node has not joined, its copy of the data is behind, or a part may still run elsewhere. An {@linkplain #obstacleOnRequest obstacle on
 * request} is also a maintenance or a missing kit, and an {@linkplain #obstacle obstacle} also the failover policy. The order is total and
 * depends on the state alone; otherwise replicas would choose different owners. The status and the plans ask the same methods, so they
 * cannot promise a failover that the scheduler would not make.
 */
public final class Candidates {
    private Candidates() {}

    /** The best node of those where the hierarchy has not failed. */
    public static Optional<NodeId> best(ClusterState state, Hierarchy hierarchy, Placement placement) {
        return best(state, hierarchy, placement, Set.of());
    }

    /** The best node of those that are not excluded, and where the hierarchy has not failed. */
    public static Optional<NodeId> best(
            ClusterState state, Hierarchy hierarchy, Placement placement, Set<NodeId> excluded) {
        return state.nodes().keySet().stream()
                .filter(n -> !excluded.contains(n) && !placement.failedOn().containsKey(n))
                .filter(n -> obstacle(state, hierarchy, n) == null)
                .min(bestFirst(state, hierarchy));
    }

    /** The order in which nodes that can take the hierarchy are chosen. */
    public static Comparator<NodeId> bestFirst(ClusterState state, Hierarchy hierarchy) {
        return Comparator.<NodeId>comparingInt(n -> suspicions(state, n))
                .thenComparing(n -> BlockedStops.hasAny(state, n))
                .thenComparing(n -> KitCompatibility.of(state, hierarchy, n).fit())
                .thenComparing(n -> outdatedCopy(state, hierarchy, n).isPresent())
                .thenComparing(n -> fitness(state, n))
                .thenComparing(
                        n -> ColocationConstraints.avoided(state, hierarchy, n).isPresent())
                .thenComparing(byPriority(state, hierarchy));
    }

    /** Whether another node than its owner can take the hierarchy, and it has not failed there. */
    public static boolean isAnotherLeft(ClusterState state, Hierarchy hierarchy) {
        return isAnotherLeft(state, hierarchy, state.placementOf(hierarchy.key()));
    }

    /** Whether another node than its owner could take the hierarchy if its failures were cleared. */
    public static boolean hasAnother(ClusterState state, Hierarchy hierarchy) {
        return isAnotherLeft(
                state, hierarchy, state.placementOf(hierarchy.key()).withoutFailures());
    }

    private static boolean isAnotherLeft(ClusterState state, Hierarchy hierarchy, Placement placement) {
        var owner = placement.owner();
        return best(state, hierarchy, placement, owner == null ? Set.of() : Set.of(owner))
                .isPresent();
    }

    /** The best node when kits are not considered. */
    static Optional<NodeId> bestWhateverItsKits(
            ClusterState state, Hierarchy hierarchy, Placement placement, Set<NodeId> excluded) {
        return state.nodes().keySet().stream()
                .filter(n -> !excluded.contains(n) && !placement.failedOn().containsKey(n))
                .filter(n -> inability(state, hierarchy, n) == null)
                .min(byPriority(state, hierarchy));
    }

    private static Comparator<NodeId> byPriority(ClusterState state, Hierarchy hierarchy) {
        return Comparator.<NodeId>comparingInt(n -> suspicions(state, n))
                .thenComparingInt(n -> priority(state, hierarchy, n))
                .thenComparing(Comparator.naturalOrder());
    }

    /** Why the cluster does not place the hierarchy on this node, or null when it can. */
    public static @Nullable Message obstacle(ClusterState state, Hierarchy hierarchy, NodeId id) {
        return Obstacle.inWords(firstObstacle(state, hierarchy, id));
    }

    /** The {@linkplain #obstacle obstacle} with its kind. */
    public static @Nullable Obstacle firstObstacle(ClusterState state, Hierarchy hierarchy, NodeId id) {
        var onRequest = firstOnRequest(state, hierarchy, id);
        return onRequest == null
                ? Obstacle.of(Kind.FAILOVER_POLICY, FailoverLimits.obstacle(state, hierarchy, id))
                : onRequest;
    }

    /** Why the hierarchy is not placed on this node even if an operator asks for that, without an override; null when it can be. */
    public static @Nullable Message obstacleOnRequest(ClusterState state, Hierarchy hierarchy, NodeId id) {
        return Obstacle.inWords(firstOnRequest(state, hierarchy, id));
    }

    private static @Nullable Obstacle firstOnRequest(ClusterState state, Hierarchy hierarchy, NodeId id) {
        var inability = firstInability(state, hierarchy, id, EnumSet.of(NodeMode.ONLINE));
        if (inability != null) {
            return inability;
        }
        var maintenance = Maintenance.obstacle(state, hierarchy, id);
        if (maintenance != null) {
            return new Obstacle(Kind.MAINTENANCE, maintenance);
        }
        var kits = KitCompatibility.of(state, hierarchy, id);
        return kits.isObstacle() ? new Obstacle(Kind.KIT, kits.problem()) : null;
    }

    /** Why this node cannot take the hierarchy even with an override, or null when it can. */
    public static @Nullable Message inability(ClusterState state, Hierarchy hierarchy, NodeId id) {
        return inability(state, hierarchy, id, EnumSet.of(NodeMode.ONLINE));
    }

    /** Whether this node could take the hierarchy if it were neither drained nor in maintenance. */
    public static boolean isAbleInAnyMode(ClusterState state, Hierarchy hierarchy, NodeId id) {
        return inability(state, hierarchy, id, EnumSet.allOf(NodeMode.class)) == null;
    }

    /** Why a node in one of these modes cannot take the hierarchy even with an override, or null when it can. */
    public static @Nullable Message inability(ClusterState state, Hierarchy hierarchy, NodeId id, Set<NodeMode> modes) {
        return Obstacle.inWords(firstInability(state, hierarchy, id, modes));
    }

    private static @Nullable Obstacle firstInability(
            ClusterState state, Hierarchy hierarchy, NodeId id, Set<NodeMode> modes) {
        var node = state.nodes().get(id);
        if (node == null) {
            return new Obstacle(Kind.RUNS_NO_SERVICES, Message.of("there is no such node"));
        }
        if (node.role() == NodeRole.WITNESS) {
            return new Obstacle(Kind.RUNS_NO_SERVICES, Message.of("it is a witness"));
        }
        if (state.isStopped()) {
            return new Obstacle(Kind.CLUSTER_STOPPED, Message.of(MessageId.CLUSTER_IS_STOPPED));
        }
        var absence = switch (node.presence()) {
            case JOINED -> null;
            case ABSENT -> Message.of("it is absent");
            case LEAVING -> Message.of("it is leaving");
            case LEFT -> Message.of("it is stopped");
            case LOST -> Message.of("it is lost");
        };
        if (absence != null) {
            return new Obstacle(Kind.AWAY, absence);
        }
        if (QuorumEnd.announcedBy(state).isPresent()) {
            return new Obstacle(Kind.AWAY, Message.of("too few nodes run for a quorum"));
        }
        if (!modes.contains(node.mode())) {
            return new Obstacle(
                    Kind.WITHDRAWN,
                    node.mode() == NodeMode.STANDBY ? Message.of("it is drained") : Message.of("it is in maintenance"));
        }
        for (var tag : hierarchy.members()) {
            var resource = state.resources().get(tag);
            if (resource != null && !resource.priorities().containsKey(id)) {
                return new Obstacle(Kind.NOT_EXTENDED, Message.of("{} is not extended to it", tag));
            }
        }
        var data = CopyObstacles.of(state, hierarchy, id);
        if (data != null) {
            return new Obstacle(Kind.DATA, data);
        }
        var left = UnreleasedResources.reportedBy(node).keySet();
        if (!left.isEmpty()) {
            return new Obstacle(
                    Kind.OWN_LEFTOVERS,
                    Message.of(
                            "it starts nothing until it has released {}",
                            left.stream().map(Tag::value).collect(Collectors.joining(" "))));
        }
        var elsewhere = UnreleasedResources.elsewhere(state, hierarchy, id);
        return elsewhere == null
                ? Obstacle.of(Kind.COLOCATION, ColocationConstraints.obstacle(state, hierarchy, id))
                : new Obstacle(Kind.MAY_RUN_ELSEWHERE, elsewhere);
    }

    public static int priority(ClusterState state, Hierarchy hierarchy, NodeId node) {
        var root = state.resources().get(hierarchy.top());
        return root == null ? Integer.MAX_VALUE : root.priorities().getOrDefault(node, Integer.MAX_VALUE);
    }

    /** True when a node of better priority was skipped because it is suspected. */
    public static boolean passedOver(ClusterState state, Hierarchy hierarchy, Placement placement, NodeId chosen) {
        return state.nodes().keySet().stream()
                .filter(n -> suspicions(state, n) > suspicions(state, chosen))
                .filter(n -> !placement.failedOn().containsKey(n) && obstacle(state, hierarchy, n) == null)
                .anyMatch(n -> priority(state, hierarchy, n) < priority(state, hierarchy, chosen));
    }

    /** Nodes that were skipped only because of their kits, each with what is wrong there. */
    public static SortedMap<NodeId, Message> passedOverForKits(
            ClusterState state, Hierarchy hierarchy, Placement placement, NodeId chosen) {
        var found = new TreeMap<NodeId, Message>();
        for (var node : state.nodes().keySet()) {
            var kits = KitCompatibility.of(state, hierarchy, node);
            if (kits.fit() != KitCompatibility.Fit.FITS
                    && byPriority(state, hierarchy).compare(node, chosen) < 0
                    && !placement.failedOn().containsKey(node)
                    && inability(state, hierarchy, node) == null) {
                found.put(node, kits.problem());
            }
        }
        return found;
    }

    /** Nodes of better priority that were skipped because of their health, each with its verdict. */
    public static SortedMap<NodeId, Message> passedOverForHealth(
            ClusterState state, Hierarchy hierarchy, Placement placement, NodeId chosen) {
        var found = new TreeMap<NodeId, Message>();
        state.nodes().forEach((id, node) -> {
            if (fitness(state, id).compareTo(fitness(state, chosen)) > 0
                    && byPriority(state, hierarchy).compare(id, chosen) < 0
                    && !placement.failedOn().containsKey(id)
                    && obstacle(state, hierarchy, id) == null) {
                found.put(id, node.health().verdict().about(id));
            }
        });
        return found;
    }

    /**
     * A resource that runs on this node outside of the cluster, and has been in service on another one without a stop since. A restore would
     * adopt it, although it knows nothing of what that node has written. After a stop, the operator may want just that.
     */
    private static Optional<Tag> outdatedCopy(ClusterState state, Hierarchy hierarchy, NodeId id) {
        return state.node(id).strays().stream()
                .filter(hierarchy.members()::contains)
                .filter(tag -> {
                    var last = state.lastOwners().get(tag);
                    return last != null
                            && last.ending() != LastOwner.Ending.STOPPED
                            && !last.node().equals(id);
                })
                .findFirst();
    }

    /** Nodes of better priority that were skipped because a resource, which is named, runs there outside of the cluster. */
    public static SortedMap<NodeId, Tag> passedOverForCopies(
            ClusterState state, Hierarchy hierarchy, Placement placement, NodeId chosen) {
        var found = new TreeMap<NodeId, Tag>();
        state.nodes()
                .keySet()
                .forEach(id -> outdatedCopy(state, hierarchy, id)
                        .filter(_ -> byPriority(state, hierarchy).compare(id, chosen) < 0)
                        .filter(_ -> !placement.failedOn().containsKey(id) && obstacle(state, hierarchy, id) == null)
                        .ifPresent(tag -> found.put(id, tag)));
        return found;
    }

    /**
     * The health by which a node is ranked. An announced shutdown does not count: it may be weeks ahead, and priorities may keep a service
     * in its region.
     */
    private static HealthVerdict.Grade fitness(ClusterState state, NodeId id) {
        var node = state.nodes().get(id);
        return node == null || node.health().grade().isFit()
                ? HealthVerdict.Grade.HEALTHY
                : node.health().grade();
    }

    /** Nodes of better priority that were skipped only because of what the hierarchy avoids, which is named. */
    public static SortedMap<NodeId, Tag> passedOverForNeighbours(
            ClusterState state, Hierarchy hierarchy, Placement placement, NodeId chosen) {
        if (ColocationConstraints.avoided(state, hierarchy, chosen).isPresent()) {
            return Collections.emptySortedMap();
        }
        var found = new TreeMap<NodeId, Tag>();
        state.nodes().keySet().stream()
                .filter(n -> byPriority(state, hierarchy).compare(n, chosen) < 0)
                .filter(n -> !placement.failedOn().containsKey(n) && obstacle(state, hierarchy, n) == null)
                .forEach(n -> ColocationConstraints.avoided(state, hierarchy, n).ifPresent(tag -> found.put(n, tag)));
        return found;
    }

    private static int suspicions(ClusterState state, NodeId id) {
        var node = state.nodes().get(id);
        return node == null || node.suspectedBy().isEmpty() ? 0 : 1;
    }

    public static Optional<NodeId> best(ClusterTransaction tx, Hierarchy hierarchy, Placement placement) {
        return best(tx, hierarchy, placement, Set.of());
    }

    public static Optional<NodeId> best(
            ClusterTransaction tx, Hierarchy hierarchy, Placement placement, Set<NodeId> excluded) {
        return tx.keeps(Safeguard.KITS_BEFORE_PRIORITY)
                ? best(tx.state(), hierarchy, placement, excluded)
                : bestWhateverItsKits(tx.state(), hierarchy, placement, excluded);
    }
}
