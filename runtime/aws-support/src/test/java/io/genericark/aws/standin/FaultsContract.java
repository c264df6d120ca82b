package io.genericark.aws.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.MovePreparation;
import io.genericark.api.Ownership;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.Pause;
import io.genericark.awssim.AwsSimOptions;
import io.genericark.awssim.faults.CallLog;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.faults.IllRegion;
import io.genericark.awssim.world.AwsWorld;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/**
 * What every AWS kit does when the way to AWS is wrong: a check is unknown, a restore says what, why and what to do next, and
 * nothing moves. The scene: what the kit is about leads to another node.
 */
public abstract class FaultsContract {

    static final String KIT_KEY = "AKIATESTTESTTESTTEST";
    /** A long time that is still less than a call may take here. */
    private static final Duration LONG = Duration.ofMinutes(1);

    /** What is left of an action that tries again until its time is used up; the first look may take all of it. */
    private static final Duration FEW_CHECKS = Duration.ofSeconds(15);

    /** Long enough for a read that is answered. */
    private static final Duration SHORT = Duration.ofMillis(500);

    /** What the cluster gives a restore while another candidate has not been tried. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final String OTHER_REGION = "eu-west-1";

    /** A URL that fails without asking a resolver, because a label of its name has 64 letters. */
    private static final String UNRESOLVABLE = "http://" + "x".repeat(64) + ".invalid";

    /** How far the clock of AWS is ahead, because simulated time has passed. */
    private volatile Supplier<Duration> skipped = () -> Duration.ZERO;

    protected final SimUnderTest aws =
            new SimUnderTest(new AwsWorld(() -> Instant.now().plus(skipped.get()), 1), AwsSimOptions.DEFAULTS);
    private final AwsClients clients = clients(KIT_KEY);
    private final AwsClients operator = clients("AKIAOPERATOROPERATOR");
    private Map<String, String> parameters = Map.of();

    /** A kit on one node with the context of one action. */
    protected record Run(RecoveryKit kit, ContractContext ctx) {}

    /**
     * Builds the scene with these clients.
     *
     * @return the parameters of the resource on this node, {@code endpoint} and {@code imds} among them
     */
    protected abstract Map<String, String> build(AwsClients operator);

    protected abstract RecoveryKit kit(AwsClients clients, Pause pause);

    /** Where what the kit is about leads now. */
    protected abstract String target();

    /** The first action of a read. */
    protected abstract String readAction();

    /** The action by which a restore would lead it here. */
    protected abstract String write();

    /** The action by which a preflight asks whether that would be done. */
    protected String trial() {
        return write();
    }

    /** Makes AWS answer in another region as it does where nothing of this is. */
    protected void open(String region) {
        aws.sim().world().region(region);
    }

    @BeforeEach
    final void begin() {
        parameters = build(operator);
    }

    @AfterEach
    final void end() {
        clients.close();
        operator.close();
        aws.close();
    }

    @Test
    @DisplayName("an endpoint whose name cannot be resolved makes a check unknown, and the message names it")
    final void dns() throws KitException {
        KitException failure = failsUnmoved(on("endpoint=" + UNRESOLVABLE), "cannot be reached");
        assertThat(failure.kind()).isEqualTo(Kind.TRANSIENT);
        assertThat(failure.why()).contains(".invalid");
        assertThat(failure.next()).contains("check network, endpoint");
    }

