package io.genericark.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.guard.ReleaseReport.Cause;
import io.genericark.process.Boottime;
import io.genericark.process.ProcessMarker;
import io.genericark.release.CallsInFlight;
import io.genericark.release.FailedRelease;
import io.genericark.release.HeldFiles;
import io.genericark.release.Release;
import io.genericark.release.ReleaseFiles;
import io.genericark.release.ReleaseSteps;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The loop with the test's own clocks; there are no processes to kill, but the commands are real. */
@Tag("ci")
class GuardLoopTest {
    private static final long SECOND = 1_000_000_000;
    private static final ByteBuffer SEALED = ByteBuffer.wrap(new byte[] {0, ' ', ',', '\n', -1});

    @TempDir
    private Path directory;

    private final AtomicLong boottimeNanos = new AtomicLong(100 * SECOND);
    private final AtomicLong wallAheadMillis = new AtomicLong(1_000_000);
    private final AtomicLong pauseAtNextAnswerNanos = new AtomicLong();
    private final AtomicBoolean successorWaits = new AtomicBoolean();
    private final AtomicBoolean frozen = new AtomicBoolean();
    private final AtomicInteger reboots = new AtomicInteger();
    private final BlockingQueue<Order> orders = new LinkedBlockingQueue<>();
    private final List<Answer> answers = new CopyOnWriteArrayList<>();
    private final List<ReleaseReport> reports = new CopyOnWriteArrayList<>();
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final List<Integer> exits = new ArrayList<>();
    private Thread thread = Thread.currentThread();

    /** A file in place of the device. */
    private Path device() {
        return directory.resolve("watchdog");
    }

    private Watchdog watchdog() throws IOException {
        Files.createFile(device());
        return Watchdog.open(device());
    }

