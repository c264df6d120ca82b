package io.genericark.kithost.host;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Gate;
import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;
import io.genericark.api.MovePreparation.Move;
import io.genericark.api.MovePreparation.Side;
import io.genericark.api.Ownership;
import io.genericark.api.Parameters;
import io.genericark.api.RecoveryKit;
import io.genericark.api.Replicable;
import io.genericark.api.Surroundings;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.PeerNode;
import io.genericark.kitclient.protocol.RetiredParameters;
import io.genericark.kitclient.protocol.ServiceFacts;
import io.genericark.kitclient.secrets.Masking;
import io.genericark.kitclient.secrets.SecretParameters;
import io.genericark.kithost.adapter.AdapterKit;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.child.JarProcesses;
import io.genericark.kithost.child.Keepers;
import io.genericark.kithost.child.ProgramSetup;
import io.genericark.kithost.supervision.Supervision;
import io.genericark.process.Account;
import io.genericark.process.Boottime;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Signals;
import io.genericark.release.ReleaseFiles;
import io.genericark.release.ReleaseSteps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * What a kit sees of one {@link ActionRun}: its resource, parameters, remaining time and gate. It also collects what the kit reports on the
 * way, such as warnings and release steps. Thread-safe, because a kit may use it from threads of its own.
 */
final class ActionContext implements HostContext, Keepers.Source, ProgramSetup.Source {

    private final ActionRequest request;
    private final HostSettings settings;
    private final String hostId;
    private final Rights rights;
    private final TrackedResources resources;
    private final Consumer<FromHost> out;
    private final Masking masking = new Masking();
    private final Logger log;
    private final SecretParameters secretParameters;
    private final List<LetGoStep> releaseSteps = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final AtomicReference<@Nullable Outcome> stopCause = new AtomicReference<>();
    private final AtomicInteger spawned = new AtomicInteger();
    private volatile long startedAt;
    private volatile @Nullable Parameters parameters;
    private volatile @Nullable Supervision supervision;
    private volatile Optional<Account> account = Optional.empty();
    private volatile Optional<ForcedStops> forcedStops = Optional.empty();
    private volatile ProgramSetup setup = ProgramSetup.NONE;
    private volatile boolean isCheckLocal;
    private volatile boolean hasAskedElsewhere;
    private volatile boolean hasFoundNoService;
    private volatile boolean hasBuiltProcesses;
    private volatile boolean hasGivenWay;
    private volatile Optional<String> reportedFailure = Optional.empty();

    ActionContext(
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
        request.facts().check().probe().ifPresent(probe -> masking.addPasswordsIn("probe", probe.target()));
        this.log = new ActionLog(request, masking, out);
        this.secretParameters = new SecretParameters(request.parameters(), settings.secrets());
    }

    ActionRequest request() {
        return request;
    }

    /** The context for another action within this one, with its own timeout and processes. */
    ActionContext forStep(KitAction step, Duration timeout) {
        String id = hostId + (step == KitAction.QUICK_CHECK ? ".check" : "." + step.word());
        var context = new ActionContext(request.asStep(step, timeout.toMillis()), settings, id, rights, resources, out);
        Optional.ofNullable(supervision).ifPresent(context::superviseBy);
        return context;
    }

    void superviseBy(Supervision next) {
        supervision = next;
        masking.watch(next::mask);
    }

    void runAs(Optional<Account> user) {
        account = user;
    }

    /** Call it when the parameters have been read. */
    void surroundBy(Surroundings declared) throws KitException {
        setup = ProgramSetup.of(declared, parameters().asTexts(), masking);
    }

    @Override
    public ProgramSetup setup() {
        return setup;
    }

    /** Whether the action is a restore or a recover. */
    boolean isStart() {
        return request.action() == KitAction.RESTORE || request.action() == KitAction.RECOVER;
    }

    /** Starts the timeout, which does not run while the action waits in its queue. */
    void startClock() {
        startedAt = Boottime.nanos();
    }

    Duration elapsed() {
        return startedAt == 0 ? Duration.ZERO : Duration.ofNanos(Boottime.nanos() - startedAt);
    }

    /** Refuses all further changes by the kit. The first cause counts. */
    void closeGate(Outcome cause) {
        stopCause.compareAndSet(null, cause);
    }

    /** Why the gate was closed; empty while the action may go on. */
    Optional<Outcome> stopCause() {
        return Optional.ofNullable(stopCause.get());
    }

    /** One problem for each secret parameter whose file this node cannot read. */
    Collection<KitException> unreadableSecrets() {
        return secretParameters.problems().values();
    }

    /** Reads the secrets, and checks the resource's parameters against those that this kit declares. */
    void readParameters(RecoveryKit kit) throws KitException {
        Map<String, String> given = RetiredParameters.without(request.kit(), secretParameters.read(masking));
        parameters = Parameters.of(
                kit instanceof AdapterKit adapter
                        ? adapter.enforced(given.keySet())
                        : kit.descriptor().parameters(),
                given);
        forcedStops = Optional.of(new ForcedStops(new ReleaseFiles(settings.releaseDir()), kit, request));
    }

    boolean hasParameters() {
        return parameters != null;
    }

    /** Notes that the kit's check asks only this machine, unless it calls {@link #asksElsewhere}. */
    void assumeLocalCheck() {
        isCheckLocal = true;
    }

