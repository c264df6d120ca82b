package io.genericark.core.protection;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.health.ClusterProblems;
import io.genericark.core.health.Problem;
import io.genericark.core.placement.Phase;
import io.genericark.core.protection.Protection.NotProtected;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The reasons that the scheduler does not ask about: it would place the service, but nothing would check it, or its restore would fail. */
public final class NodeFindings {

    private NodeFindings() {}

    /** Why a failure of the service would go unnoticed on its owner. */
    static Optional<NotProtected> unchecked(ClusterState state, Hierarchy hierarchy, NodeId owner) {
        var node = state.node(owner);
        if (state.placementOf(hierarchy.key()).phase() == Phase.UNPROTECTED) {
            return unchecked(Message.of("ark is stopped on {}", owner), Advice.of(Remedies.startArk(owner)));
        }
        if (Maintenance.includes(state, hierarchy, owner)) {
            return unchecked(
                    Maintenance.isOfResource(state, hierarchy)
                            ? Message.of("it is in maintenance")
                            : Message.of("{} is in maintenance", owner),
                    Advice.of(Maintenance.end(state, hierarchy, node)));
        }
        return withId(node, MessageId.KIT_HOST_DOWN)
                .or(() -> reported(state, hierarchy, owner, Bearing.UNCHECKED_RESOURCE))
                .flatMap(found ->
                        unchecked(Message.of("{} reports that {}", owner, found.statement()), advice(found, owner)));
    }

    private static Optional<NotProtected> unchecked(Message why, Advice advice) {
        return Optional.of(
                new NotProtected(Reason.NOT_CHECKED, Message.of("it is not checked, because {}", why), advice));
    }

    /** Why the service would not come back on a standby that the scheduler would choose. */
    static Optional<NotProtected> ofStandby(ClusterState state, Hierarchy hierarchy, NodeId standby) {
        return faulty(state, standby)
                .or(() -> failedPreflight(state, hierarchy, standby))
                .or(() -> failedCheck(state, hierarchy, standby))
                .or(() -> earlierFailure(state, hierarchy, standby));
    }

    /** Why a node could not take the service for now, although a restore there might work. */
    public static Optional<NotProtected> unavailable(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return faulty(state, node).or(() -> failedCheck(state, hierarchy, node));
    }

    /** Why a restore on this node would fail, as the node has found without asking a kit. */
    public static Optional<NotProtected> failingRestore(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return error(state, hierarchy, node, Bearing.FAILING_RESTORE, Reason.PREFLIGHT);
    }

    private static Optional<NotProtected> failedCheck(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return error(state, hierarchy, node, Bearing.UNUSABLE_COPY, Reason.DATA)
                .or(() -> error(state, hierarchy, node, Bearing.FAILED_STANDBY_CHECK, Reason.STANDBY_CHECK));
    }

    static Optional<Protection> uncheckedCopies(ClusterState state, Hierarchy hierarchy, NodeId owner) {
        return reported(state, hierarchy, owner, Bearing.UNCHECKED_COPIES)
                .map(found -> new Protection.Unknown(found.on(owner).statement(), advice(found, owner)));
    }

    private static Optional<NotProtected> faulty(ClusterState state, NodeId id) {
        var node = state.node(id);
        if (node.health().sick()) {
            return Optional.of(new NotProtected(
                    Reason.STANDBY_FAULTY,
                    node.health().verdict().about(id),
                    Advice.of(Remedies.work(
                            Remedy.Task.REPAIR, id, "fix that on {}; the node then recovers by itself", id))));
        }
        return node.problems().stream()
                .filter(problem -> Bearing.of(problem) == Bearing.FAULTY_NODE)
                .findFirst()
                .map(found -> found.on(id))
                .or(() -> stall(state, id))
                .map(found -> new NotProtected(Reason.STANDBY_FAULTY, found.statement(), advice(found, id)));
    }

    private static Optional<Diagnostic> withId(ClusterNode node, MessageId id) {
        return node.problems().stream()
                .filter(problem -> problem.title().is(id))
                .findFirst();
    }

    /** The problem of a node that commits nothing. It cannot tell the log, so another node does. */
    static Optional<Diagnostic> stall(ClusterState state, NodeId stalled) {
        return state.nodes().values().stream()
                .flatMap(reporter -> stall(reporter, stalled).stream())
                .findFirst();
    }

    static Optional<Diagnostic> stall(ClusterNode reporter, NodeId stalled) {
        return reporter.reported(MessageId.STATE_DISK_HANGS, stalled)
                .or(() -> reporter.reported(MessageId.LOG_STALLED, stalled));
    }

