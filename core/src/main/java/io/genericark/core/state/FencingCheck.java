package io.genericark.core.state;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import java.util.List;

/**
 * What a node found when it checked whether it could shut the others down.
 *
 * @param incarnation the one that has checked
 * @param problems empty when it could; INFO for what it could not check
 */
public record FencingCheck(long incarnation, List<Diagnostic> problems) {
    public FencingCheck {
        problems = List.copyOf(problems);
    }

    /** What a node reports that has found the settings to name another machine than its own. */
    public static Message wrongTarget(NodeId node) {
        return Message.of(MessageId.WRONG_FENCING_TARGET, node);
    }

    /**
     * Whether a problem concerns the attempt to shut this node down. Its title names the node that has checked, and then the target; older
     * format levels keep no values, so there it may concern any target.
     */
    public static boolean isAbout(Diagnostic problem, NodeId target) {
        var values = problem.title().values();
        return problem.title().is(MessageId.WRONG_FENCING_TARGET)
                ? problem.title().equals(wrongTarget(target))
                : values.size() < 2 || values.get(1).equals(Message.literal(target.value()));
    }
}