    @BeforeEach
    void start() throws IOException {
        GuardLoop loop = new GuardLoop(
                orders,
                new GuardLoop.Surroundings(
                        boottimeNanos::get,
                        () -> boottimeNanos.get() / 1_000_000 + wallAheadMillis.get(),
                        new Release(new HeldFiles(new ReleaseFiles(directory)), logged::add),
                        new Freezer() {
                            @Override
                            public void freeze(ProcessMarker node) {
                                frozen.set(true);
                            }

                            @Override
                            public void thaw(ProcessMarker node) {
                                frozen.set(false);
                            }
                        },
                        answer -> {
                            boottimeNanos.addAndGet(pauseAtNextAnswerNanos.getAndSet(0));
                            answers.add(answer);
                        },
                        reports::add,
                        successorWaits::get,
                        _ -> reboots.incrementAndGet(),
                        watchdog(),
                        new WillSender(logged::add)),
                1_000);
        thread = Thread.ofPlatform().start(() -> {
            try {
                exits.add(loop.run());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @AfterEach
    void end() throws IOException {
        new ReleaseFiles(directory).remove("vip");
        orders.add(new Order.InputEnded());
        passTimeUntilTheLoopEnds();
    }

    /** A release that is under way may still fail, and the next attempt waits for the test's clock. */
    private void passTimeUntilTheLoopEnds() {
        await().until(() -> {
            passSeconds(10);
            return !thread.isAlive();
        });
    }

    @Test
    void aJumpWithinTheLeaseOnlyShortensIt() {
        arm(200);
        wallAheadMillis.addAndGet(5_000);
        awaitAnswer(new Answer.Shortened());

        passSeconds(94);
        awaitAnswerTo(new Order.ReleaseNow(0), 1);
        awaitAnswerTo(new Order.ReleaseNow(0), 2);
        assertThat(reports).isEmpty();

        passSeconds(1);
        awaitReport(Cause.LEASE_RAN_OUT);
    }

    @Test
    void aJumpPastTheLeaseFreezesUntilTheNextLease() {
        jumpPastTheLease();

        arm(106);

        assertThat(frozen).isFalse();
        assertThat(reports).isEmpty();
    }

    @Test
    void frozenServicesAreReleasedAfterOneHeartbeatAndNotThawedBefore() {
        jumpPastTheLease();

        passSeconds(1);

        awaitReport(Cause.CLOCK_JUMPED);
        assertThat(frozen).isTrue();
        await().until(() -> {
            orders.add(new Order.Lease(200 * SECOND, wallAheadMillis.get()));
            return !frozen.get();
        });
    }

    @Test
    void aLeaseFromBeforeTheJumpThawsNothing() {
        long offsetBefore = wallAheadMillis.get();
        jumpPastTheLease();

        orders.add(new Order.Lease(106 * SECOND, offsetBefore));

        awaitAnswer(new Answer.TooLate(106 * SECOND));
        assertThat(frozen).isTrue();
    }

    @Test
    void aJumpThatTheNodeSawFirstDoesNotCountTwice() {
        orders.add(new Order.Lease(105 * SECOND, wallAheadMillis.get() + 60_000));
        awaitAnswer(new Answer.Armed(105 * SECOND));

        wallAheadMillis.addAndGet(60_000);

        awaitAnswerTo(new Order.ReleaseNow(0), 1);
        assertThat(answers).doesNotContain(new Answer.Frozen(), new Answer.Shortened());
    }

    @Test
    void frozenServicesAreReleasedWhenTheNodeDies() {
        jumpPastTheLease();

        orders.add(new Order.InputEnded());

        awaitReport(Cause.PIPE_CLOSED);
        assertThat(frozen).isTrue();
    }

    @Test
    void whatIsLeftRunningIsNotLeftFrozen() {
        jumpPastTheLease();

        orders.add(new Order.LeaveRunning());

        awaitAnswer(new Answer.LeftRunning());
        assertThat(frozen).isFalse();
    }

    private void jumpPastTheLease() {
        orders.add(new Order.Marker(UUID.randomUUID().toString()));
        arm(105);
        wallAheadMillis.addAndGet(60_000);
        awaitAnswer(new Answer.Frozen());
        assertThat(frozen).isTrue();
    }

    @Test
    void aPauseWhileAnOrderIsHandledIsReportedAsLateness() {
        arm(200);
        pauseAtNextAnswerNanos.set(3 * SECOND);
        arm(201);
        awaitAnswer(new Answer.Late(2_900));
    }

    @Test
    void aClockJumpBeforeTheFirstLeaseDoesNothing() {
        wallAheadMillis.addAndGet(5_000);
        arm(200);
        assertThat(reports).isEmpty();
    }

    @Test
    void anExtensionThatWaitsWhenTheOldDeadlinePassesCounts() {
        arm(101);
        orders.add(new Order.Lease(300 * SECOND, wallAheadMillis.get()));
        passSeconds(49);
        awaitAnswer(new Answer.Armed(300 * SECOND));
        assertThat(reports).isEmpty();
    }

    @Test
    void aLeaseThatIsOverWhenItIsReadArmsNothing() {
        orders.add(new Order.Lease(99 * SECOND, wallAheadMillis.get()));
        awaitAnswer(new Answer.TooLate(99 * SECOND));
        assertThat(reports).isEmpty();
    }

    @Test
    void afterALetGoANewLeaseArmsAgain() {
        arm(101);
        passSeconds(1);
        awaitReport(Cause.LEASE_RAN_OUT);
        arm(200);
        passSeconds(99);
        await().until(() -> reports.size() == 2);
    }

    @Test
    void rebootIsForALeaseThatRanOutAndForWhatWasLeft() throws IOException {
        orders.add(new Order.Action(LossAction.REBOOT));
        orders.add(new Order.ReleaseNow(1));
        awaitReport(Cause.ASKED);
        arm(101);
        passSeconds(1);
        awaitReport(Cause.LEASE_RAN_OUT);
        await().until(() -> reboots.get() == 1);
        new ReleaseFiles(directory).write("vip", steps("false"));
        orders.add(new Order.ReleaseNow(2));
        await().until(() -> reboots.get() == 2);
    }

    @Test
    void aStepThatKeepsFailingResetsTheMachineJustBeforeItsTimeIsOver() throws IOException {
        loseTheLeaseWith(LossAction.RESET_IF_LATE, 10_000);

        passSeconds(9);
        assertThat(rebootsSoFar()).isZero();
        boottimeNanos.addAndGet(SECOND * 8 / 10);

        await().until(() -> reboots.get() == 1);
    }

    @Test
    void aGuardThatMayNotResetNeverDoes() throws IOException {
        loseTheLeaseWith(LossAction.KILL, 10_000);

        passSeconds(1_000);

        assertThat(rebootsSoFar()).isZero();
    }

    @Test
    void aShortStepResetsTheMachineOnlyWhenItHangs() throws IOException {
        loseTheLeaseWith(LossAction.RESET_IF_LATE, 500);

        passSeconds(59);
        assertThat(rebootsSoFar()).isZero();
        passSeconds(1);

        await().until(() -> reboots.get() == 1);
    }

    @Test
    void aStopThatTheClusterKnowsToBeBlockedResetsNothing() throws IOException {
        orders.add(OrderLines.parse(OrderLines.format(new Order.Blocked(Set.of("vip", "other")))));
        loseTheLeaseWith(LossAction.RESET_IF_LATE, 10_000);

        passSeconds(1_000);

        assertThat(rebootsSoFar()).isZero();
    }

    @Test
    void aStepThatHasSucceededResetsNothingWhileAnotherFails() throws IOException {
        new ReleaseFiles(directory).write("disk", new ReleaseSteps(List.of(List.of("true")), 2_000));
        loseTheLeaseWith(LossAction.RESET_IF_LATE, 30_000);

        passSeconds(20);

        assertThat(rebootsSoFar()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Long.MAX_VALUE / 2})
    void withoutALeaseOrWithAnEndlessOneNoNodeWaitsForAReset(long untilNanos) throws IOException {
        new ReleaseFiles(directory).write("vip", new ReleaseSteps(List.of(List.of("false")), 10_000));
        orders.add(new Order.Action(LossAction.RESET_IF_LATE));
        orders.add(new Order.Lease(untilNanos, wallAheadMillis.get()));
        orders.add(new Order.ReleaseNow(1));
        awaitReport(Cause.ASKED);

        passSeconds(1_000);

        assertThat(rebootsSoFar()).isZero();
    }

    @Test
    void aGuardKeepsTheDeadlineOfADeadOneAndDoesNotLeaveItToItsSuccessor() throws IOException {
        new ReleaseFiles(directory).write("vip", new ReleaseSteps(List.of(List.of("false")), 10_000));
        successorWaits.set(true);
        orders.add(new Order.Action(LossAction.RESET_IF_LATE));
        orders.add(new Order.InheritLease(100 * SECOND));
        orders.add(new Order.InputEnded());
        awaitReport(Cause.PIPE_CLOSED);
        assertThat(rebootsSoFar()).isZero();

        passSeconds(10);

        await().until(() -> reboots.get() == 1);
    }

    @Test
    void aFailedStepIsRepeatedWhileAnotherIsStillRunning() throws IOException {
        String mark = directory.resolve("mark").toString();
        var files = new ReleaseFiles(directory);
        files.write("second", steps("sh", "-c", "test -e $0.1 && touch $0.2 || ! touch $0.1", mark));
        files.write("slow", steps("sh", "-c", "until test -e $0.2; do sleep 0.05; done", mark));

        orders.add(new Order.ReleaseNow(1));

        await().until(() -> releaseAnswers(1, ReleaseOutcome.Done.class) == 1);
    }

    @Test
    void aStepLearnsHowMuchOfItsTimeIsLeft() throws IOException {
        Path told = armWithAStepThatNotesItsTime();

        passSeconds(5);

        awaitReport(Cause.LEASE_RAN_OUT);
        assertThat(Long.parseLong(Files.readString(told).strip())).isBetween(3_000_000L, 3_600_000L);
    }

    @Test
    void afterALongPauseAStepHasNoTimeLeft() throws IOException {
        Path told = armWithAStepThatNotesItsTime();
        wallAheadMillis.addAndGet(7_200_000);
        awaitAnswer(new Answer.Frozen());

        passSeconds(1);

        awaitReport(Cause.CLOCK_JUMPED);
        assertThat(told).hasContent("0");
    }

    /** The step has an hour, by the machine's own clock. */
    private Path armWithAStepThatNotesItsTime() throws IOException {
        Path told = directory.resolve("told");
        var command = List.of("sh", "-c", "echo $ARK_RELEASE_MILLIS >\"$0\"", told.toString());
        new ReleaseFiles(directory).write("data", new ReleaseSteps(List.of(command), 3_600_000));
        arm(boottimeNanos.addAndGet(Boottime.nanos()) / SECOND + 5);
        return told;
    }

    /** The step of vip fails, and the lease has just ended. */
    private void loseTheLeaseWith(LossAction action, long declaredMillis) throws IOException {
        new ReleaseFiles(directory).write("vip", new ReleaseSteps(List.of(List.of("false")), declaredMillis));
        orders.add(new Order.Action(action));
        arm(101);
        passSeconds(1);
        awaitReport(Cause.LEASE_RAN_OUT);
    }

    /** Waits for two answers, between which the loop has checked its deadlines. */
    private int rebootsSoFar() {
        for (int round = 0; round < 2; round++) {
            long expired = -answers.size();
            orders.add(new Order.Lease(expired, wallAheadMillis.get()));
            awaitAnswer(new Answer.TooLate(expired));
        }
        return reboots.get();
    }

    @Test
    void anOrderThatIsRepeatedAfterItWasDoneIsAnsweredAndDoesNothing() throws IOException {
        orders.add(new Order.ReleaseNow(1));
        await().until(() -> releaseAnswers(1, ReleaseOutcome.Done.class) == 1);
        new ReleaseFiles(directory).write("vip", steps("true"));
        orders.add(new Order.ReleaseNow(1));
        await().until(() -> releaseAnswers(1, ReleaseOutcome.Done.class) == 2);
        assertThat(new ReleaseFiles(directory).read()).containsKey("vip");
        orders.add(new Order.ReleaseNow(2));
        await().until(() -> releaseAnswers(2, ReleaseOutcome.Done.class) == 1);
        assertThat(new ReleaseFiles(directory).read()).isEmpty();
    }

    @Test
    void anOrderThatLeftSomethingIsDoneAgainWhenItIsRepeated() throws IOException {
        Path gate = directory.resolveSibling("gate-" + directory.getFileName());
        new ReleaseFiles(directory).write("vip", steps("test", "-e", gate.toString()));
        orders.add(new Order.ReleaseNow(1));
        await().until(() -> releaseAnswers(1, ReleaseOutcome.Left.class) == 1);
        Files.createFile(gate);
        orders.add(new Order.ReleaseNow(1));
        await().until(() -> releaseAnswers(1, ReleaseOutcome.Done.class) == 1);
        Files.delete(gate);
    }

    @Test
    void whatALetGoLeftIsTriedAgainAlthoughNobodyAsks() throws IOException {
        Path gate = directory.resolveSibling("gate-" + directory.getFileName());
        new ReleaseFiles(directory).write("vip", steps("test", "-e", gate.toString()));
        arm(101);
        passSeconds(1);
        awaitReport(Cause.LEASE_RAN_OUT);
        assertThat(reports.getFirst().outcome()).isInstanceOf(ReleaseOutcome.Left.class);
        Files.createFile(gate);
        passSeconds(1);
        await().until(() -> reports.size() == 2);
        assertThat(reports.getLast())
                .isEqualTo(new ReleaseReport(Cause.LEASE_RAN_OUT, 0, new ReleaseOutcome.Done(), 1_000));
        assertThat(new ReleaseFiles(directory).read()).isEmpty();
        Files.delete(gate);
    }

    private long releaseAnswers(long number, Class<? extends ReleaseOutcome> outcome) {
        return answers.stream()
                .filter(answer -> answer instanceof Answer.ReleaseDone done
                        && done.number() == number
                        && outcome.isInstance(done.outcome()))
                .count();
    }

    @Test
    void afterTheNodeHasDiedItGoesOnUntilNothingIsLeft() throws Exception {
        Path gate = directory.resolveSibling("gate-" + directory.getFileName());
        new ReleaseFiles(directory).write("vip", steps("test", "-e", gate.toString()));
        orders.add(new Order.InputEnded());
        awaitReport(Cause.PIPE_CLOSED);
        passSeconds(3_600);
        awaitAnswerTo(new Order.ReleaseNow(0), 1);
        awaitAnswerTo(new Order.ReleaseNow(0), 2);
        assertThat(exits).isEmpty();

        Files.createFile(gate);
        passTimeUntilTheLoopEnds();

        assertThat(exits).containsExactly(0);
        assertThat(reports.getLast().outcome()).isEqualTo(new ReleaseOutcome.Done());
        Files.delete(gate);
    }

    @Test
    void whatIsLeftRunningIsNotReleasedWhenTheNodeEnds() throws Exception {
        arm(101);
        orders.add(new Order.LeaveRunning());
        awaitAnswer(new Answer.LeftRunning());
        passSeconds(3_600);
        orders.add(new Order.InputEnded());
        thread.join();
        assertThat(exits).containsExactly(0);
        assertThat(reports).isEmpty();
    }

    @Test
    void theNextLeaseEndsWhatWasLeftRunningToo() throws Exception {
        orders.add(new Order.LeaveRunning());
        arm(200);
        orders.add(new Order.InputEnded());
        thread.join();
        assertThat(reports).extracting(ReleaseReport::cause).containsExactly(Cause.PIPE_CLOSED);
    }

    @Test
    void whatHasBeenReleasedIsNotLeftRunning() throws Exception {
        arm(101);
        passSeconds(1);
        awaitReport(Cause.LEASE_RAN_OUT);
        orders.add(new Order.LeaveRunning());
        awaitAnswerTo(new Order.ReleaseNow(0), 1);
        assertThat(answers).doesNotContain(new Answer.LeftRunning());
    }

    @Test
    void afterTheNodeHasDiedItsNextStartTakesOverWhatCannotBeReleased() throws Exception {
        new ReleaseFiles(directory).write("vip", steps("false"));
        successorWaits.set(true);
        orders.add(new Order.InputEnded());
        thread.join();
        assertThat(exits).containsExactly(1);
        assertThat(reboots).hasValue(0);
        assertThat(reports)
                .singleElement()
                .satisfies(report -> assertThat(report.outcome())
                        .isEqualTo(ReleaseOutcome.of(List.of(new FailedRelease("vip", "false: exit 1")))));
    }

    @Test
    void standstillsThatAreShortAddUpAgainstTheLease() {
        arm(101);
        for (int i = 1; i <= 5; i++) {
            int fed = i;
            wallAheadMillis.addAndGet(200);
            awaitAnswerTo(new Order.ReleaseNow(0), fed);
        }
        awaitAnswer(new Answer.Frozen());
        passSeconds(1);
        awaitReport(Cause.CLOCK_JUMPED);
    }

    /** Sends an order and waits for the answer, by which time the loop has checked the clocks. */
    private void awaitAnswerTo(Order order, int times) {
        orders.add(order);
        await().until(() -> releaseAnswers(0, ReleaseOutcome.Done.class) >= times);
    }

    @Test
    void theWatchdogIsFedUntilSomethingIsHeldForTooLong() throws IOException {
        new ReleaseFiles(directory).write("vip", steps("false"));
        await().until(() -> Files.size(device()) > 0);
        arm(101);
        passSeconds(1);
        awaitReport(Cause.LEASE_RAN_OUT);
        long fed = Files.size(device());
        passSeconds(1); // now others may act
        awaitAnswerTo(new Order.ReleaseNow(0), 1);
        passSeconds(1);
        awaitAnswerTo(new Order.ReleaseNow(0), 2);
        passSeconds(1);
        awaitAnswerTo(new Order.ReleaseNow(0), 3);
        assertThat(Files.size(device())).isLessThanOrEqualTo(fed + 1);
        new ReleaseFiles(directory).remove("vip");
        await().until(() -> {
            passSeconds(1); // a try that has begun before may fail, and the next one is a second later
            return reports.getLast().outcome() instanceof ReleaseOutcome.Done;
        });
        passSeconds(1);
        await().until(() -> Files.size(device()) > fed + 1);
    }

    @Test
    void theLastWillIsSentOnlyWhenTheNodeIsGoneAndNothingIsLeft() throws IOException, InterruptedException {
        try (DatagramChannel peer = peerWithWill(0)) {
            arm(101);
            passSeconds(1);
            awaitReport(Cause.LEASE_RAN_OUT);
            new ReleaseFiles(directory).write("vip", steps("false"));
            orders.add(new Order.InputEnded());
            awaitReport(Cause.PIPE_CLOSED);
            awaitAnswerTo(new Order.ReleaseNow(0), 2);
            assertThat(hasArrived(peer)).isFalse();

            new ReleaseFiles(directory).remove("vip");
            await().until(() -> {
                passSeconds(1);
                return hasArrived(peer);
            });
            thread.join();
            assertThat(logged).containsExactly("told the other nodes that this node has ended and holds nothing");
        }
    }

    @Test
    void theLastWillWaitsForTheCallsOfAnActionThatWasRunning() throws IOException {
        CallsInFlight calls = new CallsInFlight(callsFile(), 0);
        calls.begin();
        calls.begin();
        calls.end(0);
        try (DatagramChannel peer = peerWithWill(2_000)) {
            orders.add(new Order.InputEnded());
            awaitReport(Cause.PIPE_CLOSED);
            awaitAnswerTo(new Order.ReleaseNow(0), 2);
            passSeconds(1);
            awaitAnswerTo(new Order.ReleaseNow(0), 3);
            awaitAnswerTo(new Order.ReleaseNow(0), 4);
            assertThat(hasArrived(peer)).isFalse();
            passSeconds(1);
            await().until(() -> hasArrived(peer));
        }
    }

    @Test
    void theLastWillDoesNotWaitWhenAllCallsAreOver() throws IOException {
        CallsInFlight calls = new CallsInFlight(callsFile(), 0);
        calls.begin();
        calls.end(boottimeNanos.get());
        try (DatagramChannel peer = peerWithWill(2_000)) {
            orders.add(new Order.InputEnded());
            await().until(() -> hasArrived(peer)); // the test's clock stands still
        }
    }

    @Test
    void noLastWillIsSentForServicesThatAreLeftRunning() throws IOException, InterruptedException {
        try (DatagramChannel peer = peerWithWill(0)) {
            orders.add(new Order.LeaveRunning());
            orders.add(new Order.InputEnded());
            thread.join();
            assertThat(hasArrived(peer)).isFalse();
        }
    }

    @Test
    void theNextGuardDoesNotWaitForALastWill() throws IOException, InterruptedException {
        try (DatagramChannel peer = peerWithWill(2_000)) {
            successorWaits.set(true);
            orders.add(new Order.InputEnded());
            thread.join();
            assertThat(hasArrived(peer)).isFalse();
            assertThat(exits).containsExactly(0);
        }
    }

    /** The socket of a peer; the guard has a last will for it, which went through its line. */
    private DatagramChannel peerWithWill(long longestCallMillis) throws IOException {
        DatagramChannel peer = DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        peer.configureBlocking(false);
        var will = new LastWill(
                longestCallMillis, callsFile(), Map.of((InetSocketAddress) peer.getLocalAddress(), SEALED));
        orders.add(OrderLines.parse(OrderLines.format(new Order.Will(will))));
        return peer;
    }

    private Path callsFile() {
        return directory.resolve("calls end");
    }

    private static boolean hasArrived(DatagramChannel peer) throws IOException {
        ByteBuffer received = ByteBuffer.allocate(100);
        if (peer.receive(received) == null) {
            return false;
        }
        assertThat(received.flip()).isEqualTo(SEALED);
        return true;
    }

    private static ReleaseSteps steps(String... command) {
        return new ReleaseSteps(List.of(List.of(command)), 0);
    }

    private void arm(long untilSeconds) {
        orders.add(new Order.Lease(untilSeconds * SECOND, wallAheadMillis.get()));
        awaitAnswer(new Answer.Armed(untilSeconds * SECOND));
    }

    private void passSeconds(long seconds) {
        boottimeNanos.addAndGet(seconds * SECOND);
    }

    private void awaitAnswer(Answer answer) {
        awaitAnswer(answer, 1);
    }

    private void awaitAnswer(Answer answer, int times) {
        await().until(() -> answers.stream().filter(answer::equals).count() >= times);
    }

    private void awaitReport(Cause cause) {
        await().until(() -> reports.stream().anyMatch(report -> report.cause() == cause));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }
}
