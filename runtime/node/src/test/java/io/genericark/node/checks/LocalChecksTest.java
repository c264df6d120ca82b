package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Tracking;
import io.genericark.core.resource.Tracking.Answer;
import io.genericark.core.resource.Tracking.Check;
import io.genericark.core.resource.Tracking.Processes;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node {@code b}, the standby of a resource that only its kit can stop. Time moves only when a test moves it. */
class LocalChecksTest implements StrictCheckPort {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Tag SHOP = new Tag("shop");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private ClusterState state = ClusterState.EMPTY;
    private Outcome outcome = Outcome.FAILED;
    private String kitHash = "1";
    private boolean mayRunHere;
    private int asked;
    private long now;
    private LocalChecks checks = startNode();

    private LocalChecks startNode() {
        return new LocalChecks(B, this, _ -> mayRunHere, () -> now);
    }

    @BeforeEach
    void aOwnsTheShop() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        state = state.withFormatLevel(9);
        apply(new Command.Join(A, 1));
        apply(new Command.Join(B, 1));
        apply(new Command.CreateResource(
                Resource.of(SHOP, "shop", "shop", new TreeMap<>()).withPriorities(new TreeMap<>(Map.of(A, 1, B, 2)))));
        apply(new Command.Restore(SHOP, A));
        inService(Processes.NONE, Check.DECLARED_ON, Answer.FAILED);
    }

    private void inService(Processes processes, Check check, Answer whenStopped) {
        var tracking = new Tracking(processes, false, check, whenStopped);
        var epoch = state.placementOf(SHOP).epoch();
        apply(new Command.Report(A, 1, epoch, SHOP, ResourceState.ISP, Message.EMPTY, 0, tracking, 0));
    }

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    private void pass(Duration time) throws InterruptedException {
        for (var end = now + time.toNanos(); now < end; now += LocalChecks.TICK.toNanos()) {
            checks.tick();
        }
    }

    @Test
    void aCheckThatKeepsFailingOnTheStandbyTellsNodesApartAndIsAskedLessOften() throws InterruptedException {
        pass(Duration.ofNanos(state.timing().promiseNanos()));
        assertThat(asked).isOne();
        assertThat(checks.tags()).as("the owner may have died").isEmpty();

        pass(Duration.ofHours(1));
        assertThat(checks.tags()).containsExactly(SHOP);
        assertThat(asked).isLessThan(15);
    }

    @Test
    void oneHealthyAnswerRulesACheckOutUntilItsKitChanges() throws InterruptedException {
        pass(MINUTE);
        outcome = Outcome.HEALTHY;
        pass(MINUTE.multipliedBy(2));
        outcome = Outcome.FAILED;
        pass(Duration.ofHours(3));
        assertThat(checks.tags()).isEmpty();

        kitHash = "2";
        pass(MINUTE);
        assertThat(checks.tags()).containsExactly(SHOP);
    }

    @Test
    void aCheckThatFailsAndThenPassesIsReportedUntilItIsTakenOutOfUse() throws InterruptedException {
        pass(MINUTE);
        assertThat(checks.problems()).isEmpty();

        outcome = Outcome.HEALTHY;
        pass(Duration.ofHours(1));
        assertThat(checks.problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.title().text()).contains("shop"));

        inService(Processes.NONE, Check.DECLARED_OFF, Answer.FAILED);
        assertThat(checks.problems()).isEmpty();
    }

    @Test
    void aCheckThatPassesFromTheBeginningSeesSomethingSharedAndIsNoProblem() throws InterruptedException {
        outcome = Outcome.HEALTHY;
        pass(MINUTE);

        assertThat(checks.problems()).isEmpty();
    }

    @Test
    void aCheckThatCannotTellShowsNothing() throws InterruptedException {
        outcome = Outcome.UNKNOWN;
        pass(MINUTE);

        assertThat(checks.tags()).isEmpty();
    }

    @Test
    void theEvidenceOutlastsARestartAndACopyOfThisNodeButNotAnEdit() throws InterruptedException {
        pass(MINUTE);
        apply(new Command.ReportNode(B, 1, List.of(), new TreeSet<>(), checks.tags()));
        checks = startNode();
        mayRunHere = true;
        outcome = Outcome.HEALTHY;
        pass(MINUTE);
        assertThat(checks.tags()).containsExactly(SHOP);

        kitHash = "2";
        pass(MINUTE);
        assertThat(checks.tags()).isEmpty();
    }

    /** A check that is not declared may start the service, or raise an alarm. */
    @ParameterizedTest
    @CsvSource({
        "SEEN, DECLARED_ON, FAILED",
        "NONE, DECLARED_ON, HEALTHY",
        "NONE, DECLARED_ON, UNANSWERED",
        "NONE, UNDECLARED, FAILED",
        "NONE, UNDECLARED, NOT_ASKED"
    })
    void noOtherCheckIsCalledOnAStandby(Processes processes, Check check, Answer whenStopped)
            throws InterruptedException {
        inService(processes, check, whenStopped);
        pass(MINUTE);

        assertThat(asked).isZero();
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public List<KitInfo> kits() {
        var descriptor = new KitDescriptor("shop", "1.0", "a shop", List.of(), ActionTimeouts.DEFAULT);
        return List.of(
                new KitInfo(descriptor, new TreeSet<>(List.of(Ability.QUICK_CHECK)), "/shop", kitHash, List.of(), ""));
    }

    @Override
    public CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis) {
        assertThat(action).isEqualTo(KitAction.QUICK_CHECK);
        asked++;
        return CompletableFuture.completedFuture(new FromHost.Finished(
                1, outcome, "", "", 0, Optional.empty(), List.of(), List.of(), List.of(), "", List.of()));
    }
}
