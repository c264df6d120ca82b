package io.genericark.node.network;

import io.genericark.config.HostPort;
import io.genericark.core.NodeId;
import io.genericark.core.state.NodeAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses between a peer's address in the cluster's state and a different one in this node's configuration. The state cannot be changed
 * without quorum, so nodes that have all moved could not find each other by it. Thread-safe.
 *
 * <p>The stored address wins whenever the peer sends from it. While a peer is silent, it gets hellos at both addresses, and the configured
 * one is used once the peer sends from there.
 */
final class FallbackAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(FallbackAddresses.class);
    /** An address counts as silent after this time, which is that of three hellos. */
    private static final long SILENT_NANOS = 3_000_000_000L;

    /**
     * Where to send.
     *
     * @param used for heartbeats, hellos and consensus
     * @param probed for hellos only: the other address of each silent peer
     */
    record Choice(SortedMap<NodeId, NodeAddress> used, SortedMap<NodeId, NodeAddress> probed) {}

    private final NodeId self;
    private final SortedMap<NodeId, NodeAddress> configured;
    private final Map<NodeId, Candidates> differing = new HashMap<>();

    FallbackAddresses(NodeId self, SortedMap<NodeId, NodeAddress> configured) {
        this.self = self;
        this.configured = configured;
    }

    /** A datagram under the name of a peer has arrived. */
    synchronized void heard(String peer, InetSocketAddress sender, long now) {
        differing.forEach((node, candidates) -> {
            if (node.value().equals(peer)) {
                candidates.heard(sender, now);
            }
        });
    }

    /** @param stored the members, at their addresses in the state */
    synchronized Choice choose(SortedMap<NodeId, NodeAddress> stored, long now) {
        differing.entrySet().removeIf(each -> !each.getValue().stored.address.equals(stored.get(each.getKey())));
        stored.forEach((node, address) -> {
            var other = configured.getOrDefault(node, address);
            if (!node.equals(self)
                    && !differing.containsKey(node)
                    && !ends(other).equals(ends(address))) {
                differing.put(node, new Candidates(address, other, now));
            }
        });
        var choice = new Choice(new TreeMap<>(stored), new TreeMap<>());
        differing.forEach((node, candidates) -> {
            if (candidates.update(now)) {
                LOG.info("{} is now reached at {}, where it sends from", node, candidates.used.address);
            }
            choice.used().put(node, candidates.used.address);
            if (!candidates.used.isHeard(now)) {
                choice.probed().put(node, candidates.unused().address);
            }
        });
        return choice;
    }

    private static Set<InetSocketAddress> ends(NodeAddress address) {
        return address.paths().stream()
                .map(path -> HostPort.parse(path).numeric())
                .collect(Collectors.toSet());
    }

    private static final class Candidate {
        private final NodeAddress address;
        private final Set<InetSocketAddress> ends;
        private long silentFrom;

        Candidate(NodeAddress address, long silentFrom) {
            this.address = address;
            this.ends = ends(address);
            this.silentFrom = silentFrom;
        }

        boolean isHeard(long now) {
            return now < silentFrom;
        }
    }

    private static final class Candidates {
        private final Candidate stored;
        private final Candidate configured;
        private Candidate used;

        /** Starts with the stored address, which gets time to answer before the configured one is used. */
        Candidates(NodeAddress storedAddress, NodeAddress configuredAddress, long now) {
            stored = new Candidate(storedAddress, now + SILENT_NANOS);
            configured = new Candidate(configuredAddress, now);
            used = stored;
        }

        /**
         * Records that the peer was heard. A sender at neither address is behind address translation, and counts for the
         * address in use.
         */
        void heard(InetSocketAddress sender, long now) {
            var from = stored.ends.contains(sender) ? stored : configured.ends.contains(sender) ? configured : used;
            from.silentFrom = now + SILENT_NANOS;
        }

        /** Returns whether another address is used now. */
        boolean update(long now) {
            var before = used;
            if (stored.isHeard(now)) {
                used = stored;
            } else if (configured.isHeard(now)) {
                used = configured;
            }
            return !used.equals(before);
        }

        Candidate unused() {
            return used.equals(stored) ? configured : stored;
        }
    }
}
