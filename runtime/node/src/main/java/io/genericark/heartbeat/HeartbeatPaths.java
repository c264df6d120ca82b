package io.genericark.heartbeat;

import io.genericark.heartbeat.Datagram.Ack;
import io.genericark.heartbeat.Datagram.Heartbeat;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.LastWill;
import io.genericark.heartbeat.Datagram.Nack;
import io.genericark.heartbeat.Datagram.Progress;
import io.genericark.keys.ClusterKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's end of all communication paths. {@link #send} never blocks and never throws because of the network; failures are counted, and
 * a broken path is retried. One receiving thread per path.
 */
public final class HeartbeatPaths implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatPaths.class);

    /** How this node identifies itself to its peers. */
    public record Self(String node, String clusterId, ClusterKeys keys) {}

    private final Incarnations incarnations = new Incarnations();
    private final DatagramCodec sendCodec;
    private final HeartbeatListener listener;
    private final List<OnePath> paths = new ArrayList<>();
    private final Map<String, RoundWindow> windows = new HashMap<>();
    private final HelloNews news = new HelloNews();

    private HeartbeatPaths(Self self, HeartbeatListener listener) {
        this.sendCodec = codec(self);
        this.listener = listener;
    }

    /**
     * Opens all paths and starts to receive. A path whose address does not exist yet is retried later; if no path can be opened, this
     * throws.
     *
     * @param boottimeNanos the clock of leases, CLOCK_BOOTTIME
     */
    public static HeartbeatPaths open(
            Self self, List<CommunicationPath> paths, LongSupplier boottimeNanos, HeartbeatListener listener)
            throws IOException {
        HeartbeatPaths all = new HeartbeatPaths(self, listener);
        RateLimitedLog rateLimitedLog = new RateLimitedLog(LOG, boottimeNanos);
        for (CommunicationPath path : paths) {
            all.paths.add(new OnePath(
                    all.paths.size(), path, all.codec(self), boottimeNanos, rateLimitedLog, all.receiver()));
        }
        all.bindAny(paths);
        all.paths.forEach(OnePath::start);
        return all;
    }

    private DatagramCodec codec(Self self) {
        return new DatagramCodec(self.keys(), self.clusterId(), self.node(), incarnations);
    }

    private void bindAny(List<CommunicationPath> configured) throws IOException {
        IOException none = new IOException("No communication path could be opened: "
                + configured.stream().map(path -> path.local().toString()).toList()
                + ". Check that the addresses of this node in ark.nodes are its own and that their ports are free.");
        int bound = 0;
        for (OnePath path : paths) {
            try {
                path.bind();
                bound++;
            } catch (IOException e) {
                none.addSuppressed(e);
                LOG.warn("A communication path could not be opened; retrying every second: {}", e.toString());
            }
        }
        if (bound == 0) {
            throw none;
        }
    }

    /** Replaces the peers of a path and their addresses. The statistics of the remaining peers continue. */
    public void peers(int path, Map<String, InetSocketAddress> addresses) {
        paths.get(path).peers(addresses);
    }

    /** Sets further addresses to which a path sends its hellos for these peers. */
    public void probe(int path, Map<String, InetSocketAddress> addresses) {
        paths.get(path).probe(addresses);
    }

    /** Sends one datagram to a peer over every path. */
    public synchronized void send(String peer, Datagram datagram) {
        if (datagram instanceof Heartbeat heartbeat) {
            incarnations.setOwn(heartbeat.incarnation());
        }
        ByteBuffer bytes = sendCodec.encode(peer, datagram instanceof Hello hello ? news.addedTo(hello) : datagram);
        for (OnePath path : paths) {
            path.send(peer, datagram, bytes.duplicate());
        }
    }

    /** The bytes that {@link #send} would send to each address of each peer, for another process to send later. */
    public synchronized Map<InetSocketAddress, ByteBuffer> seal(LastWill will) {
        Map<InetSocketAddress, ByteBuffer> sealed = new HashMap<>();
        for (OnePath path : paths) {
            path.peers().forEach((peer, address) -> sealed.put(address, sendCodec.encode(peer, will)));
        }
        return sealed;
    }

    /** What nodes tell each other with their hellos. */
    public PeerNews news() {
        return news;
    }

    private OnePath.Receiver receiver() {
        return new OnePath.Receiver() {
            @Override
            public void received(Datagram datagram, long nowNanos) {
                deliver(datagram, nowNanos);
            }

            @Override
            public boolean admits(
                    Datagram datagram, InetSocketAddress sender, InetSocketAddress expected, long nowNanos) {
                return listener.admits(datagram, sender, expected, nowNanos);
            }

            @Override
            public boolean answers(Hello stranger) {
                return listener.answers(stranger);
            }
        };
    }

    private void deliver(Datagram datagram, long nowNanos) {
        boolean wanted = switch (datagram) {
            case Datagram.History _, Datagram.Moved _ -> true;
            case Heartbeat heartbeat -> isFirstOverAnyPath(heartbeat);
            case Ack _, Nack _, LastWill _, Progress _ -> true;
            case Hello hello -> {
                news.hear(hello);
                yield true;
            }
        };
        if (wanted) {
            try {
                listener.heard(datagram, nowNanos);
            } catch (RuntimeException e) {
                LOG.error("The listener failed on {}; the path keeps receiving. This is a bug in ark.", datagram, e);
            }
        }
    }

    private boolean isFirstOverAnyPath(Heartbeat heartbeat) {
        synchronized (windows) {
            boolean first = windows.computeIfAbsent(heartbeat.from(), peer -> new RoundWindow())
                    .hearFirst(heartbeat);
            if (first) {
                incarnations.hear(heartbeat.from(), heartbeat.incarnation());
            }
            return first;
        }
    }

    /** What each path has done so far. */
    public List<PathStatistics> statistics() {
        return paths.stream().map(OnePath::statistics).toList();
    }

    /** Closes all sockets; nothing is delivered afterwards except what is being delivered now. */
    @Override
    public void close() {
        paths.forEach(OnePath::close);
    }
}
