package io.genericark.guard;

import io.genericark.process.Boottime;
import io.genericark.process.FileAccess;
import io.genericark.process.JavaOptions;
import io.genericark.process.Processes;
import io.genericark.process.Threads;
import io.genericark.release.Release;
import io.genericark.release.ReleaseCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's side of its guard process. No call blocks; orders are written by a thread of its own, in order. A guard
 * that does not take or confirm them is reported as stuck and must be treated as gone.
 *
 * <p>For one caller, the node loop. {@link #armedUntilNanos} may be read by any thread.
 */
public final class Guard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Guard.class);
    private static final int QUEUED_ORDERS = 64;
    private static final long NONE = Long.MIN_VALUE;

    private final Process process;
    private final GuardSettings settings;
    private volatile long answerMillis;
    private final GuardListener listener;
    private final LineWriter orders;
    private final AtomicBoolean stuck = new AtomicBoolean();
    private volatile boolean ending;
    private volatile long armedUntilNanos = NONE;
    private volatile ReleaseReport.Cause cause = ReleaseReport.Cause.ASKED;
    private final AtomicInteger unconfirmed = new AtomicInteger();
    private volatile long lastAnswerNanos;

    private Guard(Process process, GuardSettings settings, GuardListener listener) {
        this.process = process;
        this.settings = settings;
        this.answerMillis = settings.answerMillis();
        this.listener = listener;
        OutputStream out = process.getOutputStream();
        this.orders = Threads.patiently(() -> new LineWriter("ark-guard-orders", QUEUED_ORDERS, line -> {
            out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            out.flush();
        }));
    }

    /** Starts a guard process; it does nothing until the first lease. */
    public static Guard start(GuardSettings settings, GuardListener listener) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(GuardCommandLine.of(settings))
                .directory(FileAccess.CURRENT.rootDirectory().toFile());
        builder.environment().remove(Release.GUARD);
        builder.environment().remove(Release.TAG);
        JavaOptions.hide(builder.environment());
        Path errors = settings.logFile().resolveSibling(settings.logFile().getFileName() + ".err");
        builder.redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()));
        Guard guard = new Guard(Processes.CURRENT.startGuard(builder), settings, listener);
        var _ = guard.process.onExit().thenRun(guard.orders::stop);
        firstOrders(settings).forEach(guard::order);
        Threads.start("ark-guard-answers", guard::readAnswers);
        return guard;
    }

    private static List<Order> firstOrders(GuardSettings settings) {
        return List.of(
                new Order.Marker(settings.marker()),
                new Order.Action(settings.action()),
                new Order.FenceMillis(settings.fenceMillis()));
    }

    /** A guard that releases everything at once and ends, to be started when guard and node have both died. */
    public static ReleaseCommand withoutNode(GuardSettings settings) {
        return withoutNode(settings, Set.of());
    }

    /** @param blocked as for {@link #blocked} */
    public static ReleaseCommand withoutNode(GuardSettings settings, Set<String> blocked) {
        String orders = Stream.concat(firstOrders(settings).stream(), Stream.of(new Order.Blocked(blocked)))
                .map(order -> OrderLines.format(order) + "\n")
                .collect(Collectors.joining());
        List<String> command = new ArrayList<>(GuardCommandLine.of(settings));
        command.add(GuardMain.STAND_IN);
        return new ReleaseCommand(command, orders);
    }

    /** This guard replaces one whose lease lasted until this instant, and whose release is not done. */
    public void inheritLease(long untilNanos) {
        order(new Order.InheritLease(untilNanos));
    }

    /** Names the resources that the cluster starts on no other node, because they have not stopped here. They cause no reset. */
    public void blocked(Set<String> tags) {
        order(new Order.Blocked(tags));
    }

    /** Extends the lease like {@link #extendLease(long, long)}, for a lease that was computed just now. */
    public void extendLease(long untilNanos) {
        extendLease(untilNanos, new ClockJump(System::currentTimeMillis, Boottime::nanos).offsetMillis());
    }

    /**
     * The guard releases everything at this instant of {@link Boottime}, unless the lease is extended before.
     *
     * @param clockOffsetMillis the {@link ClockJump#offsetMillis} with which the lease was computed
     */
    public void extendLease(long untilNanos, long clockOffsetMillis) {
        long now = Boottime.nanos();
        if (unconfirmed.getAndIncrement() == 0) {
            lastAnswerNanos = now;
        } else if (now - lastAnswerNanos > answerMillis * 1_000_000) {
            reportStuck("it has not confirmed a lease for " + answerMillis + " ms");
        }
        order(new Order.Lease(untilNanos, clockOffsetMillis));
    }

    /** A jump of the clock has ended the lease: freezes the services, unless the guard has done so. The next lease thaws them. */
    public void freeze() {
        order(new Order.Freeze());
    }

    /** Applies another timing. */
    public void timing(long fenceMillis, long newAnswerMillis, long heartbeatMillis) {
        answerMillis = newAnswerMillis;
        order(new Order.FenceMillis(fenceMillis));
        order(new Order.HeartbeatMillis(heartbeatMillis));
    }

    /** Replaces what the guard tells the other nodes after the death of this one. */
    public void leaveWill(LastWill will) {
        order(new Order.Will(will));
    }

    /** The last lease that the guard has confirmed; a node should act only within it. */
    public long armedUntilNanos() {
        return armedUntilNanos;
    }

    /**
     * Discards one resource's release steps, because it is not running here. {@link GuardListener#onRemoved} follows.
     */
    public void forgetTag(String tag) {
        order(new Order.ForgetTag(tag));
    }

    /** The node is about to act for a resource. A guard assumes that until it is told otherwise. */
    public void ownsResources() {
        order(new Order.Owns(true));
    }

    /** The node runs no resource, so no other node waits for the end of its processes. They are still killed. */
    public void ownsNothing() {
        order(new Order.Owns(false));
    }

    /** Kills one resource's processes and runs its release steps; {@link GuardListener#onRemoved} or {@code onNothingFound} follows. */
    public void removeTag(String tag) {
        order(new Order.RemoveTag(tag));
    }

    /**
     * Releases everything at once; {@link GuardListener#onReleaseDone} with this number follows.
     *
     * @param number counts up from 1; may be repeated, which has an effect only if something was left
     */
    public void releaseAll(long number) {
        order(new Order.ReleaseNow(number));
    }

    /**
     * Lets everything run without a lease, also after the end of this process; {@link GuardListener#onLeftRunning} follows, unless the guard
     * has released everything before. The next lease or {@link #releaseAll} ends this.
     */
    public void leaveRunning() {
        order(new Order.LeaveRunning());
    }

    /**
     * Stops the guard if it holds nothing; otherwise {@link GuardListener#onStillHeld} follows and it keeps running.
     */
    public void quit() {
        ending = true;
        order(new Order.Quit());
    }

    /** Disconnects from the guard: it releases everything, sends the last will and ends. So this node must never act again. */
    @Override
    public void close() {
        ending = true;
        Threads.start("ark-guard-close", () -> {
            try {
                process.getOutputStream().close();
            } catch (IOException e) {
                LOG.debug("The pipe to the guard was closed already", e);
            }
        });
    }

    /**
     * Kills a guard that no longer answers, without a release: if it woke later, it would end what was started since.
     */
    public void kill() {
        ending = true;
        process.destroyForcibly();
    }

    /** The guard's process, for views and tests. */
    public ProcessHandle process() {
        return process.toHandle();
    }

    private void order(Order order) {
        if (!orders.offer(OrderLines.format(order)) && !ending) {
            reportStuck("it does not read its orders");
        }
    }

    private void reportStuck(String why) {
        if (stuck.compareAndSet(false, true)) {
            listener.onStuck("The guard is stuck: " + why
                    + ". Nothing enforces the lease, so this node releases everything and starts another guard.");
        }
    }

    private void readAnswers() {
        try (BufferedReader in = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                hear(line);
            }
            int exit = process.waitFor();
            if (!ending) {
                listener.onDied("The guard process " + process.pid() + " ended with " + exit
                        + ". Nothing enforces the lease, so this node releases everything and starts another guard."
                        + " See " + settings.logFile() + ".err.");
            }
        } catch (IOException | InterruptedException e) {
            listener.onDied("The pipe from the guard process " + process.pid() + " broke: " + e);
        }
    }

    private void hear(String line) {
        try {
            hear(AnswerLines.parse(line));
        } catch (IllegalArgumentException e) {
            LOG.warn("Unexpected output from the guard: {}", line);
        }
    }

    private void hear(Answer answer) {
        lastAnswerNanos = Boottime.nanos();
        switch (answer) {
            case Answer.Ready(Answer.Priority priority) ->
                listener.onReady(priority == Answer.Priority.REALTIME ? "realtime" : "normal");
            case Answer.Armed(long untilNanos) -> {
                armedUntilNanos = untilNanos;
                unconfirmed.decrementAndGet();
            }
            case Answer.TooLate(long untilNanos) -> unconfirmed.decrementAndGet();
            case Answer.Shortened() -> listener.onClockJumped();
            case Answer.Frozen() -> {
                armedUntilNanos = NONE;
                listener.onClockJumped();
            }
            case Answer.LettingGo(ReleaseReport.Cause why) -> {
                armedUntilNanos = NONE;
                cause = why;
                listener.onLettingGo(why);
            }
            case Answer.ReleaseDone(long number, ReleaseOutcome outcome, long took) ->
                listener.onReleaseDone(
                        new ReleaseReport(number == 0 ? cause : ReleaseReport.Cause.ASKED, number, outcome, took));
            case Answer.LeftRunning() -> {
                armedUntilNanos = NONE;
                listener.onLeftRunning();
            }
            case Answer.Removed(String tag, ReleaseOutcome outcome) -> listener.onRemoved(tag, outcome);
            case Answer.NothingFound(String tag) -> listener.onNothingFound(tag);
            case Answer.Late(long millis) -> listener.onLate(millis);
            case Answer.Notice notice -> listener.onNotice(notice);
            case Answer.Held(String what) -> {
                ending = false;
                listener.onStillHeld(what);
            }
            case Answer.Refused(String why) -> LOG.error("The guard rejected an order: {}. This is a bug in ark.", why);
        }
    }
}
