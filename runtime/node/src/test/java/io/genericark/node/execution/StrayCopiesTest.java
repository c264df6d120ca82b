package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.resources.StrayRule.Contact;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Observation.Answer;
import io.genericark.kitclient.protocol.Observation.Check;
import io.genericark.kitclient.protocol.Observation.Processes;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrayCopiesTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Tag SHOP = new Tag("shop");
    private static final ActionOrder RESTORE =
            new ActionOrder(1, SHOP, "", "shop", Action.RESTORE, new TreeMap<>(Map.of("port", "80")), 1, 1, 1_000, 500);

    private final StartedResources started = new StartedResources();
    private final List<Action> calls = new ArrayList<>();
    private Observation seen = new Observation(Processes.NONE, false, Check.DECLARED_ON, Answer.NOT_ASKED);
    private Outcome checked = Outcome.HEALTHY;
    private final StrayCopies strays = new StrayCopies(A, started, (_, action, _) -> {
        calls.add(action);
        return CompletableFuture.completedFuture(answer(action == Action.REMOVE ? Outcome.OK : checked));
    });
    private ClusterState state = ClusterState.EMPTY;
    private long now;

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

    private FromHost.Finished answer(Outcome outcome) {
        return UnconfirmedRemovesTest.answer(outcome, seen);
    }

    private void start() {
        started.ordered(RESTORE);
        started.finished(RESTORE, answer(Outcome.OK));
    }

    private List<String> problemsAfter(int seconds, Contact contact) {
        List<Diagnostic> problems = List.of();
        for (var i = 0; i < seconds; i++) {
            now += StrayCopies.TICK.toNanos();
            problems = strays.tick(state, contact, now);
        }
        return problems.stream().map(Diagnostic::what).toList();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            NONE,     DECLARED_ON,  NOT_ASKED, NONE,  true,  3
            OUTLIVED, DECLARED_ON,  NOT_ASKED, NONE,  true,  3
            NONE,     UNDECLARED,   FAILED,    LEASE, true,  3
            NONE,     UNDECLARED,   FAILED,    NONE,  true,  0
            NONE,     UNDECLARED,   NOT_ASKED, LEASE, false, 0
            NONE,     DECLARED_ON,  HEALTHY,   LEASE, false, 0
            NONE,     DECLARED_OFF, NOT_ASKED, LEASE, false, 0
            SEEN,     DECLARED_ON,  NOT_ASKED, LEASE, false, 0
            """)
    void aRemoveNeedsATrustedCheckThatSeesThisNode(
            Processes processes, Check check, Answer whenStopped, Contact contact, boolean isProblem, int removes) {
        seen = new Observation(processes, false, check, whenStopped);
        aStandbyHasSeenTheCheckFail();
        start();
        started.released();

        assertThat(problemsAfter(60, contact)).hasSize(isProblem ? 1 : 0);
        assertThat(calls.contains(Action.PROBE)).isEqualTo(isProblem);
        assertThat(calls).filteredOn(Action.REMOVE::equals).hasSize(removes);
    }

    private void placeOnB(LastOwner last, Placement before) {
        var wanted = Resource.of(SHOP, "shop", "shop", new TreeMap<>()).withGoal(DesiredState.IN_SERVICE);
        var placement = before.placed(B, 1, 2, Message.EMPTY, 0);
        state = state.withResources(new TreeMap<>(Map.of(SHOP, wanted)))
                .withPlacements(new TreeMap<>(Map.of(SHOP, placement)))
                .withLastOwners(new TreeMap<>(Map.of(SHOP, last)));
    }

    private static Tracking declared(Tracking.Answer whenStopped) {
        return new Tracking(Tracking.Processes.NONE, false, Tracking.Check.DECLARED_ON, whenStopped);
    }

    private void aStandbyHasSeenTheCheckFail() {
        var standby = ClusterNode.configured(B, NodeRole.VOTER).withLocalChecks(new TreeSet<>(List.of(SHOP)));
        state = state.withNodes(SortedMaps.with(state.nodes(), B, standby));
    }

    /** A check that connects through a record fails at the takeover, too, because the record still leads to the dead node. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            true,  b, FAILED,     true,  3
            true,  b, UNANSWERED, true,  3
            true,  b, HEALTHY,    false, 0
            true,  c, FAILED,     false, 0
            false, b, FAILED,     true,  0
            false, b, UNANSWERED, true,  0
            false, b, NOT_ASKED,  true,  0
            false, b, HEALTHY,    false, 0
            """)
    void aNodeThatReturnsRemovesOnlyIfTheCheckTellsNodesApart(
            boolean isLocal, String lastOwner, Tracking.Answer answer, boolean isProblem, int removes) {
        start();
        started.released();
        placeOnB(new LastOwner(new NodeId(lastOwner), LastOwner.Ending.NOT_YET, 0, declared(answer)), Placement.NONE);
        state = state.withFormatLevel(9);
        if (isLocal) {
            aStandbyHasSeenTheCheckFail();
        }

        assertThat(problemsAfter(60, Contact.LEASE)).hasSize(isProblem ? 1 : 0);
        assertThat(calls).filteredOn(Action.REMOVE::equals).hasSize(removes);
    }

    @Test
    void aNodeWithoutALeaseOnlyReportsWhatADeclaredCheckMaySeeOnAnotherNode() {
        start();
        started.released();

        assertThat(problemsAfter(60, Contact.NONE)).hasSize(1);
        assertThat(calls).containsOnly(Action.PROBE);
    }

    @Test
    void theReportEndsWhenTheKitDeclaresThatItLeavesNothingOnItsNode() {
        start();
        started.released();
        placeOnB(new LastOwner(B, LastOwner.Ending.NOT_YET, 0, declared(Tracking.Answer.FAILED)), Placement.NONE);
        assertThat(problemsAfter(20, Contact.LEASE)).hasSize(1);

        var record = new Tracking(Tracking.Processes.NONE, false, Tracking.Check.DECLARED_ON, Tracking.Answer.FAILED)
                .withHasNothingToRelease(true);
        placeOnB(new LastOwner(B, LastOwner.Ending.NOT_YET, 0, record), Placement.NONE);

        assertThat(problemsAfter(20, Contact.LEASE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"JOINED, false", "LOST, true"})
    void theNewOwnerAsksIfTheLastOneWasLostDuringAFailover(MembershipState presence, boolean asks) {
        var last = new LastOwner(A, LastOwner.Ending.FAILED, 1, declared(Tracking.Answer.FAILED));
        placeOnB(last, Placement.NONE.failedOn(A, Message.EMPTY));
        state = state.withNodes(new TreeMap<>(Map.of(A, state.node(A).withPresence(presence))));

        var facts = KitFacts.check(state, Resource.of(SHOP, "shop", "shop", new TreeMap<>()));

        assertThat(facts.mayRunOnLostOwner()).isEqualTo(asks);
    }

    @Test
    void manyResourcesAreCheckedInTurns() {
        var asked = new ArrayList<Tag>();
        var running = new ArrayList<CompletableFuture<FromHost.Finished>>();
        var many = new StrayCopies(A, started, (copy, _, _) -> {
            asked.add(copy.tag());
            running.add(new CompletableFuture<>());
            return running.getLast();
        });
        for (var i = 0; i < 10 * StrayCopies.MOST_AT_ONCE; i++) {
            var tag = new Tag("shop" + i);
            apply(new Command.CreateResource(Resource.of(tag, "shop", tag.value(), new TreeMap<>())
                    .withPriorities(new TreeMap<>(Map.of(A, 1)))));
            var order = new ActionOrder(i, tag, "", "shop", Action.RESTORE, new TreeMap<>(), 1, 1, 1_000, 500);
            started.ordered(order);
            started.finished(order, answer(Outcome.OK));
        }
        started.released();

        for (var tick = 0; tick < 10; tick++) {
            now += StrayCopies.TICK.toNanos();
            many.tick(state, Contact.LEASE, now);
            assertThat(running).hasSize(StrayCopies.MOST_AT_ONCE);
            running.forEach(check -> check.complete(answer(Outcome.UNKNOWN)));
            running.clear();
        }

        assertThat(asked).doesNotHaveDuplicates();
    }

    @Test
    void aCheckThatCannotTellIsAProblemWithoutARemoveUntilItFails() {
        start();
        started.released();
        checked = Outcome.UNKNOWN;
        assertThat(problemsAfter(20, Contact.LEASE)).containsExactly("shop may still run on its former owner a");

        checked = Outcome.FAILED;
        assertThat(problemsAfter(20, Contact.LEASE)).isEmpty();
        assertThat(calls).containsOnly(Action.PROBE);
    }

    @Test
    void aResourceThatReturnsSoonOrIsInMaintenanceIsLeftAlone() {
        start();
        started.released();
        problemsAfter(5, Contact.NONE);
        start();
        problemsAfter(20, Contact.LEASE);
        started.released();
        apply(new Command.SetMonitoring(SHOP, Monitoring.MAINTENANCE));
        problemsAfter(20, Contact.LEASE);

        assertThat(calls).isEmpty();
    }

    @Test
    void anOwnerReportsItsOwnNotesBeforeTheUpgradeIsFinished() {
        seen = new Observation(Processes.NONE, false, Check.UNDECLARED, Answer.NOT_ASKED);
        start();

        assertThat(problemsAfter(1, Contact.LEASE))
                .containsExactly("only its kit can stop shop", "the check of shop is not proven");
    }

    @Test
    void theNextStartOfTheNodeKnowsWhatWasStartedAndNotWhatHasStopped(@TempDir Path directory) throws IOException {
        started.keepIn(directory, Runnable::run);
        start();
        var next = new StartedResources();
        next.keepIn(directory, Runnable::run);
        assertThat(next.all()).hasSize(1).isEqualTo(started.all());

        started.stopped(SHOP);
        assertThat(directory).isEmptyDirectory();
    }
}
