package io.genericark.core.state;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageCode;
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
        return Message.of(MessageCode.WRONG_FENCING_TARGET, node);
    }
}
