package io.genericark.core.machine;

import io.genericark.core.Pass;
import io.genericark.core.Safeguard;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.state.ClusterState;
import java.util.Set;

/** Lets the simulation apply commands with some safeguards removed; production code cannot do that. */
public final class WithoutSafeguards {
    private WithoutSafeguards() {}

    /** Applies one committed command with these safeguards only. */
    public static CommandResult apply(ClusterState state, long index, Submission submission, Set<Safeguard> kept) {
        return apply(state, index, submission, kept, Pass.NARROWED);
    }

    /** Applies a command with only the kept safeguards, and with a choice of what the pass visits. */
    public static CommandResult apply(
            ClusterState state, long index, Submission submission, Set<Safeguard> kept, Pass pass) {
        return ClusterMachine.apply(state, index, submission, kept, pass);
    }
}
