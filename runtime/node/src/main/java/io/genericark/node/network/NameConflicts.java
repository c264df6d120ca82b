package io.genericark.node.network;

import io.genericark.config.HostPort;
import io.genericark.core.Diagnostic;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Keeps out an empty machine that uses the name of a peer, such as a clone of an image. Its hello would say that the peer has lost its
 * disk, and the leader would remove the peer from the voters. Thread-safe.
 *
 * <p>An empty node counts as the peer only if it is at the peer's address: it sends from there, or it gets the hellos that are sent
 * there. Behind address translation only the second holds.
 */
final class NameConflicts {
    /** A peer behind address translation is admitted sooner, after one exchange of hellos. */
    private static final long REPORTED_AFTER_NANOS = 3_000_000_000L;

    private static final long FORGOTTEN_AFTER_NANOS = 5_000_000_000L;

    private record Conflict(
            UUID nonce, InetSocketAddress sender, InetSocketAddress expected, long firstNanos, long lastNanos) {
        Conflict seenAgain(long now) {
            return new Conflict(nonce, sender, expected, firstNanos, now);
        }
    }

    private final BooleanSupplier hasLog;
    private final Map<String, Conflict> byName = new TreeMap<>();

    /** @param hasLog whether this node has a log; empty nodes admit each other, because one of them has to answer first */
    NameConflicts(BooleanSupplier hasLog) {
        this.hasLog = hasLog;
    }

    /** Whether this hello is the peer's own. */
    synchronized boolean admits(Hello hello, InetSocketAddress sender, InetSocketAddress expected, long now) {
        forgetSilent(now);
        var known = byName.get(hello.from());
        if (hello.standing() == Standing.EMPTY
                && !sender.equals(expected)
                && hello.missesReceiver()
                && hasLog.getAsBoolean()) {
            byName.put(
                    hello.from(),
                    known == null ? new Conflict(hello.nonce(), sender, expected, now, now) : known.seenAgain(now));
            return false;
        }
        if (known != null && known.nonce().equals(hello.nonce())) {
            byName.remove(hello.from());
        }
        return true;
    }

    synchronized List<Diagnostic> problems(long now) {
        forgetSilent(now);
        return byName.entrySet().stream()
                .filter(each -> each.getValue().lastNanos() - each.getValue().firstNanos() >= REPORTED_AFTER_NANOS)
                .map(each -> problem(each.getKey(), each.getValue()))
                .toList();
    }

    private void forgetSilent(long now) {
        byName.values().removeIf(conflict -> now - conflict.lastNanos() > FORGOTTEN_AFTER_NANOS);
    }

    private static Diagnostic problem(String name, Conflict conflict) {
        var sender = HostPort.of(conflict.sender());
        return Diagnostic.warning(
                "a machine at " + sender + " uses the name " + name,
                "its state directory is empty, and the cluster reaches " + name + " at "
                        + HostPort.of(conflict.expected()) + ", so that machine is ignored",
                "stop ark on that machine, or give it another name. If it replaces " + name + ": ark node set " + name
                        + " address=" + sender);
    }
}
