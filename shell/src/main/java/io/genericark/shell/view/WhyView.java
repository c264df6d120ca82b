package io.genericark.shell.view;

import io.genericark.core.ClusterEvent;
import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.advice.ReleaseAdvice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.health.FencingProblems;
import io.genericark.core.health.HealthProblems;
import io.genericark.core.health.Problem;
import io.genericark.core.health.ReleaseProblems;
import io.genericark.core.health.ReleaseWaits;
import io.genericark.core.health.ReplicationProblems;
import io.genericark.core.health.ServiceProblems;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Switchback;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.rules.candidates.FailoverQuestions;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.Retention;
import io.genericark.core.stop.ReleaseTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why a resource or node is as it is.
 *
 * @param answer one sentence
 * @param facts other facts that matter
 * @param events the newest events about it, oldest first
 * @param protection null for a node, and for a service that should not run
 */
public record WhyView(
        String subject,
        Message answer,
        List<Message> facts,
        List<ClusterEvent> events,
        @Nullable ProtectionView protection) {
    private static final int EVENTS_SHOWN = 12;

    public WhyView {
        facts = List.copyOf(facts);
        events = List.copyOf(events);
    }

    public static WhyView ofResource(ClusterSnapshot snapshot, Tag tag) {
        var hierarchy = Hierarchies.of(snapshot.state(), tag);
        var placement = snapshot.state().placementOf(tag);
        var facts = new ArrayList<Message>();
        Stops.rest(snapshot.state(), tag).ifPresent(facts::add);
        if (snapshot.state().isServiceName(tag)) {
            facts.add(Message.of("it consists of {}", Names.of(hierarchy.members())));
        } else if (hierarchy.members().size() > 1) {
            facts.add(Message.of(
                    "it moves together with {}",
                    Names.of(hierarchy.members().stream()
                            .filter(t -> !t.equals(tag))
                            .toList())));
        }
        hierarchy.members().forEach(t -> {
            var owner = placement.owner();
            var note = owner == null ? "" : snapshot.state().statusOf(t, owner).note();
            if (!note.isEmpty()) {
                facts.add(Message.of("{} says: {}", t, Message.unstructured(note)));
            }
            ReplicationProblems.waitingWrites(snapshot.state(), t).ifPresent(waiting -> facts.add(waiting.message()));
        });
        snapshot.state()
                .nodes()
                .values()
                .forEach(node -> hierarchy.members().stream()
                        .filter(left -> node.mayRun(left)
                                && FencingProblems.waiting(snapshot.view(), hierarchy)
                                        .isEmpty())
                        .forEach(left -> facts.add(Message.of(
                                "{} may still run on {}. Next: {}",
                                left,
                                node.id(),
                                ReleaseAdvice.left(node, left).text()))));
        FencingProblems.waiting(snapshot.view(), hierarchy).ifPresent(waiting -> facts.add(waiting.message()));
        var awaited = ReleaseProblems.awaited(snapshot.view(), tag);
        if (!awaited.isEmpty()) {
            facts.add(Message.of(
                    "{}. If that machine is certainly off: ark node confirm-lost {}",
                    Message.unstructured(awaited),
                    placement.release().awaited().firstKey()));
        }
        FailoverLimits.onRequest(snapshot.state(), hierarchy)
                .ifPresent(to -> facts.add(
                        FailoverQuestions.isOpen(snapshot.state(), hierarchy)
                                ? Message.of(
                                        "may it fail over to {}? Next: {}",
                                        to,
                                        FailoverQuestions.next(hierarchy).text())
                                : Message.of(
                                        "to start it on {}: {}",
                                        to,
                                        Remedies.start(Hierarchies.wantedTop(snapshot.state(), hierarchy), to)
                                                .text())));
        HealthProblems.of(snapshot.view(), hierarchy).forEach(problem -> facts.add(problem.message()));
        ReleaseWaits.of(snapshot.state(), hierarchy).forEach(facts::add);
        snapshot.state()
                .nodes()
                .keySet()
                .forEach(n -> facts.add(Message.of("{}: {}", n, chance(snapshot, hierarchy, placement, n))));
        if (snapshot.state().resources().values().stream()
                .anyMatch(each ->
                        hierarchy.members().contains(each.tag()) && ReleaseTimes.millis(snapshot.state(), each) > 0)) {
            snapshot.report().resetNotes().forEach(note -> facts.add(note.message()));
        }
        return new WhyView(
                tag.value(),
                answer(snapshot, tag, placement),
                facts,
                events(snapshot, e -> hierarchy.isMeantBy(e.subject())),
                null);
    }

    public WhyView with(ProtectionView found) {
        return new WhyView(subject, answer, facts, events, found);
    }

    private static Message stateOn(ResourceState state, Tag tag, @Nullable NodeId node) {
        return switch (state) {
            case ISP -> Message.of("{} is in service on {}", tag, node);
            case ISU -> Message.of(MessageId.RESOURCE_HAS_WARNING, tag, node);
            case OSU -> Message.of("{} is not in service on {}", tag, node);
            case OSF -> Message.of(MessageId.RESOURCE_HAS_FAILED, tag, node);
            case ILLSTATE -> Message.of(MessageId.RESOURCE_STATE_UNKNOWN, tag, node);
        };
    }

    private static Message answer(ClusterSnapshot snapshot, Tag tag, Placement placement) {
        if (isReleasedHere(snapshot, placement)) {
            return Message.of(
                    "{} is stopped on {}, which may not run it now: {}",
                    tag,
                    placement.owner(),
                    Message.unstructured(snapshot.report().gripReason()));
        }
        if (!snapshot.isWanted(tag)
                && snapshot.stateOf(tag) == ResourceState.OSU
                && (placement.phase() == Phase.OUT || placement.phase() == Phase.PLACED)) {
            var stopped = Stops.sentence(snapshot, tag);
            if (stopped.isPresent() || placement.phase() == Phase.PLACED) {
                return Message.of(
                        "{}. To start it: ark resource start {}",
                        stopped.orElse(Message.of("{} is out of service", tag)),
                        tag);
            }
        }
        var since = DurationText.ago(snapshot.millisSince(placement.sinceMillis()));
        return switch (placement.phase()) {
            case OUT -> {
                var wanted = snapshot.state().anyWanted(Hierarchies.of(snapshot.state(), tag));
                yield Message.of(
                        wanted
                                ? "{} is not in service on any node: {}"
                                : "{} is out of service, no restore requested: {}",
                        tag,
                        placement.cause());
            }
            case UNPROTECTED ->
                ServiceProblems.unprotected(snapshot.view(), tag).message();
            case PLACED ->
                Message.of(
                        "{}, placed there {}, epoch {}: {}",
                        stateOn(snapshot.stateOf(tag), tag, placement.owner()),
                        since,
                        placement.epoch(),
                        placement.cause());
            case RELEASING ->
                ReleaseProblems.blocked(snapshot.state(), tag).stream()
                        .findFirst()
                        .map(Problem::message)
                        .orElse(Message.of(MessageId.SERVICE_BEING_REMOVED, tag, placement.owner(), placement.cause()));
        };
    }

    /** Whether the answering node owns the placement, but has released everything since. The state shows that only with quorum. */
    private static boolean isReleasedHere(ClusterSnapshot snapshot, Placement placement) {
        return placement.isOwnedBy(snapshot.report().node(), snapshot.report().incarnation())
                && snapshot.report().leaseLeftMillis() < 0
                && !snapshot.report().gripReason().isEmpty();
    }

    private static Message chance(ClusterSnapshot snapshot, Hierarchy hierarchy, Placement placement, NodeId node) {
        if (node.equals(placement.owner())) {
            return Message.of(isReleasedHere(snapshot, placement) ? "starts it when it has quorum again" : "has it");
        }
        var failed = placement.failedOn().get(node);
        if (failed != null) {
            var millis = snapshot.millisToRetry(hierarchy);
            return millis < 0
                    ? Message.of("last resort until cleared: {}", failed)
                    : Message.of("next retry {}: {}", DurationText.in(millis), failed);
        }
        var obstacle = Candidates.obstacleOnRequest(snapshot.state(), hierarchy, node);
        if (obstacle != null) {
            return Message.of("cannot take it: {}", obstacle);
        }
        var limit = FailoverLimits.obstacle(snapshot.state(), hierarchy, node);
        if (limit != null) {
            return Message.of("takes it only on request: {}", limit);
        }
        var kits = KitCompatibility.of(snapshot.state(), hierarchy, node);
        if (kits.fit() != KitCompatibility.Fit.FITS) {
            return Message.of(
                    "could take it as a last resort: {}. Next: {}",
                    Message.unstructured(kits.text()),
                    snapshot.remedy(kits));
        }
        var health = Objects.requireNonNull(snapshot.state().nodes().get(node)).health();
        if (!health.grade().isFit()) {
            return Message.of(
                    "could take it as a last resort: {}", health.verdict().about(node));
        }
        var root = snapshot.state().resources().get(hierarchy.top());
        var stays = root != null
                && root.policy().switchback() == Switchback.AUTOMATIC
                && placement.declined().containsKey(node);
        var parts = new ArrayList<Message>();
        parts.add(
                root == null
                        ? Message.of("could take it")
                        : Message.of(
                                "could take it, priority {}", root.priorities().get(node)));
        if (stays) {
            parts.add(
                    Message.of(
                            "no switchback there before it has left and joined again, because a move or a change of the definition passed it over"));
        }
        snapshot.view()
                .countdown(hierarchy.key())
                .filter(countdown -> countdown.node().equals(node))
                .map(countdown -> Message.of(
                        "switchback {} if it stays healthy",
                        DurationText.in(snapshot.view().millisLeft(countdown))))
                .ifPresent(parts::add);
        return Message.joined(parts);
    }

    public static WhyView ofNode(ClusterSnapshot snapshot, NodeId id) {
        var row = StatusView.withoutProtection(snapshot).nodes().stream()
                .filter(n -> n.node().equals(id.value()))
                .findFirst()
                .orElseThrow();
        var facts = new ArrayList<Message>();
        if (!snapshot.report().node().equals(id)) {
            facts.add(Message.of(
                    "{} last heard from it {}; {} of {} paths work",
                    snapshot.report().node(),
                    DurationText.ago(row.heardMillisAgo()),
                    row.pathsUp(),
                    row.paths()));
        } else {
            var lease = Message.of(
                    snapshot.report().leaseLeftMillis() < 0
                            ? "this is the node that answers; lease none"
                            : "this is the node that answers; lease valid");
            var reason = snapshot.report().gripReason();
            facts.add(reason.isEmpty() ? lease : Message.of("{}; {}", lease, Message.unstructured(reason)));
            snapshot.report().resetNotes().forEach(note -> facts.add(note.message()));
        }
        HealthProblems.ofNode(
                        snapshot.view(),
                        Objects.requireNonNull(snapshot.state().nodes().get(id)))
                .ifPresent(problem -> facts.add(problem.message()));
        var part = id.value();
        var events = events(snapshot, e -> e.subject().equals(part) || names(e.message(), id));
        return new WhyView(part, answer(snapshot, row), facts, events, null);
    }

    /** Whether a message mentions a node. It searches the text, because a value may be a list of nodes, or the words of a kit. */
    private static boolean names(Message message, NodeId node) {
        var name = Pattern.compile("(?<![\\w.-])" + Pattern.quote(node.value()) + "(?![.]?[\\w-])");
        return message.parts()
                .anyMatch(part ->
                        part.values().isEmpty() && name.matcher(part.text()).find());
    }

    private static Message answer(ClusterSnapshot snapshot, NodeRow row) {
        return switch (row.state()) {
            case "suspected" ->
                Message.of(
                        "{} is suspected by {}, which get no answer to their heartbeats; no majority yet",
                        row.node(),
                        String.join(" ", row.suspectedBy()));
            case "standby" ->
                Message.of(
                        "{} is drained: it hands over its resources and gets no new ones. Next: ark node resume {}",
                        row.node(),
                        row.node());
            case "maintenance" ->
                Message.of(
                        "{} is in maintenance: its resources are not checked, recovered or moved. Next: ark node maintenance {} off",
                        row.node(),
                        row.node());
            case "sick" -> Message.of("{} is {}", row.node(), row.state());
            default -> row.presenceText(snapshot);
        };
    }

    private static List<ClusterEvent> events(ClusterSnapshot snapshot, Predicate<ClusterEvent> about) {
        var all = snapshot.state().events().stream().filter(about).toList();
        return Retention.newest(all, EVENTS_SHOWN, snapshot.state());
    }
}
