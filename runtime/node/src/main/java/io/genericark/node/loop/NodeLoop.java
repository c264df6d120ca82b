package io.genericark.node.loop;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.node.Backlog;
import io.genericark.core.node.Effect;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.ReportBuffer;
import io.genericark.core.node.StepResult;
import io.genericark.core.node.lease.HeartbeatAlignment;
import io.genericark.core.node.machine.NodeMachine;
import io.genericark.guard.ClockJump;
import io.genericark.node.common.Ports;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The one thread of a node that decides and acts: event in, step, effects out, in order.
 *
 * <p>{@link #post} may be called from any thread and never blocks. A step that breaks an invariant stops the node, because its state can no
 * longer be trusted. The guard releases everything in any case.
 */
public final class NodeLoop {
    /** A loop that wakes this much too late logs a warning, which explains any failures that follow. */
    private static final long STANDSTILL_MILLIS = 1_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final ClockJump clockJump;
    private final long jumpMillis;
    private final Ports.Clocks clocks;
    private final Ports.Paths paths;
    private final Ports.Log log;
    private final Ports.Store store;
    private final Ports.ResourceExecutor executor;
    private final Ports.Host host;
    private final LinkedBlockingQueue<NodeEvent> events = new LinkedBlockingQueue<>();
    private final Queue<NodeEvent> backlog = new ArrayDeque<>();
    private final ReportBuffer reports = new ReportBuffer();
    private volatile NodeView view;
    private long wakeAtNanos;
    private long wokeNanos;
    private volatile State state = State.RUNNING;

    private enum State {
        RUNNING,
        ENDING
    }

    /**
     * Takes the first step on the caller's thread; {@link #run} continues from there.
     *
     * @param jumpMillis a jump of the wall clock by more than this is logged
     */
    NodeLoop(
            StepResult started,
            long jumpMillis,
            Ports.Clocks clocks,
            Ports.Paths paths,
            Ports.Log log,
            Ports.Store store,
            Ports.ResourceExecutor executor,
            Ports.Host host) {
        this.clockJump = new ClockJump(clocks::wallMillis, clocks::bootNanos);
        this.jumpMillis = jumpMillis;
        this.clocks = clocks;
        this.paths = paths;
        this.log = log;
        this.store = store;
        this.executor = executor;
        this.host = host;
        this.view = started.view();
        take(started);
    }

    /** Queues an event. */
    void post(NodeEvent event) {
        events.add(event);
    }

    /** The node's current state; an immutable snapshot, for views. */
    public NodeView view() {
        return view;
    }

    /** Ends {@link #run} after the current step, without releasing anything: the guard does that. */
    void end() {
        state = State.ENDING;
        post(new NodeEvent.TimerFired());
    }

    /** Processes events until {@link #end}. */
    void run() {
        wokeNanos = clocks.bootNanos();
        try {
            while (state == State.RUNNING) {
                step(nextEvent());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error broken) {
            host.halt("the node's main loop failed (" + broken + "); this is a bug, please report it with the log");
            throw broken;
        }
    }

    /**
     * Waits for the next event, and notes a standstill. That is measured from one wake to the next, because a pause may
     * begin during a step as well as during the wait.
     */
    private NodeEvent nextEvent() throws InterruptedException {
        var now = clocks.bootNanos();
        var wait = Math.max(wakeAtNanos, now) - now;
        var event = poll(wait);
        var woke = clocks.bootNanos();
        var overslept = Math.max(0, woke - now - wait);
        noteStandstill((now - wokeNanos + overslept) / NANOS_PER_MILLI);
        wokeNanos = woke;
        return event == null ? new NodeEvent.TimerFired() : event;
    }

    private @Nullable NodeEvent poll(long waitNanos) throws InterruptedException {
        if (backlog.isEmpty() && !events.isEmpty()) {
            var waiting = new ArrayList<NodeEvent>();
            events.drainTo(waiting);
            backlog.addAll(Backlog.merged(waiting));
        }
        return backlog.isEmpty() ? events.poll(waitNanos, TimeUnit.NANOSECONDS) : backlog.remove();
    }

    private void noteStandstill(long lateMillis) {
        if (lateMillis > STANDSTILL_MILLIS) {
            host.note(
                    Severity.WARNING,
                    Message.of(
                            "this node was paused for {} ms: its process was stopped or swapped out, waited for the disk, or got no CPU time",
                            lateMillis));
        }
    }

    private void step(NodeEvent event) {
        clockJump.poll().ifPresent(this::clockJumped);
        advance(event);
    }

    private void clockJumped(long millis) {
        advance(new NodeEvent.ClockJumped(millis * NANOS_PER_MILLI));
        if (millis > jumpMillis) {
            host.note(Severity.WARNING, Message.of(MessageId.CLOCK_JUMPED, millis));
        }
    }

    private void advance(NodeEvent event) {
        var now = clocks.bootNanos();
        take(reports.filter(NodeMachine.step(HeartbeatAlignment.before(view, event, now), event, now), now));
    }

    private void take(StepResult next) {
        view = next.view();
        wakeAtNanos = next.wakeAtNanos();
        for (var effect : next.effects()) {
            perform(effect);
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.SendHeartbeat e -> paths.sendHeartbeat(e.to(), e.incarnation(), e.round(), e.hearing());
            case Effect.SendAck e ->
                paths.sendAck(e.to(), view.incarnation(), e.toIncarnation(), e.round(), e.votersVersion());
            case Effect.SendNack e -> paths.sendNack(e.to(), e.toIncarnation(), e.round(), e.reason());
            case Effect.Propose e -> log.propose(e.command());
            case Effect.ProposeGuarded e -> {
                if (executor.isGuarded()) {
                    log.propose(e.command());
                }
            }
            case Effect.LeaveRunning e -> executor.leaveRunning(e.index());
            case Effect.ExtendLease e -> executor.leaseUntil(e.untilNanos(), clockJump.offsetMillis());
            case Effect.Freeze e -> executor.freeze();
            case Effect.Release e -> executor.releaseAll(e.number(), e.why());
            case Effect.StartAction e -> executor.start(e.order());
            case Effect.CancelAction e -> executor.cancel(e.actionId());
            case Effect.ReplaceKitHost e -> executor.replaceKitHost(e.why());
            case Effect.Stopped e -> executor.stopped(e.tag());
            case Effect.ForceRemove e -> executor.forceRemove(e.tag(), e.why());
            case Effect.ForgetRelease e -> executor.forgetRelease(e.tag());
            case Effect.TakeIncarnation e -> host.takeIncarnation(e.atLeast());
            case Effect.CheckNetwork e -> host.checkNetwork();
            case Effect.ReadStore e -> store.read(e.store());
            case Effect.WriteStore e -> store.write(e.store(), e.vote(), e.over());
            case Effect.Fence e -> executor.fence(e.orders());
            case Effect.Halt e -> host.halt(e.why());
            case Effect.Stop e -> host.stopped();
            case Effect.Note e -> host.note(e.severity(), e.message());
        }
    }
}
