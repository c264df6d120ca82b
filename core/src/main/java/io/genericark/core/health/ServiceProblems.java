package io.genericark.core.health;

import io.genericark.core.Diagnostic;
import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.ReleaseAdvice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.FailoverQuestions;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.candidates.Patience;
import io.genericark.core.rules.scheduler.PartialServices;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.PausedParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Hierarchies that are not in service as requested, and resources that are not healthy. */
public final class ServiceProblems {
    private final ClusterView view;
    private final ClusterState state;
    private final List<Problem> found = new ArrayList<>();

    private ServiceProblems(ClusterView view) {
        this.view = view;
        this.state = view.state();
    }

    /** @param notes newer than those of the state */
    static List<Problem> of(ClusterView view, Map<Tag, String> notes) {
        var problems = new ServiceProblems(view);
        var all = Hierarchies.all(view.state());
        all.forEach(problems::hierarchy);
        all.forEach(hierarchy -> hierarchy.restoreOrder().reversed().forEach(tag -> problems.resource(tag, notes)));
        return problems.found;
    }

    /** A service that its node left running: nothing stops it there, and no other node starts it. */
    public static Problem unprotected(ClusterView view, Tag name) {
        var placement = view.state().placementOf(name);
        var owner = Objects.requireNonNull(placement.owner());
        var where = view.hasClock()
                ? Message.of("{}, {}", owner, DurationText.ago(view.millisSince(placement.sinceMillis())))
                : owner;
        return Problem.warning(
                        Kind.STATE,
                        "unprotected " + name,
                        name,
                        Message.of(MessageId.UNPROTECTED_SINCE_STOP, name, where),
                        ReleaseAdvice.unprotected(view.state().node(owner)))
                .withWhy(Message.of("no other node takes it over, even if that machine dies"));
    }

    private void hierarchy(Hierarchy hierarchy) {
        var name = hierarchy.name();
        var placement = state.placementOf(hierarchy.key());
        var awaited = ReleaseProblems.awaited(view, name);
        if (placement.phase() == Phase.OUT && state.anyWanted(hierarchy)) {
            var fencing = FencingProblems.waiting(view, hierarchy);
            found.add(fencing.isPresent() ? fencing.get() : outOfService(hierarchy, placement));
        } else if (placement.phase() == Phase.UNPROTECTED) {
            found.add(unprotected(view, name));
        } else if (!placement.release().blocked().isEmpty()) {
            found.addAll(ReleaseProblems.blocked(state, name));
        } else if (placement.phase() == Phase.RELEASING) {
            underWay(
                    "removing",
                    name,
                    Message.of(MessageId.SERVICE_BEING_REMOVED, name, placement.owner(), placement.cause()));
        } else if (!awaited.isEmpty()) {
            underWay("waiting", name, Message.of(MessageId.RESTORE_WAITS, name, Message.unstructured(awaited)));
        } else if (placement.phase() == Phase.PLACED
                && !PausedParts.isRestInService(state, hierarchy, Objects.requireNonNull(placement.owner()))
                && !isAnyUnknown(hierarchy)
                && failedInMaintenance(view, hierarchy).isEmpty()) {
            underWay(
                    "restoring",
                    name,
                    Message.of(MessageId.SERVICE_BEING_RESTORED, name, placement.owner(), placement.cause()));
        }
        var inPart = inPart(view, hierarchy);
        inPart.ifPresent(found::add);
        if (!placement.failedOn().isEmpty() && placement.phase() != Phase.OUT && inPart.isEmpty()) {
            failures(name, placement);
        }
    }

