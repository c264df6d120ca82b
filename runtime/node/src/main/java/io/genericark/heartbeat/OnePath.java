package io.genericark.heartbeat;

import io.genericark.heartbeat.Datagram.Heartbeat;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.PathStatistics.PeerOnPath;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One path's socket and its receiving thread. Sending never blocks and never throws; a broken socket is reopened once a second.
 */
final class OnePath implements AutoCloseable {
    /** Receives the datagrams of a path, after MAC and replay check. */
    interface Receiver {
        void received(Datagram datagram, long nowNanos);

        /** Whether a datagram under the name of a peer counts. */
        boolean admits(Datagram datagram, InetSocketAddress sender, InetSocketAddress expected, long nowNanos);

        /** Whether a node that is not among the peers is heard and answered. */
        boolean answers(Hello stranger);
    }

    private final int number;
    private final CommunicationPath path;
    private final DatagramCodec codec;
    private final LongSupplier clockNanos;
    private final RateLimitedLog rateLimitedLog;
    private final Receiver receiver;
    private final Map<String, PeerMeter> meters = new ConcurrentHashMap<>();
    private volatile Map<String, InetSocketAddress> peers;
    /** Nodes that are not among the peers, at the address of their last hello. */
    private final Map<String, InetSocketAddress> strangers = new ConcurrentHashMap<>();

    /** Second addresses of peers, for hellos only. */
    private volatile Map<String, InetSocketAddress> probed = Map.of();

    private final Map<DropCause, Long> dropped = new ConcurrentHashMap<>();
    private final AtomicLong sendFailures = new AtomicLong();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;
    private volatile @Nullable PathSocket socket;

    OnePath(
            int number,
            CommunicationPath path,
            DatagramCodec codec,
            LongSupplier clockNanos,
            RateLimitedLog rateLimitedLog,
            Receiver receiver) {
        this.number = number;
        this.path = path;
        this.codec = codec;
        this.clockNanos = clockNanos;
        this.rateLimitedLog = rateLimitedLog;
        this.receiver = receiver;
        peers = path.peers();
        peers(path.peers());
        this.thread = Thread.ofPlatform().daemon().name("ark-path-" + number).unstarted(this::receiveUntilClosed);
    }

    /** Sends to these peers and receives from them, wherever their datagrams come from. */
    void peers(Map<String, InetSocketAddress> addresses) {
        addresses.keySet().forEach(peer -> meters.computeIfAbsent(peer, name -> new PeerMeter()));
        peers = Map.copyOf(addresses);
        strangers.keySet().removeAll(addresses.keySet());
        meters.keySet().removeIf(peer -> !addresses.containsKey(peer) && !strangers.containsKey(peer));
    }

    void probe(Map<String, InetSocketAddress> addresses) {
        probed = Map.copyOf(addresses);
    }

    Map<String, InetSocketAddress> peers() {
        return peers;
    }

    /** Binds the socket; on failure the receiving thread keeps trying. */
    void bind() throws IOException {
        PathSocket opened = PathSocket.bind(path.local());
        socket = opened;
        if (closed.getCount() == 0) {
            opened.close();
        }
    }

    void start() {
        thread.start();
    }

    void send(String peer, Datagram datagram, ByteBuffer bytes) {
        InetSocketAddress to = peers.getOrDefault(peer, strangers.get(peer));
        PeerMeter meter = meters.get(peer);
        if (to == null || meter == null) {
            return;
        }
        if (datagram instanceof Heartbeat heartbeat) {
            meter.sent(heartbeat, clockNanos.getAsLong());
        }
        InetSocketAddress second = probed.get(peer);
        if (datagram instanceof Hello && second != null && !second.equals(to)) {
            sendTo(second, peer, bytes.duplicate());
        }
        sendTo(to, peer, bytes);
    }

