package io.genericark.kithost.undeclared;

import io.genericark.kithost.supervision.ServiceProcesses;
import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.Platform;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessStat;
import io.genericark.process.ProcessTable;
import io.genericark.process.Signals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Ends the processes of a resource that outlast its {@code remove}. Each gets one SIGTERM, and SIGKILL when its time to save is over.
 *
 * <p>ark cannot always see whether the remove has sent a signal, and a second one makes many servers drop their work. So while a process with a
 * handler is left, SIGTERM comes only after half of the time, and the processes then have the whole time again. Otherwise it comes after two
 * seconds. What is visibly shutting down gets none. For one thread at a time.
 */
final class RemainingProcesses {
    private static final Duration BY_ITSELF = Duration.ofSeconds(2);

    /** Kept for SIGKILL and the action's answer, but no more than a tenth of the time. */
    private static final Duration RESERVE = Duration.ofSeconds(1);

    private static final Duration BY_FORCE = Duration.ofSeconds(2);
    private static final long LONGEST_PAUSE_MILLIS = 200;

    /** What is known about the remove. */
    enum Remove {
        /** The node orders it again if a process needs more time. */
        REPEATABLE,
        FINAL,
        /** The main process had ended, so none is saving because of the remove. */
        OF_A_DEAD_SERVICE,
        /** It has failed for a service that had ended, or did not answer. */
        FAILED_FOR_A_DEAD_SERVICE
    }

    /**
     * What had to be done. The lists are for display.
     *
     * @param ended the processes that got a signal
     * @param signal the last one that was needed
     * @param left the processes that could not be killed
     * @param saving those that have time left after a late SIGTERM, so that {@link #end} has to be called again
     */
    record Result(List<String> ended, Signals.Signal signal, List<String> left, List<String> saving) {}

    private final Set<ProcessMarker> marks;
    private final Set<Long> before;
    private final Set<Long> hadHandler;
    private final Set<Long> wasListening;
    private Set<Long> stillListening = Set.of();
    private final Wrappers wrappers;
    private final Map<Long, Long> dueMillis = new HashMap<>();
    private final Map<Long, String> signalled = new LinkedHashMap<>();

    /** What a late SIGTERM has taken from the time to save. */
    private long extraMillis;

    private final Set<Long> asked = ConcurrentHashMap.newKeySet();
    private boolean hasFoundAny;
    private boolean wasLate;

    /** Records the processes of a resource on this node. Call it before the remove. */
    RemainingProcesses(ProcessMarker node, String tag) {
        this.marks = Set.of(node, new ProcessMarker("ARK_TAG", tag));
        this.before = Set.copyOf(MarkedProcesses.members(marks));
        this.hadHandler = before.stream().filter(ProcessTable::catchesSigterm).collect(Collectors.toSet());
        this.wrappers = new Wrappers(children(before));
        this.wasListening = ProcessTable.listening(hadHandler);
    }

    /**
     * Waits until no process is left, or until the action's time is over.
     *
     * @param timeLeft the time that the action has left
     * @throws InterruptedException when the action was stopped
     */
    Result end(Duration timeLeft, Remove remove) throws InterruptedException {
        long start = Boottime.nanos();
        long allowed = timeLeft.toMillis() - Math.min(RESERVE.toMillis(), timeLeft.toMillis() / 10);
        boolean isResumed = extraMillis > 0;
        long longest = isResumed ? Math.min(allowed, extraMillis) : allowed;
        long patience = remove == Remove.FAILED_FOR_A_DEAD_SERVICE
                ? 0
                : Math.min(BY_ITSELF.toMillis(), timeLeft.toMillis() / 2);
        boolean mayBeSaving = !isResumed && (remove == Remove.REPEATABLE || remove == Remove.FINAL);
        List<Long> running = MarkedProcesses.carrying(marks);
        hasFoundAny |= !running.isEmpty();
        for (long waited = 0; !running.isEmpty() && waited < longest; waited = (Boottime.nanos() - start) / 1_000_000) {
            stillListening = waited < patience ? wasListening : ProcessTable.listening(wasListening);
            wrappers.observe(children(Set.copyOf(running)));
            // all wait together, because a server may need its tunnel or proxy to save
            boolean waitsForHandler = mayBeSaving && running.stream().anyMatch(this::mayHaveBeenAsked);
            for (long pid : overlooked(running)) {
                dueMillis.putIfAbsent(pid, waited + patience);
                if (!isResumed && waited < dueMillis.get(pid)) {
                    continue;
                }
                if (waited >= longest / 2 || !(waitsForHandler || isFinishing(pid, running))) {
                    terminate(pid);
                    wasLate |= waitsForHandler;
                }
            }
            running.stream()
                    .filter(ProcessTable::holdsStopSignal)
                    .forEach(pid -> Signals.process(pid, Signals.Signal.CONT));
            Thread.sleep(Math.min(Math.clamp(waited / 10, 1, LONGEST_PAUSE_MILLIS), longest - waited));
            running = MarkedProcesses.carrying(marks);
        }
        if (running.isEmpty()) {
            return new Result(List.copyOf(signalled.values()), Signals.Signal.TERM, List.of(), List.of());
        }
        List<String> names = ServiceProcesses.names(running);
        extraMillis = longest / 2 - patience;
        if (remove == Remove.REPEATABLE && !isResumed && wasLate && extraMillis > 0) {
            return new Result(List.of(), Signals.Signal.TERM, List.of(), names);
        }
        var left = MarkedProcesses.killEach(List.of(marks), BY_FORCE).left();
        return new Result(names, Signals.Signal.KILL, ServiceProcesses.names(left), List.of());
    }

