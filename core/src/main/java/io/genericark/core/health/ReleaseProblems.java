package io.genericark.core.health;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.ReleaseAdvice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.placement.Phase;
import io.genericark.core.rules.fencing.FailedStops;
import io.genericark.core.rules.scheduler.BlockedReleases;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.UnreleasedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Problems of hierarchies that wait for a release. */
public final class ReleaseProblems {
    private ReleaseProblems() {}

    /** What the owner of the hierarchy of a resource could not take out of service, and what to do. */
    public static List<Problem> blocked(ClusterState state, Tag member) {
        var placement = state.placementOf(member);
        var owner = placement.owner();
        return owner == null
                ? List.of()
                : placement.release().blocked().entrySet().stream()
                        .map(e -> Problem.error(
                                        Kind.STATE,
                                        "blocked " + e.getKey(),
                                        e.getKey(),
                                        mayStillRun(owner, e.getKey(), e.getValue()),
                                        next(state, owner, e.getKey()))
                                .withWhy(
                                        FailedStops.isPending(state, owner)
                                                ? FailedStops.announcement(owner)
                                                : Problem.NONE))
                        .toList();
    }

    /**
     * The releases that the hierarchy of a resource waits for before it is restored: those of lost owners that take longer
     * than the release time. Empty when there are none.
     */
    public static String awaited(ClusterView view, Tag tag) {
        var placement = view.state().placementOf(tag);
        return placement.release().awaited().entrySet().stream()
                .map(e -> {
                    var left = e.getValue().millis() - view.millisSince(placement.sinceMillis());
                    return Objects.toString(placement.owner(), "the next node") + " waits "
                            + DurationText.text(Math.max(0, left)) + " for " + e.getKey() + "'s release of "
                            + e.getValue().tag();
                })
                .collect(Collectors.joining("; "));
    }

    /** What a node could not release when its lease ended or it was restarted. */
    static List<Problem> left(ClusterNode node) {
        var id = node.id();
        var left = new ArrayList<Problem>();
        node.leftovers().forEach((tag, leftover) -> {
            if (leftover.until() != UnreleasedResource.Until.OFF) { // see FencingProblems
                left.add(Problem.error(
                        Kind.FINDING,
                        "left " + id + " " + tag,
                        id,
                        sentence(id, tag, leftover),
                        next(node, tag, leftover.until())));
            }
        });
        return left;
    }

    private static Message sentence(NodeId node, Tag tag, UnreleasedResource leftover) {
        return switch (leftover.until()) {
            case RELEASED ->
                Message.of(MessageId.LEFTOVER_BLOCKS_START, node, tag, node, Message.unstructured(leftover.why()));
            case CONFIRMED -> mayStillRun(node, tag, leftover.why());
            case OFF -> Message.of(MessageId.WAITS_FOR_FENCING, tag, node);
            case NOTICED -> Message.of(MessageId.LEFTOVER_BLOCKS_NODE, node, tag, Message.unstructured(leftover.why()));
        };
    }

    private static Advice next(ClusterNode node, Tag tag, UnreleasedResource.Until until) {
        return until == UnreleasedResource.Until.NOTICED
                ? Advice.of(Remedies.work(
                        Remedy.Task.RESTART_MACHINE,
                        node.id(),
                        "if this does not change, restart the machine {}",
                        node.id()))
                : ReleaseAdvice.left(node, tag);
    }

    private static Advice next(ClusterState state, NodeId owner, Tag tag) {
        if (state.placementOf(tag).phase() == Phase.PLACED
                && Objects.requireNonNull(state.resources().get(tag)).wanted()) {
            return Advice.of(Remedies.why(tag)); // its owner is taking it back into service
        }
        var onward = ReleaseAdvice.blocked(state.node(owner), tag);
        return wayBack(state, owner, tag)
                .map(back -> Advice.choice("{}; or put it back in service on {}: {}", onward, owner, back))
                .orElse(onward);
    }

    /** The command that ends the reason for the stop. */
    private static Optional<Remedy> wayBack(ClusterState state, NodeId owner, Tag tag) {
        var hierarchy = Hierarchies.of(state, tag);
        var placement = state.placementOf(tag);
        var reason = BlockedReleases.reason(state, hierarchy);
        if (!Objects.requireNonNull(state.resources().get(tag)).wanted()
                && (placement.phase() == Phase.PLACED || BlockedReleases.canBeCalledOff(state, hierarchy))) {
            return Optional.of(Remedies.start(tag));
        }
        return reason.map(each -> switch (each) {
            case CLUSTER_STOP -> Remedies.startCluster();
            case DRAIN -> Remedies.resume(owner);
            case MOVE ->
                placement.next() == null || owner.equals(placement.next())
                        ? Remedies.start(Hierarchies.wantedTop(state, hierarchy))
                        : Remedies.cancelSwitchover(hierarchy.name());
        });
    }

    private static Message mayStillRun(NodeId owner, Tag tag, String reason) {
        return Message.of(MessageId.MOVE_BLOCKED, tag, owner, Message.unstructured(reason));
    }
}