    private void sendTo(InetSocketAddress to, String peer, ByteBuffer bytes) {
        PathSocket open = socket;
        try {
            if (open == null) {
                failed(peer, "its socket could not be bound to " + path.local());
            } else if (open.channel().send(bytes, to) == 0) {
                failed(peer, "the socket's buffer is full");
            }
        } catch (IOException e) {
            failed(peer, e.toString());
        }
    }

    private void failed(String peer, String why) {
        sendFailures.incrementAndGet();
        rateLimitedLog.warn(
                "send " + number + " " + peer,
                () -> "Communication path " + number + " could not send to " + peer + ": " + why
                        + ". Heartbeats continue on the other paths; check this path's interface and route.");
    }

    private void receiveUntilClosed() {
        while (closed.getCount() > 0) {
            try {
                PathSocket open = socket;
                if (open == null) {
                    bind();
                } else {
                    receiveFrom(open);
                }
            } catch (IOException e) {
                broken(e);
            }
        }
    }

    private void broken(IOException e) {
        PathSocket broken = socket;
        socket = null;
        if (broken != null) {
            broken.close();
        }
        if (closed.getCount() > 0) {
            rateLimitedLog.warn(
                    "socket " + number,
                    () -> "Communication path " + number + " on " + path.local() + " does not receive: " + e
                            + ". It is reopened every second; check that the address is up.");
            waitASecond();
        }
    }

    private void waitASecond() {
        try {
            if (closed.await(1, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException ignored) {
            // Only close() ends this thread.
        }
    }

    private void receiveFrom(PathSocket open) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(DatagramCodec.MAX_BYTES + 1);
        while (closed.getCount() > 0) {
            open.awaitArrival();
            SocketAddress sender = open.channel().receive(buffer.clear());
            while (sender != null) {
                take(buffer.flip(), (InetSocketAddress) sender, clockNanos.getAsLong());
                sender = open.channel().receive(buffer.clear());
            }
        }
    }

    private void take(ByteBuffer buffer, InetSocketAddress sender, long nowNanos) {
        switch (codec.decode(buffer)) {
            case DecodeResult.Dropped(DropCause cause) -> drop(cause);
            case DecodeResult.Accepted(Datagram datagram, boolean sameKeys) -> {
                InetSocketAddress expected = peers.get(datagram.from());
                if (expected == null && datagram instanceof Hello hello) {
                    meet(hello, sender);
                }
                if (expected == null || receiver.admits(datagram, sender, expected, nowNanos)) {
                    accept(datagram, sameKeys, nowNanos);
                }
            }
        }
    }

    private void meet(Hello hello, InetSocketAddress sender) {
        if (receiver.answers(hello)) {
            strangers.put(hello.from(), sender);
            meters.computeIfAbsent(hello.from(), name -> new PeerMeter());
        }
    }

    private void accept(Datagram datagram, boolean sameKeys, long nowNanos) {
        PeerMeter meter = meters.get(datagram.from());
        if (meter == null) {
            drop(DropCause.UNKNOWN_SENDER);
        } else if (!meter.hear(datagram, sameKeys, nowNanos)) {
            drop(DropCause.REPLAYED);
        } else {
            receiver.received(datagram, nowNanos);
        }
    }

    private void drop(DropCause cause) {
        dropped.merge(cause, 1L, Long::sum);
        rateLimitedLog.warn(
                "drop " + number + " " + cause,
                () -> "Communication path " + number + " dropped a datagram: " + cause.why() + ".");
    }

    PathStatistics statistics() {
        Map<String, PeerOnPath> ofPeers = new HashMap<>();
        meters.forEach((name, meter) -> {
            if (peers.containsKey(name)) {
                ofPeers.put(name, meter.snapshot());
            }
        });
        return new PathStatistics(
                number, path.local(), socket != null, sendFailures.get(), Map.copyOf(dropped), Map.copyOf(ofPeers));
    }

    @Override
    public void close() {
        closed.countDown();
        PathSocket open = socket;
        if (open != null) {
            open.close();
        }
    }
}
