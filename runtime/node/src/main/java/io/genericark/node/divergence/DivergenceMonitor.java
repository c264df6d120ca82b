package io.genericark.node.divergence;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.state.Lineage.Relation;
import io.genericark.heartbeat.Datagram;
import io.genericark.heartbeat.Datagram.Hello;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the history of each peer with this node's, and tells the core, consensus and the operator of those that have diverged.
 * Thread-safe; never blocks.
 *
 * <p>A peer stays diverged while it is silent, and until it has discarded its log or a new incarnation shows an agreeing history.
 */
public final class DivergenceMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(DivergenceMonitor.class);
    /**
     * After a peer's later incarnation has been silent for this long, an earlier one is accepted again: the later one may
     * have been a clone.
     */
    private static final long SILENT_NANOS = 3_000_000_000L;

    private record Peer(HistorySummary summary, Relation relation, long heardNanos) {}

    private final NodeId self;
    private final KnownHistory own;
    private final Consumer<NodeEvent> post;
    private final Map<NodeId, Peer> peers = new TreeMap<>();
    private volatile BooleanSupplier acts = () -> false;

    public DivergenceMonitor(NodeId self, KnownHistory own, Consumer<NodeEvent> post) {
        this.self = self;
        this.own = own;
        this.post = post;
    }

    /** Sets the function that says whether the node holds a lease. */
    public void watch(BooleanSupplier holdsLease) {
        acts = holdsLease;
    }

    /** What to send before this hello. A history begins at a format level at which every peer reads the datagram. */
    public Optional<Datagram> summaryBefore(Hello hello) {
        var known = own.current();
        if (known.lineage().length() == 0) {
            return Optional.empty();
        }
        var summary = new HistorySummary(
                hello.incarnation(),
                hello.number(),
                known.formation(),
                acts.getAsBoolean(),
                known.store().store(),
                known.store().writes(),
                known.lineage());
        return Optional.of(new Datagram.History(hello.from(), summary.bytes()));
    }

    /** Takes summaries and hellos, and ignores other datagrams. */
    public synchronized void hear(Datagram datagram, long now) {
        if (datagram instanceof Datagram.History history) {
            try {
                hear(new NodeId(history.from()), HistorySummary.read(history.summary()), now);
            } catch (IOException e) {
                LOG.warn("{} sent a summary of its history that ends too early; this is a bug", history.from(), e);
            }
        } else if (datagram instanceof Hello hello) {
            var peer = new NodeId(hello.from());
            var last = peers.get(peer);
            if (last != null
                    && hello.incarnation() >= last.summary().incarnation()
                    && !hello.formation().equals(last.summary().formation())) {
                forget(peer);
            }
        }
    }

    private void hear(NodeId peer, HistorySummary summary, long now) {
        var last = peers.get(peer);
        if (last != null && summary.isOlderThan(last.summary()) && now - last.heardNanos() <= SILENT_NANOS) {
            return;
        }
        var known = own.current();
        if (!known.formation().equals(summary.formation()) || known.lineage().length() == 0) {
            forget(peer);
            return;
        }
        var relation = known.lineage().relationTo(summary.lineage());
        var wasDiverged = last != null && last.relation().isDiverged();
        if (last != null && wasDiverged && !relation.isDiverged()) {
            if (relation == Relation.AGREES
                    && summary.incarnation() != last.summary().incarnation()) {
                forget(peer);
            } else {
                relation = last.relation(); // the two histories no longer overlap where they differ
            }
        }
        var next = new Peer(summary, relation, now);
        peers.put(peer, next);
        if (relation.isDiverged()) {
            if (!wasDiverged) {
                LOG.error("{}", problem(peer, next).sentence());
            }
            post.accept(
                    new NodeEvent.HistoryDiverges(peer, summary.acts(), relation == Relation.DIVERGED_OTHER_PREFERRED));
        }
    }

    private void forget(NodeId peer) {
        var last = peers.remove(peer);
        if (last != null && last.relation().isDiverged()) {
            LOG.info("{} no longer has another history than this node", peer);
            post.accept(new NodeEvent.HistoryAgrees(peer));
        }
    }

    /** Forgets the nodes that are not among these. */
    public synchronized void retain(Set<NodeId> members) {
        List.copyOf(peers.keySet()).stream()
                .filter(peer -> !members.contains(peer))
                .forEach(this::forget);
    }

    public synchronized boolean isDiverged(NodeId peer) {
        var known = peers.get(peer);
        return known != null && known.relation().isDiverged();
    }

    /** The newest version of this store's object that a peer of the same history has seen. */
    public synchronized long writesSeenByPeers(UUID store) {
        return peers.values().stream()
                .filter(peer -> peer.relation() == Relation.AGREES
                        && peer.summary().store().equals(store))
                .mapToLong(peer -> peer.summary().storeWrites())
                .max()
                .orElse(0);
    }

    public synchronized List<Diagnostic> problems() {
        return peers.entrySet().stream()
                .filter(each -> each.getValue().relation().isDiverged())
                .map(each -> problem(each.getKey(), each.getValue()))
                .toList();
    }

    private Diagnostic problem(NodeId name, Peer peer) {
        var what = Message.of(MessageId.HISTORIES_DIVERGED, self, name);
        var why = Message.of(
                "they have committed different changes, because the store or state directories were restored from an older copy");
        var isHolding = acts.getAsBoolean();
        if (!isHolding && !peer.summary().acts()) {
            return Diagnostic.error(
                    what,
                    Message.of("{}; {}", why, Message.of("neither history has quorum")),
                    Message.of(
                            "start the other nodes, or repair the store: the history that gets a majority continues"));
        }
        var out = isHolding ? name : self;
        var active = isHolding ? self : name;
        return Diagnostic.error(
                what,
                Message.of("{}; {}", why, Message.of("{} continues, and {} stays out", active, out)),
                Message.of(
                        "on {}: ark cluster export --stale >FILE, stop ark, rename the directory log in its state-dir, start ark."
                                + " Then ark cluster apply FILE --plan shows how its definition differed",
                        out));
    }
}
