package io.genericark.node.membership;

import io.genericark.core.Diagnostic;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.state.Lineage;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.Envelope;
import io.genericark.node.divergence.DivergenceMonitor;
import io.genericark.node.divergence.KnownHistory;
import io.genericark.node.store.StoreUser;
import io.genericark.store.StoreAnswer;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Turns the answers of one store into events for the node's loop, and tells its session what this node knows. Thread-safe.
 *
 * @param name of the object
 * @param id of the store in the cluster's state
 */
record LoopAsStoreUser(
        UUID name, Supplier<String> id, Consumer<NodeEvent> post, KnownHistory history, DivergenceMonitor peers)
        implements StoreUser {

    static NodeEvent event(String id, StoreAnswer answer) {
        return switch (answer) {
            case StoreAnswer.Seen seen -> new NodeEvent.StoreRead(id, seen.vote(), seen.writes(), seen.askedAt());
            case StoreAnswer.Written written ->
                new NodeEvent.StoreWritten(id, written.vote(), written.writes(), written.sentAt());
            case StoreAnswer.Overtaken _ -> new NodeEvent.StoreWriteRefused();
            case StoreAnswer.Unknown _ -> new NodeEvent.StoreWriteUnknown();
            case StoreAnswer.Unavailable unavailable -> new NodeEvent.StoreUnreachable(unavailable.problem());
        };
    }

    /**
     * The node event for the answer to a write. A failure says only that the write failed: only a read shows that the store
     * is unreachable.
     */
    static NodeEvent eventOfWrite(String id, StoreAnswer answer) {
        return answer instanceof StoreAnswer.Unavailable(Diagnostic problem)
                ? new NodeEvent.StoreWriteFailed(id, problem)
                : event(id, answer);
    }

    void answered(StoreAnswer answer) {
        post.accept(event(id.get(), answer));
    }

    @Override
    public void renewed(StoreAnswer.Written written) {
        answered(written);
    }

    @Override
    public void writeFailed(Diagnostic problem) {
        post.accept(new NodeEvent.StoreWriteFailed(id.get(), problem));
    }

    @Override
    public void seen(long writes, ClusterKey key) {
        history.seen(new KnownHistory.StoreVersion(name, writes, Envelope.keyNumber(key)));
    }

    @Override
    public long seenWrites() {
        return history.seenOf(name).map(KnownHistory.StoreVersion::writes).orElse(0L);
    }

    @Override
    public long writesSeenByPeer() {
        return peers.writesSeenByPeers(name);
    }

    @Override
    public Lineage lineage() {
        return history.lineage();
    }
}
