package io.genericark.kithost.supervision;

import io.genericark.kithost.supervision.SignalOrder.Member;
import io.genericark.process.Boottime;
import io.genericark.process.ProcessStat;
import io.genericark.process.ProcessTable;
import io.genericark.process.ProcessWork;
import io.genericark.process.Signals;
import io.genericark.process.Signals.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives the stop signal to a server whose wrapper handles it and does not pass it on, as {@code npm start} and a script with a trap do. A second
 * signal makes many servers drop their work, and the kernel keeps no record of a first one. So a server below a shell is suspended while its
 * wrapper gets the signal: one that is passed on then stays pending, where it can be seen. Blocks for a moment.
 *
 * <pre>
 * a signal is pending                                  the wrapper has passed it on
 * the shell has exited                                 the server gets the signal
 * the shell has the signal, and only goes on waiting   the same: a shell runs its trap only after the command in the foreground
 * the shell runs a program, or has not had the signal  the server is left to its wrapper
 * </pre>
 */
final class WrappedServers {
    private static final long IDLE_MILLIS = 500;
    private static final long LONGEST_MILLIS = 3_000;
    private static final long PAUSE_MILLIS = 10;

    private final List<Member> running;
    private final SignalOrder order;
    private final Signal signal;

    WrappedServers(List<Member> running, SignalOrder order, Signal signal) {
        this.running = running;
        this.order = order;
        this.signal = signal;
    }

    /** Sends the signal to these processes, and to each server below them that they do not reach. */
    void signal(List<Long> due) throws InterruptedException {
        List<Member> wrappers = running.stream()
                .filter(member -> due.contains(member.pid()) && member.handlesSigterm())
                .toList();
        List<Member> servers = signal == Signal.KILL
                ? List.of()
                : wrappers.stream()
                        .flatMap(this::serversBelow)
                        .filter(server -> !order.hasHadSignal(server.pid()))
                        .toList();
        if (servers.isEmpty() || !maySuspend()) {
            due.forEach(pid -> Signals.process(pid, signal));
            return;
        }
        List<Long> missed = new ArrayList<>();
        try {
            servers.forEach(server -> Signals.process(server.pid(), Signal.STOP));
            await(servers, () -> servers.stream().allMatch(server -> ProcessStat.isStopped(server.pid())));
            List<Member> suspended = servers.stream()
                    .filter(server -> ProcessStat.isStopped(server.pid()))
                    .toList();
            due.forEach(pid -> Signals.process(pid, signal));
            await(wrappers, () -> suspended.stream().allMatch(server -> isReached(server) || isMissed(server, due)));
            for (Member server : suspended) {
                if (isMissed(server, due) && !isReached(server)) { // in this order: the shell may be just passing it on
                    missed.add(server.pid());
                } else if (isReached(server)) {
                    order.skip(server.pid());
                }
            }
        } finally {
            servers.forEach(server -> Signals.process(server.pid(), Signal.CONT));
        }
        missed.forEach(order::skip);
        if (!missed.isEmpty()) {
            signal(missed);
        }
    }

    /** The nearest processes that handle SIGTERM, if they are the children of a shell. */
    private Stream<Member> serversBelow(Member parent) {
        return running.stream()
                .filter(member -> member.parent() == parent.pid() && !member.readsPipe() && !member.isLogin())
                .flatMap(child -> child.handlesSigterm()
                        ? Stream.of(child).filter(_ -> ServiceProcesses.isShell(parent.pid()))
                        : serversBelow(child));
    }

    /** The kernel sends SIGHUP to a suspended process whose group loses its last parent in the session; see _exit(2). */
    private boolean maySuspend() {
        return running.stream()
                .flatMap(member -> ProcessStat.read(member.pid()).stream())
                .allMatch(stat -> stat.group() == stat.session());
    }

    private static boolean isReached(Member server) {
        return ProcessTable.holdsStopSignal(server.pid())
                || ProcessTable.read(server.pid()).isEmpty();
    }

    private boolean isMissed(Member server, List<Long> due) {
        long shell = server.parent();
        return ProcessTable.read(shell).isEmpty()
                ? due.stream().allMatch(pid -> ProcessTable.read(pid).isEmpty() || isOnlyWaiting(pid))
                : due.contains(shell) && isOnlyWaiting(shell);
    }

    /** Whether it has taken its signal and sleeps again, without having started a program. */
    private boolean isOnlyWaiting(long pid) {
        if (ProcessTable.holdsStopSignal(pid)
                || ProcessStat.read(pid).filter(stat -> stat.state() == 'S').isEmpty()) {
            return false;
        }
        Set<Long> known = running.stream().map(Member::pid).collect(Collectors.toSet());
        return ProcessHandle.of(pid).stream()
                        .flatMap(ProcessHandle::children)
                        .allMatch(child -> known.contains(child.pid()))
                && ProcessStat.read(pid).filter(stat -> stat.state() == 'S').isPresent();
    }

    /** Waits longer while these processes or their descendants are at work, as on a starved machine. */
    private static void await(List<Member> actors, BooleanSupplier condition) throws InterruptedException {
        var handles = actors.stream()
                .flatMap(actor -> ProcessHandle.of(actor.pid()).stream())
                .toList();
        long since = Boottime.nanos();
        long lastAtWork = since;
        while (!condition.getAsBoolean()
                && ProcessStop.millisSince(lastAtWork) < IDLE_MILLIS
                && ProcessStop.millisSince(since) < LONGEST_MILLIS) {
            if (ProcessWork.of(ServiceProcesses.withDescendants(handles)).state() == ProcessWork.State.RUNNABLE) {
                lastAtWork = Boottime.nanos();
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }
}
