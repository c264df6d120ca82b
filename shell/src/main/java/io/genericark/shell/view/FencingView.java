package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.Fences;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.Fence;
import io.genericark.core.state.Fencing;
import io.genericark.core.state.FencingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Whether lost nodes can be shut down, and what waits for that. */
public final class FencingView {
    private FencingView() {}

    /** One line for the status page; empty without fencing. */
    static String line(ClusterSnapshot snapshot) {
        var fencing = snapshot.state().fencing();
        if (fencing == null) {
            return "";
        }
        var mode = fencing.settings().mode() == FencingMode.BEFORE ? "before" : "after";
        return "fencing with " + fencing.settings().kit() + ", " + mode + " a takeover: "
                + readiness(snapshot, fencing);
    }

    private static String readiness(ClusterSnapshot snapshot, Fencing fencing) {
        var unchecked = unchecked(snapshot, fencing);
        if (!unchecked.isEmpty()) {
            return "not checked yet by " + Names.of(unchecked);
        }
        return found(snapshot, fencing).stream()
                .max((one, other) -> one.severity().compareTo(other.severity()))
                .map(worst -> worst.severity() == Severity.INFO ? worst.text().text() : "not ready, see below")
                .orElse("ready");
    }

    private static List<NodeId> unchecked(ClusterSnapshot snapshot, Fencing fencing) {
        return snapshot.state().nodes().values().stream()
                .filter(node -> Fences.mayFence(node) && fencing.check(node) == null)
                .map(ClusterNode::id)
                .toList();
    }

    private static List<Problem> found(ClusterSnapshot snapshot, Fencing fencing) {
        var found = new ArrayList<Problem>();
        for (var node : snapshot.state().nodes().values()) {
            var check = fencing.check(node);
            if (check != null && node.presence().mayAct()) {
                check.problems().forEach(each -> found.add(new Problem(node.id().value(), each)));
            }
        }
        return found;
    }

    /** What keeps nodes from shutting others down, and lost nodes that are not off yet although nothing waits for them. */
    static List<Problem> problems(ClusterSnapshot snapshot) {
        var fencing = snapshot.state().fencing();
        if (fencing == null) {
            return List.of();
        }
        var problems = new ArrayList<Problem>();
        fencing.fences().forEach((id, fence) -> {
            var node = snapshot.state().nodes().get(id);
            if (fence.state() == Fence.State.NEEDED
                    && node != null
                    && node.leftovers().isEmpty()) {
                problems.add(Problem.warning(
                        id.value(),
                        Message.of("{} is lost and not yet confirmed off: {}", id, progress(snapshot, fence)),
                        next(id)));
            }
        });
        found(snapshot, fencing).stream()
                .filter(each -> each.severity() != Severity.INFO)
                .forEach(problems::add);
        return problems;
    }

    /** The hierarchy waits for a lost node to be off; empty when it does not. */
    static Optional<Problem> waiting(ClusterSnapshot snapshot, Hierarchy hierarchy) {
        var fencing = snapshot.state().fencing();
        var node = Fences.awaited(snapshot.state(), hierarchy);
        if (node == null || fencing == null) {
            return Optional.empty();
        }
        var fence = fencing.fences().get(node.id());
        return Optional.of(Problem.error(
                hierarchy.name().value(),
                Message.of(
                        "{} waits until {} is confirmed off{}",
                        hierarchy.name(),
                        node.id(),
                        fence == null ? "" : Message.of(": {}", progress(snapshot, fence))),
                next(node.id())));
    }

    private static String progress(ClusterSnapshot snapshot, Fence fence) {
        var parts = new ArrayList<String>();
        var attempt = fence.attempt();
        if (attempt != null) {
            parts.add(attempt.by() + " is shutting it down, "
                    + DurationText.text(snapshot.millisSince(fence.sinceMillis())) + " after the loss");
        }
        fence.problems().forEach((by, why) -> parts.add(by + " has tried: " + why));
        return parts.isEmpty() ? "no node has begun to shut it down" : String.join("; ", parts);
    }

    private static Message next(NodeId node) {
        return Message.of("wait; or, if you are sure that it is off: ark node confirm-lost {}", node);
    }

    /** Until every node has checked whether it could shut the others down. */
    public static Progress checked(ClusterSnapshot snapshot) {
        var fencing = snapshot.state().fencing();
        if (fencing == null) {
            return new Progress.Done("fencing is off: lost nodes are not shut down");
        }
        if (!unchecked(snapshot, fencing).isEmpty()) {
            return new Progress.Going(line(snapshot));
        }
        var problems = found(snapshot, fencing).stream()
                .filter(each -> each.severity() != Severity.INFO)
                .map(Problem::sentence)
                .toList();
        return problems.isEmpty()
                ? new Progress.Done(line(snapshot))
                : new Progress.Failed(Message.of("fencing is set, but not ready: {}", String.join("\n", problems)));
    }
}
