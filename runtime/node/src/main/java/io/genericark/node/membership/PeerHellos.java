package io.genericark.node.membership;

import io.genericark.core.NodeId;
import io.genericark.heartbeat.Datagram.Hello;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The newest hello of each peer. For one thread. */
final class PeerHellos {
    /** How long a hello is valid: some are lost, and a busy machine sends late. */
    static final long VALID_NANOS = 3_000_000_000L;

    private record Heard(Hello hello, long atNanos) {}

    private final Map<NodeId, Heard> newest = new HashMap<>();

    /** Records a peer's hello unless it is outdated. Returns whether it contains something new. */
    boolean hear(Hello hello, long now) {
        var from = new NodeId(hello.from());
        var last = newest.get(from);
        if (last != null && isOlder(hello, last.hello)) {
            return false;
        }
        newest.put(from, new Heard(hello, now));
        return last == null || now - last.atNanos > VALID_NANOS || !sameState(hello, last.hello);
    }

    /**
     * Whether a hello is superseded by another. A later incarnation that does not hear this node may be a clone, and gives
     * way to one that does.
     */
    static boolean isOlder(Hello hello, Hello than) {
        if (hello.incarnation() != than.incarnation() && than.missesReceiver() && !hello.missesReceiver()) {
            return false;
        }
        return hello.incarnation() < than.incarnation()
                || (hello.incarnation() == than.incarnation() && hello.number() <= than.number());
    }

    private static boolean sameState(Hello a, Hello b) {
        return a.nonce().equals(b.nonce())
                && a.formation().equals(b.formation())
                && a.standing() == b.standing()
                && a.welcome() == b.welcome()
                && a.welcomed().equals(b.welcomed())
                && a.build().equals(b.build());
    }

    /** The valid hellos, by peer. */
    SortedMap<NodeId, Hello> valid(long now) {
        var valid = new TreeMap<NodeId, Hello>();
        newest.forEach((peer, heard) -> {
            if (now - heard.atNanos <= VALID_NANOS) {
                valid.put(peer, heard.hello);
            }
        });
        return valid;
    }
}
