package io.genericark.core.health;

import io.genericark.core.Tag;
import io.genericark.core.state.ClusterState;

/**
 * Distinguishes the problems that an operator has caused on purpose, by a stop of the cluster, a drain or a maintenance, from all others.
 * The status shows them, but they fail no check and page no one. A new kind of problem is unplanned.
 */
public final class PlannedProblems {
    private PlannedProblems() {}

    public static boolean includes(ClusterState state, Problem problem) {
        return isStoppedWithCluster(state, problem) || hasWithdrawnStandby(state, problem);
    }

    private static boolean isStoppedWithCluster(ClusterState state, Problem problem) {
        return problem.key().equals("nowhere " + problem.subject()) && ServiceProblems.isClusterStopped(state);
    }

    /** The standby is drained or in maintenance, and not removed. */
    private static boolean hasWithdrawnStandby(ClusterState state, Problem problem) {
        return problem.key().equals("standby " + problem.subject())
                && !state.reconfiguration().removedStandbys().containsKey(new Tag(problem.subject()));
    }
}