    /** A service that runs without the resources that have failed. It is a warning if none of them is critical. */
    public static Optional<Problem> inPart(ClusterView view, Hierarchy hierarchy) {
        var state = view.state();
        var failed = PausedParts.failed(state, hierarchy);
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        var placement = state.placementOf(hierarchy.key());
        var owner = Objects.requireNonNull(placement.owner());
        var name = hierarchy.name();
        var reasons = new ArrayList<Message>();
        for (var tag : failed) {
            var retry = view.millisToRetry(tag);
            reasons.add(Message.of(
                    "{}: {}{}",
                    tag,
                    Message.unstructured(state.statusOf(tag, owner).note()),
                    retry < 0 ? "" : Message.of("; next retry {}", DurationText.in(retry))));
        }
        var elsewhere = new TreeMap<>(placement.failedOn());
        elsewhere.remove(owner);
        var next = Advice.steps(
                "{}, then {}",
                Remedies.work(Remedy.Task.REPAIR, owner, "fix that on {}", owner),
                Remedies.start(failed.getFirst()));
        var other = PartialServices.onRequest(state, hierarchy);
        if (other.isPresent()) {
            next = Advice.choice("{}, or: {}", next, Remedies.switchover(name, other.get()));
        }
        if (!elsewhere.isEmpty()) {
            reasons.add(Message.of("it failed on {}{}{}", reasons(elsewhere), "", ""));
            next = Advice.choice("{}; after a repair on another node: {}", next, Remedies.clear(name));
        }
        var what = Message.of(MessageId.RUNS_IN_PART, name, owner, Message.words(PausedParts.down(state, hierarchy)));
        var problem = PausedParts.lacksCriticalPart(state, hierarchy)
                ? Problem.error(Kind.OUTAGE, "in part " + name, name, what, next)
                : Problem.warning(Kind.OUTAGE, "in part " + name, name, what, next);
        return Optional.of(problem.withWhy(Message.joined(reasons)));
    }

    /** Nodes that have only given way take turns without waiting for an operator. */
    private void failures(Tag name, Placement placement) {
        var lasting = Patience.withoutGivenWay(placement).failedOn();
        var givenWay = new TreeMap<>(placement.failedOn());
        givenWay.keySet().removeAll(lasting.keySet());
        if (!lasting.isEmpty()) {
            failure("failures " + name, name, Message.of(MessageId.NOT_RETRIED_UNTIL_CLEARED, name, reasons(lasting)));
        }
        if (!givenWay.isEmpty()) {
            failure(
                    "failures " + name + (lasting.isEmpty() ? "" : " given way"),
                    name,
                    Message.of(MessageId.RETRIED_IF_NO_OTHER, name, reasons(givenWay)));
        }
    }

    private void failure(String key, Tag name, Message what) {
        found.add(Problem.warning(Kind.STATE, key, name, what, Advice.of(Remedies.clear(name))));
    }

    private Problem outOfService(Hierarchy hierarchy, Placement placement) {
        var name = hierarchy.name();
        var what = Message.of(MessageId.SERVICE_DOWN, name);
        return Problem.error(Kind.OUTAGE, "nowhere " + name, name, what, OutageAdvice.of(view, hierarchy))
                .withWhy(nowhere(hierarchy, placement));
    }

    private void underWay(String step, Tag name, Message what) {
        found.add(Problem.warning(Kind.OUTAGE, step + " " + name, name, what, Advice.of(Remedies.why(name))));
    }

    /** Whether the state of any member is unknown. Such a resource is reported as a problem of its own. */
    private boolean isAnyUnknown(Hierarchy hierarchy) {
        return hierarchy.members().stream().anyMatch(tag -> view.stateOf(tag) == ResourceState.ILLSTATE);
    }

    /** The first resource of the hierarchy that has failed while a maintenance keeps the cluster from reacting. */
    public static Optional<Problem> failedInMaintenance(ClusterView view, Hierarchy hierarchy) {
        var state = view.state();
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.owner();
        if (owner == null || placement.phase() != Phase.PLACED || !Maintenance.includes(state, hierarchy, owner)) {
            return Optional.empty();
        }
        return hierarchy.restoreOrder().stream()
                .filter(tag ->
                        Objects.requireNonNull(state.resources().get(tag)).wanted()
                                && view.stateOf(tag) == ResourceState.OSF)
                .findFirst()
                .map(tag -> failed(tag, owner)
                        .withWhy(state.statusOf(tag, owner).remark())
                        .withAdvice(Maintenance.held(state, hierarchy, owner)));
    }

    private static Problem failed(Tag tag, NodeId owner) {
        return Problem.error(
                Kind.OUTAGE,
                "failed " + tag,
                tag,
                Message.of(MessageId.RESOURCE_HAS_FAILED, tag, owner),
                Advice.of(Remedies.why(tag)));
    }

