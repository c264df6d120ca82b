package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Examination;
import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.health.FileProblems;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node {@code b} with kits that report what a test sets up. Time moves only when a test moves it. */
class PreflightScheduleTest implements StrictCheckPort {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Tag VIP = new Tag("vip");
    private static final Tag WEB = new Tag("web");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Preflight.Finding FINE = finding(Preflight.Severity.OK, "the look");
    private static final Preflight.Finding DENIED = finding(Preflight.Severity.ERROR, "ec2:ReplaceRoute");
    private static final Preflight.Finding BUSY = finding(Preflight.Severity.UNKNOWN, "ec2:ReplaceRoute");

    private final List<Tag> examined = new ArrayList<>();
    private final CheckScheduler scheduler = new CheckScheduler(this::nanos, Runnable::run);
    private final PreflightMonitor monitor =
            new PreflightMonitor(new ReadinessChecks(B, this, Optional::empty), HOUR, () -> Instant.EPOCH, scheduler);
    private ClusterState state = ClusterState.EMPTY;
    private Outcome outcome = Outcome.OK;
    private List<Preflight.Finding> findings = List.of(FINE);
    private boolean hasQuorum = true;
    private long now;

    @BeforeEach
    void twoNodes() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        apply(new Command.Join(B, 1));
        create(VIP, "ec2-routetable", Map.of(A, 1, B, 2));
    }

    @Test
    void onlyAPreflightThatHasCheckedEverythingAndFoundNothingHasPassed() throws InterruptedException {
        var none = new AdminReply.Preflighted(new TreeMap<>());
        assertThat(monitor.preflighted()).isEqualTo(none);

        for (var found : List.of(DENIED, BUSY)) {
            findings = List.of(FINE);
            monitor.preflight(_ -> true);
            assertThat(monitor.preflighted()).isEqualTo(new AdminReply.Preflighted(new TreeMap<>(Map.of(VIP, 0L))));

            findings = List.of(found);
            monitor.preflight(_ -> true);
            assertThat(monitor.preflighted()).isEqualTo(none);
        }

        findings = List.of();
        outcome = Outcome.UNSUPPORTED;
        monitor.preflight(_ -> true);
        assertThat(monitor.preflighted()).isEqualTo(none);
    }

    @Test
    void aResourceIsExaminedOnceInAnInterval() throws InterruptedException {
        scheduler.tick();
        scheduler.tick();
        pass(HOUR.minusSeconds(1));
        scheduler.tick();
        assertThat(examined).containsExactly(VIP);
        pass(Duration.ofSeconds(1));
        scheduler.tick();
        assertThat(examined).containsExactly(VIP, VIP);
    }

    @Test
    void aResourceThatWasChangedIsExaminedAtOnceAndOneThatWasRestoredIsNot() throws InterruptedException {
        scheduler.tick();
        apply(new Command.Restore(VIP, null));
        scheduler.tick();
        assertThat(examined).hasSize(1);
        apply(new Command.SetParameters(VIP, new TreeMap<>(Map.of("vip", "10.99.0.11"))));
        scheduler.tick();
        assertThat(examined).hasSize(2);
    }

    @Test
    void aStandalonePreflightRunsWhenItsResourceHasLeftThisNode() throws InterruptedException {
        create(WEB, "share", Map.of(B, 1));
        for (var tag : List.of(VIP, WEB)) {
            apply(new Command.Restore(tag, B));
        }
        scheduler.tick();
        examined.clear();

        for (var tag : List.of(VIP, WEB)) {
            apply(new Command.Remove(tag));
            apply(new Command.Released(B, 1, state.placementOf(tag).epoch(), tag));
        }
        scheduler.tick();
        scheduler.tick();

        assertThat(examined).containsExactly(WEB);
    }

    @Test
    void aResourceIsExaminedAtOnceWhenItsFilesComeToDifferAndWhenTheyAreEqualAgain() {
        create(WEB, "systemd:nginx", Map.of(A, 1, B, 2));
        scheduler.tick();
        examined.clear();

        findings = List.of(DENIED);
        var masked = Diagnostic.note(FileProblems.title(WEB), Message.literal("nginx.service"), Message.EMPTY);
        apply(new Command.ReportNode(B, 1, List.of(masked), new TreeSet<>(), new TreeSet<>()));
        scheduler.tick();
        scheduler.tick();
        assertThat(examined).containsExactly(WEB);
        assertThat(state.preflights().of(WEB, B)).hasSize(1);

        findings = List.of(FINE);
        apply(new Command.ReportNode(B, 1, List.of(), new TreeSet<>(), new TreeSet<>()));
        scheduler.tick();
        assertThat(state.preflights().of(WEB, B)).isEmpty();
    }

    @Test
    void whatIsWrongIsToldAndLookedAtAgainSooner() throws InterruptedException {
        findings = List.of(FINE, DENIED);
        scheduler.tick();
        assertThat(problems()).containsExactly("ec2:ReplaceRoute");
        findings = List.of(FINE);
        pass(Duration.ofMinutes(5));
        scheduler.tick();
        assertThat(problems()).isEmpty();
    }

    @Test
    void whatCouldNotBeToldIsToldLater() throws InterruptedException {
        findings = List.of(DENIED);
        hasQuorum = false;
        scheduler.tick();
        assertThat(problems()).isEmpty();
        hasQuorum = true;
        scheduler.tick();
        assertThat(examined).hasSize(1);
        assertThat(problems()).containsExactly("ec2:ReplaceRoute");
    }

    @Test
    void whatIsNotKnownNowStaysAsItWasKnownLast() throws InterruptedException {
        findings = List.of(FINE, DENIED);
        scheduler.tick();
        for (var unknown : List.of(List.of(FINE, BUSY), List.of(BUSY))) {
            findings = unknown;
            monitor.preflight(r -> true);
            assertThat(problems()).containsExactly("ec2:ReplaceRoute");
        }
        for (var unknown : List.of(Outcome.TIMED_OUT, Outcome.CANCELLED, Outcome.TRANSIENT)) {
            outcome = unknown;
            findings = List.of();
            monitor.preflight(r -> true);
            assertThat(problems()).as(unknown.name()).containsExactly("ec2:ReplaceRoute");
        }
    }

    @Test
    void whatIsOnlyUnknownIsToldToNobodyButTheOneWhoAsks() throws InterruptedException {
        findings = List.of(BUSY);
        assertThat(monitor.preflight(r -> true))
                .singleElement()
                .satisfies(e -> assertThat(e.findings())
                        .extracting(f -> f.severity())
                        .containsExactly(Preflight.Severity.UNKNOWN));
        assertThat(state.events()).noneMatch(e -> e.text().contains("ReplaceRoute"));
    }

    @Test
    void aKitThatRefusesToExamineIsAProblem() throws InterruptedException {
        outcome = Outcome.DENIED;
        findings = List.of();
        scheduler.tick();
        assertThat(problems()).containsExactly("its preflight failed");
    }

    @Test
    void theScheduleTakesAwsKitsUnitsAndWhatNeedsNothingButAnAddress() throws InterruptedException {
        create(WEB, "web", Map.of(B, 1));
        create(new Tag("address"), "ocf:heartbeat:IPaddr2", Map.of(B, 1));
        create(new Tag("elsewhere"), "ec2-routetable", Map.of(A, 1));
        scheduler.tick();
        assertThat(examined).containsExactlyInAnyOrder(VIP, WEB);
        apply(new Command.Depend(WEB, VIP));
        apply(new Command.Depend(VIP, new Tag("address")));
        pass(HOUR);
        examined.clear();
        scheduler.tick();
        assertThat(examined).containsExactlyInAnyOrder(VIP, WEB);

        var disk = new Tag("disk");
        var unit = new Tag("unit");
        create(disk, "ocf:heartbeat:Filesystem", Map.of(B, 1));
        create(unit, "systemd:nginx", Map.of(B, 1));
        apply(new Command.Depend(WEB, disk));
        apply(new Command.Depend(unit, disk));
        pass(HOUR);
        examined.clear();
        scheduler.tick();
        assertThat(examined).containsExactlyInAnyOrder(VIP, unit);
    }

    @Test
    void aVendorsKitIsScheduledByWhatItDeclares() {
        var anycast = new Tag("anycast");
        var share = new Tag("share");
        var front = new Tag("front");
        create(anycast, "anycast", Map.of(B, 1));
        create(WEB, "web", Map.of(B, 1));
        create(share, "share", Map.of(B, 1));
        create(front, "web", Map.of(B, 1));
        apply(new Command.Depend(WEB, anycast));
        apply(new Command.Depend(share, WEB));
        apply(new Command.Depend(front, share));
        scheduler.tick();
        assertThat(examined).containsExactlyInAnyOrder(VIP, anycast, WEB, share);
    }

    @Test
    void aRestoreEndsAFindingAtOnceEvenIfTheNextPreflightTellsNothing() throws InterruptedException {
        findings = List.of(DENIED);
        scheduler.tick();
        outcome = Outcome.CANCELLED;
        findings = List.of();
        serve(VIP, B);
        scheduler.tick();
        assertThat(problems()).isEmpty();
    }

    @Test
    void whatOnlyTheDoctorFoundIsCheckedAgainToo() throws InterruptedException {
        var agent = new Tag("agent");
        create(agent, "ocf:heartbeat:Dummy", Map.of(B, 1));
        findings = List.of(DENIED);
        monitor.preflight(r -> r.tag().equals(agent));
        assertThat(state.preflights().of(agent, B)).hasSize(1);
        findings = List.of(FINE);
        pass(Duration.ofMinutes(5));
        scheduler.tick();
        assertThat(state.preflights().of(agent, B)).isEmpty();
    }

    @Test
    void whatAnotherMachineHoldsIsFineOnlyWhileTheClusterRunsItThere() throws InterruptedException {
        findings = List.of(finding(Preflight.Severity.HELD, "the address"));
        assertThat(severities(VIP)).containsExactly(Preflight.Severity.UNKNOWN);
        apply(new Command.Join(A, 1));
        serve(VIP, A);
        assertThat(severities(VIP)).containsExactly(Preflight.Severity.OK);
    }

    @Test
    void whatAChildProvidesMayBeMissingOnlyWhileAChildIsNotInServiceHere() throws InterruptedException {
        create(WEB, "web", Map.of(A, 1, B, 2));
        findings = List.of(finding(Preflight.Severity.DEPENDENT, "the directory"));
        assertThat(severities(WEB)).containsExactly(Preflight.Severity.ERROR);
        apply(new Command.Depend(WEB, VIP));
        assertThat(severities(WEB)).containsExactly(Preflight.Severity.OK);
        serve(VIP, B);
        assertThat(severities(WEB)).containsExactly(Preflight.Severity.ERROR);
    }

    @Test
    void anAddressIsNoExcuseForAMissingFile() throws InterruptedException {
        var address = new Tag("address");
        create(WEB, "web", Map.of(A, 1, B, 2));
        create(address, "ocf:heartbeat:IPaddr2", Map.of(A, 1, B, 2));
        apply(new Command.Depend(WEB, address));
        findings = List.of(finding(Preflight.Severity.ABSENT, "the program"));
        assertThat(severities(WEB)).containsExactly(Preflight.Severity.ERROR);

        var disk = new Tag("disk");
        create(disk, "share", Map.of(A, 1, B, 2));
        apply(new Command.Depend(WEB, disk));
        assertThat(severities(WEB)).containsExactly(Preflight.Severity.OK);
    }

    @Test
    void aLackEndsAtOnceWhenTheResourceGetsAChildThatMayProvideIt() {
        create(WEB, "share", Map.of(A, 1, B, 2));
        findings = List.of(finding(Preflight.Severity.DEPENDENT, "the directory"));
        scheduler.tick();
        assertThat(state.preflights().of(WEB, B)).hasSize(1);

        apply(new Command.Depend(WEB, VIP));
        scheduler.tick();

        assertThat(state.preflights().of(WEB, B)).isEmpty();
    }

    @Test
    void aStandbyRepeatsEveryThreeMinutesWhatAsksOnlyItsMachine() {
        var own = new Tag("own");
        create(WEB, "systemd:nginx", Map.of(A, 1, B, 2));
        create(own, "systemd:cron", Map.of(B, 1));
        apply(new Command.Restore(own, B));
        scheduler.tick();
        examined.clear();

        pass(Duration.ofMinutes(3));
        scheduler.tick();
        scheduler.tick();

        assertThat(examined).containsExactly(WEB);
    }

    private List<Preflight.Severity> severities(Tag tag) throws InterruptedException {
        return monitor.preflight(r -> r.tag().equals(tag)).getFirst().findings().stream()
                .map(Preflight.Finding::severity)
                .toList();
    }

    private void serve(Tag tag, NodeId node) {
        apply(new Command.Restore(tag, node));
        apply(new Command.Report(node, 1, state.placementOf(tag).epoch(), tag, ResourceState.ISP, ""));
    }

    @Test
    void whoAsksGetsEveryResourceOfThisNodeWhoseKitCanExamine() throws InterruptedException {
        create(WEB, "web", Map.of(B, 1));
        assertThat(monitor.preflight(r -> true)).extracting(Examination::tag).containsExactly(VIP, WEB);
        assertThat(monitor.preflight(monitor::usesAws))
                .extracting(Examination::tag)
                .containsExactly(VIP);
        outcome = Outcome.UNSUPPORTED;
        assertThat(monitor.preflight(r -> true)).isEmpty();
    }

    private List<String> problems() {
        return state.preflights().of(VIP, B).stream().map(Diagnostic::what).toList();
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

    private static Preflight.Finding finding(Preflight.Severity severity, String what) {
        return new Preflight.Finding(severity, what, "why", "next");
    }

    private static KitInfo kit(String name, String policy, Ability... declared) {
        var abilities = new TreeSet<>(List.of(declared));
        abilities.add(Ability.PREFLIGHT);
        return new KitInfo(
                new KitDescriptor(name, "1.0", name, List.of(), ActionTimeouts.DEFAULT),
                abilities,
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
                kit("ec2-routetable", "{}", Ability.ADDRESS),
                kit("web", ""),
                kit("anycast", "", Ability.ADDRESS),
                kit("share", "", Ability.STANDALONE_PREFLIGHT));
    }

    @Override
    public CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis) {
        assertThat(action).isIn(KitAction.PREFLIGHT, KitAction.REQUESTED_PREFLIGHT);
        examined.add(resource.tag());
        return CompletableFuture.completedFuture(new FromHost.Finished(
                1, outcome, "reason", "", 0, Optional.empty(), List.of(), findings, List.of(), "", List.of()));
    }

    @Override
    public void propose(Command command) {
        if (hasQuorum) {
            apply(command);
        }
    }
}
