package io.genericark.node.store;

import io.genericark.core.NodeId;
import java.time.Duration;
import java.util.UUID;

/**
 * How a node uses the shared object.
 *
 * @param store the store that the object must hold; the same on both nodes, such as the identity of their formation
 * @param self this node
 * @param lease while it has the vote, nobody else writes for so long after the sending of each of its writes
 * @param patience for how long a write without an answer is repeated before the caller hears of it
 * @param pause between two attempts
 * @param catchUpEvery while both nodes are well, the object follows their log at most so often
 */
public record StoreSettings(
        UUID store, NodeId self, Duration lease, Duration patience, Duration pause, Duration catchUpEvery) {

    /** Settings with the timeouts and intervals that suit a store in S3. */
    public static StoreSettings of(UUID store, NodeId self) {
        return new StoreSettings(
                store,
                self,
                Duration.ofSeconds(10),
                Duration.ofSeconds(3),
                Duration.ofMillis(100),
                Duration.ofMinutes(10));
    }
}
