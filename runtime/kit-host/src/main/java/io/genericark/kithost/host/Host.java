package io.genericark.kithost.host;

import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.HostExit;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.ToHost;
import io.genericark.kithost.adapter.Adapters;
import io.genericark.process.Boottime;
import io.genericark.process.CpuWaits;
import io.genericark.process.Threads;
import io.genericark.release.CallsInFlight;
import io.genericark.release.ReleaseCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs actions, each on its own thread and with a timeout. Actions of one resource take turns in a {@link Lane}; some
 * {@linkplain ActionRequest#givesWayTo give way}. Actions of different resources run in parallel. {@link #accept} does not block. If a
 * stopped action does not end within the grace period, this process exits, because Java cannot kill a thread. For an inspection it exits
 * only when its resource needs the lane for something else.
 */
public final class Host {

    private static final Duration CHECK_EVERY = Duration.ofSeconds(1);
    private static final Duration ENGINE_IDLE = Duration.ofSeconds(30);

    /** How long a stopped action may take to end before the process exits. */
    private static final Duration GRACE = Duration.ofSeconds(4);

    private static final String PREPARATIONS = " prepareMove";

    private static final Duration NOTABLE_WAIT = Duration.ofMillis(500);

    /** Much shorter than the time by which an action has to be overdue for the node to replace this process. */
    private static final long REPORT_QUEUED_EVERY_MILLIS = 500;

    /** An inspection that has waited this much longer than its timeout is dropped, so that those that nobody awaits do not pile up. */
    private static final long INSPECTION_PATIENCE_MILLIS = 30_000;

    private final CpuWaits cpuWaits = new CpuWaits(ProcessHandle.current().pid());

    private final HostSettings settings;
    private final String hostId;
    private final Catalogue catalogue;
    private final Consumer<FromHost> out;
    private final Consumer<HostExit> exit;
    private final TrackedResources tracked;
    private final Rights rights = new Rights();
    private final ScheduledExecutorService clock;
    private final WarmUps warmUps;
    private final CallsInFlight calls;
    private volatile @Nullable ReleaseCommand whenOrphaned;
    private final Map<String, Lane> lanes = new HashMap<>();
    /** Running actions whose grace period has begun. */
    private final Set<ActionRun> stopping = new HashSet<>();
    /** Running actions that have been answered, because they did not stop. */
    private final Set<ActionRun> abandoned = new HashSet<>();

    /**
     * Starts no action yet.
     *
     * @param hostId unique among the kit-hosts of this machine
     * @param out receives the messages to the node; thread-safe
     * @param exit exits this process; does not return
     */
    public Host(
            HostSettings settings,
            String hostId,
            Catalogue catalogue,
            Consumer<FromHost> out,
            Consumer<HostExit> exit) {
        this(settings, hostId, catalogue, out, exit, Threads.timer("deadlines"));
    }

    /** @param clock runs the timeouts and grace periods */
    Host(
            HostSettings settings,
            String hostId,
            Catalogue catalogue,
            Consumer<FromHost> out,
            Consumer<HostExit> exit,
            ScheduledExecutorService clock) {
        this.settings = settings;
        this.hostId = hostId;
        this.catalogue = catalogue;
        this.tracked = new TrackedResources(settings, catalogue);
        this.out = out;
        this.exit = exit;
        this.clock = clock;
        this.warmUps = new WarmUps(catalogue, clock, () -> ActionWarmUp.run(settings, hostId));
        this.calls = new CallsInFlight(settings.callsFile(), endOfCallsSentNow());
    }

    /** Handles one message from the node. */
    public void accept(ToHost message) {
        switch (message) {
            case ToHost.Start(ActionRequest request) -> start(request);
            case ToHost.Cancel(long actionId) -> cancel(actionId);
            case ToHost.CancelInspections(String tag) -> cancelInspections(tag);
            case ToHost.Stopped(String tag) -> tracked.stopped(tag);
            case ToHost.Lease(long until) -> rights.leaseUntil(until);
            case ToHost.LongestCall(long millis) -> rights.longestCall(millis);
            case ToHost.WhenOrphaned(ReleaseCommand command) -> whenOrphaned = command;
            case ToHost.Prepare(var kits) -> prepare(kits);
            case ToHost.Describe() -> describe();
            case ToHost.DescribeKit(long number, String name) ->
                Threads.start("describe." + name, () -> describe(number, name));
        }
    }

    /** The command that releases all resources of the node when both node and guard have died. */
    public Optional<ReleaseCommand> whenOrphaned() {
        return Optional.ofNullable(whenOrphaned);
    }

    /** Reports the kits when they are loaded, and warms up those that are used. */
    public void describe() {
        var _ = read();
    }

    private void prepare(Set<String> kits) {
        warmUps.of(kits);
        var _ = catalogue.request(kits).map(this::report);
    }

    private CompletableFuture<FromHost.Ready> read() {
        return report(catalogue.load());
    }

    private CompletableFuture<FromHost.Ready> report(CompletableFuture<FromHost.Ready> loading) {
        return loading.thenApply(ready -> {
            out.accept(ready);
            warmUps.begin();
            return ready;
        });
    }

    /**
     * Starts the threads that check once a second for changed scripts and report them when they are loaded, and that stop
     * idle script engines.
     */
    public void watch() {
        Threads.every(ENGINE_IDLE, "idle-engines", () -> {
            warmUps.stopIdleEngines();
            warmUps.noteWhatIsUsed(settings.programsOnlyFile());
        });
        Threads.every(CHECK_EVERY, "watch-scripts", () -> {
            if (catalogue.hasChanged()) {
                var _ = read().handle((ready, e) -> true).join();
            }
        });
    }

    private void describe(long number, String name) {
        try {
            if (!Adapters.isAdapted(name)) {
                var _ = catalogue.request(Set.of(name));
                read().join(); // its files may just have been copied
            }
            out.accept(new FromHost.Described(number, Optional.of(catalogue.describe(name)), ""));
        } catch (Throwable e) {
            out.accept(new FromHost.Described(number, Optional.empty(), Reasons.of(e)));
        }
    }

    private void start(ActionRequest request) {
        ActionRun run = new ActionRun(request, settings, hostId, rights, tracked, out);
        rights.reached(request.tag(), request.epoch());
        synchronized (this) {
            Lane lane = lanes.computeIfAbsent(laneOf(request), _ -> new Lane());
            if (request.mayRunNextToChecks() && catalogue.allowsConcurrentInspections(request)) {
                lane.addConcurrent(run);
            } else {
                lane.add(run);
            }
            Stream.concat(
                            lane.all().stream().filter(other -> lane.excludes(run, other)),
                            runsIn(request.tag() + PREPARATIONS).stream())
                    .filter(other -> other != run && other.request().givesWayTo(request.action()))
                    .toList()
                    .forEach(other -> giveWay(other, request));
            advance(lane);
            if (lane.isWaiting(run)) {
                watchQueued(run, REPORT_QUEUED_EVERY_MILLIS);
            }
        }
    }

    /**
     * The queue in which an action waits. A preparation has its own: it may take long, and the service has to be checked
     * and replicated meanwhile.
     */
    private static String laneOf(ActionRequest request) {
        return request.action() == KitAction.PREPARE_MOVE ? request.tag() + PREPARATIONS : request.tag();
    }

    private Lane lane(ActionRun run) {
        return lanes.getOrDefault(laneOf(run.request()), new Lane());
    }

    private List<ActionRun> runsIn(String lane) {
        return lanes.getOrDefault(lane, new Lane()).all();
    }

    private void giveWay(ActionRun run, ActionRequest to) {
        if (run.request().isInspection()
                && lane(run).isRunning(run)
                && !to.action().changes()) {
            run.stop(Outcome.CANCELLED); // a call that cannot be interrupted keeps the inspection's time
        } else {
            cancel(run);
        }
    }

    private synchronized void cancel(long actionId) {
        lanes.values().stream()
                .flatMap(lane -> lane.all().stream())
                .filter(run -> run.request().actionId() == actionId)
                .findFirst()
                .ifPresent(this::cancel);
    }

    /** A concurrent inspection goes on: no check waits for it, and it gives way to a start or a stop by itself. */
    private synchronized void cancelInspections(String tag) {
        runsIn(tag).stream()
                .filter(run -> run.request().isInspection() && !lane(run).isConcurrent(run))
                .forEach(this::cancel);
    }

    /** An action that waits is answered at once, so that whoever has cancelled it does not wait for the one that runs. */
    private void cancel(ActionRun run) {
        if (lane(run).isWaiting(run)) {
            withdraw(run, Outcome.CANCELLED, run.request().action().word() + " was cancelled");
        } else {
            stop(run, Outcome.CANCELLED);
        }
    }

    private void withdraw(ActionRun run, Outcome outcome, String why) {
        lane(run).remove(run);
        out.accept(run.withdrawn(outcome, why));
        advance(lane(run));
    }

    private void watchQueued(ActionRun run, long waitedMillis) {
        var _ = clock.schedule(() -> whileQueued(run, waitedMillis), REPORT_QUEUED_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Tells the node that the action waits, which it would otherwise take for a hang. */
    private synchronized void whileQueued(ActionRun run, long waitedMillis) {
        if (!lane(run).isWaiting(run)) {
            return;
        }
        ActionRequest request = run.request();
        if (request.isInspection() && waitedMillis - request.timeoutMillis() >= INSPECTION_PATIENCE_MILLIS) {
            withdraw(run, Outcome.UNKNOWN, "another action of the resource is still running");
        } else {
            out.accept(new FromHost.Queued(request.actionId()));
            watchQueued(run, waitedMillis + REPORT_QUEUED_EVERY_MILLIS);
        }
    }

    private void advance(Lane lane) {
        lane.admit().forEach(this::launch);
    }

    private void launch(ActionRun run) {
        ActionRequest request = run.request();
        Threads.start(request.tag() + "." + request.action().word() + "#" + request.actionId(), () -> perform(run));
    }

    private void perform(ActionRun run) {
        var deadline = clock.schedule(
                () -> stop(run, Outcome.TIMED_OUT), run.request().timeoutMillis(), TimeUnit.MILLISECONDS);
        FromHost.Finished finished = run.request().mayChange() ? performRecorded(run) : run.perform(catalogue);
        deadline.cancel(false);
        leave(run, finished);
    }

    /** Lets the guard know until when calls of the action may take effect. A healthy check and replication leave none behind. */
    private FromHost.Finished performRecorded(ActionRun run) {
        try {
            calls.begin();
        } catch (IOException e) {
            run.log().warn("cannot tell the guard that an action runs: {}", e.toString());
        }
        FromHost.Finished finished = run.perform(catalogue);
        KitAction action = run.request().action();
        boolean leftNoCall = action.replicates() || (action.isReadOnly() && finished.outcome() == Outcome.HEALTHY);
        try {
            calls.end(leftNoCall ? 0 : endOfCallsSentNow());
        } catch (IOException e) {
            run.log().debug("cannot tell the guard that no action runs: {}", e.toString()); // it waits longer then
        }
        return finished;
    }

    private long endOfCallsSentNow() {
        return Boottime.nanos() + settings.longestCall().toNanos();
    }

    /** Answers the action, and starts those that have waited for it. */
    private synchronized void leave(ActionRun run, FromHost.Finished finished) {
        Lane lane = lane(run);
        lane.remove(run);
        if (lane.all().isEmpty()) {
            lanes.remove(laneOf(run.request()));
        }
        stopping.remove(run);
        if (!abandoned.remove(run)) {
            out.accept(finished);
        }
        advance(lane);
    }

    private synchronized void stop(ActionRun run, Outcome cause) {
        run.stop(cause);
        if (lane(run).isRunning(run) && stopping.add(run)) {
            giveUpAfter(run, GRACE);
        }
    }

    private void giveUpAfter(ActionRun run, Duration grace) {
        long waited = cpuWaits.totalNanos();
        var _ = clock.schedule(() -> giveUpWhenStill(run, waited), grace.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Ends the kit-host if an action is still stuck. Time without a CPU is made up for first: a new kit-host would get no more of it. */
    private synchronized void giveUpWhenStill(ActionRun run, long waitedBefore) {
        if (!lane(run).isRunning(run)) {
            return;
        }
        Duration lost = Duration.ofNanos(cpuWaits.totalNanos() - waitedBefore);
        if (canWait(run)) {
            giveUpAfter(run, GRACE);
        } else if (lost.compareTo(NOTABLE_WAIT) >= 0) {
            giveUpAfter(run, lost);
        } else if (lane(run).holdsUpOnlyInspections(run)) {
            abandon(run, "the kit did not stop when interrupted");
            giveUpAfter(run, GRACE);
        } else {
            abandon(run, "the kit did not stop when interrupted, so the kit-host is restarted");
            exit.accept(HostExit.STUCK_ACTION);
        }
    }

    private void abandon(ActionRun run, String why) {
        if (abandoned.add(run)) {
            out.accept(run.abandoned(why));
        }
    }

    /**
     * Whether a stuck node check or preparation is given more time. No resource waits for those, so they must not end a
     * restore or a remove that runs.
     */
    private boolean canWait(ActionRun run) {
        return Set.of(KitAction.NODE_CHECK, KitAction.PREPARE_MOVE)
                        .contains(run.request().action())
                && lanes.values().stream()
                        .flatMap(lane -> lane.running().stream())
                        .anyMatch(running -> running.request().action().changes());
    }
}
