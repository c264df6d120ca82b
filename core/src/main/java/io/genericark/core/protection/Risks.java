package io.genericark.core.protection;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.forecast.LossForecast;
import io.genericark.core.forecast.TakeoverForecast;
import io.genericark.core.placement.Phase;
import io.genericark.core.protection.Risk.Kind;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds what the failover of one node's services would change or risk. */
final class Risks {
    private final ClusterState state;
    private final ClusterState after;
    private final NodeId owner;

    /** The risks that all services of the node share. */
    private final List<Risk> ofNode = new ArrayList<>();

    /**
     * @param after the state after the loss of the owner
     * @param atLast the state after the restores that are known to fail have failed, too
     */
    Risks(ClusterState state, ClusterState after, ClusterState atLast, NodeId owner) {
        this.state = state;
        this.after = after;
        this.owner = owner;
        cableFault().ifPresent(ofNode::add);
        Hierarchies.withPlacement(atLast, placement -> placement.phase() == Phase.OUT).stream()
                .filter(this::isDisplaced)
                .map(other -> Message.of("the failover would stop {}", other.name()))
                .forEach(what -> ofNode.add(new Risk(Kind.STOPS_OTHER_SERVICE, what, simulation())));
    }

    private boolean isDisplaced(Hierarchy other) {
        var placement = state.placementOf(other.key());
        return placement.phase() == Phase.PLACED && !owner.equals(placement.owner()) && state.anyWanted(other);
    }

    private Advice simulation() {
        return Advice.of(Remedies.inspect("ark simulate lose {}", owner));
    }

    /** A node that reaches only the store keeps its vote, and so its services, if the other node could not start one of them. */
    private Optional<Risk> cableFault() {
        var others = LossForecast.survivors(state, owner);
        if (state.store() == null
                || state.nodes().size() != 2
                || others.isEmpty()
                || after.node(owner).presence().mayAct()) {
            return Optional.empty();
        }
        return TakeoverForecast.stranded(state, after, owner, others.first())
                .map(stranded -> new Risk(
                        Kind.CABLE_FAULT,
                        Message.of(
                                "if {} loses its network but still reaches the store, nothing fails over, because {} could not start {}",
                                owner,
                                others.first(),
                                stranded),
                        Advice.of(Remedies.why(stranded))));
    }

    /** The risks of a failover to this standby, the most important first. */
    List<Risk> of(Hierarchy hierarchy, NodeId standby) {
        var found = new ArrayList<Risk>();
        var first = after.placementOf(hierarchy.key()).owner();
        if (first != null && !first.equals(owner)) {
            found.addAll(ofNode);
            if (!first.equals(standby)) {
                NodeFindings.failedPreflight(state, hierarchy, first)
                        .map(failure -> new Risk(
                                Kind.DETOUR,
                                Message.of("{} would be tried first, but {}", first, failure.why()),
                                failure.advice()))
                        .ifPresent(found::add);
            }
        }
        NodeFindings.wanted(state, hierarchy).forEach(tag -> ofResource(tag, found));
        ofStandby(hierarchy, standby, found);
        NodeFindings.warningsOnlyOf(state, hierarchy, owner, standby)
                .forEach(problem -> found.add(new Risk(Kind.OWNER_WARNING, problem.text(), problem.advice())));
        found.addAll(unnoticedHangs(hierarchy));
        uncompared(hierarchy).ifPresent(found::add);
        found.sort(Comparator.comparing(Risk::kind));
        return found;
    }

    /** The only risks that a service has even without a standby. */
    List<Risk> unnoticedHangs(Hierarchy hierarchy) {
        return NodeFindings.wanted(state, hierarchy)
                .filter(tag -> state.trackingOf(tag).missesHangs())
                .filter(tag -> !Objects.requireNonNull(state.resources().get(tag))
                        .policy()
                        .probe()
                        .exists())
                .map(tag -> new Risk(
                        Kind.HANG_UNNOTICED,
                        Message.of(
                                "nothing would notice a hang of {}, because it has no probe, and its kit does not ask the service",
                                tag),
                        Advice.of(Remedies.decide("ark resource set {} --policy probe=URL", tag))))
                .toList();
    }

    private void ofResource(Tag tag, List<Risk> found) {
        var resource = Objects.requireNonNull(state.resources().get(tag));
        pendingParameters(resource).ifPresent(found::add);

        if (state.replicationOf(tag).policy().mode() == ReplicationPolicy.Mode.ASYNCHRONOUS) {
            found.add(new Risk(
                    Kind.LOSES_WRITES,
                    Message.of("{} may lose its latest writes, because its replication is asynchronous", tag),
                    Advice.of(Remedies.replicateSynchronously(
                            tag, state.replicationOf(tag).policy()))));
        }
    }

    /** It names no values, because they may be secret. */
    private Optional<Risk> pendingParameters(Resource resource) {
        var names = state.placementOf(resource.tag()).pendingParameters(resource);
        return Optional.of(new Risk(
                        Kind.PENDING_PARAMETER,
                        Message.of("a failover would apply the changed {} of {}", Message.words(names), resource.tag()),
                        Advice.of(Remedies.decide("ark resource set {} --now", resource.tag()))))
                .filter(_ -> !names.isEmpty());
    }

    private void ofStandby(Hierarchy hierarchy, NodeId standby, List<Risk> found) {
        NodeFindings.reported(state, hierarchy, standby, MessageId.FILES_DIFFER)
                .forEach(problem -> found.add(reported(Kind.FILES_DIFFER, problem, standby)));
        NodeFindings.reported(state, hierarchy, standby, MessageId.MAY_START_ON_STANDBY)
                .forEach(problem -> found.add(reported(Kind.STANDBY_WARNING, problem, standby)));
        NodeFindings.reported(state, hierarchy, standby, MessageId.FILES_NOT_COMPARED)
                .forEach(problem -> found.add(reported(Kind.FILES_NOT_COMPARED, problem, standby)));
        NodeFindings.preflights(state, hierarchy, standby, Severity.WARNING)
                .forEach(problem -> found.add(new Risk(Kind.STANDBY_WARNING, problem.text(), problem.advice())));
        var kits = KitCompatibility.of(state, hierarchy, standby);
        if (kits.fit() == KitCompatibility.Fit.DIFFERS) {
            found.add(new Risk(
                    Kind.KIT_DIFFERS, Message.of("{}: {}", standby, kits.problem()), Advice.inWords(kits.remedy())));
        }
    }

    private static Risk reported(Kind kind, Diagnostic problem, NodeId node) {
        // the commands for files work on any node
        var advice = kind == Kind.STANDBY_WARNING || problem.advice().isEmpty()
                ? NodeFindings.advice(problem, node)
                : Advice.inWords(problem.advice());
        return new Risk(kind, problem.on(node).statement(), advice);
    }

    private Optional<Risk> uncompared(Hierarchy hierarchy) {
        var isCompared = hierarchy.members().stream()
                .map(tag -> Objects.requireNonNull(state.resources().get(tag)))
                .anyMatch(resource -> !resource.policy().compared().paths().isEmpty());
        if (isCompared) {
            return Optional.empty();
        }
        var top = Hierarchies.wantedTop(state, hierarchy);
        return Optional.of(new Risk(
                Kind.FILES_NOT_COMPARED,
                Message.of(
                        "no files of {} are compared between the nodes, except those that its kits name",
                        hierarchy.name()),
                Advice.of(Remedies.decide("ark resource set {} --policy compare=PATH", top))));
    }
}