    /** The advice for a node that takes no part. It may run all the same, behind a cut link or on a disk that hangs. */
    static Advice bringBack(NodeId node) {
        return Advice.choice("{}; if it runs already: {}", Remedies.startArk(node), Remedies.why(node));
    }

    static Optional<NotProtected> failedPreflight(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return preflights(state, hierarchy, node, Severity.ERROR)
                .findFirst()
                .map(problem -> new NotProtected(Reason.PREFLIGHT, problem.text(), problem.advice()))
                .or(() -> failingRestore(state, hierarchy, node))
                .or(() -> error(state, hierarchy, node, Bearing.FAILED_REHEARSAL, Reason.PREFLIGHT));
    }

    static Stream<Problem> preflights(ClusterState state, Hierarchy hierarchy, NodeId node, Severity severity) {
        return wanted(state, hierarchy)
                .flatMap(tag -> state.preflights().of(tag, node).stream()
                        .filter(found -> found.severity() == severity)
                        .map(found -> preflight(tag, node, found)));
    }

    /** The warnings of a node's preflights that another node has not found. */
    static Stream<Problem> warningsOnlyOf(ClusterState state, Hierarchy hierarchy, NodeId node, NodeId other) {
        return wanted(state, hierarchy)
                .flatMap(tag -> state.preflights().of(tag, node).stream()
                        .filter(found -> found.severity() == Severity.WARNING)
                        .filter(found -> state.preflights().of(tag, other).stream()
                                .noneMatch(also -> also.what().equals(found.what())))
                        .map(found -> preflight(tag, node, found)));
    }

    private static Problem preflight(Tag tag, NodeId node, Diagnostic found) {
        var problem = ClusterProblems.preflight(tag, node, found);
        return problem.withAdvice(on(node, found.advice(), problem.advice()));
    }

    private static Optional<NotProtected> error(
            ClusterState state, Hierarchy hierarchy, NodeId node, Bearing bearing, Reason reason) {
        return reported(state, hierarchy, node, bearing)
                .map(found -> new NotProtected(reason, found.on(node).statement(), advice(found, node)));
    }

    /** The scheduler tries such a node again if no other is left, but nothing shows that it would go better. */
    private static Optional<NotProtected> earlierFailure(ClusterState state, Hierarchy hierarchy, NodeId standby) {
        return Optional.ofNullable(state.placementOf(hierarchy.key()).failedOn().get(standby))
                .map(why -> new NotProtected(
                        Reason.FAILED_ON_STANDBY,
                        Message.of("it has failed on {}: {}", standby, why),
                        Advice.steps(
                                "{}; then {}",
                                Remedies.work(Remedy.Task.REPAIR, standby, "fix that on {}", standby),
                                Remedies.clear(hierarchy.name()))));
    }

    /** The first problem with this bearing that a node has reported about a wanted resource of the service. */
    private static Optional<Diagnostic> reported(
            ClusterState state, Hierarchy hierarchy, NodeId node, Bearing bearing) {
        return state.node(node).problems().stream()
                .filter(problem -> Bearing.of(problem) == bearing)
                .filter(problem -> wanted(state, hierarchy)
                        .anyMatch(tag ->
                                problem.title().values().getFirst().text().equals(tag.value())))
                .findFirst();
    }

    /** What a node has reported under this title, whose only value is a wanted resource of the service. */
    static Stream<Diagnostic> reported(ClusterState state, Hierarchy hierarchy, NodeId node, MessageId title) {
        var reporter = state.node(node);
        return reporter.problems().isEmpty()
                ? Stream.empty()
                : wanted(state, hierarchy).flatMap(tag -> reporter.reported(title, tag).stream());
    }

    static Advice advice(Diagnostic found, NodeId node) {
        return found.advice().isEmpty()
                ? Advice.of(Remedies.inspect("ark node show {}", node))
                : on(node, found.advice(), Advice.inWords(found.advice()));
    }

    /**
     * Introduces an advice with the node, unless the words that the node has contributed name it. A node or its kit writes for a reader on
     * that machine, but a verdict is read on any.
     */
    static Advice on(NodeId node, Message words, Advice advice) {
        var isNamed = words.isEmpty()
                || List.of(words.text().split("[^-\\w.]|\\.\\B", -1)).contains(node.value());
        return isNamed ? advice : Advice.choice("on {}: {}", node, advice);
    }

    /** The resources that a failover would restore. */
    static Stream<Tag> wanted(ClusterState state, Hierarchy hierarchy) {
        return hierarchy.restoreOrder().stream()
                .filter(tag ->
                        Objects.requireNonNull(state.resources().get(tag)).wanted());
    }
}
