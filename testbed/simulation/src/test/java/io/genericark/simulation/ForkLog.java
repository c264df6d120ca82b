package io.genericark.simulation;

import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import java.util.ArrayList;
import java.util.List;

/** The committed entries of one voter in a {@link ForkWorld}, and the state after them. Immutable. */
record ForkLog(List<Submission> entries, ClusterState state) {
    static final ForkLog EMPTY = new ForkLog(List.of(), ClusterState.EMPTY);

    ForkLog after(Command command, String by, long nowNanos) {
        return after(new Submission(command, by, nowNanos / 1_000_000));
    }

    private ForkLog after(Submission entry) {
        var more = new ArrayList<>(entries);
        more.add(entry);
        return new ForkLog(
                more, ClusterMachine.apply(state, state.index() + 1, entry).state());
    }

    /**
     * A copy with the leader's entries that this log lacks. As in Raft when the terms match, the entries that it has are
     * taken to be the same.
     */
    ForkLog following(ForkLog leader) {
        var log = this;
        while (log.entries.size() < leader.entries.size()) {
            log = log.after(leader.entries.get(log.entries.size()));
        }
        return log;
    }

    boolean isLongerThan(ForkLog other) {
        return entries.size() > other.entries.size();
    }
}
