package io.genericark.node.network;

import io.genericark.config.HostPort;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.heartbeat.Datagram;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Keeps out a second machine that uses the name of a peer, such as a clone. An empty one would say that the peer has lost its disk, and
 * one with a copy of the disk that the peer has restarted. Thread-safe.
 *
 * <p>A machine proves that it is at the peer's address by sending from there, or by hearing what is sent there. Behind address
 * translation only the second works. An empty node always needs that proof, any other while the peer is heard from elsewhere.
 */
final class NameConflicts {
    /**
     * How long a conflict lasts before it is reported. A peer behind address translation is admitted sooner, after one
     * exchange of hellos.
     */
    private static final long REPORTED_AFTER_NANOS = 3_000_000_000L;

    private static final long FORGOTTEN_AFTER_NANOS = 5_000_000_000L;

    /**
     * How long a proof of the sender lasts. It is shorter than the time until a conflict is reported, so that a peer that
     * restarts behind another translated address is not.
     */
    private static final long PROOF_LASTS_NANOS = 2_000_000_000L;

    /** @param nonce of an empty state directory; {@link Hello#NONE} for one that has a log */
    private record Conflict(
            UUID nonce, InetSocketAddress sender, InetSocketAddress expected, long firstNanos, long lastNanos) {
        Conflict seenAgain(long now) {
            return new Conflict(nonce, sender, expected, firstNanos, now);
        }
    }

    /** Where the last datagram came from that proved its sender. */
    private record Proof(InetSocketAddress sender, long atNanos) {}

    private final BooleanSupplier hasLog;
    private final Map<String, Conflict> byName = new TreeMap<>();
    /** For each configured address of a peer on a path, the last datagram that proved its sender. */
    private final Map<InetSocketAddress, Proof> proofs = new HashMap<>();

    /** @param hasLog whether this node has a log; empty nodes admit each other, because one of them has to answer first */
    NameConflicts(BooleanSupplier hasLog) {
        this.hasLog = hasLog;
    }

    /** Whether this datagram is the peer's own. A last will comes from the guard's socket, and names its incarnation. */
    synchronized boolean admits(Datagram datagram, InetSocketAddress sender, InetSocketAddress expected, long now) {
        forgetSilent(now);
        if (datagram instanceof Datagram.LastWill) {
            return true;
        }
        if (datagram instanceof Datagram.Moved && !sender.equals(expected)) {
            return refuse(datagram, Hello.NONE, sender, expected, now);
        }
        if (sender.equals(expected) || hearsThisNode(datagram)) {
            proofs.put(expected, new Proof(sender, now));
        } else if (datagram instanceof Hello hello && hello.standing() == Standing.EMPTY) {
            if (hasLog.getAsBoolean()) {
                return refuse(hello, hello.nonce(), sender, expected, now);
            }
        } else if (isHeardFromElsewhere(sender, expected, now)) {
            return refuse(datagram, Hello.NONE, sender, expected, now);
        }
        if (datagram instanceof Hello hello) {
            byName.computeIfPresent(hello.from(), (_, known) -> known.nonce().equals(hello.nonce()) ? null : known);
        }
        return true;
    }

    private static boolean hearsThisNode(Datagram datagram) {
        return datagram instanceof Datagram.Ack
                || datagram instanceof Datagram.Nack
                || (datagram instanceof Hello hello && !hello.missesReceiver())
                || (datagram instanceof Datagram.Heartbeat beat && beat.hearing() == Datagram.Hearing.HEARS_YOU);
    }

    private boolean isHeardFromElsewhere(InetSocketAddress sender, InetSocketAddress expected, long now) {
        var proof = proofs.get(expected);
        return proof != null && !proof.sender().equals(sender) && now - proof.atNanos() < PROOF_LASTS_NANOS;
    }

    private boolean refuse(
            Datagram datagram, UUID nonce, InetSocketAddress sender, InetSocketAddress expected, long now) {
        byName.merge(
                datagram.from(), new Conflict(nonce, sender, expected, now, now), (known, _) -> known.seenAgain(now));
        return false;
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
                Message.of(MessageId.NAME_CONFLICT, sender, name),
                Message.of(
                        conflict.nonce().equals(Hello.NONE)
                                ? "it may be a clone, and the cluster reaches {} at {}, so that machine is ignored"
                                : "its state directory is empty, and the cluster reaches {} at {}, so that machine is ignored",
                        name,
                        HostPort.of(conflict.expected())),
                Message.of(
                        "stop ark on that machine, or give it another name. If it replaces {}: ark node set {} address={}",
                        name,
                        name,
                        sender));
    }
}
