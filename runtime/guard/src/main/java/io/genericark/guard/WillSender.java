package io.genericark.guard;

import io.genericark.release.CallsInFlight;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Sends the {@link LastWill} of a node as soon as no call of its kits can take effect any more. For the guard's loop, after the node has died
 * and everything is released. A datagram that is lost costs only time: then the other nodes wait for the lease.
 */
final class WillSender {
    private final Consumer<String> log;
    private OptionalLong dueNanos = OptionalLong.empty();

    WillSender(Consumer<String> log) {
        this.log = log;
    }

    /** Sends the will once the last call in flight is over. Returns true when nothing is left to send; otherwise call it again later. */
    boolean sendWhenDue(LastWill will, long now) {
        if (will.datagrams().isEmpty()) {
            return true;
        }
        if (dueNanos.isEmpty()) {
            long atWorst = now + will.longestCallMillis() * 1_000_000;
            dueNanos = OptionalLong.of(
                    Math.min(atWorst, CallsInFlight.takeEnd(will.callsFile()).orElse(atWorst)));
        }
        if (now < dueNanos.getAsLong()) {
            return false;
        }
        will.datagrams().forEach(this::send);
        log.accept("told the other nodes that this node has ended and holds nothing");
        return true;
    }

    private void send(InetSocketAddress to, ByteBuffer datagram) {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.configureBlocking(false);
            channel.send(datagram.duplicate(), to);
        } catch (IOException | RuntimeException e) {
            log.accept("cannot tell " + to + " that this node has ended: " + e);
        }
    }
}