    private Message nowhere(Hierarchy hierarchy, Placement placement) {
        if (state.isStopped()) {
            return Message.of(MessageId.CLUSTER_IS_STOPPED);
        }
        var onRequest = FailoverLimits.onRequest(state, hierarchy);
        if (FailoverQuestions.isOpen(state, hierarchy)) {
            return question(
                    hierarchy,
                    placement,
                    onRequest.map(to -> Message.literal(to.value())).orElse(Message.of("another node")));
        }
        if (placement.failedOn().isEmpty()) {
            return Message.of(
                    onRequest.isEmpty() ? "no node can take it ({})" : "no node takes it automatically ({})",
                    obstacles(hierarchy));
        }
        var retry = view.millisToRetry(hierarchy);
        return Message.of(
                "it failed on {}{}{}",
                reasons(placement.failedOn()),
                retry < 0 ? "" : Message.of("; next retry {}", DurationText.in(retry)),
                onRequest.isEmpty() ? "" : Message.of("; it moves to {} only on request", onRequest.get()));
    }

    private Message question(Hierarchy hierarchy, Placement placement, Message to) {
        var question = Message.of("{}. May it fail over to {}?", placement.cause(), to);
        return view.countdown(hierarchy.name())
                .map(left -> Message.of(
                        FailoverLimits.policy(state, hierarchy).unanswered() == FailoverAnswer.APPROVE
                                ? "{} Without an answer, it fails over {}"
                                : "{} Without an answer, it stays as it is {}",
                        question,
                        DurationText.in(view.millisLeft(left))))
                .orElse(question);
    }

    private static Message reasons(Map<NodeId, Message> failures) {
        return FailureReasons.of(failures).stream()
                .map(each -> Message.of("{} ({})", Message.words(each.nodes()), each.why()))
                .reduce((first, next) -> Message.of("{}, {}", first, next))
                .orElse(Problem.NONE);
    }

    private Message obstacles(Hierarchy hierarchy) {
        return Message.joined(state.nodes().keySet().stream()
                .flatMap(node -> Stream.ofNullable(Candidates.obstacle(state, hierarchy, node))
                        .map(why -> Message.of("{}: {}", node, why)))
                .toList());
    }

    private void resource(Tag tag, Map<Tag, String> notes) {
        var placement = state.placementOf(tag);
        var owner = placement.owner();
        if (owner == null || placement.release().blocked().containsKey(tag)) {
            return;
        }
        var status = state.statusOf(tag, owner);
        var note = Message.unstructured(notes.getOrDefault(tag, status.note()));
        var check = Advice.of(Remedies.inspect("ark resource check {} --node {}", tag, owner));
        var problem = switch (status.state()) {
            case ISU -> {
                var what = Message.of(MessageId.RESOURCE_HAS_WARNING, tag, owner);
                var next = Diagnostic.hasAdvice(note.text()) ? Advice.NONE : check;
                yield Problem.warning(Kind.FINDING, "resource " + tag, tag, what, next);
            }
            case OSF -> {
                if (!Objects.requireNonNull(state.resources().get(tag)).wanted()) {
                    yield null; // it is to be out of service, and nothing blocks that
                }
                var isSaidOfService =
                        PausedParts.failed(state, Hierarchies.of(state, tag)).contains(tag);
                yield isSaidOfService ? null : failed(tag, owner);
            }
            case ILLSTATE -> {
                var what = Message.of(MessageId.RESOURCE_STATE_UNKNOWN, tag, owner);
                yield Problem.error(Kind.STATE, "unknown " + tag, tag, what, check);
            }
            case ISP, OSU -> null; // as it should be, or a problem of its hierarchy
        };
        if (problem != null) {
            found.add(problem.withWhy(note));
        }
    }

    static Stream<Problem> notes(ClusterState state) {
        var what = Message.of(MessageId.CLUSTER_STOPPED);
        return state.isStopped()
                ? Stream.of(new Problem(
                        Kind.STATE, "cluster stop", Severity.INFO, state.cluster(), what, Problem.NONE, Advice.NONE))
                : Stream.empty();
    }

    /**
     * Whether an operator has stopped the cluster. Stored data may have an older form of that stop, in which every node is drained.
     */
    public static boolean isClusterStopped(ClusterState state) {
        return state.isStopped() || isAllStandby(state);
    }

    public static boolean isAllStandby(ClusterState state) {
        return state.nodes().values().stream()
                .allMatch(node -> node.role() == NodeRole.WITNESS || node.mode() == NodeMode.STANDBY);
    }
}
