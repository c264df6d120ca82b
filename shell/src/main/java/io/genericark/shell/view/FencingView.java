package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.health.FencingProblems;
import io.genericark.core.health.Problem;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.Fencing;
import io.genericark.core.state.FencingMode;
import java.util.List;

/** Whether lost nodes can be shut down. */
public final class FencingView {
    private FencingView() {}

    /** One line for the status page; empty without fencing. */
    static String line(ClusterSnapshot snapshot) {
        var fencing = snapshot.state().fencing();
        if (fencing == null) {
            return "";
        }
        return Message.of(
                        fencing.settings().mode() == FencingMode.BEFORE
                                ? "fencing with {}, before a takeover: {}"
                                : "fencing with {}, after a takeover: {}",
                        fencing.settings().kit(),
                        Message.dynamic(readiness(snapshot, fencing)))
                .text();
    }

    private static String readiness(ClusterSnapshot snapshot, Fencing fencing) {
        var unchecked = unchecked(snapshot, fencing);
        if (!unchecked.isEmpty()) {
            return Message.of("not checked yet by {}", Names.of(unchecked)).text();
        }
        return FencingProblems.checks(snapshot.state(), fencing).stream()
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

    /** The progress of a fencing change, which is done when every node has checked whether it could shut the others down. */
    public static Progress checked(ClusterSnapshot snapshot) {
        var fencing = snapshot.state().fencing();
        if (fencing == null) {
            return new Progress.Done("fencing is off: lost nodes are not shut down");
        }
        if (!unchecked(snapshot, fencing).isEmpty()) {
            return new Progress.Going(line(snapshot));
        }
        var problems = FencingProblems.checks(snapshot.state(), fencing).stream()
                .filter(each -> each.severity() != Severity.INFO)
                .map(Problem::sentence)
                .toList();
        return problems.isEmpty()
                ? new Progress.Done(line(snapshot))
                : new Progress.Failed(Message.of(
                        "fencing is set, but not ready: {}", Message.unstructured(String.join("\n", problems))));
    }
}
