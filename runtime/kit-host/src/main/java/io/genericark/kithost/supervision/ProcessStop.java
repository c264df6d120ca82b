package io.genericark.kithost.supervision;

import io.genericark.api.DaemonKit.StopSignal;
import io.genericark.kithost.supervision.SignalOrder.Phase;
import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.Platform;
import io.genericark.process.ProcessActivity;
import io.genericark.process.ProcessTable;
import io.genericark.process.Signals;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;

/**
 * One stop of a service's processes: the signal by the {@link SignalOrder}, and SIGKILL when the time is over. If its action is cut short, the
 * next one goes on with it, so that no process gets a second signal. For one thread at a time.
 */
final class ProcessStop {
    /** Kept for SIGKILL and the action's answer, but no more than a tenth of the time. */
    private static final long RESERVE_MILLIS = 1_000;

    private static final Duration BY_FORCE = Duration.ofSeconds(2);
    private static final long LONGEST_PAUSE_MILLIS = 200;

    /** How long a process that cannot be saving may take to end by itself. */
    private static final long BY_ITSELF_MILLIS = 2_000;

    /**
     * What was not in good order, for display.
     *
     * @param late the processes that got the signal although their kit or their parent should have ended them
     * @param left those that could not be killed
     */
    record Result(List<String> late, List<String> killed, List<String> left) {}

    private final ServiceProcesses processes;
    private final Signals.Signal signal;
    private final SignalOrder order = new SignalOrder();
    private final Set<Long> hadHandler = ConcurrentHashMap.newKeySet();
    private final Set<Long> hadPort = ConcurrentHashMap.newKeySet();
    private final Set<Long> cannotSave = new HashSet<>();
    private final Set<String> late = new LinkedHashSet<>();
    private final Map<Long, Long> lateSignals = new HashMap<>();
    private boolean hasBegun;

    ProcessStop(ServiceProcesses processes, StopSignal signal) {
        this.processes = processes;
        this.signal = Signals.Signal.valueOf(signal.name());
    }

    /**
     * Notes which processes the remove may leave at work: those that handle SIGTERM, and the wrappers that go on after their child. The
     * others, such as a forgotten {@code tail -F}, need not wait for half of the time. Windows does not tell them apart.
     */
    void beforeRemove() {
        List<SignalOrder.Member> members =
                Platform.isWindows() ? List.of() : ServiceProcesses.describe(processes.all());
        for (var member : members) {
            if (member.handlesSigterm()) {
                hadHandler.add(member.pid());
                if (ProcessActivity.isListening(member.pid())) {
                    hadPort.add(member.pid());
                }
            } else if (members.stream().noneMatch(other -> other.parent() == member.pid())) {
                cannotSave.add(member.pid());
            }
        }
    }

    /** The kit has asked this process to stop in its own way. SIGCONT asks nothing. */
    void sentByTheKit(long pid, Signals.Signal sent) {
        if (sent != Signals.Signal.CONT) {
            order.skip(pid);
        }
    }

    /** Sends the signal to each of these processes that has not had it, whatever its place. Any thread. */
    void askEach(List<Long> pids) {
        pids.stream().filter(this::isShuttingDown).forEach(order::skip);
        order.rest(ServiceProcesses.describe(pids)).forEach(pid -> Signals.process(pid, signal));
    }

    /** Who has asked the service to stop before the signal. */
    enum Asked {
        NOBODY,
        THE_KIT
    }

    /** When the first process that still runs got its signal although half of the time was over, by {@link Boottime}. */
    OptionalLong lateSignalNanos() {
        List<Long> running = processes.all();
        return lateSignals.entrySet().stream()
                .filter(each -> running.contains(each.getKey()))
                .mapToLong(Map.Entry::getValue)
                .min();
    }

    /**
     * Blocks until no process is left.
     *
     * @param sinceNanos when the stop began, by {@link Boottime}
     * @param timeout from then on
     */
    Result complete(long sinceNanos, Duration timeout, Asked asked) throws InterruptedException {
        List<Long> running = await(sinceNanos, timeout, asked, (_, _) -> false);
        return new Result(
                List.copyOf(late),
                Platform.isWindows() ? List.of() : ServiceProcesses.names(running),
                running.isEmpty() ? List.of() : kill());
    }

    /**
     * Like {@link #complete} after the kit's remove, but kills nothing, and returns the processes that are left. A server that writes may be
     * saving, or may never have been asked to stop. So it gets its signal only at the end, and needs another action to save then.
     */
    List<Long> awaitSaving(long sinceNanos, Duration timeout) throws InterruptedException {
        var writes = new RecentWrites(timeout.dividedBy(4));
        return await(
                sinceNanos,
                timeout,
                Asked.THE_KIT,
                (running, millisLeft) -> writes.exist(running)
                        && millisLeft > 0
                        && running.stream().anyMatch(hadHandler::contains));
    }

    /** @param isSaving holds back the signal from all processes, because a server may need its tunnel or proxy to save */
    private List<Long> await(long sinceNanos, Duration timeout, Asked asked, BiPredicate<List<Long>, Long> isSaving)
            throws InterruptedException {
        long whole = timeout.toMillis();
        long longest = whole - Math.min(RESERVE_MILLIS, whole / 10);
        List<Long> running = processes.all();
        while (!running.isEmpty()) {
            long waited = millisSince(sinceNanos);
            boolean isLate = !isSaving.test(running, longest - waited)
                    && (waited >= whole / 2 || (waited >= BY_ITSELF_MILLIS && cannotSave.containsAll(running)));
            if (Platform.isWindows() && (isLate || asked == Asked.NOBODY)) { // it has no signal that asks
                late.addAll(ServiceProcesses.names(isLate ? running : List.of()));
                return running;
            } else if (isLate || asked == Asked.NOBODY) {
                running.stream().filter(this::isShuttingDown).forEach(order::skip);
                Phase phase = isLate ? Phase.LATE : hasBegun ? Phase.EARLY : Phase.FIRST;
                List<SignalOrder.Member> members = ServiceProcesses.describe(running);
                List<Long> due = order.next(members, phase);
                late.addAll(ServiceProcesses.names(isLate ? due : List.of()));
                new WrappedServers(members, order, signal).signal(due);
                hasBegun = true;
                if (waited >= whole / 2) {
                    due.forEach(pid -> lateSignals.put(pid, Boottime.nanos()));
                }
            }
            if (waited >= longest) {
                break;
            }
            Thread.sleep(Math.min(Math.clamp(waited / 10, 1, LONGEST_PAUSE_MILLIS), longest - waited));
            running = processes.all();
        }
        return running;
    }

    /** A process that has dropped its handler or closed its last port has had a signal, and a second one may end it at once. */
    private boolean isShuttingDown(long pid) {
        return (hadHandler.contains(pid) && !ProcessTable.catchesSigterm(pid))
                || (hadPort.contains(pid) && !ProcessActivity.isListening(pid));
    }

    private List<String> kill() {
        return ServiceProcesses.names(
                MarkedProcesses.killEach(List.of(processes.marks()), BY_FORCE).left());
    }

    static long millisSince(long nanos) {
        return (Boottime.nanos() - nanos) / 1_000_000;
    }
}
