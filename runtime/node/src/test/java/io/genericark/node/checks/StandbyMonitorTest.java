package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.Preflight;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node {@code b}, on which kits report what a test sets up. Time moves only when a test moves it. */
class StandbyMonitorTest implements StrictCheckPort {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Tag APP = new Tag("app");
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SETTLED = Duration.ofSeconds(10);

    private final List<Tag> checked = new ArrayList<>();
    private final List<Tag> preflights = new ArrayList<>();
    private final StandbyMonitor monitor = new StandbyMonitor(B, MINUTE, this, () -> nanos(), preflights::add);
    private final CheckScheduler scheduler = scheduling(monitor);

    private CheckScheduler scheduling(StandbyMonitor check) {
        var made = new CheckScheduler(this::nanos, Runnable::run);
        made.add(check);
        return made;
    }

    private ClusterState state = ClusterState.EMPTY;
    private Outcome outcome = Outcome.OK;
    private Outcome health = Outcome.UNKNOWN;
    private List<Preflight.Finding> findings =
            List.of(new Preflight.Finding(Preflight.Severity.ERROR, "app.service is active", "", "systemctl stop app"));
    private Runnable meanwhile = () -> {};
    private long now;

    @BeforeEach
    void aOwnsTheApp() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        apply(new Command.Join(A, 1));
        apply(new Command.Join(B, 1));
        create(APP, "systemd:app", Map.of(A, 1, B, 2));
        apply(new Command.Restore(APP, A));
    }

    @Test
    void whatRunsHereIsReportedWithTheCommandThatStopsIt() throws InterruptedException {
        settle();
        scheduler.tick();

        assertThat(monitor.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.on(B).text())
                    .isEqualTo("on b, app runs, although that node does not own it: app.service is active");
            assertThat(problem.next()).isEqualTo("on b: systemctl stop app");
        });

        findings = List.of();
        pass(MINUTE.multipliedBy(2));
        scheduler.tick();
        assertThat(monitor.problems()).isEmpty();
    }

    @Test
    void aStandalonePreflightIsAskedWhenTheCheckCannotTellAndWhenItCanAgain() throws InterruptedException {
        var disk = new Tag("disk");
        create(disk, "mount", Map.of(A, 1, B, 2));
        findings = List.of();
        settle();
        scheduler.tick();
        assertThat(preflights).isEmpty();

        outcome = Outcome.UNKNOWN;
        for (var i = 0; i < 2; i++) {
            pass(MINUTE.multipliedBy(2));
            scheduler.tick();
        }
        assertThat(preflights).containsExactly(disk);
        assertThat(monitor.strays()).isEmpty();

        outcome = Outcome.OK;
        pass(MINUTE.multipliedBy(2));
        scheduler.tick();
        assertThat(preflights).containsExactly(disk, disk);
    }

    @Test
    void aResourceIsCheckedAboutOnceInAnInterval() throws InterruptedException {
        settle();
        scheduler.tick();
        pass(MINUTE.dividedBy(2));
        scheduler.tick();
        assertThat(checked).containsExactly(APP);
        pass(MINUTE);
        scheduler.tick();
        assertThat(checked).containsExactly(APP, APP);
    }

    @Test
    void aHierarchyThatMovesIsLeftAlone() throws InterruptedException {
        scheduler.tick();
        pass(SETTLED.minusSeconds(1));
        scheduler.tick();
        assertThat(checked).isEmpty();

        settle();
        meanwhile = () -> apply(new Command.Switchover(APP, B, "test"));
        scheduler.tick();
        assertThat(checked).containsExactly(APP);
        assertThat(monitor.problems()).isEmpty();
        assertThat(state.placementOf(APP).phase()).isEqualTo(Phase.RELEASING);
    }

    @Test
    void whatThisNodeOwnsOrNeverGetsOrSomebodyMaintainsIsNotChecked() throws InterruptedException {
        create(new Tag("own"), "systemd:own", Map.of(B, 1));
        apply(new Command.Restore(new Tag("own"), B));
        create(new Tag("elsewhere"), "systemd:elsewhere", Map.of(A, 1));
        apply(new Command.SetMonitoring(APP, Monitoring.MAINTENANCE));
        settle();

        scheduler.tick();

        assertThat(checked).isEmpty();
    }

    @Test
    void everyKitWithAStandbyCheckIsAskedAlsoOneThatOtherwiseUsesAws() throws InterruptedException {
        create(new Tag("disk"), "ebs-volume", Map.of(A, 1, B, 2));
        create(new Tag("web"), "web", Map.of(A, 1, B, 2));
        create(new Tag("old"), "old", Map.of(A, 1, B, 2));
        settle();

        scheduler.tick();

        assertThat(checked).containsExactly(APP, new Tag("disk"), new Tag("web"));
        assertThat(monitor.problems())
                .first()
                .satisfies(problem ->
                        assertThat(problem.what()).isEqualTo("app runs, although that node does not own it"));
        assertThat(monitor.problems())
                .last()
                .satisfies(problem ->
                        assertThat(problem.what()).isEqualTo("web runs, although that node does not own it"));
    }

    @Test
    void whatIsNotKnownNowStaysAsItWasKnownLast() throws InterruptedException {
        settle();
        scheduler.tick();
        outcome = Outcome.CANCELLED;
        findings = List.of();
        pass(MINUTE.multipliedBy(2));

        scheduler.tick();

        assertThat(checked).hasSize(2);
        assertThat(monitor.problems()).hasSize(1);
    }

    /** The log calls a problem solved when its title is gone from a report. */
    @Test
    void aProblemStaysTheSameWhileTheOwnerChanges() throws InterruptedException {
        settle();
        scheduler.tick();
        var found = monitor.problems();

        apply(new Command.Remove(APP));
        apply(new Command.Released(A, 1, state.placementOf(APP).epoch(), APP));
        monitor.settle();
        scheduler.tick();
        assertThat(monitor.problems()).hasSize(1).isEqualTo(found);
        pass(SETTLED);
        scheduler.tick();

        assertThat(checked).hasSize(2);
        assertThat(monitor.problems()).isEqualTo(found);
        assertThat(monitor.strays()).containsExactly(APP);
    }

    @Test
    void itEndsWhenThisNodeHasTakenTheResourceOver() throws InterruptedException {
        settle();
        scheduler.tick();
        apply(new Command.Switchover(APP, B, "test"));
        apply(new Command.Released(A, 1, state.placementOf(APP).epoch(), APP));
        assertThat(monitor.problems()).hasSize(1);

        apply(new Command.Report(B, 1, state.placementOf(APP).epoch(), APP, ResourceState.ISP, ""));
        monitor.settle();
        apply(new Command.Switchover(APP, A, "test"));
        apply(new Command.Released(B, 1, state.placementOf(APP).epoch(), APP));

        assertThat(state.placementOf(APP).owner()).isEqualTo(A);
        assertThat(monitor.problems()).isEmpty();
    }

    @Test
    void itOutlastsARestartOfThisNodeUntilTheNextCheck() throws InterruptedException {
        settle();
        scheduler.tick();
        apply(new Command.ReportNode(B, 1, monitor.problems()));

        var restarted = new StandbyMonitor(B, MINUTE, this, this::nanos, preflights::add);
        var again = scheduling(restarted);
        again.tick();
        assertThat(restarted.problems()).hasSize(1).isEqualTo(monitor.problems());

        findings = List.of();
        pass(SETTLED);
        again.tick();
        assertThat(restarted.problems()).isEmpty();
    }

    @Test
    void aReplicaThatIsDownDoesNotRun() throws InterruptedException {
        var disk = new Tag("disk");
        create(disk, "drbd", Map.of(A, 1, B, 2));
        apply(new Command.Restore(disk, A));
        findings = List.of(new Preflight.Finding(Preflight.Severity.ERROR, "r0 is down", "", "drbdadm up r0"));
        health = Outcome.FAILED;
        settle();
        scheduler.tick();

        assertThat(monitor.problems())
                .extracting(problem -> problem.on(B).text())
                .contains("on b, the copy of disk is not ready to take over: r0 is down");
        assertThat(monitor.strays()).doesNotContain(disk);

        health = Outcome.HEALTHY; // it is primary
        pass(MINUTE.multipliedBy(2));
        scheduler.tick();
        assertThat(monitor.strays()).contains(disk);
    }

    private void settle() throws InterruptedException {
        scheduler.tick();
        pass(SETTLED);
    }

    private void create(Tag tag, String kit, Map<NodeId, Integer> priorities) {
        apply(new Command.CreateResource(
                Resource.of(tag, kit, tag.value(), new TreeMap<>()).withPriorities(new TreeMap<>(priorities))));
    }

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    private long nanos() {
        return now;
    }

    private static KitInfo kit(String name, String policy, Ability... abilities) {
        return new KitInfo(
                new KitDescriptor(name, "1.0", name, List.of(), ActionTimeouts.DEFAULT),
                new TreeSet<>(List.of(abilities)),
                "/kits/" + name,
                "1",
                List.of(),
                policy);
    }

    // ---- what the rounds need of the node ---------------------------------------------------------------------------

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public List<KitInfo> kits() {
        return List.of(
                kit("ebs-volume", "{}", Ability.STANDBY_CHECK),
                kit("web", "", Ability.STANDBY_CHECK),
                kit("mount", "", Ability.STANDBY_CHECK, Ability.PREFLIGHT, Ability.STANDALONE_PREFLIGHT),
                kit(
                        "drbd",
                        "",
                        Ability.QUICK_CHECK,
                        Ability.STANDBY_CHECK,
                        Ability.DATA_CHECK,
                        Ability.CHECK_AFTER_REMOVE),
                kit("old", "", Ability.QUICK_CHECK));
    }

    @Override
    public CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis) {
        if (action == KitAction.QUICK_CHECK && resource.kit().equals("drbd")) {
            return CompletableFuture.completedFuture(new FromHost.Finished(
                    1, health, "", "", 0, Optional.empty(), List.of(), List.of(), List.of(), "", List.of()));
        }
        assertThat(action).isEqualTo(KitAction.STANDBY_CHECK);
        checked.add(resource.tag());
        meanwhile.run();
        return CompletableFuture.completedFuture(new FromHost.Finished(
                1, outcome, "", "", 0, Optional.empty(), List.of(), findings, List.of(), "", List.of()));
    }
}
