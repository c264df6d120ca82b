package io.genericark.core.health;

import io.genericark.core.MessageId;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.util.Comparator;
import java.util.List;

/**
 * Orders the problems while clients may get no answer. A vote or a link that the cluster can do without is then not the cause, so it comes
 * last.
 */
final class CausesFirst {
    private CausesFirst() {}

    static List<Problem> of(ClusterState state, List<Problem> problems) {
        var hurtsClients =
                problems.stream().anyMatch(problem -> problem.kind() == Problem.Kind.OUTAGE || mayHideOutage(problem))
                        || state.nodes().values().stream().anyMatch(node -> isUnfit(node) && hasServices(state, node));
        return problems.stream()
                .sorted(Comparator.comparing(problem -> hurtsClients && costsOnlyRedundancy(state, problem)))
                .toList();
    }

    /** The state of a node whose log does not advance shows no outage that has begun since. */
    private static boolean mayHideOutage(Problem problem) {
        return problem.title().id() == MessageId.LOG_STALLED;
    }

    private static boolean isUnfit(ClusterNode node) {
        return node.health().sick()
                || node.problems().stream().anyMatch(problem -> problem.title().is(MessageId.CUT_OFF));
    }

    private static boolean hasServices(ClusterState state, ClusterNode node) {
        return state.placements().values().stream()
                .anyMatch(placement -> node.id().equals(placement.owner()));
    }

    private static boolean costsOnlyRedundancy(ClusterState state, Problem problem) {
        var id = problem.title().id();
        return id == MessageId.LINK_DOWN
                || problem.title().is(MessageId.STORE_UNUSABLE)
                || id == MessageId.NODE_SUSPECTED_BY_MINORITY
                || (id == MessageId.NODE_IS_LOST && isWitness(state, problem));
    }

    private static boolean isWitness(ClusterState state, Problem problem) {
        return state.nodes().values().stream()
                .anyMatch(node ->
                        node.role() == NodeRole.WITNESS && node.id().value().equals(problem.subject()));
    }
}
