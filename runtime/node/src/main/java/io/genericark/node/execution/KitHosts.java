package io.genericark.node.execution;

import io.genericark.api.ActionTimeouts;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.kit.KitHostRestarts;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.FencingOrder;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.kitclient.KitHostClient;
import io.genericark.kitclient.KitHostLaunch;
import io.genericark.kitclient.KitHostListener;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.node.execution.KitHostState.Ending;
import io.genericark.node.execution.KitHostState.Loading;
import io.genericark.node.execution.KitHostState.Pausing;
import io.genericark.node.execution.KitHostState.Ready;
import io.genericark.node.execution.KitHostState.Running;
import io.genericark.node.execution.KitHostState.Starting;
import io.genericark.node.execution.KitHostState.Stopped;
import io.genericark.node.execution.RequestSender.Inspection;
import io.genericark.process.Boottime;
import io.genericark.process.Threads;
import io.genericark.release.ReleaseCommand;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine of a node's kit-host. A kit-host that ends is replaced, after the pause that {@link KitHostRestarts} decides.
 * {@link RequestSender} sends the requests. Thread-safe; nothing blocks.
 *
 * <pre>
 * from                       event                                        to
 * Stopped                    start()                                      Starting, or Pausing after repeated ends
 * Pausing                    the pause is over                            Starting
 * Pausing                    a takeover or a release needs a kit-host     Starting, or Pausing for a shorter time
 * Starting                   the kit-host sends its first message         Loading
 * Starting, Loading, Ready   the kit-host lists its kits                  Ready
 * Starting, Loading, Ready   the kit-host dies, or replace() ends it      Ending
 * Ending                     nothing is left of its actions               Ready if a standby has its kits; otherwise as for start()
 * any but Stopped            a standby has its kits, and no request runs  Ready, with the standby's process
 * any                        end()                                        Stopped
 * </pre>
 *
 * <p>The core's orders are sent only in Loading and Ready, and a check also waits briefly for its kit. Otherwise a kit-host that starts slowly
 * on a busy machine would be considered stuck, and restarted forever. A kit-host that stays in Starting for three minutes is replaced.
 * The time of an order begins when it is sent.
 *
 * <p>A {@link StandbyKitHost} exists from {@link #renew} until it takes over, dies or is ended.
 */
public final class KitHosts implements FencingAttempts.Host {
    private static final Logger LOG = LoggerFactory.getLogger(KitHosts.class);

    private static final long LONGEST_START_NANOS = 180_000_000_000L;

    private static final long LONGEST_WAIT_FOR_KIT_MILLIS = 4_000;

    /** A fifth of the time between two measurements. */
    private static final long NOTABLE_STARVATION_NANOS = StarvationMonitor.TICK.toNanos() / 5;

    private final KitHostLaunch launch;
    private final Executor starter;
    private final Consumer<NodeEvent> events;
    private final Consumer<FromHost.Ready> onKits;
    private final PendingRequests pending = new PendingRequests();
    private final RequestSender sender;
    private final KitHostRestarts restarts = new KitHostRestarts(Safeguard.ALL);
    private final List<BiConsumer<ActionOrder, FromHost.Finished>> answerListeners = new CopyOnWriteArrayList<>();

    private KitHostState state = new Stopped("not started", false);
    private @Nullable StandbyKitHost standby;
    private volatile FromHost.Ready lastKits = FromHost.Ready.NOTHING;
    private ReleaseCommand whenOrphaned;
    private SortedSet<String> usedKits = Collections.emptySortedSet();
    private boolean isDispatchScheduled;

    /**
     * Starts nothing yet.
     *
     * @param starter creates the processes, so that a start that hangs holds no lock
     * @param whenOrphaned what a kit-host runs when node and guard have both died
     * @param armedUntil until when the guard has confirmed the lease
     * @param onKits receives what a kit-host reports about its kits
     */
    KitHosts(
            KitHostLaunch launch,
            Executor starter,
            ReleaseCommand whenOrphaned,
            LongSupplier armedUntil,
            Consumer<NodeEvent> events,
            Consumer<FromHost.Ready> onKits) {
        this.launch = launch;
        this.starter = starter;
        this.whenOrphaned = whenOrphaned;
        this.events = events;
        this.onKits = onKits;
        this.sender = new RequestSender(pending, armedUntil, events);
    }

    // ---- transitions ----------------------------------------------------------------------------------------------

    /** Starts a kit-host if none is running, at once or after a pause. */
    synchronized void start() {
        restarts.wanted(Boottime.nanos());
        if (state instanceof Stopped stopped) {
            startWhenDue(stopped.isUrgent());
        }
    }

    /** Shortens the pause before the next start, because a takeover or a release needs a kit-host. */
    private void expediteStart() {
        if (state instanceof Stopped stopped) {
            state = new Stopped(stopped.text(), true);
        } else if (state instanceof Pausing pausing && !pausing.isUrgent()) {
            startWhenDue(true);
        }
    }

    private void startWhenDue(boolean isUrgent) {
        var now = Boottime.nanos();
        var pause = (isUrgent ? restarts.nextUrgentStartNanos() : restarts.nextStartNanos()) - now;
        if (pause > 0) {
            var pausing = new Pausing(Math.ceilDiv(pause, 1_000_000), isUrgent);
            state = pausing;
            after(pause, () -> onPauseEnded(pausing));
            return;
        }
        var listener = new Listener();
        var client = launch(listener);
        state = new Starting(client, now);
        client.leaseUntil(sender.leaseUntil());
        listener.self.complete(client); // from here on its messages are processed
    }

    /** Ignores the timer of a pause that was cut short. */
    private synchronized void onPauseEnded(Pausing pausing) {
        if (state.equals(pausing)) {
            startWhenDue(pausing.isUrgent());
        }
    }

    private synchronized void onStarted(KitHostClient client) {
        if (state instanceof Starting && isCurrent(client)) {
            state = new Loading(client);
            dispatch();
        }
    }

    /** Ignores a kit-host that was stopped in the meantime. */
    private synchronized void onReady(KitHostClient client, FromHost.Ready kits) {
        if (standby != null && client == standby.client()) {
            if (usedKits.stream().noneMatch(kits::isUnloaded)) { // otherwise another report follows
                standby.ready(kits);
                promoteStandbyIfIdle();
            }
        } else if (isCurrent(client)) {
            becomeReady(client, kits);
            dispatch();
        }
    }

    private void becomeReady(KitHostClient client, FromHost.Ready kits) {
        state = new Ready(client, kits);
        restarts.ready(Boottime.nanos());
        lastKits = kits;
        kits.refused().forEach(r -> LOG.warn("kit refused: {}: {}", r.file(), r.reason()));
        onKits.accept(kits);
    }

    private synchronized void onEnding(KitHostClient client) {
        if (isCurrent(client)) {
            state = new Ending(client, !(state instanceof Starting));
            restarts.ending(Boottime.nanos());
            dispatch();
        }
    }

    private synchronized void onDied(KitHostClient client, String reason) {
        if (standby != null && client == standby.client()) {
            endStandby(reason);
            dispatch();
        }
        onEnding(client);
        if (!(state instanceof Ending ending) || ending.client() != client) {
            return;
        }
        var isUrgent = pending.hasChanges();
        var interrupted = pending.sentOrders();
        pending.hostEnded(reason);
        sender.hostEnded(interrupted);
        LOG.error("{}", reason);
        state = new Stopped("ended", isUrgent);
        restarts.failed(KitDiagnostics.cut(reason), Boottime.nanos());
        promoteStandbyIfIdle();
        if (restarts.doesNotStart()) {
            sender.failRestores("the kit-host does not start: " + reason);
        }
        start();
        if (ending.hadStarted()) {
            events.accept(new NodeEvent.KitHostDied(reason, interrupted));
        }
    }

    /** Ends a kit-host that no longer answers. Its death starts the next one. */
    synchronized void replace(String why) {
        current().ifPresent(client -> {
            LOG.error("{}; replacing the kit-host", why);
            client.end();
            onEnding(client);
        });
    }

    private void replaceIfStartHangs(long now) {
        if (state instanceof Starting starting && now - starting.sinceNanos() >= LONGEST_START_NANOS) {
            replace("the kit-host did not start within " + LONGEST_START_NANOS / 1_000_000_000 + " s");
        }
    }

    /** Records that the kit-host has waited for a CPU. That time counts neither against its start nor against its actions. */
    synchronized void starved(long nanos) {
        if (state instanceof Starting starting) {
            state = new Starting(starting.client(), starting.sinceNanos() + nanos);
        }
        if (nanos >= NOTABLE_STARVATION_NANOS) {
            sender.starved(Boottime.nanos());
        }
        events.accept(new NodeEvent.KitHostStarved(nanos));
    }

    /** Stops the kit-host and drops its pending requests; nothing starts before {@link #start()}. Repeatable. */
    synchronized void end() {
        sender.leaseUntil(0);
        sender.hostEnded(pending.sentOrders());
        pending.forgetOrders();

        pending.hostEnded("the kit-host was stopped");
        endStandby("this node released everything");
        if (state instanceof Running || state instanceof Ending) {
            current().ifPresent(KitHostClient::end);
            restarts.stopped(Boottime.nanos());
        }
        state = new Stopped(state instanceof Stopped stopped ? stopped.text() : "ended", false);
    }

    /** Tells the operator why this node never starts a kit-host. */
    synchronized void disable(String why) {
        state = new Stopped(why, false);
    }

    private KitHostClient launch(Listener listener) {
        var client = KitHostClient.startInBackground(launch, listener, starter);
        client.whenOrphaned(whenOrphaned);
        client.prepare(usedKits);
        return client;
    }

    private Optional<KitHostClient> current() {
        return state instanceof Running running ? Optional.of(running.client()) : Optional.empty();
    }

    private boolean isCurrent(KitHostClient client) {
        return state instanceof Running running && running.client() == client;
    }

    private static void after(long nanos, Runnable task) {
        Threads.startAfter(Duration.ofNanos(nanos), "kit-host-timer", task);
    }

    // ---- the standby ----------------------------------------------------------------------------------------------

    /**
     * Starts a {@link StandbyKitHost}, which loads all kits again and takes over when no action is running.
     *
     * @return the kits, once the standby has taken over; an exception when the previous kits stay in use
     */
    public synchronized CompletableFuture<FromHost.Ready> renew() {
        endStandby("replaced by a later change");
        if (!(state instanceof Running)) {
            return RequestSender.notRunning(state);
        }
        var listener = new Listener();
        var next = new StandbyKitHost(launch(listener));
        standby = next;
        listener.self.complete(next.client());
        return next.promoted();
    }

    private synchronized void promoteStandbyIfIdle() {
        var next = standby;
        if (next == null || next.kits() == null || !pending.isIdle()) {
            return;
        }
        standby = null;
        next.client().leaseUntil(sender.leaseUntil());
        current().ifPresent(KitHostClient::end);
        LOG.info("the kit-host was replaced while it was idle");
        becomeReady(next.client(), next.kits());
        next.promoted().complete(next.kits());
        dispatch();
    }

    private void endStandby(String why) {
        if (standby != null) {
            standby.end(why);
            standby = null;
        }
    }

    // ---- status ---------------------------------------------------------------------------------------------------

    /** The kits that were listed last, even if that kit-host has ended. */
    public FromHost.Ready kits() {
        return lastKits;
    }

    /** The names of the kits that only the standby has, which waits for an action to end. */
    public synchronized List<String> awaitedKits() {
        var next = standby == null ? null : standby.kits();
        return next == null ? List.of() : next.kitsUnknownTo(lastKits);
    }

    /** The state in words, for the operator. */
    public synchronized String state() {
        var isStandbyReady = standby != null && standby.kits() != null;
        return isStandbyReady ? state.text() + "; a new one takes over when this one is idle" : state.text();
    }

    /** True while a kit-host starts, as after a release of everything: a restore would have to wait for it. */
    public synchronized boolean isStarting() {
        return switch (state) {
            case Stopped _, Ready _ -> false;
            case Pausing _, Starting _, Loading _ -> !restarts.doesNotStart();
            case Ending _ -> !restarts.doesNotStart() && !restarts.doesNotEnd(Boottime.nanos());
        };
    }

    synchronized List<Diagnostic> problems(NodeId self) {
        var now = Boottime.nanos();
        return Stream.of(restarts.problem(self, now), sender.routineChecks().problem(self, now))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The listener gets the answer to each order before the core does. It must not block. */
    void onAnswer(BiConsumer<ActionOrder, FromHost.Finished> listener) {
        answerListeners.add(listener);
    }

    /** The kit-host's process while it starts or has a request. */
    synchronized OptionalLong busyProcess() {
        var isIdle = state instanceof Ready && pending.isIdle();
        return state instanceof Running running && !isIdle ? running.client().pidIfStarted() : OptionalLong.empty();
    }

    /** See {@link KitHostClient#serviceProcesses}; empty without a kit-host. Blocks for a moment, and holds no lock meanwhile. */
    List<Long> serviceProcesses(String tag) {
        Optional<KitHostClient> client;
        synchronized (this) {
            client = current();
        }
        return client.map(running -> running.serviceProcesses(tag)).orElse(List.of());
    }

    // ---- settings -------------------------------------------------------------------------------------------------

    /** Sets the source of what kits are told about a resource, by its tag. The source is asked when an action is sent. */
    synchronized void factsFrom(Function<String, ClusterFacts> source) {
        sender.factsFrom(source);
    }

    /** Sets who knows, without a check, that no process of a service is left. */
    synchronized void endedServicesFrom(Predicate<Tag> source) {
        sender.endedServicesFrom(source);
    }

    synchronized void leaseUntil(long bootNanos) {
        sender.leaseUntil(bootNanos);
        current().ifPresent(client -> client.leaseUntil(bootNanos));
        dispatch();
    }

    /** Sets what a kit-host runs when node and guard have both died. */
    synchronized void whenOrphaned(ReleaseCommand command) {
        whenOrphaned = command;
        broadcast(client -> client.whenOrphaned(command));
    }

    /** Tells the kit-hosts to load and warm up the kits of all resources that may move to this node. */
    synchronized void prepare(SortedSet<String> kits) {
        if (!usedKits.equals(kits)) {
            usedKits = kits;
            broadcast(client -> client.prepare(kits));
        }
    }

    /** Sets the time limit for one external call of a kit. Running actions get no more than they had. */
    synchronized void longestCall(long millis) {
        if (sender.longestCallMillis() != millis) {
            sender.longestCall(millis);
            broadcast(client -> client.longestCall(millis));
        }
    }

    private void broadcast(Consumer<KitHostClient> message) {
        current().ifPresent(message);
        if (standby != null) {
            message.accept(standby.client());
        }
    }

    // ---- orders of the core ---------------------------------------------------------------------------------------

    synchronized void start(ActionOrder order) {

        pending.add(order, Boottime.nanos());
        if (!(state instanceof Running) && pending.hasChanges()) {
            expediteStart();
        }
        dispatch();
    }

    /** Sends the waiting orders that may start now, and ends those that are overdue. */
    private void dispatch() {
        var now = Boottime.nanos();
        // a stop is a series of orders, which must not each wait anew for a kit-host that hangs at every start
        var isHostExpected = state instanceof Ready || (isStarting() && !restarts.isOverdue(now));
        sender.expire(state, isHostExpected, now);
        replaceIfStartHangs(now);
        if (state instanceof Running running && !(running instanceof Starting)) {
            sender.sendWaiting(running.client(), waiting -> isHeldBack(waiting, now), now);
        }
        var undecided = state instanceof Ending && isStarting() ? pending.sentOrders() : Set.<Long>of();
        sender.reportWaiting(undecided, now);
        if ((pending.hasWaiting() || !undecided.isEmpty()) && !isDispatchScheduled) {
            isDispatchScheduled = true;
            after(StartWindow.BRIEFLY_NANOS, this::dispatchAsScheduled);
        }
    }

    private synchronized void dispatchAsScheduled() {
        isDispatchScheduled = false;
        dispatch();
    }

    /**
     * Whether a check still waits for its kit, which it does only for a while. When it goes ahead, the kit-host loads that
     * kit before the others.
     */
    private boolean isHeldBack(PendingRequests.Waiting waiting, long now) {
        var order = waiting.order();
        var goesAhead = waiting.millis(now) >= Math.min(LONGEST_WAIT_FOR_KIT_MILLIS, order.timeoutMillis() / 2);
        return order.action() == Action.QUICK_CHECK
                && (!(isLoaded(order.kit()) || goesAhead)
                        || (standby != null && standby.holdsBackChecks(pending, now)));
    }

    /** Whether the kit-host is ready and is not still to load this kit. A shipped kit is loaded when a resource begins to use it. */
    private boolean isLoaded(String kit) {
        var name = KitCompatibility.baseName(kit);
        return state instanceof Ready ready
                && !(usedKits.contains(name) && ready.kits().isUnloaded(name));
    }

    private synchronized void onFinished(Optional<ActionOrder> order, FromHost.Finished answer) {

        sender.finished(order, answer);
        if (isDispatchScheduled) {
            dispatch();
        }
        promoteStandbyIfIdle();
    }

    /** The next check of this resource goes before routine ones and inspections, because one of its processes has exited. */
    synchronized void suspect(Tag tag) {

        sender.routineChecks().suspect(tag);
        current().ifPresent(client -> client.cancelInspections(tag.value()));
    }

    private synchronized void onQueued(long actionId) {
        sender.queued(actionId);
    }

    @Override
    public synchronized void cancel(long actionId) {
        sender.cancel(state, actionId);
    }

    /** Discards the release steps of a resource. Without a kit-host they stay until the next release, which does no harm. */
    synchronized void stopped(Tag tag) {

        current().ifPresent(client -> client.stopped(tag.value()));
    }

    // ---- other requests -------------------------------------------------------------------------------------------

    @Override
    public synchronized long fence(FencingOrder order, CompletableFuture<FromHost.Finished> answer) {
        expediteStart();
        return sender.fence(state, order, answer);
    }

    /** The tag of a fencing action. No resource has such a tag, so a fencing kit and a resource never wait for each other. */
    public static String fencingTag(NodeId target) {
        return "fence:" + target;
    }

    /**
     * Runs an action for this node's copy of a replicated resource, if the guard has confirmed a running lease.
     *
     * @return the number by which the action can be cancelled
     */
    public synchronized long replicate(
            Resource resource,
            KitAction action,
            Map<String, String> parameters,
            long epoch,
            long timeoutMillis,
            CompletableFuture<FromHost.Finished> answer) {
        if (action == KitAction.POSITION) { // an election waits for the position
            expediteStart();
        }
        return state instanceof Ready ready && isLoaded(resource.kit())
                ? sender.replicate(ready, resource, action, parameters, epoch, timeoutMillis, answer)
                : RequestSender.refuse(state, answer);
    }

    /** Asks a kit to inspect a resource, without an epoch and outside of the core. */
    public synchronized CompletableFuture<FromHost.Finished> inspect(
            String tag, String id, String kit, KitAction action, Map<String, String> parameters, long timeoutMillis) {
        return sender.inspect(state, new Inspection(tag, id, kit, action, parameters, timeoutMillis));
    }

    /** Checks a resource that is in service here as a regular check does, with its probe, but changes nothing. */
    public synchronized CompletableFuture<FromHost.Finished> checkInService(
            Resource resource, Map<String, String> parameters, long timeoutMillis) {
        return sender.inspectWithProbe(
                state,
                new Inspection(
                        resource.tag().value(),
                        resource.id(),
                        resource.kit(),
                        KitAction.QUICK_CHECK,
                        parameters,
                        timeoutMillis));
    }

    /** Checks the resource of an earlier order, and changes nothing. */
    CompletableFuture<FromHost.Finished> probe(ActionOrder order) {
        return inspect(
                order.tag().value(),
                order.id(),
                order.kit(),
                KitAction.QUICK_CHECK,
                order.parameters(),
                ActionTimeouts.DEFAULT.quickCheck().toMillis());
    }

    /** Asks a kit to inspect a resource with tracing on. What the kit logs goes to {@code log} instead of the node's log. */
    public synchronized CompletableFuture<FromHost.Finished> trace(
            Resource resource,
            KitAction action,
            Map<String, String> parameters,
            long timeoutMillis,
            Consumer<FromHost.LogLine> log) {
        var tag = resource.tag().value();
        return sender.trace(
                state, new Inspection(tag, resource.id(), resource.kit(), action, parameters, timeoutMillis), log);
    }

    /** Asks the kit-host to scan its kits again. A kit-host that starts later does so anyway. */
    public synchronized void rescanKits() {
        current().ifPresent(KitHostClient::describe);
    }

    /** Describes one kit, which is made on demand or read from the disk as it is now. {@link #kits} is then up to date, too. */
    public synchronized CompletableFuture<FromHost.Described> describe(String kit) {
        return sender.describe(state, kit);
    }

    /** Receives the messages of one kit-host. Answers are completed without the lock. */
    private final class Listener implements KitHostListener {
        private final CompletableFuture<KitHostClient> self = new CompletableFuture<>();

        @Override
        public void onStarted() {
            var _ = self.thenAccept(KitHosts.this::onStarted);
        }

        @Override
        public void onReady(FromHost.Ready ready) {
            var _ = self.thenAccept(client -> KitHosts.this.onReady(client, ready));
        }

        @Override
        public void onDescribed(FromHost.Described described) {
            pending.described(described);
            promoteStandbyIfIdle();
        }

        @Override
        public void onQueued(long actionId) {
            KitHosts.this.onQueued(actionId);
        }

        @Override
        public void onFinished(FromHost.Finished finished) {
            var order = pending.finished(finished);
            order.ifPresent(known -> answerListeners.forEach(listener -> listener.accept(known, finished)));
            KitHosts.this.onFinished(order, finished);
        }

        @Override
        public void onLog(FromHost.LogLine line) {
            sender.log(line);
        }

        @Override
        public void onEnding() {
            var _ = self.thenAccept(KitHosts.this::onEnding);
        }

        @Override
        public void onDied(String reason) {
            var _ = self.thenAccept(client -> KitHosts.this.onDied(client, reason));
        }
    }
}
