package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CheckDoubtsTest {
    private static final NodeId A = new NodeId("a");
    private static final Tag SHOP = new Tag("shop");
    private static final long DUE = CheckDoubts.CHECK_EVERY.toNanos();

    private final List<CompletableFuture<FromHost.Finished>> checks = new ArrayList<>();
    private final CheckDoubts doubts = new CheckDoubts(_ -> {
        checks.add(new CompletableFuture<>());
        return checks.getLast();
    });
    private ClusterState state = ClusterState.EMPTY;

    @BeforeEach
    void createResource() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER))));
        apply(new Command.CreateResource(
                Resource.of(SHOP, "shop", "shop", new TreeMap<>()).withPriorities(new TreeMap<>(Map.of(A, 1)))));
    }

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    private static FromHost.Finished answer(Outcome outcome, Preflight.Severity... severities) {
        var findings = List.of(severities).stream()
                .map(severity -> new Preflight.Finding(severity, "what", "why", "next"))
                .toList();
        return new FromHost.Finished(
                1, outcome, "", "", 0, Optional.empty(), List.of(), findings, List.of(), "", List.of());
    }

    private void finish(Action action, FromHost.Finished answer) {
        doubts.finished(new ActionOrder(1, SHOP, "", "shop", action, new TreeMap<>(), 1, 1, 1_000, 500), answer, 0);
    }

    private List<Diagnostic> problemsAt(long now) {
        return doubts.problems(state, A, FromHost.Ready.NOTHING, now);
    }

    @Test
    void anUnconfirmedRemoveIsAWarningUntilARepeatedCheckFails() {
        finish(Action.REMOVE, answer(Outcome.OK, Preflight.Severity.WARNING));

        assertThat(problemsAt(DUE - 1))
                .containsExactly(Diagnostic.warning("the remove of shop is not confirmed", "what: why", "next"));
        assertThat(checks).isEmpty();
        problemsAt(DUE);
        checks.getLast().complete(answer(Outcome.UNKNOWN));
        assertThat(problemsAt(2 * DUE)).hasSize(1);
        assertThat(checks).hasSize(2);
        checks.getLast().complete(answer(Outcome.FAILED));
        assertThat(problemsAt(2 * DUE)).isEmpty();
    }

    @Test
    void anUnprovenCheckIsANoteUntilItFails() {
        finish(Action.RESTORE, answer(Outcome.OK, Preflight.Severity.UNKNOWN));
        finish(Action.QUICK_CHECK, answer(Outcome.HEALTHY));
        assertThat(problemsAt(0))
                .containsExactly(Diagnostic.note("the check of shop is not proven", "what: why", "next"));

        finish(Action.QUICK_CHECK, answer(Outcome.FAILED));

        assertThat(problemsAt(0)).isEmpty();
    }

    @Test
    void aDoubtEndsWithItsResource() {
        finish(Action.REMOVE, answer(Outcome.OK, Preflight.Severity.WARNING));
        state = ClusterState.EMPTY;

        assertThat(problemsAt(DUE)).isEmpty();
        assertThat(checks).isEmpty();
    }
}
