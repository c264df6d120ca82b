package io.genericark.core.command;

import io.genericark.core.ClusterEvent;
import io.genericark.core.state.ClusterState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of a command: the new state, the decisions, and the refusal when it changed nothing. */
public record CommandResult(
        ClusterState state,
        List<ClusterEvent> events,
        @Nullable Rejection refusal) {
    public CommandResult {
        events = List.copyOf(events);
    }
}
