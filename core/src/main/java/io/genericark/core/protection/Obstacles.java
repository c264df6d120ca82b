package io.genericark.core.protection;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.ReleaseAdvice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.health.OutageAdvice;
import io.genericark.core.protection.Protection.NotProtected;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.candidates.Obstacle;
import io.genericark.core.rules.data.ReplicationForecast;
import io.genericark.core.rules.services.ResourceCommands;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeRole;
import java.util.Collections;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns the scheduler's {@link Obstacle} for a standby into a reason, with the command that removes it.
 *
 * @param state the present one
 * @param after the state after the loss of the owner, taken to be off: fencing does not begin for a service that no node would start
 */
record Obstacles(ClusterState state, ClusterState after, NodeId owner) {
    /** The standby that has passed most of the scheduler's tests; empty if the service is extended to no other node. */
    Optional<NodeId> closest(Hierarchy hierarchy) {
        return state.nodes().keySet().stream()
                .filter(node -> !node.equals(owner) && hierarchy.isExtendedTo(node, state.resources()))
                .min(Comparator.comparing(
                                (NodeId node) -> obstacle(hierarchy, node).isPresent())
                        .thenComparing(
                                node -> obstacle(hierarchy, node)
                                        .map(Obstacle::kind)
                                        .orElse(Obstacle.Kind.FAILOVER_POLICY),
                                Comparator.reverseOrder())
                        .thenComparing(node -> Candidates.firstObstacle(state, hierarchy, node) != null)
                        .thenComparing(Candidates.bestFirst(state, hierarchy)));
    }

    private Optional<Obstacle> obstacle(Hierarchy hierarchy, NodeId node) {
        return Optional.ofNullable(Candidates.firstObstacle(after, hierarchy, node));
    }

    /** Why the scheduler does not give the service to this node; empty if nothing is wrong with it. A single server is its own standby. */
    Optional<NotProtected> of(Hierarchy hierarchy, NodeId standby) {
        var obstacle = Candidates.firstObstacle(after, hierarchy, standby);
        if (obstacle == null) {
            return Optional.empty();
        }
        var node = state.node(standby);
        var name = Hierarchies.wantedTop(state, hierarchy);
        var why = Message.of(
                standby.equals(owner) ? "{} would not start it again: {}" : "{} would not take over: {}",
                standby,
                obstacle.why());
        var inspect = Advice.of(Remedies.why(hierarchy.name()));
        return Optional.of(
                switch (obstacle.kind()) {
                    case RUNS_NO_SERVICES, NOT_EXTENDED -> noStandby(hierarchy);
                    case CLUSTER_STOPPED ->
                        new NotProtected(Reason.NOT_RUNNING, why, Advice.of(Remedies.startCluster()));
                    case AWAY -> new NotProtected(Reason.STANDBY_AWAY, why, NodeFindings.bringBack(standby));
                    case WITHDRAWN ->
                        new NotProtected(Reason.STANDBY_WITHDRAWN, why, Advice.of(Remedies.endMode(node)));
                    case DATA ->
                        ofReplica(hierarchy, standby)
                                .orElse(new NotProtected(Reason.DATA, why, ofData(hierarchy, standby)));
                    case OWN_LEFTOVERS -> new NotProtected(Reason.UNRELEASED, why, Advice.of(Remedies.why(standby)));
                    case MAY_RUN_ELSEWHERE -> unreleased(hierarchy, why);
                    case COLOCATION -> new NotProtected(Reason.COLOCATION, why, OutageAdvice.changeColocation(name));
                    case MAINTENANCE -> new NotProtected(Reason.NOT_CHECKED, why, inspect);
                    case KIT ->
                        new NotProtected(
                                Reason.KIT,
                                why,
                                Advice.inWords(KitCompatibility.of(state, hierarchy, standby)
                                        .remedy()));
                    case FAILOVER_POLICY -> new NotProtected(Reason.FAILOVER_POLICY, why, ofPolicy(hierarchy));
                });
    }

