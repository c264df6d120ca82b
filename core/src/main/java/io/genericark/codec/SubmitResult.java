package io.genericark.codec;

import io.genericark.core.ClusterEvent;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Rejection;
import java.util.List;

/** The answer to the submitter of a command: what was decided, or why nothing changed. Names the log index. */
public sealed interface SubmitResult {
    /** The log index of the command. */
    long index();

    /** The command was applied, and this was decided in the same step. */
    record Accepted(long index, List<ClusterEvent> events) implements SubmitResult {
        public Accepted {
            events = List.copyOf(events);
        }
    }

    /** The command changed nothing. */
    record Refused(long index, Rejection refusal) implements SubmitResult {}

    static SubmitResult of(CommandResult applied) {
        var index = applied.state().index();
        var refusal = applied.refusal();
        return refusal == null ? new Accepted(index, applied.events()) : new Refused(index, refusal);
    }
}
