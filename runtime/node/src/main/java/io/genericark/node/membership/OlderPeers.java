package io.genericark.node.membership;

import io.genericark.build.Version;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.heartbeat.Datagram;
import java.util.List;
import java.util.TreeMap;

/**
 * Finds peers that run a version without hellos: their heartbeats arrive, but never a hello. Their consensus has no TLS, so they
 * cannot share a log with this node. Thread-safe.
 */
public final class OlderPeers {
    /**
     * The longest silence between two hellos. A node sends one every second, but may be silent while it opens its log on a
     * busy machine.
     */
    private static final long GREETS_WITHIN_NANOS = 30_000_000_000L;

    private static final long PRESENT_NANOS = 3_000_000_000L;

    /** When the peer's last hello arrived, or its first heartbeat, and its last datagram. */
    private record Heard(long greeted, long last) {}

    private final TreeMap<String, Heard> peers = new TreeMap<>();

    public synchronized void hear(Datagram datagram, long now) {
        var before = peers.get(datagram.from());
        if (before == null || now - before.last() > PRESENT_NANOS || datagram instanceof Datagram.Hello) {
            peers.put(datagram.from(), new Heard(now, now));
        } else {
            peers.put(datagram.from(), new Heard(before.greeted(), now));
        }
    }

    synchronized List<Diagnostic> find(long now) {
        var older = peers.entrySet().stream()
                .filter(peer -> now - peer.getValue().last() <= PRESENT_NANOS)
                .filter(peer -> peer.getValue().last() - peer.getValue().greeted() > GREETS_WITHIN_NANOS)
                .map(java.util.Map.Entry::getKey)
                .toList();
        return older.isEmpty()
                ? List.of()
                : List.of(Diagnostic.error(
                        Message.of(
                                older.size() == 1 ? MessageId.OLDER_PEER : MessageId.OLDER_PEERS,
                                String.join(", ", older)),
                        Message.of("it cannot share the cluster's log with this node, which runs {}", Version.TEXT),
                        Message.of("stop ark on all nodes, install the same version everywhere, then start them all")));
    }
}
