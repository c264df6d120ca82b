package io.genericark.node.membership;

import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeAddress;
import java.io.IOException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the state after each change of nodes or addresses. A node that is restarted knows its log only when there is a leader: without this,
 * nodes whose files list none of the others would not find them after all had stopped. For one thread.
 */
final class SavedAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(SavedAddresses.class);

    private final Executor worker;
    private final AtomicBoolean saving = new AtomicBoolean();
    private volatile SortedMap<NodeId, NodeAddress> saved = Collections.emptySortedMap();

    /** Saves what this node has applied; blocks. */
    interface Snapshot {
        void take() throws IOException;
    }

    /** @param worker for work that blocks */
    SavedAddresses(Executor worker) {
        this.worker = worker;
    }

    /** Saves the state if it is time for it. Does not block. */
    void pass(Snapshot snapshot, ClusterState state) {
        var change = state.reconfiguration();
        if (change.nodes() == null && !change.addresses().equals(saved) && saving.compareAndSet(false, true)) {
            worker.execute(() -> save(snapshot, change.addresses()));
        }
    }

    private void save(Snapshot snapshot, SortedMap<NodeId, NodeAddress> addresses) {
        try {
            snapshot.take();
            saved = addresses;
        } catch (IOException e) {
            LOG.warn("The addresses of the nodes were not saved yet, retrying: {}", e.toString());
        } finally {
            saving.set(false);
        }
    }
}
