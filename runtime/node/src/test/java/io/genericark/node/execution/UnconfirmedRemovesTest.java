package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnconfirmedRemovesTest {
    private static final NodeId A = new NodeId("a");
    private static final Tag SHOP = new Tag("shop");
    private static final long DUE = UnconfirmedRemoves.CHECK_EVERY.toNanos();

    private final List<CompletableFuture<FromHost.Finished>> checks = new ArrayList<>();
    private final UnconfirmedRemoves doubts = new UnconfirmedRemoves(_ -> {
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

    private static FromHost.Finished answer(Outcome outcome) {
        return answer(outcome, Observation.Answer.FAILED);
    }

    private static FromHost.Finished answer(Outcome outcome, Observation.Answer whenStopped) {
        return answer(
                outcome, new Observation(Observation.Processes.NONE, false, Observation.Check.UNDECLARED, whenStopped));
    }

    static FromHost.Finished answer(Outcome outcome, Observation seen) {
        return new FromHost.Finished(
                1,
                outcome,
                "why",
                "",
                0,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                "",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.of(seen),
                Optional.empty());
    }

    private void finish(Action action, FromHost.Finished answer) {
        doubts.finished(new ActionOrder(1, SHOP, "", "shop", action, new TreeMap<>(), 1, 1, 1_000, 500), answer, 0);
    }

    private List<Diagnostic> problemsAt(long now) {
        return doubts.problems(state, A, now);
    }

    @Test
    void aProbeThatCannotTellIsAWarningUntilARepeatedCheckFails() {
        finish(Action.PROBE, answer(Outcome.UNANSWERED));

        assertThat(problemsAt(DUE - 1))
                .extracting(Diagnostic::what)
                .containsExactly("the remove of shop is not confirmed");
        assertThat(checks).isEmpty();

        problemsAt(DUE);
        checks.getLast().complete(answer(Outcome.UNKNOWN));
        assertThat(problemsAt(2 * DUE)).hasSize(1);
        assertThat(checks).hasSize(2);

        checks.getLast().complete(answer(Outcome.FAILED));
        assertThat(problemsAt(2 * DUE)).isEmpty();
    }

    @Test
    void aCheckThatAnswersAsItDidBeforeTheFirstStartLeavesNoDoubt() {
        finish(Action.PROBE, answer(Outcome.UNANSWERED, Observation.Answer.UNANSWERED));

        assertThat(problemsAt(0)).isEmpty();
    }

    @Test
    void aProbeBeforeTheRemoveLeavesNoDoubt() {
        finish(Action.PROBE, answer(Outcome.UNKNOWN));
        finish(Action.REMOVE, answer(Outcome.OK));

        assertThat(problemsAt(0)).isEmpty();
    }

    @Test
    void aDoubtEndsWhenTheOperatorTakesTheCheckOutOfUse() {
        finish(Action.PROBE, answer(Outcome.UNKNOWN));
        apply(new Command.SetPolicy(SHOP, Policy.DEFAULT.withCheckAfterRemove(CheckAfterRemove.OFF)));

        assertThat(problemsAt(DUE)).isEmpty();
        assertThat(checks).isEmpty();
    }

    @Test
    void aDoubtEndsWithItsResource() {
        finish(Action.PROBE, answer(Outcome.UNKNOWN));
        state = ClusterState.EMPTY;

        assertThat(problemsAt(DUE)).isEmpty();
        assertThat(checks).isEmpty();
    }

    @Test
    void theCoreKnowsEverythingThatAKitHostObserves() {
        assertThat(names(Tracking.Processes.values())).containsAll(names(Observation.Processes.values()));
        assertThat(names(Tracking.Check.values())).containsAll(names(Observation.Check.values()));
        assertThat(names(Tracking.Answer.values())).containsAll(names(Observation.Answer.values()));
    }

    private static List<String> names(Enum<?>[] constants) {
        return Stream.of(constants).map(Enum::name).toList();
    }
}