    @Test
    @DisplayName("a metadata service that is off is unknown for a check, and the message says what to set instead")
    final void metadataOff() throws KitException, IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            KitException failure = failsUnmoved(
                    on("imds=http://127.0.0.1:" + notListening.getLocalPort()), "instance metadata service");
            assertThat(failure.kind()).isEqualTo(Kind.TRANSIENT);
            assertThat(failure.next()).contains("set its values as parameters");
        }
    }

    @Test
    @DisplayName("in a wrong region a check is unknown, and the message names the region")
    final void wrongRegion() throws KitException {
        open(OTHER_REGION);
        KitException failure = failsUnmoved(on("region=" + OTHER_REGION), OTHER_REGION);
        assertThat(failure.kind()).isEqualTo(Kind.DENIED);
        assertThat(failure.next()).contains("region");
    }

    @ParameterizedTest
    @CsvSource({"RequestExpired, 400", "RequestTimeTooSkewed, 403", "SignatureDoesNotMatch, 403", "AuthFailure, 401"})
    @DisplayName("a clock that is wrong is unknown for a check, and the message says to look at it")
    final void clockOff(String code, int status) throws KitException {
        Run run = on();
        aws.sim().faults().add(Fault.on(Fault.ANY, Fault.ANY).by(KIT_KEY).error(code, status));
        KitException failure = failsUnmoved(run, "clock of this node");
        assertThat(failure.kind()).isEqualTo(Kind.DENIED);
    }

    @ParameterizedTest
    @CsvSource({"ExpiredToken, 400", "RequestExpired, 400", "SignatureDoesNotMatch, 403", "AuthFailure, 401"})
    @DisplayName("credentials that end between look and write, or a wrong clock, are an operator's matter and change"
            + " nothing")
    final void credentialsEnd(String code, int status) throws KitException {
        Run run = on();
        String before = target();
        aws.sim().faults().add(Fault.on(Fault.ANY, write()).error(code, status));
        KitException failure = failedRestore(run);
        assertThat(failure.kind()).isEqualTo(Kind.DENIED);
        assertThat(failure.next()).contains("the clock of this node");
        assertThat(aws.calls()).contains(write());
        assertThat(target()).isEqualTo(before);
    }

    @Test
    @DisplayName(
            "a read that is throttled, denied or never answered says nothing about the resource: unknown, not failed")
    final void unanswered() throws KitException {
        Fault.Scope read = Fault.on(Fault.ANY, readAction());
        for (Fault fault : List.of(read.throttle(), read.denied(), read.hang())) {
            Run run = on();
            run.ctx.within(SHORT);
            aws.sim().faults().add(fault);
            assertThat(run.kit.quickCheck(run.ctx)).isInstanceOf(Health.Unknown.class);
            aws.sim().faults().clear();
        }
    }

    @Test
    @DisplayName("a stale owner, whose gate is closed, writes nothing: not in restore, recover, remove or a check")
    final void staleOwner() throws KitException {
        Run run = on();
        run.ctx.gateClosesAfter(0);
        String before = target();
        assertThat(failedRestore(run).why()).isEqualTo("the gate is closed");
        assertThat(catchThrowableOfType(KitException.class, () -> run.kit.recover(run.ctx)))
                .isNotNull();
        run.kit.remove(run.ctx);
        assertThat(run.kit.quickCheck(run.ctx)).isInstanceOf(Health.Failed.class);
        assertThat(aws.calls()).contains(readAction()).doesNotContain(write());
        assertThat(target()).isEqualTo(before);
    }

    @Test
    @DisplayName("a preflight finds an endpoint out of reach to be an error, and one that is busy to be unknown")
    final void preflight() throws KitException {
        assertThat(examined(on("endpoint=" + UNRESOLVABLE)))
                .first()
                .asString()
                .startsWith("ERROR ")
                .contains("cannot be reached");
        Run busy = on();
        aws.sim().faults().add(Fault.on(Fault.ANY, readAction()).error("InternalError", 500));
        assertThat(examined(busy)).first().asString().startsWith("UNKNOWN ").contains("InternalError");
    }

    @Test
    @DisplayName("a cancelled preflight ends although AWS does not answer what is tried")
    final void cancelledPreflight() throws KitException, InterruptedException {
        assertCancelledWhileWaitingFor(trial());
    }

    @Test
    @DisplayName(
            "a preflight that is cancelled while it reads fails instead of reporting that, so that the node asks again")
    final void cancelledRead() throws KitException, InterruptedException {
        assertCancelledWhileWaitingFor(readAction());
    }

    private void assertCancelledWhileWaitingFor(String call) throws KitException, InterruptedException {
        Run run = on();
        run.ctx.within(LONG.multipliedBy(5));
        aws.sim().faults().add(Fault.on(Fault.ANY, call).hang());
        FutureTask<List<Preflight.Finding>> preflight =
                new FutureTask<>(() -> ((Preflight) run.kit).preflight(run.ctx));
        Thread action = Thread.ofPlatform().start(preflight);
        await().atMost(LONG).until(() -> aws.calls().contains(call));
        action.interrupt();
        assertThat(action.join(LONG)).isTrue();
        assertThat(preflight.state()).isEqualTo(Future.State.FAILED);
        assertThat(preflight.exceptionNow()).hasMessageContaining("cancelled");
    }

    @Test
    final void aMoveIsRefusedIfItsTargetCannotReadItsRegion() throws KitException {
        Fault.Scope read = Fault.on(Fault.ANY, readAction());
        Run run = on();
        aws.sim().faults().add(read.denied());
        assertThatThrownBy(() -> prepareMove(run)).hasMessageContaining("this node's role lacks");

        aws.sim().faults().clear();
        aws.sim().faults().add(read.hang());
        run.ctx.within(Duration.ofSeconds(2));
        assertThatThrownBy(() -> prepareMove(run)).hasMessageFindingMatch("cannot read [a-z]+-[a-z]+-[0-9]");
    }

    @Test
    final void aMoveIsRefusedOnlyIfItsDryRunKeepsFailing() throws KitException {
        String before = target();
        Fault failing = Fault.on(Fault.ANY, dryRunOfAMove()).error("Unavailable", 503);
        aws.sim().faults().add(failing.times(2));
        prepareMove(on());

        aws.sim().faults().add(failing);
        assertThatThrownBy(() -> prepareMove(on())).hasMessageFindingMatch("cannot write to [a-z]+-[a-z]+-[0-9]");
        assertThat(target()).isEqualTo(before);
    }

    /** One seed for each symptom. {@code -Dark.illSeeds=200} runs 200 seeds, and {@code -Dark.illSeed=N} begins at N. */
    static LongStream seeds() {
        long first = Long.getLong("ark.illSeed", 0);
        return LongStream.range(first, first + Long.getLong("ark.illSeeds", 5));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    final void illTargetRefusesAMoveOrCompletesIt(long seed) throws Exception {
        String before = target();
        simulate(seed, node -> {
            IllRegion ill = node.fallIll(ownRegion());
            SimulatedNode.Ending first = node.prepareMove();
            if (first.failure().isPresent()) {
                node.calls.heal();
                assertThat(node.outside(this::target)).isEqualTo(before);
                assertThat(first.failure().get().what()).contains(ownRegion());
                return;
            }
            SimulatedNode.Ending restore = node.restore(Ownership.Cause.SWITCHOVER, ctx -> ctx.patientFor(PATIENCE));
            assertThat(restore.failure()).as("%s", ill.symptom()).isEmpty();
        });
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    final void illTargetGivesWayInAFailoverOrCompletesIt(long seed) throws Exception {
        String before = target();
        simulate(seed, node -> {
            IllRegion ill = node.fallIll(ownRegion());
            Queue<Duration> written = new ConcurrentLinkedQueue<>();
            if (needsSeveralWrites()) {
                aws.forgetCalls();
                node.calls.watch(_ -> {}, _ -> {
                    if (aws.sim().log().calls(write()).stream()
                            .anyMatch(call -> call.outcome() == CallLog.Outcome.ANSWERED)) {
                        written.add(node.now());
                    }
                });
            }
            SimulatedNode.Ending restore = node.restore(Ownership.Cause.FAILOVER, ctx -> ctx.patientFor(PATIENCE));
            Duration lost = restore.failure().isEmpty() && !written.isEmpty() ? written.element() : restore.took();
            assertThat(lost).as("%s: %s", ill.symptom(), restore).isLessThanOrEqualTo(Duration.ofSeconds(15));
            if (restore.failure().isPresent()) {
                KitException failure = restore.failure().get();
                assertThat(restore.gaveWay()).isTrue();
                assertThat(failure.what()).contains(ownRegion());
                if (failure.kind() == Kind.TRANSIENT) {
                    node.calls.heal();
                    assertThat(node.outside(this::target)).isEqualTo(before);
                }
            }
        });
    }

    @Test
    final void illTargetThatIsTheLastCandidateWaitsForItsRegion() throws Exception {
        String before = target();
        simulate(0, node -> {
            node.calls.add(Fault.on(Fault.ANY, readAction()).hang().times(3));
            SimulatedNode.Ending restore = node.restore(Ownership.Cause.FAILOVER, ctx -> ctx);
            assertThat(restore.failure()).isEmpty();
            assertThat(restore.took()).isGreaterThan(PATIENCE);
            assertThat(node.outside(this::target)).isNotEqualTo(before);
        });
    }

    @Test
    final void aTargetWhoseCallsAllSucceedWithinTheirLimitDoesNotGiveWay() throws Exception {
        simulate(1, node -> {
            assertThat(node.survey().failure()).isEmpty();
            node.calls.add(Fault.on(Fault.ANY, Fault.ANY).latency(Duration.ofMillis(3500)));

            SimulatedNode.Ending restore = node.restore(Ownership.Cause.FAILOVER, ctx -> ctx.patientFor(PATIENCE));

            assertThat(restore.failure()).isEmpty();
        });
    }

    /** {@code -Dark.slowSeeds=200} runs 200 seeds, and {@code -Dark.slowSeed=N} begins at N. */
    static LongStream slowSeeds() {
        long first = Long.getLong("ark.slowSeed", 0);
        return LongStream.range(first, first + Long.getLong("ark.slowSeeds", 4));
    }

    @ParameterizedTest
    @MethodSource("slowSeeds")
    final void aWriteThatIsAnsweredLateCountsAndIsSentOnce(long seed) throws Exception {
        var random = new SplittableRandom(seed);
        String before = target();
        simulate(seed, node -> {
            assertThat(node.survey().failure()).isEmpty();
            node.calls.add(Fault.on(ownRegion(), write()).latency(Duration.ofMillis(random.nextInt(1_100, 5_001))));
            aws.sim()
                    .faults()
                    .add(Fault.on(Fault.ANY, Fault.ANY).by(KIT_KEY).stale(Duration.ofSeconds(random.nextInt(13))));

            SimulatedNode.Ending restore = node.restore(Ownership.Cause.FAILOVER, ctx -> ctx.patientFor(PATIENCE));

            assertThat(restore.failure()).isEmpty();
            assertThat(restore.warnings()).noneMatch(warning -> warning.contains("changes pending"));
            assertThat(node.calls.bodiesOf(write())).isNotEmpty().doesNotHaveDuplicates();
            assertThat(node.outside(this::target)).isNotEqualTo(before);
        });
    }

    @Test
    final void aSlowDryRunIsUnknownAtWorst() throws KitException {
        List<String> quick = examinedOnRequest();

        aws.sim().faults().add(Fault.on(Fault.ANY, dryRunOfAMove()).latency(Duration.ofMillis(1_300)));
        assertThat(examinedOnRequest()).isEqualTo(quick);

        aws.sim().faults().clear();
        aws.sim().faults().add(Fault.on(Fault.ANY, dryRunOfAMove()).lostReply());
        assertThat(examinedOnRequest())
                .filteredOn(finding -> !quick.contains(finding))
                .isNotEmpty()
                .allMatch(finding -> finding.startsWith("UNKNOWN "));
    }

    private List<String> examinedOnRequest() throws KitException {
        Run run = on();
        run.ctx.requested().callsAtMost(Duration.ofSeconds(1));
        return examined(run);
    }

    @Test
    final void illNodeOfARequestedStartGetsLongerThanInAFailover() throws Exception {
        simulate(0, node -> {
            node.calls.add(Fault.on(Fault.ANY, Fault.ANY).hang());
            SimulatedNode.Ending restore = node.restore(Ownership.Cause.START, ctx -> ctx.patientFor(PATIENCE));
            assertThat(restore.gaveWay()).isTrue();
            assertThat(restore.took()).isGreaterThan(PATIENCE.multipliedBy(2));
        });
    }

    @Test
    final void illFormerOwnerNeedsNoAnswerOnlyForWhatIsStillInPlace() throws Exception {
        simulate(0, node -> {
            assertThat(node.restore(Ownership.Cause.FAILOVER, ctx -> ctx).failure())
                    .isEmpty();
            String restored = node.outside(this::target);
            node.remove();
            boolean isInPlace = node.outside(this::target).equals(restored);
            node.calls.add(Fault.on(Fault.ANY, Fault.ANY).hang());

            SimulatedNode.Ending back = node.restore(Ownership.Cause.RESTART, ContractContext::untouched);
            assertThat(back.failure().isEmpty()).as("%s", back).isEqualTo(isInPlace);
            assertThat(back.warnings()).hasSize(isInPlace ? 1 : 0);
            assertThat(node.restore(Ownership.Cause.RESTART, ctx -> ctx).failure())
                    .isPresent();
        });
    }

    final void simulate(long seed, SimulatedNode.Scenario scenario) throws Exception {
        try (var node = new SimulatedNode(aws.sim(), seed, this::kit, parameters)) {
            skipped = node::now;
            node.run(scenario);
        }
    }

    /** The region whose API the kit needs. */
    protected String ownRegion() {
        return SampleNodes.REGION;
    }

    /** Whether a takeover can stall after its first write. A node that has written does not give way. */
    protected boolean needsSeveralWrites() {
        return false;
    }

    /** The write that the target of a planned move tries. */
    protected String dryRunOfAMove() {
        return write();
    }

    private static void prepareMove(Run run) throws KitException {
        ((MovePreparation) run.kit).prepareMove(run.ctx);
    }

    private static List<String> examined(Run run) throws KitException {
        return ((Preflight) run.kit)
                .preflight(run.ctx).stream()
                        .map(found -> found.severity() + " " + found.what() + ": " + found.why())
                        .toList();
    }

    /** The kit on this node; forgets the calls made so far. */
    protected final Run on(String... changed) throws KitException {
        Map<String, String> given = new HashMap<>(parameters);
        for (String parameter : changed) {
            int equals = parameter.indexOf('=');
            given.put(parameter.substring(0, equals), parameter.substring(equals + 1));
        }
        RecoveryKit specs = kit(clients, time -> {});
        ContractContext ctx =
                ContractContext.of("it", specs.descriptor().parameters(), given).within(Duration.ofSeconds(60));
        aws.forgetCalls();
        return new Run(kit(clients, ctx::pass), ctx);
    }

    /** Expects a check that is unknown for this reason and a restore that fails without any write. */
    protected final KitException failsUnmoved(Run run, String reason) throws KitException {
        String before = target();
        assertThat(run.kit.quickCheck(run.ctx))
                .isInstanceOfSatisfying(
                        Health.Unknown.class,
                        unknown -> assertThat(unknown.reason()).contains(reason));
        run.ctx.within(FEW_CHECKS);
        KitException failure = failedRestore(run);
        assertThat(failure.what()).isNotEmpty();
        assertThat(failure.why()).isNotEmpty();
        assertThat(failure.next()).isNotEmpty();
        assertThat(aws.calls()).doesNotContain(write());
        aws.sim().faults().clear();
        assertThat(target()).isEqualTo(before);
        return failure;
    }

    private static KitException failedRestore(Run run) {
        return catchThrowableOfType(KitException.class, () -> run.kit.restore(run.ctx));
    }

    private static AwsClients clients(String key) {
        return new AwsClients(StaticCredentialsProvider.create(AwsBasicCredentials.create(key, "secret")));
    }
}