    /** A frozen process that holds no signal has not been asked. */
    private boolean mayHaveBeenAsked(long pid) {
        return hadHandler.contains(pid) && (!ProcessStat.isStopped(pid) || ProcessTable.holdsStopSignal(pid));
    }

    /** The kit has sent this process a signal that asks it to stop. */
    void askedByTheKit(long pid) {
        asked.add(pid);
    }

    /** Whether any process has outlasted the remove. */
    boolean hasFoundAny() {
        return hasFoundAny;
    }

    /** Whether a process has got SIGTERM only after half of the time. */
    boolean wasLate() {
        return wasLate;
    }

    /** The processes that still need SIGTERM. Windows has no such signal, and would kill them. */
    private List<Long> overlooked(List<Long> running) {
        Set<Long> all = new HashSet<>(running);
        List<Long> overlooked = new ArrayList<>();
        for (long pid : Platform.isWindows() ? List.<Long>of() : running) {
            boolean isNewChild =
                    !before.contains(pid) && parent(pid, all).isPresent(); // it may be saving for its parent
            if (!signalled.containsKey(pid) && !isNewChild && !isShuttingDown(pid, all) && !isLogin(pid, all)) {
                overlooked.add(pid);
            }
        }
        // The logger in "server | logger" ends with its input. If it ended first, SIGPIPE would kill the server while
        // it saves.
        overlooked.removeAll(ProcessTable.pipeReaders(running));
        return overlooked;
    }

    /** A program that gives up its handler or closes its last port has received SIGTERM, and a second one may end it at once. Its children are left to it. */
    private boolean isShuttingDown(long pid, Set<Long> all) {
        return asked.contains(pid)
                || (hadHandler.contains(pid) && !ProcessTable.catchesSigterm(pid))
                || (wasListening.contains(pid) && !stillListening.contains(pid))
                || parent(pid, all)
                        .filter(parent -> isShuttingDown(parent, all))
                        .isPresent();
    }

    /** A process without a handler saves nothing at SIGTERM, so it loses nothing by getting it late. */
    private boolean isFinishing(long pid, List<Long> running) {
        Set<Long> all = Set.copyOf(running);
        return !hadHandler.contains(pid) && wrappers.isFinishing(pid, child -> isShuttingDown(child, all));
    }

    private static List<Wrappers.Child> children(Set<Long> all) {
        List<Wrappers.Child> children = new ArrayList<>();
        for (long pid : Platform.isWindows() ? Set.<Long>of() : all) {
            parent(pid, all)
                    .flatMap(parent ->
                            ProcessTable.read(pid).map(entry -> new Wrappers.Child(pid, parent, entry.command())))
                    .ifPresent(children::add);
        }
        return children;
    }

    /** Whether it is a login program whose command still runs. It ends by itself when that command does. */
    private static boolean isLogin(long pid, Set<Long> all) {
        return ServiceProcesses.isLogin(pid)
                && all.stream().anyMatch(other -> parent(other, all).equals(Optional.of(pid)));
    }

    private static Optional<Long> parent(long pid, Set<Long> all) {
        return ProcessHandle.of(pid)
                .flatMap(ProcessHandle::parent)
                .map(ProcessHandle::pid)
                .filter(all::contains);
    }

    /** A process that is stopped handles no signal until it continues. */
    private void terminate(long pid) {
        signalled.put(pid, ServiceProcesses.name(pid));
        Signals.process(pid, Signals.Signal.TERM);
        Signals.process(pid, Signals.Signal.CONT);
    }
}
