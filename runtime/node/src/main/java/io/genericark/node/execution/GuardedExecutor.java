package io.genericark.node.execution;

import io.genericark.admin.NodeReport;
import io.genericark.core.Diagnostic;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.FencingOrder;
import io.genericark.core.node.NodeEvent;
import io.genericark.guard.Answer;
import io.genericark.guard.Guard;
import io.genericark.guard.GuardListener;
import io.genericark.guard.GuardSettings;
import io.genericark.guard.LastWill;
import io.genericark.guard.ReleaseOutcome;
import io.genericark.guard.ReleaseReport;
import io.genericark.kitclient.KitHostLaunch;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.messages.MessageCatalogue;
import io.genericark.process.Boottime;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Threads;
import io.genericark.process.linux.ControlGroups;
import io.genericark.release.Release;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's two children: the guard, which enforces the lease, and the kit-host ({@link KitHosts}), which runs the kits.
 *
 * <p>Orders come from the node's thread and answers from threads of the children; both only take the lock for a moment.
 * Either child is replaced when it ends; while the guard is being replaced, the node runs no resources. Creating a process can
 * block for any time, so a replacement is created on another thread, without the lock.
 */
final class GuardedExecutor implements NodeExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedExecutor.class);

    private static final long CONFIRMED_WITHIN_SECONDS = 5;
    private static final long LONGEST_GUARD_START_MILLIS = 250;

    /** Gives each start a thread, so that one that hangs does not hold up the next. */
    static final Executor OWN_THREAD = start -> Threads.start("child-start", start);

    private final Executor starter;
    private final Consumer<Diagnostic> notices;
    private final LongConsumer guardWasLate;
    private final RestartPauses pauses = new RestartPauses();
    private GuardSettings guardSettings;
    private long guardStarted = Boottime.nanos();
    private final Consumer<NodeEvent> events;
    private final KitHosts kitHosts;
    private final ServiceWatcher watcher;
    private final FencingAttempts fencing;
    private final LeaseRecord leaseRecord = new LeaseRecord();
    private final UnfinishedRelease unfinished = new UnfinishedRelease();
    private final LeftRunningFile leftRunningFile;
    /** Completes when the guard lets everything run without a lease; null unless that was ordered. */
    private @Nullable CompletableFuture<Boolean> leftRunning;

    private long leftFrom;

    /** The resources for which an action has begun since their last stop or release. */
    private final Set<Tag> owned = new HashSet<>();

    private final Optional<StandInFile> standInFile;
    private Set<String> blocked = Set.of();
    /** The end of the last lease, until everything is released or left running. */
    private OptionalLong unreleasedLease = OptionalLong.empty();

    private LastWill will = LastWill.NONE;
    private volatile @Nullable Guard guard;
    /** Completes when the latest start of a guard has ended; true if it succeeded. */
    private CompletableFuture<Boolean> guardStart = CompletableFuture.completedFuture(true);

    private volatile String guardState = "starting";
    private long releaseNumber;
    private boolean isReleasing;
    private boolean closed;

    GuardedExecutor(
            GuardSettings guardSettings,
            Optional<StandInFile> standInFile,
            KitHostLaunch launch,
            Executor starter,
            Consumer<NodeEvent> events,
            Consumer<FromHost.Ready> onKits,
            Consumer<Diagnostic> notices,
            LongConsumer guardWasLate)
            throws IOException {
        this.leftRunningFile = new LeftRunningFile(guardSettings.releaseDirectory());
        this.standInFile = standInFile;
        this.starter = starter;
        this.notices = notices;
        this.guardWasLate = guardWasLate;
        this.guardSettings = guardSettings;
        this.events = events;
        this.watcher = new ServiceWatcher(
                tag -> ServiceWatcher.mainProcesses(
                        Set.of(launch.guard(), new ProcessMarker(Release.TAG, tag.value()))),
                this::processExited);
        this.kitHosts = new KitHosts(
                launch,
                starter,
                Guard.withoutNode(guardSettings),
                this::armedUntil,
                events.andThen(watcher::observe),
                onKits);
        kitHosts.endedServicesFrom(watcher::hasEnded);
        this.fencing = new FencingAttempts(kitHosts, events);
        ControlGroups.removeAbandoned();
        this.guard = Guard.start(guardSettings, new GuardEvents(guardStart));
        standInFile.ifPresent(StandInFile::clear);
        leftRunningFile.read().ifPresent(this::leaveRunning);
    }

    @Override
    public List<Long> processesOf(Tag tag) {
        return kitHosts.serviceProcesses(tag.value());
    }

    @Override
    public synchronized OptionalLong leftRunningFrom() {
        return leftRunning == null ? OptionalLong.empty() : OptionalLong.of(leftFrom);
    }

    private void processExited(NodeEvent event) {
        if (event instanceof NodeEvent.ProcessExited exited) {
            kitHosts.suspect(exited.tag());
        }
        events.accept(event);
    }

    private long armedUntil() {
        var current = guard;
        return current == null ? Long.MIN_VALUE : current.armedUntilNanos();
    }

    @Override
    public KitHosts kitHosts() {
        return kitHosts;
    }

    @Override
    public NodeReport.Renewals renewals() {
        return leaseRecord.report();
    }

    @Override
    public List<Diagnostic> problems() {
        return unfinished.problems();
    }

    @Override
    public String guardState() {
        return guardState;
    }

    @Override
    public synchronized void timing(Timing timing, long longestCallMillis) {
        kitHosts.longestCall(longestCallMillis);
        if (guardSettings.fenceMillis() != timing.fenceMillis()
                || guardSettings.answerMillis() != timing.leaseMillis()
                || guardSettings.heartbeatMillis() != timing.heartbeatMillis()) {
            guardSettings = guardSettings.with(timing.fenceMillis(), timing.leaseMillis(), timing.heartbeatMillis());
            describeStandIn();
            if (guard != null) {
                guard.timing(timing.fenceMillis(), timing.leaseMillis(), timing.heartbeatMillis());
            }
        }
    }

    @Override
    public synchronized void blocked(Set<String> tags) {
        if (!tags.equals(blocked)) {
            blocked = tags;
            describeStandIn();
            if (guard != null) {
                guard.blocked(tags);
            }
        }
    }

    /** Tells those who may outlive node and guard how to start another guard. */
    private void describeStandIn() {
        kitHosts.whenOrphaned(Guard.withoutNode(guardSettings, blocked));
        updateStandInFile();
    }

    private void updateStandInFile() {
        var current = guard;
        if (unreleasedLease.isEmpty() || closed) {
            standInFile.ifPresent(StandInFile::clear);
        } else if (current != null) {
            standInFile.ifPresent(file -> file.write(
                    Guard.withoutNode(guardSettings, blocked), current.process().pid()));
        }
    }

    private void noteLease(OptionalLong untilNanos) {
        var isNews = untilNanos.isPresent() != unreleasedLease.isPresent();
        unreleasedLease = untilNanos;
        if (isNews) {
            updateStandInFile();
        }
    }

    @Override
    public synchronized void javaChanged() {
        describeStandIn();
        NodeExecutor.super.javaChanged();
    }

    @Override
    public synchronized void leaveWill(LastWill newest) {
        if (guard != null && !newest.equals(will)) {
            guard.leaveWill(newest);
        }
        will = newest;
    }

    // ---- orders of the node's thread ------------------------------------------------------------------------------

    @Override
    public void start(ActionOrder order) {
        own(order.tag());
        watcher.starting(order);
        kitHosts.start(order);
    }

    private synchronized void own(Tag tag) {
        if (owned.add(tag) && owned.size() == 1 && guard != null) {
            guard.ownsResources();
        }
    }

    private synchronized void disown(Set<Tag> tags) {
        owned.removeAll(tags);
        if (owned.isEmpty() && guard != null) {
            guard.ownsNothing();
        }
    }

    @Override
    public boolean isGuarded() {
        return armedUntil() > Boottime.nanos();
    }

    /** Ends the kit-host: nothing has to act, and the services are processes of their own. */
    @Override
    public synchronized void leaveRunning(long index) {
        if (leftRunning == null) {
            leftRunning = new CompletableFuture<>();
            leftFrom = index;
            noteLease(OptionalLong.empty());
            kitHosts.end();
            if (guard != null) {
                guard.leaveRunning();
            }
        }
    }

    /** Withdraws the order of {@link #leaveRunning}, and deletes its file. The guard learns of it only from the caller's next order. */
    private void resumeProtection() {
        if (leftRunning != null) {
            leftRunning = null;
            leftRunningFile.delete();
        }
    }

    @Override
    public synchronized void leaseUntil(long bootNanos, long clockOffsetMillis) {
        if (closed) {
            return;
        }
        if (leftRunning != null) {
            resumeProtection();
            kitHosts.start();
        }
        leaseRecord.renewed(Boottime.nanos(), bootNanos);
        if (guard != null) {
            guard.extendLease(bootNanos, clockOffsetMillis);
        }
        noteLease(OptionalLong.of(bootNanos));
        kitHosts.leaseUntil(bootNanos);
    }

    @Override
    public synchronized void freeze() {
        if (guard != null) {
            guard.freeze();
        }
        kitHosts.leaseUntil(0);
    }

    @Override
    public synchronized void releaseAll(long number, String why) {
        resumeProtection();
        releaseNumber = number;
        isReleasing = true;
        watcher.reset();
        kitHosts.end();
        if (guard != null) {
            guard.releaseAll(number);
        }
    }

    @Override
    public void stopped(Tag tag) {
        kitHosts.stopped(tag);
        disown(Set.of(tag));
    }

    @Override
    public void replaceKitHost(String why) {
        kitHosts.replace(why);
    }

    @Override
    public synchronized void forceRemove(Tag tag, String why) {
        LOG.error("taking {} out of service by force: {}", tag, why);
        if (guard != null) {
            guard.removeTag(tag.value());
        }
    }

    @Override
    public synchronized void forgetRelease(Tag tag) {
        LOG.warn("an operator has confirmed that {} does not run here; discarding its release steps", tag);
        if (guard != null) {
            guard.forgetTag(tag.value());
        }
    }

    @Override
    public void fence(List<FencingOrder> orders) {
        fencing.reconcile(orders);
    }

    @Override
    public void close() {
        await(() -> guardStart, "no guard has started; the services may keep running");
        await(() -> leftRunning, "the guard has not confirmed that it leaves the services running; it may stop them");
        synchronized (this) {
            closed = true;
            updateStandInFile();
            watcher.close();
            kitHosts.end();
            if (guard != null) {
                guard.close();
            }
        }
    }

    private void await(Supplier<@Nullable CompletableFuture<Boolean>> underLock, String otherwise) {
        CompletableFuture<Boolean> confirmed;
        synchronized (this) {
            confirmed = underLock.get();
        }
        try {
            if (confirmed != null) {
                confirmed.get(CONFIRMED_WITHIN_SECONDS, TimeUnit.SECONDS);
            }
        } catch (TimeoutException | ExecutionException e) {
            LOG.warn("{}", otherwise);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void confirmLeftRunning() {
        if (leftRunning != null) {
            leftRunningFile.write(leftFrom);
            leftRunning.complete(true);
        }
    }

    // ---- the guard ------------------------------------------------------------------------------------------------

    /** Restarts the guard after a growing pause, so that a guard that keeps failing at its start does not load the machine. */
    private void startGuardAgain() {
        var pause = pauses.after(Boottime.nanos() - guardStarted);
        if (pause == 0) {
            startGuard();
        } else {
            guardState = guardState + "; restarting in " + pause + " ms";
            Threads.startAfter(Duration.ofMillis(pause), "guard-restart", this::startGuard);
        }
    }

    private synchronized void startGuard() {
        if (closed || guard != null || !guardStart.isDone()) {
            return;
        }
        guardStarted = Boottime.nanos();
        var settings = guardSettings;
        var start = new CompletableFuture<Boolean>();
        guardStart = start;
        starter.execute(() -> {
            try {
                adopt(Guard.start(settings, new GuardEvents(start)), settings, start);
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                guardFailedToStart(e, start);
            }
        });
    }

    /** Sends a new guard the orders that it has missed. No guard had a lease meanwhile, so no action has begun. */
    private synchronized void adopt(Guard started, GuardSettings startedWith, CompletableFuture<Boolean> start) {
        guard = started;
        if (!startedWith.equals(guardSettings)) {
            started.timing(guardSettings.fenceMillis(), guardSettings.answerMillis(), guardSettings.heartbeatMillis());
        }
        started.leaveWill(will);
        started.blocked(blocked);
        unreleasedLease.ifPresent(started::inheritLease);
        updateStandInFile();
        if (isReleasing) {
            started.releaseAll(releaseNumber);
        }
        if (closed) {
            started.close();
        }
        start.complete(true);
    }

    private synchronized void guardFailedToStart(Throwable e, CompletableFuture<Boolean> start) {
        guardState = "failed to start: " + e.getMessage();
        LOG.error("The guard failed to start ({}); this node runs no resources until it does.", e.getMessage());
        start.complete(false);
        startGuardAgain();
    }

    private synchronized void releaseDone(ReleaseReport report) {
        var result = switch (report.outcome()) {
            case ReleaseOutcome.Done() -> ActionResult.OK;
            case ReleaseOutcome.Left left -> ActionResult.of(ActionResult.Outcome.FAILED, left.what());
        };
        LOG.info("release took {} ms: {}", report.tookMillis(), report.cause().words());
        if (report.cause() != ReleaseReport.Cause.ASKED) {
            return; // the node was notified when it began, and sends its own request
        }
        if (report.outcome() instanceof ReleaseOutcome.Done && report.number() == releaseNumber && !closed) {
            isReleasing = false;
            noteLease(OptionalLong.empty());
            disown(Set.copyOf(owned));
            kitHosts.start();
        }
        events.accept(new NodeEvent.ReleaseFinished(report.number(), result, unfinished.ended(report.outcome())));
    }

    private synchronized void guardEnded(String how) {
        guardState = "ended: " + how;
        if (closed) {
            return;
        }
        LOG.error("{}", how);
        if (guard != null) {
            guard.kill();
        }
        guard = null;
        startGuardAgain();
        // The node answers by ending the kit-host, which does the release if the node dies before the next guard
        // exists.
        var waited = guardStart.copy();
        var _ = waited.thenRun(() -> events.accept(new NodeEvent.GuardDied(how)));
        Threads.startAfter(
                Duration.ofMillis(LONGEST_GUARD_START_MILLIS), "guard-restart", () -> waited.complete(false));
    }

    private final class GuardEvents implements GuardListener {
        private final CompletableFuture<Boolean> adopted;

        GuardEvents(CompletableFuture<Boolean> adopted) {
            this.adopted = adopted;
        }

        @Override
        public void onReady(String scheduling) {
            guardState = "running, scheduling " + scheduling;
        }

        /** Wakes the node loop, which checks its clocks at every event. */
        @Override
        public void onClockJumped() {
            events.accept(new NodeEvent.TimerFired());
        }

        @Override
        public void onLettingGo(ReleaseReport.Cause cause) {
            if (cause == ReleaseReport.Cause.ASKED) {
                LOG.info("the guard is releasing everything on this node: {}", cause.words());
                return;
            }
            LOG.warn("the guard is releasing everything on this node: {}", cause.words());
            // the guard acted before the node did, and the node must not count on anything that is being released
            events.accept(new NodeEvent.GuardDied(cause.words()));
        }

        @Override
        public void onReleaseDone(ReleaseReport report) {
            releaseDone(report);
        }

        @Override
        public void onLeftRunning() {
            confirmLeftRunning();
        }

        @Override
        public void onRemoved(String tag, ReleaseOutcome outcome) {
            var result = switch (outcome) {
                case ReleaseOutcome.Done() -> ActionResult.OK;
                case ReleaseOutcome.Left left -> ActionResult.of(ActionResult.Outcome.FAILED, left.what());
            };
            events.accept(new NodeEvent.ForceRemoveFinished(new Tag(tag), result));
        }

        @Override
        public void onNothingFound(String tag) {
            events.accept(new NodeEvent.ForceRemoveFinished(
                    new Tag(tag), ActionResult.of(ActionResult.Outcome.UNKNOWN, "there was nothing to end")));
        }

        @Override
        public void onLate(long millis) {
            LOG.warn("guard woke {} ms late; this uses up release time", millis);
            guardWasLate.accept(millis);
        }

        @Override
        public void onNotice(Answer.Notice notice) {
            var problem = GuardNotices.problem(notice);
            LOG.error("{}", MessageCatalogue.numbered(problem.message()));
            notices.accept(problem);
        }

        @Override
        public void onStillHeld(String what) {
            LOG.warn("the guard did not quit, because it still holds {}", what);
        }

        @Override
        public void onStuck(String why) {
            var _ = adopted.thenRun(() -> guardEnded(why));
        }

        @Override
        public void onDied(String how) {
            var _ = adopted.thenRun(() -> guardEnded(how));
        }
    }
}
