package io.genericark.kithost.host;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Gate;
import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;
import io.genericark.api.MovePreparation.Move;
import io.genericark.api.MovePreparation.Side;
import io.genericark.api.Ownership;
import io.genericark.api.Parameters;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.Replicable;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.PeerNode;
import io.genericark.kitclient.secrets.Masking;
import io.genericark.kitclient.secrets.SecretParameters;
import io.genericark.kithost.adapter.AdapterKit;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.calls.LocalCheck;
import io.genericark.kithost.child.JarProcesses;
import io.genericark.kithost.child.RemainingProcesses;
import io.genericark.process.Boottime;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Uninterruptibly;
import io.genericark.release.ReleaseFiles;
import io.genericark.release.ReleaseSteps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One action, which is also the context for its kit. Runs once, on the thread that calls {@link #perform}. Other threads may
 * call {@link #stop}, which closes the gate and interrupts the running thread.
 */
final class ActionRun implements HostContext {

    private static final int LOGGED_FRAMES = 20;
    private static final String OWN_CLASSES = "io.genericark.kithost.";

    private static final Set<KitAction> STARTS = Set.of(KitAction.RESTORE, KitAction.RECOVER);

    /** Outside of a cluster, a test waits for the result, and has to learn of a remove that does not wait for its service. */
    private static final Duration LEFTOVERS_OF_A_TRIAL = Duration.ofSeconds(4);

    private final ActionRequest request;
    private final HostSettings settings;
    private final String hostId;
    private final Rights rights;
    private final TrackedResources resources;
    private final Consumer<FromHost> out;
    private final Masking masking = new Masking();
    private final Logger log;
    private final List<LetGoStep> releaseSteps = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable Outcome> stopped = new AtomicReference<>();
    private volatile RemainingProcesses leftovers = RemainingProcesses.NONE;
    private final SecretParameters secretParameters;
    private volatile Outcome unendedCheck = Outcome.UNKNOWN;
    private volatile boolean hasAskedElsewhere;
    private volatile Optional<String> reportedFailure = Optional.empty();
    private volatile @Nullable RecoveryKit called;
    private volatile Optional<Observation> observation = Optional.empty();
    private volatile boolean hasBuiltProcesses;
    private volatile long startedAt;
    private volatile @Nullable Thread thread;
    private volatile @Nullable Parameters parameters;

    ActionRun(
            ActionRequest request,
            HostSettings settings,
            String hostId,
            Rights rights,
            TrackedResources resources,
            Consumer<FromHost> out) {
        this.request = request;
        this.settings = settings;
        this.hostId = hostId;
        this.rights = rights;
        this.resources = resources;
        this.out = out;
        replication().ifPresent(replication -> masking.add(replication.secret()));
        this.log = new ActionLog(request, masking, out);
        this.secretParameters = new SecretParameters(request.parameters(), settings.secrets());
    }

    ActionRequest request() {
        return request;
    }

    /** Stops the action; the first cause counts. Repeatable. */
    void stop(Outcome cause) {
        stopped.compareAndSet(null, cause);
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }

    /** Runs the action and returns its result. Never throws, whatever the kit throws. */
    FromHost.Finished perform(Catalogue catalogue) {
        startedAt = Boottime.nanos();
        thread = Thread.currentThread();
        if (request.action().changes()) {
            resources.beforeChange(request);
        }
        declareRelease();
        KitCall.Answer answer = stopped.get() == null ? observed(catalogue) : whenThrown(null);
        // the standby of a replicated resource may run although its restore has not started
        boolean nothingRuns = answer.outcome() == Outcome.NOT_STARTED
                && parameters != null
                && replication().isEmpty();
        if ((isRemoved(answer) && !request.isConfirmedLater()) || nothingRuns) {
            resources.discard(request.tag());
        }
        stopped.compareAndSet(null, Outcome.CANCELLED); // closes the gate for threads that the kit left behind
        return finished(answer, elapsed().toMillis());
    }

    /** The result when its thread cannot be stopped. Logs where that thread is, since the process is about to exit. */
    FromHost.Finished abandoned() {
        Thread running = thread;
        if (running != null) {
            Arrays.stream(running.getStackTrace())
                    .limit(LOGGED_FRAMES)
                    .forEach(frame -> log.warn("did not stop at {}", frame));
        }
        Outcome cause = stopped.get();
        boolean unanswered = cause == Outcome.TIMED_OUT && isReadOnly() && unendedCheck == Outcome.UNANSWERED;
        Outcome outcome = cause == null ? Outcome.TIMED_OUT : cause;
        return finished(
                KitCall.Answer.of(
                        unanswered ? Outcome.UNANSWERED : outcome,
                        "the kit did not stop when interrupted, so the kit-host is restarted"),
                elapsed().toMillis());
    }

    /** Calls the kit, and notes what that shows about the resource. */
    private KitCall.Answer observed(Catalogue catalogue) {
        if (!ActionObserver.observes(request)) {
            return call(catalogue);
        }
        var observer = new ActionObserver(request, resources);
        observer.before();
        KitCall.Answer answer = call(catalogue);
        Thread.interrupted(); // the action is over, and an interrupted thread cannot read files
        if (hasAskedElsewhere && request.action() == KitAction.QUICK_CHECK) {
            resources.of(request).checkAskedElsewhere();
        }
        ActionObserver.Result result = observer.after(answer, Optional.ofNullable(called), masking);
        observation = result.observation();
        return result.answer();
    }

    private KitCall.Answer call(Catalogue catalogue) {
        try {
            return request.traced()
                    ? call(catalogue, catalogue.find(request.kit()))
                    : catalogue.inService().perform(request, this, kit -> call(catalogue, kit));
        } catch (Throwable e) {
            KitCall.Answer answer = whenThrown(e);
            return answer.outcome() == Outcome.TIMED_OUT && parameters == null && KitsInService.isRepeated(request)
                    ? KitCall.Answer.of(Outcome.NOT_LOADED, answer.reason())
                    : beforeTheKit(answer);
        }
    }

    private KitCall.Answer call(Catalogue catalogue, RecoveryKit kit) {
        called = kit;
        try {
            if (kit instanceof LocalCheck checked && checked.isCheckLocal()) {
                unendedCheck = Outcome.UNANSWERED;
            }
            List<Preflight.Finding> unreadable = unreadableSecrets();
            var isPreflight = request.action() == KitAction.PREFLIGHT || request.action() == KitAction.DEEP_PREFLIGHT;
            if (isPreflight && !unreadable.isEmpty()) {
                return KitCall.Answer.examined(unreadable);
            }
            Map<String, String> given = secretParameters.read(masking);
            parameters = Parameters.of(
                    kit instanceof AdapterKit adapter
                            ? adapter.enforced(given.keySet())
                            : kit.descriptor().parameters(),
                    given);
        } catch (Throwable e) {
            return beforeTheKit(whenThrown(e));
        }
        try {
            return STARTS.contains(request.action()) ? start(catalogue, kit) : act(kit);
        } catch (Throwable e) {
            logCallStack(e);
            return whenThrown(e);
        }
    }

    private KitCall.Answer act(RecoveryKit kit) throws KitException, InterruptedException {
        KitCall.Answer answer = null;
        try {
            answer = KitCall.perform(kit, request, this);
        } finally {
            boolean areTheService = answer != null && request.action().leavesProcesses();
            if (hasBuiltProcesses && !areTheService && JarProcesses.end(this)) {
                leftProcess(List.of());
            }
        }
        return isRemoved(answer) ? withoutLeftovers(answer) : answer;
    }

    private KitCall.Answer start(Catalogue catalogue, RecoveryKit kit) throws KitException, InterruptedException {
        var check = new StartCheck(kit, request, this, timeout -> check(catalogue, kit, timeout));
        if (request.action() == KitAction.RESTORE) {
            check.beforeRestore(
                    resources.of(request), resources.declaredBy(kit, request), () -> resources.version(request));
            if (check.needsFreshTimeout()) {
                return KitCall.Answer.of(
                        Outcome.NOT_LOADED, "the check before the first start took time that the start may need");
            }
        }
        reportedFailure = Optional.empty();
        try {
            KitCall.Answer answer = act(kit);
            Optional<String> failure = reportedFailure;
            return answer.outcome() == Outcome.OK && failure.isPresent() ? check.afterFailure(failure.get()) : answer;
        } catch (KitException e) {
            throw e.kind() == KitException.Kind.NOT_STARTED && check.ranBefore() // so it has to be removed
                    ? new KitException(KitException.Kind.BROKEN, e.what(), e.why(), e.next(), e)
                    : e;
        }
    }

    /** Runs the kit's check within this action: without an epoch, and with its own thread, timeout and processes. */
    private KitCall.Answer check(Catalogue catalogue, RecoveryKit kit, Duration timeout) throws InterruptedException {
        var check =
                new ActionRun(request.asCheck(timeout.toMillis()), settings, hostId + ".check", rights, resources, out);
        var answer = new AtomicReference<>(KitCall.Answer.of(Outcome.UNKNOWN, "quickCheck did not end"));
        check.startedAt = Boottime.nanos();
        Thread checking = Thread.ofPlatform()
                .name(Thread.currentThread().getName() + ".check")
                .daemon()
                .unstarted(() -> answer.set(MaskedAnswer.of(check.call(catalogue, kit), check.masking)));
        check.thread = checking;
        checking.start();
        try {
            if (!checking.join(timeout)) {
                check.stop(Outcome.TIMED_OUT);
                checking.join();
            }
        } catch (InterruptedException e) {
            check.stop(Outcome.CANCELLED);
            Uninterruptibly.await(checking::join, Duration.ofDays(1)); // if it is stuck, the host exits much earlier
            throw e;
        }
        if (check.hasAskedElsewhere) {
            resources.of(request).checkAskedElsewhere();
        }
        return Objects.requireNonNull(answer.get());
    }

    /** Of a kit in Java; a script has logged its own. */
    private void logCallStack(Throwable thrown) {
        if (log.isDebugEnabled()) {
            Arrays.stream(thrown.getStackTrace())
                    .takeWhile(frame -> !frame.getClassName().startsWith(OWN_CLASSES))
                    .limit(LOGGED_FRAMES)
                    .forEach(frame -> log.debug("at {}", frame));
        }
    }

    private boolean isRemoved(KitCall.Answer answer) {
        return (request.action() == KitAction.REMOVE || request.action() == KitAction.UNFOLLOW)
                && answer.outcome() == Outcome.OK;
    }

    /** A failure before the kit is called has started nothing, so there is nothing to remove. */
    private KitCall.Answer beforeTheKit(KitCall.Answer answer) {
        if (request.action() == KitAction.PREPARE_MOVE) {
            return KitCall.Answer.of(Outcome.NOT_LOADED, answer.reason()); // no refusal by the kit
        }
        boolean started = request.action() != KitAction.RESTORE || answer.outcome() == Outcome.CANCELLED;
        return started ? answer : KitCall.Answer.of(Outcome.NOT_STARTED, answer.reason());
    }

    /** After a successful remove, stops whatever of the resource still runs on this node. */
    private KitCall.Answer withoutLeftovers(KitCall.Answer answer) throws InterruptedException {
        Optional<ProcessMarker> node = MarkedContext.nodeMark();
        if (node.isEmpty()) {
            return answer;
        }
        leftovers = RemainingProcesses.end(node.get(), tag(), timeForLeftovers());
        if (!leftovers.left().isEmpty()) {
            return KitCall.Answer.of(
                    Outcome.BROKEN,
                    "remove reported success, but " + String.join(", ", leftovers.left())
                            + " is still running and cannot be killed");
        }
        if (!leftovers.ended().isEmpty()) {
            warn("remove reported success but left " + String.join(", ", leftovers.ended())
                    + " running until its timeout, so ark ended it with SIG" + leftovers.signal()
                    + ". Next: make remove of kit " + request.kit()
                    + " stop everything that its restore starts, or raise the policy remove-timeout");
        }
        return answer;
    }

    private Duration timeForLeftovers() {
        boolean isTrial = request.facts().equals(ClusterFacts.NONE);
        return isTrial ? Collections.min(List.of(timeLeft(), LEFTOVERS_OF_A_TRIAL)) : timeLeft();
    }

    private List<Preflight.Finding> unreadableSecrets() {
        return secretParameters.problems().values().stream()
                .map(e -> new Preflight.Finding(Preflight.Severity.ERROR, e.what(), e.why(), e.next()))
                .toList();
    }

    private KitCall.Answer whenThrown(@Nullable Throwable thrown) {
        Outcome cause = stopped.get();
        if (cause == null && timeLeft().isZero()) {
            cause = Outcome.TIMED_OUT;
        }
        String said = thrown == null ? "" : Reasons.of(thrown);
        if (cause != null) {
            String why = cause == Outcome.TIMED_OUT
                    ? request.action().word() + " took longer than " + request.timeoutMillis() + " ms"
                    : request.action().word() + " was cancelled";
            Outcome outcome = cause == Outcome.TIMED_OUT && isReadOnly() ? unendedCheck : cause;
            return KitCall.Answer.of(outcome, said.isEmpty() ? why : why + " (" + said + ")");
        }
        Outcome outcome = thrown instanceof KitException e ? Outcome.of(e.kind()) : Outcome.BROKEN;
        return KitCall.Answer.of(isReadOnly() ? Outcome.UNKNOWN : outcome, said);
    }

    private boolean isReadOnly() {
        return request.action().isReadOnly();
    }

    private FromHost.Finished finished(KitCall.Answer given, long millis) {
        KitCall.Answer answer = MaskedAnswer.of(given, masking);
        String warning = String.join("; ", warnings);
        String both = answer.warning().isEmpty() || warning.isEmpty()
                ? answer.warning() + warning
                : answer.warning() + "; " + warning;
        return new FromHost.Finished(
                request.actionId(),
                answer.outcome(),
                Reasons.line(answer.reason()),
                Reasons.line(both),
                millis,
                answer.plan(),
                answer.traces(),
                answer.findings(),
                answer.copies(),
                answer.snapshot(),
                leftovers.ended(),
                answer.position(),
                answer.primary(),
                answer.verdict(),
                observation);
    }

    private Duration elapsed() {
        return startedAt == 0 ? Duration.ZERO : Duration.ofNanos(Boottime.nanos() - startedAt);
    }

    @Override
    public String tag() {
        return request.tag();
    }

    @Override
    public String id() {
        return request.id();
    }

    @Override
    public String node() {
        return settings.node();
    }

    @Override
    public long epoch() {
        return request.epoch();
    }

    @Override
    public Map<String, List<String>> lostNodes() {
        return request.facts().lostNodes();
    }

    @Override
    public Ownership ownership() {
        return request.facts().ownership();
    }

    @Override
    public Optional<Replicable.Context> replication() {
        return request.facts().replication();
    }

    /** In {@code ark kit run} no move is under way, so the owner gets its first peer as the target. */
    @Override
    public Optional<Move> move() {
        if (request.action() != KitAction.PREPARE_MOVE) {
            return Optional.empty();
        }
        String owner = ownership().owner().orElse(node());
        String target = request.facts()
                .target()
                .orElse(peers().isEmpty() ? "other" : peers().getFirst().name());
        return Optional.of(owner.equals(node()) ? new Move(Side.OWNER, target) : new Move(Side.TARGET, owner));
    }

    @Override
    public Parameters parameters() {
        Parameters checked = parameters;
        if (checked == null) {
            throw new IllegalStateException("parameters are not known before the kit is called");
        }
        return checked;
    }

    /** Rounded up to whole milliseconds, so that the action has timed out after a wait of that many. */
    @Override
    public Duration timeLeft() {
        return Duration.ofMillis(Math.max(0, request.timeoutMillis() - elapsed().toMillis()));
    }

    @Override
    public Duration timeout() {
        return Duration.ofMillis(request.timeoutMillis());
    }

    @Override
    public Optional<ActionTimeouts> policyTimeouts() {
        return request.facts().timeouts();
    }

    @Override
    public Duration longestCall() {
        return rights.longestCall(
                request.longestCallMillis() == 0
                        ? settings.longestCall()
                        : Duration.ofMillis(request.longestCallMillis()));
    }

    @Override
    public Gate gate() {
        return () -> {
            Optional<String> refusal = refusal();
            if (refusal.isPresent()) {
                throw new KitException(
                        KitException.Kind.DENIED,
                        request.action().word() + " of " + request.tag() + " must not change anything",
                        refusal.get(),
                        "");
            }
        };
    }

    private Optional<String> refusal() {
        if (request.action() == KitAction.STANDBY_CHECK) {
            return Optional.of("this node does not own the resource");
        }
        if (!request.mayChange()) {
            return Optional.of("this action is read-only");
        }
        return stopped.get() == null
                ? rights.refusal(request.tag(), request.epoch())
                : Optional.of("the action was cancelled or timed out");
    }

    @Override
    public Logger log() {
        return log;
    }

    @Override
    public void letGo(LetGoStep step) {
        if (!request.mayChange() || request.action() == KitAction.FENCE) {
            return; // a running service keeps the steps that restore registered
        }
        if (step.command().stream().anyMatch(masking::isShownBy)) {
            throw new IllegalArgumentException(
                    "a release step contains the value of a secret parameter, which every user of this"
                            + " machine could read. Next: make the step read the value from its file");
        }
        releaseSteps.add(step);
        try {
            new ReleaseFiles(settings.releaseDir())
                    .write(
                            request.tag(),
                            new ReleaseSteps(
                                    releaseSteps.stream()
                                            .map(LetGoStep::command)
                                            .toList(),
                                    request.releaseMillis()));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "nothing was started, because the release step that would stop it cannot be saved: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Updates the release timeout, which an administrator may have changed since the restore. */
    private void declareRelease() {
        if (request.action() != KitAction.QUICK_CHECK || request.releaseMillis() == 0) {
            return;
        }
        try {
            new ReleaseFiles(settings.releaseDir()).declare(request.tag(), request.releaseMillis());
        } catch (IOException e) {
            log.warn("cannot save the release timeout for the guard: {}", e.toString());
        }
    }

    @Override
    public void warn(String text) {
        warnings.add(Reasons.line(masking.apply(text)));
    }

    @Override
    public List<PeerNode> peers() {
        return settings.peers();
    }

    @Override
    public boolean dryRun() {
        return request.action() == KitAction.PLAN;
    }

    @Override
    public void asksElsewhere() {
        unendedCheck = Outcome.UNKNOWN;
        hasAskedElsewhere = true;
    }

    @Override
    public void reportFailure(String reason) {
        reportedFailure = Optional.of(reason);
    }

    @Override
    public ProcessBuilder processBuilder(List<String> command) {
        hasBuiltProcesses = true;
        return JarProcesses.builder(this, command);
    }

    @Override
    public void leftProcess(List<Path> outputFiles) {
        if (STARTS.contains(request.action()) && ActionObserver.observes(request)) {
            resources.of(request).started(outputFiles);
        }
    }

    @Override
    public Path releaseScripts() {
        return settings.adapters().releaseScripts();
    }

    @Override
    public Masking masking() {
        return masking;
    }

    @Override
    public Map<String, Path> secretParameters() {
        return secretParameters.files();
    }

    @Override
    public Path secrets() {
        return settings.secrets();
    }

    @Override
    public Path state() {
        return settings.state();
    }

    @Override
    public ProcessMarker runMark() {
        return MarkedContext.runMark(hostId, request.actionId());
    }
}
