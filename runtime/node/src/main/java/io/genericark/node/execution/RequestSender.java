package io.genericark.node.execution;

import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.FencingOrder;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.kitclient.KitHostClient;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.node.execution.KitHostState.Running;
import io.genericark.process.Boottime;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to a kit-host, and reports the results of the core's orders.
 *
 * <p>A request that may change something is sent only while the guard has confirmed a running lease. Otherwise a node that is stopped at that
 * moment would leave something behind that nothing ends. An order of the core waits for such a lease; other requests fail at once.
 *
 * <p>An order cancels the inspections that it would have to wait for. Only a check that
 * {@linkplain RoutineChecks#canWaitForInspection can wait} does not, because a slow deep check would then never end.
 *
 * <p>Guarded by the lock of {@link KitHosts}, except for {@link #log}. Nothing blocks.
 */
final class RequestSender {
    // The log names the class that operators know.
    private static final Logger LOG = LoggerFactory.getLogger(KitHosts.class);

    /** How long an order may wait before the core is told, which then moves its deadline. */
    private static final long NOTABLE_WAIT_NANOS = 500_000_000;

    private static final int CORES = Runtime.getRuntime().availableProcessors();

    private final PendingRequests pending;
    private final LongSupplier armedUntil;
    private final Consumer<NodeEvent> events;
    private final StartWindow window = new StartWindow(CORES, StartWindow.NEW_NANOS);
    private final StartWindow routineWindow = new StartWindow(CORES, StartWindow.SHORTAGE_NANOS);
    private final RoutineChecks routine = new RoutineChecks();
    private final Postponements postponements = new Postponements();
    private final Map<Long, Consumer<FromHost.LogLine>> traces = new ConcurrentHashMap<>();
    private Function<String, ClusterFacts> facts = _ -> ClusterFacts.NONE;
    private Predicate<Tag> hasEnded = _ -> false;
    private long leaseUntil;
    private long longestCallMillis;
    private long nextWaitReportNanos = Long.MIN_VALUE;

    /** @param armedUntil until when the guard has confirmed the lease */
    RequestSender(PendingRequests pending, LongSupplier armedUntil, Consumer<NodeEvent> events) {
        this.pending = pending;
        this.armedUntil = armedUntil;
        this.events = events;
    }

    void factsFrom(Function<String, ClusterFacts> source) {
        facts = source;
    }

    void endedServicesFrom(Predicate<Tag> source) {
        hasEnded = source;
    }

    long leaseUntil() {
        return leaseUntil;
    }

    void leaseUntil(long bootNanos) {
        leaseUntil = bootNanos;
    }

    long longestCallMillis() {
        return longestCallMillis;
    }

    void longestCall(long millis) {
        longestCallMillis = millis;
    }

    private boolean isGuarded(long now) {
        return armedUntil.getAsLong() > now;
    }

    // ---- orders of the core ---------------------------------------------------------------------------------------

    /**
     * Sends the waiting orders, oldest first, if there is a lease.
     *
     * @param isHeldBack whether an order has to wait for its kit, or for another kit-host
     */
    void sendWaiting(KitHostClient client, Predicate<PendingRequests.Waiting> isHeldBack, long now) {
        if (leaseUntil <= now || !isGuarded(now)) {
            return;
        }
        var isBehind = false;
        for (var waiting : pending.waiting()) {
            var order = waiting.order();
            if (isHeldBack.test(waiting)) {
                continue;
            }
            var isRoutine = routine.includes(order);
            if ((isRoutine ? routineWindow : window)
                    .admits(order.actionId(), waiting.millis(now), order.timeoutMillis(), now)) {
                pending.sent(order);
                if (order.action() != Action.PREPARE_MOVE && !routine.canWaitForInspection(order)) {
                    client.cancelInspections(order.tag().value());
                }
                client.start(request(order, waiting.millis(now)));
            } else {
                isBehind |= isRoutine;
            }
        }
        if (isBehind) {
            routine.fellBehind(now);
        } else {
            routine.caughtUp();
        }
    }

    /**
     * Tells the core, from time to time, which of its orders cannot run yet.
     *
     * @param undecided orders that were sent to a kit-host which is ending
     */
    void reportWaiting(Set<Long> undecided, long now) {
        if (now < nextWaitReportNanos) {
            return;
        }
        var ids = new HashSet<>(undecided);
        pending.waiting().stream()
                .filter(waiting -> now - waiting.sinceNanos() >= NOTABLE_WAIT_NANOS)
                .forEach(waiting -> ids.add(waiting.order().actionId()));
        if (!ids.isEmpty()) {
            nextWaitReportNanos = now + NOTABLE_WAIT_NANOS;
            events.accept(new NodeEvent.ActionsWaiting(ids));
        }
    }

    /** Tells the core that its order waits in the kit-host for another action of the resource. */
    void queued(long actionId) {
        if (pending.sentOrders().contains(actionId)) {
            events.accept(new NodeEvent.ActionsWaiting(Set.of(actionId)));
        }
    }

    /** Records that the kit-host is short of CPU time. */
    void starved(long now) {
        window.starved(now);
        routineWindow.starved(now);
    }

    /** Records that all actions have ended with their kit-host. */
    void hostEnded(Set<Long> interrupted) {
        interrupted.forEach(this::makeRoom);
        routine.caughtUp();
    }

    private void makeRoom(long actionId) {
        window.finished(actionId);
        routineWindow.finished(actionId);
    }

    RoutineChecks routineChecks() {
        return routine;
    }

    /** Whether the time of an order runs while it waits. All nodes time a move from its beginning, so that of a preparation does. */
    private static boolean isTimedWhileWaiting(ActionOrder order) {
        return order.action() == Action.PREPARE_MOVE;
    }

    private ActionRequest request(ActionOrder order, long waitedMillis) {
        return new ActionRequest(
                order.actionId(),
                order.tag().value(),
                order.id(),
                order.kit(),
                KitActions.of(order.action()),
                order.parameters(),
                order.action() == Action.PROBE ? 0 : order.epoch(), // epoch 0 closes the gate
                order.incarnation(),
                order.timeoutMillis() - (isTimedWhileWaiting(order) ? waitedMillis : 0),
                order.releaseMillis(),
                longestCallMillis,
                facts.apply(order.tag().value()));
    }

    /**
     * Ends the orders that have waited for too long, so that a node without a kit-host gives its services up. A check that could not run shows
     * nothing, so a service that still has processes stays.
     *
     * @param isHostExpected whether a kit-host works, or will soon; if not, an order waits only for its timeout
     */
    void expire(KitHostState state, boolean isHostExpected, long now) {
        for (var waiting : pending.waiting()) {
            var order = waiting.order();
            var longestMillis = isHostExpected && !isTimedWhileWaiting(order)
                    ? Postponements.LONGEST_NANOS / 1_000_000
                    : order.timeoutMillis();
            if (waiting.millis(now) >= longestMillis && pending.withdraw(order.actionId())) {
                var why = order.action().word() + " did not start within " + longestMillis + " ms: the kit-host is "
                        + state.text();
                var isDead = order.action() == Action.QUICK_CHECK && hasEnded.test(order.tag());
                report(
                        order,
                        isDead
                                ? ActionResult.of(ActionResult.Outcome.FAILED, "its processes have ended, and " + why)
                                : Postponements.failure(order, why));
            }
        }
    }

    /** Fails the waiting restores, so that another node can take over. */
    void failRestores(String why) {
        pending.take(waiting -> waiting.order().action() == Action.RESTORE)
                .forEach(order -> report(order, Postponements.failure(order, why)));
    }

    void cancel(KitHostState state, long actionId) {
        if (pending.withdraw(actionId)) {
            events.accept(new NodeEvent.ActionFinished(
                    actionId, ActionResult.of(ActionResult.Outcome.CANCELLED, "cancelled before it started")));
        } else if (state instanceof Running running) {
            running.client().cancel(actionId);
        }
    }

    /** @param order empty if the core does not wait for this answer */
    void finished(Optional<ActionOrder> order, FromHost.Finished answer) {
        order.ifPresent(known -> report(known, KitActions.result(known.action(), answer)));
        makeRoom(answer.actionId());
    }

    private void report(ActionOrder order, ActionResult given) {
        var result = postponements.limit(order, given, Boottime.nanos());
        routine.finished(order, result.outcome());
        if (result.outcome() == ActionResult.Outcome.POSTPONED && order.action() != Action.PREPARE_MOVE) {
            LOG.warn("{}: {}; trying again", order.tag(), result.reason());
        }
        events.accept(new NodeEvent.ActionFinished(order.actionId(), result));
    }

    // ---- other requests that need a lease -------------------------------------------------------------------------

    /** Returns the number by which the request can be cancelled. */
    long fence(KitHostState state, FencingOrder order, CompletableFuture<FromHost.Finished> answer) {
        if (!(state instanceof Running running) || !isGuarded(Boottime.nanos())) {
            return refuse(state, answer);
        }
        var number = pending.inspection(answer);
        running.client()
                .start(new ActionRequest(
                        number,
                        KitHosts.fencingTag(order.node()),
                        order.node().value(),
                        order.kit(),
                        KitAction.FENCE,
                        order.parameters(),
                        0,
                        0,
                        order.timeoutMillis(),
                        0,
                        longestCallMillis));
        return number;
    }

    /** Returns the number by which the request can be cancelled. */
    long replicate(
            Running state,
            Resource resource,
            KitAction action,
            Map<String, String> parameters,
            long epoch,
            long timeoutMillis,
            CompletableFuture<FromHost.Finished> answer) {
        if (!isGuarded(Boottime.nanos())) {
            return refuse(state, answer);
        }
        var number = pending.inspection(answer);
        var tag = resource.tag().value();
        if (action == KitAction.POSITION) { // an election waits for the position
            state.client().cancelInspections(tag);
        }
        state.client()
                .start(new ActionRequest(
                        number,
                        tag,
                        resource.id(),
                        resource.kit(),
                        action,
                        parameters,
                        epoch,
                        0,
                        timeoutMillis,
                        resource.policy().releaseMillis(),
                        longestCallMillis,
                        facts.apply(tag)));
        return number;
    }

    /** Fails a request that needs a lease, and returns a number that no request has. */
    static long refuse(KitHostState state, CompletableFuture<FromHost.Finished> answer) {
        answer.completeExceptionally(new IOException("this node has no lease yet; the kit-host is " + state.text()));
        return 0;
    }

    // ---- requests that change nothing -----------------------------------------------------------------------------

    /** A read-only action, which runs without an epoch. */
    record Inspection(
            String tag, String id, String kit, KitAction action, Map<String, String> parameters, long timeoutMillis) {}

    CompletableFuture<FromHost.Finished> inspect(KitHostState state, Inspection inspection) {
        return inspect(state, inspection, facts.apply(inspection.tag()).withoutProbe());
    }

    CompletableFuture<FromHost.Finished> inspectWithProbe(KitHostState state, Inspection inspection) {
        return inspect(state, inspection, facts.apply(inspection.tag()));
    }

    private CompletableFuture<FromHost.Finished> inspect(
            KitHostState state, Inspection inspection, ClusterFacts known) {
        if (!(state instanceof Running running)) {
            return notRunning(state);
        }
        var answer = new CompletableFuture<FromHost.Finished>();
        running.client().start(request(pending.inspection(answer), inspection, known));
        return answer;
    }

    CompletableFuture<FromHost.Finished> trace(
            KitHostState state, Inspection inspection, Consumer<FromHost.LogLine> log) {
        if (!(state instanceof Running running)) {
            return notRunning(state);
        }
        var answer = new CompletableFuture<FromHost.Finished>();
        var number = pending.inspection(answer);
        traces.put(number, log);
        running.client()
                .start(request(number, inspection, facts.apply(inspection.tag()).withoutProbe())
                        .withTrace());
        return answer.whenComplete((_, _) -> traces.remove(number));
    }

    private ActionRequest request(long number, Inspection inspection, ClusterFacts known) {
        return new ActionRequest(
                number,
                inspection.tag(),
                inspection.id(),
                inspection.kit(),
                inspection.action(),
                inspection.parameters(),
                0,
                0,
                inspection.timeoutMillis(),
                0,
                longestCallMillis,
                known);
    }

    CompletableFuture<FromHost.Described> describe(KitHostState state, String kit) {
        if (!(state instanceof Running running)) {
            return notRunning(state);
        }
        var answer = new CompletableFuture<FromHost.Described>();
        running.client().describeKit(pending.description(answer), kit);
        return answer;
    }

    static <T> CompletableFuture<T> notRunning(KitHostState state) {
        return CompletableFuture.failedFuture(new IOException("the kit-host is not running: " + state.text()));
    }

    /** Passes a kit's log line to the trace of its action, or else to the node's log. Any thread. */
    void log(FromHost.LogLine line) {
        var trace = traces.get(line.actionId());
        if (trace == null) {
            LOG.atLevel(line.level()).log("{}: {}", line.tag(), line.text());
        } else {
            trace.accept(line);
        }
    }
}
