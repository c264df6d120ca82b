package io.genericark.shell.command.status;

import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.health.ClusterProblems;
import io.genericark.core.health.PlannedProblems;
import io.genericark.core.health.Problem;
import io.genericark.core.state.StoreProblems;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.PreflightIssue;
import io.genericark.shell.view.ProblemRow;
import io.genericark.shell.view.StatusView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The problems of {@code ark status} in {@code ark doctor}. Preflights have a place of their own. Pure.
 *
 * @param rows those that decide the exit code
 * @param expected those that an operator has asked for, and services that have only just begun to start, stop or move
 */
record TakeoverProblems(List<ProblemRow> rows, List<ProblemRow> expected, Exit exit) {
    static final TakeoverProblems NONE = new TakeoverProblems(List.of(), List.of(), Exit.OK);

    private static final Duration UNDER_WAY = Duration.ofMinutes(1);

    /** @param only the node whose problems are asked for; empty for those of the whole cluster */
    static TakeoverProblems of(ClusterSnapshot snapshot, Optional<NodeId> only) {
        var preflights = PreflightIssue.of(snapshot).stream()
                .map(PreflightIssue::toProblem)
                .toList();
        var expected = ClusterProblems.of(snapshot.view(), snapshot.knowledge()).stream()
                .filter(problem ->
                        PlannedProblems.includes(snapshot.state(), problem) || hasJustBegun(problem, snapshot))
                .map(ProblemRow::of)
                .toList();
        var rows = StatusView.problems(snapshot).stream()
                .filter(row -> !preflights.contains(row) && !expected.contains(row))
                .filter(row -> only.isEmpty() || row.subject().equals(only.get().value()))
                .toList();
        var lacksStore = snapshot.state().nodes().values().stream()
                .filter(node -> only.isEmpty() || node.id().equals(only.get()))
                .anyMatch(node -> StoreProblems.of(node).isPresent());
        var fails = lacksStore || rows.stream().anyMatch(row -> row.severity() == Severity.ERROR);
        return new TakeoverProblems(
                rows,
                only.isEmpty() ? expected : List.of(),
                rows.isEmpty() ? Exit.OK : fails ? Exit.FAILED : Exit.DEGRADED);
    }

    /** Whether an outage warning is so recent that it may be routine work, which passes through such warnings. */
    private static boolean hasJustBegun(Problem problem, ClusterSnapshot snapshot) {
        if (problem.kind() != Problem.Kind.OUTAGE || problem.severity() != Severity.WARNING) {
            return false;
        }
        var since = snapshot.state().placementOf(new Tag(problem.subject())).sinceMillis();
        return snapshot.view().millisSince(since) < UNDER_WAY.toMillis();
    }

    /** The worse of the exit code for these problems and the other one. */
    Exit worsen(Exit other) {
        return other == Exit.OK || exit == Exit.FAILED ? exit : other;
    }
}
