package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.ReleaseProgress;
import io.genericark.core.state.UnreleasedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Problems of hierarchies that wait for a release. */
final class ReleaseProblems {
    private ReleaseProblems() {}

    /** Why the hierarchy of a resource stays where it is, and what to do; empty when its owner can release it. */
    static Optional<Problem> blocked(ClusterSnapshot snapshot, Tag tag) {
        var placement = snapshot.state().placementOf(tag);
        var owner = placement.owner();
        return owner == null
                ? Optional.empty()
                : placement.release().blocked().entrySet().stream()
                        .findFirst()
                        .map(e -> Problem.error(
                                tag.value(),
                                blocked(owner.value(), e.getKey().value(), e.getValue()),
                                ReleaseProgress.next(owner, e.getKey())));
    }

    /**
     * The releases that the hierarchy of a resource waits for before it is restored: those of lost owners that take longer
     * than the fence budget. Empty when there are none.
     */
    static String awaited(ClusterSnapshot snapshot, Tag tag) {
        var placement = snapshot.state().placementOf(tag);
        return placement.release().awaited().entrySet().stream()
                .map(e -> {
                    var left = e.getValue().millis() - snapshot.millisSince(placement.sinceMillis());
                    return Objects.toString(placement.owner(), "the next node") + " waits "
                            + DurationText.text(Math.max(0, left)) + " for " + e.getKey() + "'s release of "
                            + e.getValue().tag();
                })
                .collect(Collectors.joining("; "));
    }

    /** What a node could not release when its lease ended or it was restarted. */
    static List<Problem> left(ClusterSnapshot snapshot, NodeId id) {
        var node = snapshot.state().nodes().get(id);
        var left = new ArrayList<Problem>();
        if (node != null) {
            node.leftovers().forEach((tag, leftover) -> {
                if (leftover.until() != UnreleasedResource.Until.OFF) { // see FencingView
                    left.add(Problem.error(id.value(), sentence(id, tag, leftover), next(id, tag, leftover.until())));
                }
            });
        }
        return left;
    }

    private static Message sentence(NodeId node, Tag tag, UnreleasedResource leftover) {
        return switch (leftover.until()) {
            case RELEASED ->
                Message.of(
                        "{} could not release {}, which may still run there and is not started elsewhere; {} starts"
                                + " nothing: {}",
                        node,
                        tag,
                        node,
                        leftover.why());
            case CONFIRMED -> blocked(node.value(), tag.value(), leftover.why());
            case OFF -> Message.of("{} waits until {} is confirmed off", tag, node);
            case NOTICED ->
                Message.of("{} starts nothing until it has stopped what is left of {}: {}", node, tag, leftover.why());
        };
    }

    private static Message next(NodeId node, Tag tag, UnreleasedResource.Until until) {
        return until == UnreleasedResource.Until.NOTICED
                ? Message.of("if this does not change, restart the machine {}", node)
                : UnreleasedResource.next(node, tag);
    }

    static Message blocked(String owner, String tag, String reason) {
        return Message.of("{} may still run on {} and is not started elsewhere: {}", tag, owner, reason);
    }

    static Message next(String owner, String tag) {
        return ReleaseProgress.next(new NodeId(owner), new Tag(tag));
    }
}
