package io.genericark.kithost.supervision;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which processes of a service get its stop signal, and when. Each gets it once at most. Pure, apart from remembering what it has
 * decided. Thread-safe.
 *
 * <p>The signal goes to the main processes. A process that handles SIGTERM is expected to stop its own children; the children of any other,
 * such as a wrapper script, get the signal with it. A program that reads a pipe from the service ends with its input. If it ended first,
 * SIGPIPE would kill the service while it saves.
 *
 * <p>What outlives its parent or its input may have been asked to stop already, and a second signal makes many servers drop their work. So it
 * gets the signal only {@linkplain Phase#LATE late}, unless it has no handler that the parent could have used.
 */
final class SignalOrder {

    /**
     * One process of the service.
     *
     * @param isLogin whether it is {@code su} or the like, which would kill its command soon after a signal, and ends with it anyway
     * @param readsPipe whether a process of the service writes to its standard input, other than its own descendants
     */
    record Member(long pid, long parent, boolean handlesSigterm, boolean isLogin, boolean readsPipe) {}

    /** How far the stop has come. */
    enum Phase {
        /** Nothing has asked the service to stop yet. */
        FIRST,
        EARLY,
        /** Half of the time is over. */
        LATE
    }

    private final Set<Long> signalled = new HashSet<>();

    /** Those that the end of their parent leaves without a reason to wait. */
    private final Set<Long> forgettable = new HashSet<>();

    /** The process has had the signal already. */
    synchronized void skip(long pid) {
        signalled.add(pid);
    }

    synchronized boolean hasHadSignal(long pid) {
        return signalled.contains(pid);
    }

    /** Returns the processes that get the signal now, parents first. */
    synchronized List<Long> next(List<Member> running, Phase phase) {
        if (phase == Phase.FIRST) {
            running.stream()
                    .filter(member -> !member.handlesSigterm() && !member.readsPipe())
                    .forEach(member -> forgettable.add(member.pid()));
        }
        var pids = running.stream().map(Member::pid).collect(Collectors.toSet());
        var round = new Round(running.stream().collect(Collectors.groupingBy(Member::parent)), phase);
        running.stream().filter(member -> !pids.contains(member.parent())).forEach(round::visit);
        signalled.addAll(round.due);
        return round.due;
    }

    /** Returns the processes that get the signal because the service hangs, so that no parent passes it on. */
    synchronized List<Long> rest(List<Member> running) {
        List<Long> due = running.stream()
                .filter(member -> !member.isLogin() && !member.readsPipe() && !signalled.contains(member.pid()))
                .map(Member::pid)
                .toList();
        signalled.addAll(due);
        return due;
    }

    private final class Round {
        private final Map<Long, List<Member>> children;
        private final Phase phase;
        private final List<Long> due = new ArrayList<>();

        Round(Map<Long, List<Member>> children, Phase phase) {
            this.children = children;
            this.phase = phase;
        }

        void visit(Member member) {
            var below = children.getOrDefault(member.pid(), List.of());
            if (member.isLogin() && !below.isEmpty()) {
                below.forEach(this::visit);
            } else if (isDue(member)) {
                due.add(member.pid());
                if (!member.handlesSigterm()) {
                    below.forEach(this::visit);
                }
            }
        }

        private boolean isDue(Member member) {
            return !signalled.contains(member.pid())
                    && !member.readsPipe()
                    && (phase != Phase.EARLY || forgettable.contains(member.pid()));
        }
    }
}