    /** The outcome of a check that times out. Only the silence of a local check says something about the service. */
    Outcome outcomeOfTimedOutCheck() {
        return isCheckLocal ? Outcome.UNANSWERED : Outcome.UNKNOWN;
    }

    boolean hasAskedElsewhere() {
        return hasAskedElsewhere;
    }

    boolean hasBuiltProcesses() {
        return hasBuiltProcesses;
    }

    /** The reason that the kit has given to {@link #reportFailure}. */
    Optional<String> reportedFailure() {
        return reportedFailure;
    }

    /** Forgets what an earlier call of the kit has reported about its own result. */
    void beforeCall() {
        reportedFailure = Optional.empty();
        hasFoundNoService = false;
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** The forced stop of the resource by the version of its kit that was last prepared; empty before that. */
    Optional<ForcedStops> forcedStops() {
        return forcedStops;
    }

    /** False also if the file of the steps cannot be read. */
    boolean hasSavedReleaseSteps() {
        try {
            return new ReleaseFiles(settings.releaseDir()).hasOwnSteps(request.tag());
        } catch (IOException e) {
            log.warn("cannot read the release steps: {}", e.toString());
            return false;
        }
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
    public Optional<Instant> lastOwnerStopped() {
        return request.facts().lastOwnerStopped();
    }

    @Override
    public Optional<Duration> patience() {
        return request.facts().patience().filter(_ -> request.action() == KitAction.RESTORE);
    }

    @Override
    public void giveWay() {
        hasGivenWay = patience().isPresent();
    }

    boolean hasGivenWay() {
        return hasGivenWay;
    }

    @Override
    public boolean isUntouched() {
        return request.action() == KitAction.RESTORE && request.facts().isUntouched();
    }

    @Override
    public boolean isSameOnAllNodes(String parameter) {
        return service().sharedParameters().contains(parameter);
    }

    @Override
    public boolean isMoveForced() {
        return request.action() == KitAction.PREPARE_MOVE
                && request.facts().move().isForced();
    }

    @Override
    public boolean isMoveUrgent() {
        return request.action() == KitAction.PREPARE_MOVE
                && request.facts().move().isUrgent();
    }

    @Override
    public boolean isPreflightRequested() {
        return request.action() == KitAction.REQUESTED_PREFLIGHT;
    }

    private ServiceFacts service() {
        return request.action() == KitAction.RESTORE || request.action() == KitAction.PREPARE_MOVE
                ? request.facts().service()
                : ServiceFacts.NONE;
    }

    @Override
    public Map<String, List<String>> lostNodes() {
        return request.facts().lostNodes();
    }

    @Override
    public List<String> ownAddresses() {
        return request.facts().ownAddresses();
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
        if (request.action() == KitAction.REMOVE
                && request.facts().replication().isPresent()) {
            return request.facts().target().map(target -> new Move(Side.OWNER, target));
        }
        if (request.action() != KitAction.PREPARE_MOVE) {
            return Optional.empty();
        }
        String owner = ownership().owner().orElse(node());
        String target = request.facts()
                .target()
                .orElse(peers().isEmpty() ? "other" : peers().getFirst().name());
        boolean restart = request.facts().move().restartsCopies();
        return Optional.of(
                owner.equals(node()) ? new Move(Side.OWNER, target, restart) : new Move(Side.TARGET, owner, restart));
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
        return stopCause.get() == null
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
                                    forcedStops
                                            .map(ForcedStops::millisOfOwnSteps)
                                            .orElse(request.releaseMillis())));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "nothing was started, because the release step that would stop it cannot be saved: "
                            + e.getMessage(),
                    e);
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
        isCheckLocal = false;
        hasAskedElsewhere = true;
    }

    @Override
    public void foundNoService() {
        hasFoundNoService = true;
    }

    boolean hasFoundNoService() {
        return hasFoundNoService;
    }

    @Override
    public void reportFailure(String reason) {
        reportedFailure = Optional.of(reason);
    }

    @Override
    public ProcessBuilder processBuilder(List<String> command) {
        hasBuiltProcesses = true;
        ProcessBuilder builder = JarProcesses.builder(this, command);
        keepers()
                .ifPresent(keepers -> JarProcesses.keepOutput(
                        builder, keepers, resources.children(), this, spawned.getAndIncrement()));
        return builder;
    }

    @Override
    public Optional<Keepers> keepers() {
        return Optional.ofNullable(supervision).filter(_ -> isStart()).flatMap(Supervision::keepers);
    }

    @Override
    public void leftProcess(List<Path> outputFiles) {
        Supervision current = supervision;
        if (isStart() && current != null) {
            current.leftProcess(outputFiles);
        }
    }

    @Override
    public void signalled(long pid, Signals.Signal signal) {
        Supervision current = supervision;
        if (request.action().changes() && current != null) {
            current.signalled(pid, signal);
        }
    }

    @Override
    public boolean tryFollowing(List<Path> outputFiles) {
        Supervision current = supervision;
        return isStart() && current != null && current.tryFollowing(outputFiles);
    }

    @Override
    public Optional<Account> account() {
        return account;
    }

    @Override
    public long spawn(List<String> command) throws KitException {
        gate().check();
        hasBuiltProcesses = true;
        return JarProcesses.spawn(resources.children(), this, request.action(), command, spawned.getAndIncrement());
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
