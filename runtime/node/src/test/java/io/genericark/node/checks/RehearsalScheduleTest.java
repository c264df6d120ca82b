package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.rehearsal.RehearsalLog;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RehearsalScheduleTest implements StrictCheckPort {
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final Tag VIP = new Tag("vip");
    private static final Tag ELSEWHERE = new Tag("elsewhere");
    private static final Diagnostic NO_ROUTE = Diagnostic.warning(
            Message.of("rtb-1 has no route"), Message.of("deleted"), Message.of("aws ec2 create-route"));

    private final List<String> rehearsed = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private ClusterState state = ClusterState.EMPTY;
    private ZonedDateTime now = ZonedDateTime.parse("2027-03-27T12:00+01:00[Europe/Berlin]");
    private List<Diagnostic> found = List.of();
    private List<Diagnostic> foundByPreflight = List.of();
    private final Set<KitAction> cancelledOnce = new TreeSet<>();
    private final Set<KitAction> waitsForRepair = new HashSet<>();
    private RehearsalLog stored = RehearsalLog.EMPTY;
    private CheckScheduler checks = new CheckScheduler(this::nanos, tasks::add);
    private Optional<PreflightMonitor> preflights = Optional.empty();

    @BeforeEach
    void form() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        apply(new Command.Join(A, 1));
        apply(new Command.CreateResource(Resource.of(VIP, "kit", "vip", new TreeMap<>())));
        apply(new Command.CreateResource(
                Resource.of(ELSEWHERE, "kit", "x", new TreeMap<>()).withPriorities(new TreeMap<>(Map.of(B, 1)))));
    }

    private void apply(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        assertThat(applied.refusal()).isNull();
        state = applied.state();
    }

    /** The checks of a node that has just started. */
    private RehearsalMonitor scheduler(Optional<LocalTime> nightly) {
        checks = new CheckScheduler(this::nanos, tasks::add);
        var readiness = new ReadinessChecks(A, this, Optional::empty);
        preflights = Optional.of(new PreflightMonitor(readiness, Duration.ofHours(1), () -> now.toInstant(), checks));
        var schedule = new RehearsalMonitor.Schedule(CheckScheduler.AGAIN, nightly, () -> now);
        return new RehearsalMonitor(readiness, preflights.get(), schedule, stored, log -> stored = log, checks);
    }

    private long nanos() {
        return TimeUnit.SECONDS.toNanos(now.toEpochSecond());
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public List<KitInfo> kits() {
        var descriptor = new KitDescriptor("kit", "1.0", "", List.of(), ActionTimeouts.DEFAULT);
        return List.of(new KitInfo(descriptor, new TreeSet<>(Set.of(Ability.PREFLIGHT)), "", "", List.of(), ""));
    }

    @Override
    public CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis) {
        var problems = new ArrayList<>(action == KitAction.PLAN ? List.of() : foundByPreflight);
        if (action == KitAction.DEEP_PREFLIGHT) {
            rehearsed.add(resource.tag() + " " + now.toLocalDateTime());
            problems.addAll(found);
        }
        var findings = new ArrayList<>(List.of(new Finding(Severity.OK, "the rest", "", "")));
        problems.forEach(each -> findings.add(
                new Finding(Severity.valueOf(each.severity().name()), each.what(), each.why(), each.next())));
        var answer = new FromHost.Finished(
                1,
                cancelledOnce.remove(action) ? Outcome.CANCELLED : Outcome.OK,
                "",
                "",
                0,
                Optional.empty(),
                List.of(),
                findings,
                List.of(),
                "",
                List.of());
        return waitsForRepair.remove(action)
                ? CompletableFuture.supplyAsync(() -> answer, CompletableFuture.delayedExecutor(6, TimeUnit.SECONDS))
                : CompletableFuture.completedFuture(answer);
    }

    @Override
    public void propose(Command command) {
        apply(command);
    }

    private void work() {
        while (!tasks.isEmpty()) {
            tasks.removeFirst().run();
        }
    }

    private void pass(Duration time) {
        for (var end = now.plus(time); now.isBefore(end); ) {
            now = now.plusMinutes(1);
            checks.tick();
            work();
        }
    }

    private void rehearse(RehearsalMonitor scheduler, Diagnostic... problems) {
        found = List.of(problems);
        scheduler.rehearse(Set.of(VIP));
        work();
    }

    @Test
    void ownResourcesAreRehearsedOnceEachNightEvenIfTheClockSkipsThatHour() {
        scheduler(Optional.of(LocalTime.of(2, 30)));
        pass(Duration.ofDays(2));

        assertThat(rehearsed).containsExactly("vip 2027-03-28T03:30", "vip 2027-03-29T02:30");
    }

    @Test
    void anHourThatTheClockRepeatsHasOneRehearsal() {
        now = ZonedDateTime.parse("2027-10-30T12:00+02:00[Europe/Berlin]");

        scheduler(Optional.of(LocalTime.of(2, 30)));
        pass(Duration.ofDays(1));

        assertThat(rehearsed).containsExactly("vip 2027-10-31T02:30");
    }

    @Test
    void aRequestIsPendingUntilItsResultIsThere() {
        var scheduler = scheduler(Optional.empty());

        assertThat(scheduler.rehearse(Set.of(VIP, ELSEWHERE)))
                .isEqualTo(new AdminReply.Rehearsed(new TreeSet<>(Set.of(VIP)), List.of(), List.of()));

        work();
        assertThat(scheduler.rehearsed())
                .isEqualTo(new AdminReply.Rehearsed(new TreeSet<>(), stored.latest(), stored.days()));
        assertThat(stored.latest()).hasSize(1);
    }

    @Test
    void whatGotWorseIsAProblemAlsoAfterARestartAndEndsSoonAfterItIsFixed() {
        rehearse(scheduler(Optional.empty()));
        rehearse(scheduler(Optional.empty()), NO_ROUTE);
        var restarted = scheduler(Optional.empty());

        assertThat(restarted.problems())
                .map(Diagnostic::sentence)
                .containsExactly(
                        "the rehearsal of vip got worse: rtb-1 has no route: deleted. Next: aws ec2 create-route");

        found = List.of();
        pass(Duration.ofDays(1));
        assertThat(restarted.problems()).isEmpty();
        assertThat(rehearsed).hasSize(3).last().isEqualTo("vip 2027-03-27T12:01");
    }

    @Test
    void aNewProblemOrAnErrorSpeaksAgainstADrillOfThatResource() {
        var scheduler = scheduler(Optional.empty());
        rehearse(scheduler);
        assertThat(scheduler.worst(Set.of(VIP))).isEmpty();

        rehearse(scheduler, NO_ROUTE);
        assertThat(scheduler.worst(Set.of(VIP))).contains(NO_ROUTE);
        assertThat(scheduler.worst(Set.of(ELSEWHERE))).isEmpty();

        scheduler.accept(Set.of(VIP));
        assertThat(scheduler.worst(Set.of(VIP))).as("an accepted warning").isEmpty();

        var denied = Diagnostic.error(Message.of("ReplaceRoute is denied"), Message.EMPTY, Message.EMPTY);
        rehearse(scheduler, NO_ROUTE, denied);
        scheduler.accept(Set.of(VIP));
        assertThat(scheduler.worst(Set.of(VIP))).as("an accepted error").contains(denied);
    }

    @Test
    void anErrorOfTheBaselineIsReportedUntilSoonAfterItIsFixed() {
        var scheduler = scheduler(Optional.empty());
        rehearse(scheduler, Diagnostic.error(Message.of("ReplaceRoute is denied"), Message.EMPTY, Message.EMPTY));

        assertThat(scheduler.problems())
                .map(Diagnostic::text)
                .containsExactly("the rehearsal of vip says that a restore would fail: ReplaceRoute is denied");

        found = List.of();
        pass(Duration.ofMinutes(10));
        assertThat(scheduler.problems()).isEmpty();
    }

    @Test
    void whatAPreflightHasReportedIsNotReportedTwice() {
        var scheduler = scheduler(Optional.empty());
        rehearse(scheduler);
        rehearse(scheduler, NO_ROUTE);

        apply(new Command.ReportPreflight(A, 1, VIP, List.of(NO_ROUTE)));

        assertThat(scheduler.problems()).isEmpty();
    }

    @Test
    void aRehearsalRenewsWhatTheClusterKnowsOfThePreflight() {
        var scheduler = scheduler(Optional.empty());
        rehearse(scheduler);
        var denied = Diagnostic.error(Message.of("ReplaceRoute is denied"), Message.EMPTY, Message.EMPTY);

        foundByPreflight = List.of(denied);
        rehearse(scheduler, NO_ROUTE);
        assertThat(state.preflights().of(VIP, A)).containsExactly(denied);
        assertThat(scheduler.problems())
                .singleElement()
                .extracting(Diagnostic::why)
                .isEqualTo("deleted");

        foundByPreflight = List.of();
        rehearse(scheduler);
        assertThat(state.preflights().of(VIP, A)).isEmpty();
    }

    @Test
    void whatGotWorseIsRehearsedEveryFiveMinutesHoweverOftenTheDoctorAsks() throws InterruptedException {
        var scheduler = scheduler(Optional.empty());
        rehearse(scheduler);
        rehearse(scheduler, NO_ROUTE);
        rehearsed.clear();

        for (int minute = 0; minute < 12; minute++) {
            preflights.orElseThrow().preflight(_ -> true);
            pass(Duration.ofMinutes(1));
        }

        assertThat(rehearsed).containsExactly("vip 2027-03-27T12:05", "vip 2027-03-27T12:10");
    }

    @Test
    void theProblemsOfADeletedResourceEndWithIt() {
        var scheduler = scheduler(Optional.empty());
        rehearse(scheduler);
        rehearse(scheduler, NO_ROUTE);

        apply(new Command.DeleteResource(VIP));

        assertThat(scheduler.problems()).isEmpty();
    }

    @Test
    void manyProblemsAreSummedUp() {
        var scheduler = scheduler(Optional.empty());
        rehearse(scheduler);

        rehearse(
                scheduler,
                IntStream.range(0, 100)
                        .mapToObj(i -> Diagnostic.warning(Message.of("subnet {}", i), Message.EMPTY, Message.EMPTY))
                        .toArray(Diagnostic[]::new));

        assertThat(scheduler.problems())
                .hasSize(6)
                .last()
                .extracting(Diagnostic::next)
                .isEqualTo("ark doctor --deep --last");
    }

    @Test
    void aRehearsalThatGaveWayToARepairAsksAgain() throws InterruptedException {
        cancelledOnce.addAll(Set.of(KitAction.PLAN, KitAction.DEEP_PREFLIGHT));

        var findings =
                new ReadinessChecks(A, this, Optional::empty).rehearse(Resource.of(VIP, "kit", "vip", new TreeMap<>()));

        assertThat(findings.orElseThrow().unchecked()).isEmpty();
    }

    @Test
    void aRehearsalWaitsForARepairThatTakesLongerThanAnyCheck() throws InterruptedException {
        waitsForRepair.add(KitAction.PLAN);
        var vip = Resource.of(VIP, "kit", "vip", new TreeMap<>());

        var findings = new ReadinessChecks(A, this, Optional::empty)
                .rehearse(vip.withPolicy(vip.policy().withCheckTimeoutMillis(100)));

        assertThat(findings.orElseThrow().unchecked()).isEmpty();
    }
}
