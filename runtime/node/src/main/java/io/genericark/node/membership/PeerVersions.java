package io.genericark.node.membership;

import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.Feature;
import io.genericark.heartbeat.Datagram.Hello;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which version each peer runs, as its hellos say. Thread-safe. What was heard stays true until the peer is started again: an incarnation
 * never changes its version.
 */
public final class PeerVersions {

    private final Map<NodeId, Hello> newest = new ConcurrentHashMap<>();

    public void hear(Hello hello) {
        newest.merge(new NodeId(hello.from()), hello, (last, next) -> PeerHellos.isOlder(next, last) ? last : next);
    }

    /** The newest format level that the current incarnation of a node reads; empty when it was not heard. */
    OptionalInt formatLevel(ClusterNode node) {
        var heard = newest.get(node.id());
        return heard == null || heard.incarnation() != node.incarnation()
                ? OptionalInt.empty()
                : OptionalInt.of(heard.build().formatLevel());
    }

    /** The newest format level that a node read when it was last heard; empty when it was not heard. */
    OptionalInt lastFormatLevel(NodeId node) {
        var heard = newest.get(node);
        return heard == null
                ? OptionalInt.empty()
                : OptionalInt.of(heard.build().formatLevel());
    }

    /** Whether the last that was heard of a node came from a version that does not read this format level. */
    boolean isOutdated(NodeId node, int formatLevel) {
        var heard = newest.get(node);
        return heard != null && heard.build().formatLevel() < formatLevel;
    }

    /** The newest format level that all of these peers read. One that was not heard is taken to run the oldest version that can be a peer. */
    int commonFormatLevel(Collection<NodeId> peers) {
        return peers.stream()
                .mapToInt(peer -> lastFormatLevel(peer).orElse(Feature.OLDEST_RUNNING_LEVEL))
                .reduce(FormatLevels.NEWEST, Math::min);
    }

    /** A peer's version as text; empty when it is not known. */
    public String text(NodeId peer) {
        var heard = newest.get(peer);
        return heard == null ? "" : heard.build().version();
    }
}
