package io.genericark.kithost.child;

import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessTable;
import io.genericark.process.Signals;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The processes of a resource that still run after a successful {@code remove}. They may be writing their data, so they get the rest of the
 * time undisturbed: SIGTERM comes only just before SIGKILL.
 *
 * @param ended processes that had to be ended, for display
 * @param signal the last one that they got
 * @param left processes that could not be killed
 */
public record RemainingProcesses(List<String> ended, Signals.Signal signal, List<String> left) {

    /** For each of the two signals, but no more than a tenth of the time. */
    private static final Duration AFTER_A_SIGNAL = Duration.ofSeconds(1);

    private static final Duration BY_FORCE = Duration.ofSeconds(2);
    private static final long LONGEST_PAUSE_MILLIS = 200;

    /** Copies. */
    public RemainingProcesses {
        ended = List.copyOf(ended);
        left = List.copyOf(left);
    }

    /** A remove that left nothing. */
    public static final RemainingProcesses NONE = new RemainingProcesses(List.of(), Signals.Signal.TERM, List.of());

    /**
     * Stops the remaining processes of a resource on this node.
     *
     * @param timeLeft the time that the action has left
     * @throws InterruptedException when the action was stopped
     */
    public static RemainingProcesses end(ProcessMarker node, String tag, Duration timeLeft)
            throws InterruptedException {
        Set<ProcessMarker> marks = Set.of(node, new ProcessMarker("ARK_TAG", tag));
        Duration afterSignal = Collections.min(List.of(AFTER_A_SIGNAL, timeLeft.dividedBy(10)));
        List<Long> running = await(marks, timeLeft.minus(afterSignal.multipliedBy(2)));
        if (running.isEmpty()) {
            return NONE;
        }
        List<String> names = names(running);
        running.forEach(pid -> Signals.process(pid, Signals.Signal.TERM));
        if (await(marks, afterSignal).isEmpty()) {
            return new RemainingProcesses(names, Signals.Signal.TERM, List.of());
        }
        MarkedProcesses.Killed killed = MarkedProcesses.killAll(marks, BY_FORCE);
        return new RemainingProcesses(names, Signals.Signal.KILL, names(killed.left()));
    }

    /** Waits until all have ended or the time is over, and returns those that still run. A pause is a tenth of the wait so far. */
    private static List<Long> await(Set<ProcessMarker> marks, Duration longest) throws InterruptedException {
        long start = Boottime.nanos();
        List<Long> running = MarkedProcesses.carrying(marks);
        for (long waited = 0;
                !running.isEmpty() && waited < longest.toMillis();
                waited = (Boottime.nanos() - start) / 1_000_000) {
            Thread.sleep(Math.min(Math.clamp(waited / 10, 1, LONGEST_PAUSE_MILLIS), longest.toMillis() - waited));
            running = MarkedProcesses.carrying(marks);
        }
        return running;
    }

    private static List<String> names(List<Long> pids) {
        return pids.stream()
                .map(pid -> ProcessTable.read(pid).map(ProcessTable.Entry::name).orElse("process") + " (" + pid + ")")
                .collect(Collectors.toList());
    }
}
