package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.state.ClusterState;
import java.util.List;

/** A command of the log with the state before it and its result. */
public record AppliedCommand(ClusterState before, Submission submission, CommandResult result) {
    public ClusterState after() {
        return result.state();
    }

    /** The command's log index. */
    public long index() {
        return result.state().index();
    }

    /** When the command was submitted, by the clock of the submitting node. */
    public long atMillis() {
        return submission.atMillis();
    }

    boolean isAccepted() {
        return result.refusal() == null;
    }

    /** The administrator who submitted it; empty for a node. */
    String by() {
        return submission.command() instanceof Command.OperatorCommand ? submission.by() : "";
    }

    /** The events by which an operator has changed something; all events if the voters have changed. */
    List<ClusterEvent> changes() {
        var members = before.votersVersion() != after().votersVersion();
        return result.events().stream()
                .filter(event -> members || !event.by().isEmpty())
                .toList();
    }
}
