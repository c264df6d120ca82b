package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.DataCheck;
import io.genericark.api.KitDescriptor;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DataMonitorTest implements StrictCheckPort {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Tag DISK = new Tag("disk");

    private ClusterState state = ClusterState.EMPTY;
    private Outcome outcome = Outcome.OK;
    private Runnable duringTheCheck = () -> {};
    private List<Diagnostic> reported = List.of();

    @BeforeEach
    void diskOnA() {
        propose(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        propose(new Command.Join(A, 1));
        propose(new Command.Join(B, 1));
        propose(new Command.CreateResource(Resource.of(DISK, "drbd", "disk", new TreeMap<>())));
        propose(new Command.Restore(DISK, A));
        propose(new Command.Report(A, 1, state.epoch(), DISK, ResourceState.ISP, ""));
    }

    private void tick(NodeId node) {
        var scheduler = new CheckScheduler(() -> 0, Runnable::run);
        scheduler.add(new DataMonitor(node, this));
        scheduler.tick();
    }

    @Test
    void onlyTheOwnerReportsAndOnlyOnceAndOnlyItsNodes() throws InterruptedException {
        var before = state.index();

        tick(B);
        tick(A);
        tick(A);

        assertThat(state.index()).isEqualTo(before + 1);
        assertThat(state.dataOf(DISK).copies()).containsOnlyKeys(A, B);
    }

    @Test
    void aCutDuringTheCheckIsNotUndoneByIt() throws InterruptedException {
        duringTheCheck = () -> propose(new Command.OutdateData(DISK, A));

        tick(A);

        assertThat(state.dataOf(DISK).isCurrentOn(B)).isFalse();
    }

    @Test
    void aCheckThatFailsChangesNothingAndIsAProblemUntilItWorks() throws InterruptedException {
        outcome = Outcome.BROKEN;
        tick(A);

        assertThat(state.data()).isEmpty();
        assertThat(reported).extracting(Diagnostic::what).containsExactly("the copies of disk cannot be checked");

        outcome = Outcome.OK;
        tick(A);
        assertThat(reported).isEmpty();
    }

    @Test
    void copiesThatNothingChecksCannotBeOutdated() throws InterruptedException {
        var outdate = new Command.OutdateData(DISK, A);

        assertThat(DataMonitor.refusal(state, List.of(), outdate).orElseThrow().text())
                .contains("has no dataCheck");
        assertThat(DataMonitor.refusal(state, kits(), outdate)).isEmpty();

        tick(A);
        assertThat(DataMonitor.refusal(state, List.of(), outdate))
                .as("while the kit-host restarts")
                .isEmpty();
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public List<KitInfo> kits() {
        var descriptor = new KitDescriptor("drbd", "1.0", "drbd", List.of(), ActionTimeouts.DEFAULT);
        return List.of(
                new KitInfo(descriptor, new TreeSet<>(List.of(Ability.DATA_CHECK)), "/drbd", "1", List.of(), ""));
    }

    @Override
    public CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis) {
        assertThat(action).isEqualTo(KitAction.DATA_CHECK);
        duringTheCheck.run();
        var copies = Stream.of("a", "b", "witness")
                .map(node -> new DataCheck.Copy(node, DataCheck.State.CURRENT, "", ""))
                .toList();
        return CompletableFuture.completedFuture(new FromHost.Finished(
                1, outcome, "why", "", 0, Optional.empty(), List.of(), List.of(), copies, "", List.of()));
    }

    @Override
    public void propose(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    @Override
    public void report(String source, List<Diagnostic> problems) {
        assertThat(source).isEqualTo("data");
        reported = problems;
    }
}