    NotProtected noStandby(Hierarchy hierarchy) {
        var extend = state.nodes().values().stream()
                .filter(node -> node.role() == NodeRole.VOTER && !node.id().equals(owner))
                .min(Comparator.comparing(node -> node.presence() != MembershipState.JOINED))
                .flatMap(node -> extension(hierarchy, node.id()))
                .orElse(Remedies.decide("ark resource extend {} NODE:PRIORITY", hierarchy.top()));
        return new NotProtected(Reason.NO_STANDBY, Message.of("it is extended to no other node"), Advice.of(extend));
    }

    /** Extends the topmost resource that lacks the node, with the first free priority after that of the owner. */
    private Optional<Remedy> extension(Hierarchy hierarchy, NodeId node) {
        return hierarchy.restoreOrder().reversed().stream()
                .map(tag -> Objects.requireNonNull(state.resources().get(tag)))
                .filter(resource -> !resource.priorities().containsKey(node))
                .findFirst()
                .flatMap(resource -> IntStream.rangeClosed(
                                resource.priorities().getOrDefault(owner, 1), ResourceCommands.LOWEST_PRIORITY)
                        .filter(priority -> !resource.priorities().containsValue(priority))
                        .mapToObj(priority -> Remedies.extend(resource.tag(), node, priority))
                        .findFirst());
    }

    /** What the primary has last reported against the standby's copy. The election of a forecast hopes that a replica will connect. */
    Optional<NotProtected> ofReplica(Hierarchy hierarchy, NodeId standby) {
        return hierarchy.members().stream()
                .flatMap(tag -> Stream.ofNullable(ReplicationForecast.obstacle(state, tag, standby)))
                .findFirst()
                .map(why -> new NotProtected(
                        Reason.DATA,
                        Message.of("{} would not take over: {}", standby, why),
                        ofData(hierarchy, standby)));
    }

    /**
     * Copies are kept current only while their resource runs, and an asynchronous one takes over only within {@code accept-loss}. A replica
     * that acknowledges writes while ark is down on its node cannot say in an election which ones it has.
     */
    private Advice ofData(Hierarchy hierarchy, NodeId standby) {
        for (var tag : hierarchy.members()) {
            var replication = state.replicationOf(tag);
            var hasCopies = replication.isOn() || !state.dataOf(tag).copies().isEmpty();
            if (hasCopies && !Objects.requireNonNull(state.resources().get(tag)).wanted()) {
                return Advice.of(Remedies.start(tag));
            }
            var silent = replication.witnesses().nodes().stream()
                    .filter(node ->
                            state.nodes().containsKey(node) && state.node(node).presence() != MembershipState.JOINED)
                    .findFirst();
            if (silent.isPresent()) {
                return NodeFindings.bringBack(silent.get());
            }
            if (replication.policy().mode() == ReplicationPolicy.Mode.ASYNCHRONOUS
                    && CopyObstacles.ofReplica(state, tag, standby) == null) {
                return Advice.choice(
                        "{}; or, to allow a loss: {}",
                        Remedies.replicateSynchronously(tag, replication.policy()),
                        Remedies.decide("ark resource set {} --policy accept-loss=AMOUNT", tag));
            }
        }
        return Advice.of(Remedies.inspect("ark data"));
    }

    private Advice ofPolicy(Hierarchy hierarchy) {
        var rules = state.policies().rules();
        var strictest = Collections.max(
                hierarchy.members(),
                Comparator.comparing(tag -> rules.failoverOf(tag).failover()));
        return Advice.of(Remedies.failOverAutomatically(strictest, rules.failoverOf(strictest)));
    }

    private NotProtected unreleased(Hierarchy hierarchy, Message why) {
        var release = state.placementOf(hierarchy.key()).release();
        for (var tag : hierarchy.members()) {
            if (release.isLeft(tag)) {
                return new NotProtected(Reason.UNRELEASED, why, ReleaseAdvice.blocked(state.node(owner), tag));
            }
            for (var node : state.nodes().values()) {
                if (node.mayRun(tag)) {
                    return new NotProtected(Reason.UNRELEASED, why, ReleaseAdvice.left(node, tag));
                }
            }
        }
        return Assumptions.failingFence(state, owner)
                .orElse(new NotProtected(Reason.UNRELEASED, why, Advice.of(Remedies.why(hierarchy.name()))));
    }
}
