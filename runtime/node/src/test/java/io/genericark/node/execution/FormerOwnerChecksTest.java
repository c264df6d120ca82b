package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.FormerOwnerChecks.Machines;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The resource {@code shop} has failed its check on node a, and is in service on node b. */
class FormerOwnerChecksTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Tag SHOP = new Tag("shop");
    private static final Tag VIP = new Tag("vip");
    private static final long EVERY = FormerOwnerChecks.CHECK_EVERY.toNanos();
    private static final long LATER = FormerOwnerChecks.WATCH_FOR.toNanos() + EVERY;

    @TempDir
    Path runDir;

    private ClusterState state = ClusterState.EMPTY;
    private Outcome onA = Outcome.FAILED;

    private FormerOwnerChecks afterFailover(Machines machines, Tag... tags) {
        var voters = new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER));
        apply(new Command.Form("test", Timing.DEFAULT, voters, 0, FormatLevels.NEWEST));
        apply(new Command.Join(B, 1));
        for (var tag : tags) {
            apply(new Command.CreateResource(Resource.of(tag, "systemd:" + tag, tag.value(), new TreeMap<>())
                    .withPriorities(new TreeMap<>(Map.of(A, 1, B, 2)))));
            if (!tag.equals(SHOP)) {
                apply(new Command.Depend(SHOP, tag));
            }
        }
        apply(new Command.Restore(SHOP, B));
        for (var tag : tags) {
            apply(new Command.Report(B, 1, state.placementOf(SHOP).epoch(), tag, ResourceState.ISP, ""));
            assertThat(state.statusOf(tag, B).state()).isEqualTo(ResourceState.ISP);
        }
        var checks = started(machines);
        checks.finished(order(Action.QUICK_CHECK), answer(Outcome.FAILED), 0);
        checks.finished(order(Action.REMOVE), answer(Outcome.OK), 0);
        return checks;
    }

    /** Those of a new node process. */
    private FormerOwnerChecks started(Machines machines) {
        return new FormerOwnerChecks(
                new UnremovedResources(runDir), _ -> CompletableFuture.completedFuture(answer(onA)), machines);
    }

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    private static ActionOrder order(Action action) {
        return new ActionOrder(1, SHOP, "", "shop", action, new TreeMap<>(), 1, 1, 1_000, 500);
    }

    private static FromHost.Finished answer(Outcome outcome) {
        return UnconfirmedRemovesTest.answer(
                outcome,
                new Observation(
                        Observation.Processes.SEEN, false, Observation.Check.UNDECLARED, Observation.Answer.FAILED));
    }

    private List<Severity> problems(FormerOwnerChecks checks, Outcome checked, long now) {
        onA = checked;
        return checks.problems(state, A, now).stream().map(Diagnostic::severity).toList();
    }

    @Test
    void aCheckThatMayAskTheVipLeavesOnlyANoteThatEnds() {
        var checks = afterFailover(Machines.SEVERAL, SHOP, VIP);

        assertThat(problems(checks, Outcome.HEALTHY, EVERY)).containsExactly(Severity.INFO);
        assertThat(problems(checks, Outcome.FAILED, 2 * EVERY)).isEmpty(); // the new owner is restarted
        assertThat(problems(checks, Outcome.HEALTHY, 3 * EVERY)).containsExactly(Severity.INFO);
        assertThat(problems(checks, Outcome.HEALTHY, LATER)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"QUICK_CHECK, 1", "REMOVE, 0"})
    void theNextProcessOfANodeLooksForADaemonThatItHasNotRemoved(Action last, int errors) {
        var killed = afterFailover(Machines.SEVERAL, SHOP);
        killed.finished(order(Action.QUICK_CHECK), answer(Outcome.HEALTHY), 0); // it runs on node a again
        killed.finished(order(last), answer(Outcome.OK), 0);
        var owner = Objects.requireNonNull(state.lastOwners().get(SHOP));
        var daemon = KitActions.tracking(answer(Outcome.OK)).withType(Tracking.Type.DAEMON);
        state = state.withLastOwners(
                new TreeMap<>(Map.of(SHOP, new LastOwner(B, owner.ending(), owner.endedMillis(), daemon))));

        assertThat(problems(started(Machines.SEVERAL), Outcome.HEALTHY, 1))
                .isEqualTo(Collections.nCopies(errors, Severity.ERROR));
    }

    @Test
    void aCheckOfAPortThatAllNodesShareLeavesOnlyANote() {
        assertThat(problems(afterFailover(Machines.ONE, SHOP), Outcome.HEALTHY, EVERY))
                .containsExactly(Severity.INFO);
    }

    @Test
    void aCheckThatHasFailedWhileTheNewOwnerServedReportsACopyUntilThatHasStopped() {
        var checks = afterFailover(Machines.SEVERAL, SHOP, VIP);

        assertThat(problems(checks, Outcome.FAILED, 1)).isEmpty();
        assertThat(problems(checks, Outcome.HEALTHY, 1 + EVERY)).containsExactly(Severity.ERROR);
        assertThat(problems(checks, Outcome.HEALTHY, LATER)).containsExactly(Severity.ERROR);
        assertThat(problems(checks, Outcome.FAILED, LATER + EVERY)).isEmpty();
    }

    @Test
    void aServiceWithoutAnAddressReportsACopyThatWasQuickerThanTheNewOwner() {
        assertThat(problems(afterFailover(Machines.SEVERAL, SHOP), Outcome.HEALTHY, 1))
                .containsExactly(Severity.ERROR);
    }
}
