package io.genericark.consensus;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks Ratis for a snapshot when the log has grown, or the state has shrunk, by many bytes. Ratis itself only counts entries, and a
 * {@link PassiveVoter} is written with the newest snapshot and all entries after it. For the thread that applies the log; never blocks.
 */
final class SnapshotTrigger {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTrigger.class);
    private static final long LEAST_BYTES = 1024 * 1024;
    private static final long BYTES_PER_ENTRY = 512;
    private static final long TIMEOUT_MILLIS = 30_000;

    private final BaseStateMachine machine;
    private final long everyBytes;
    private final AtomicBoolean asking = new AtomicBoolean();
    private long logged;
    private long sizeInSnapshot;

    /** @param snapshotEvery the entries after which Ratis takes a snapshot. The bytes are what that many usually have. */
    SnapshotTrigger(BaseStateMachine machine, int snapshotEvery) {
        everyBytes = Math.max(LEAST_BYTES, snapshotEvery * BYTES_PER_ENTRY);
        this.machine = machine;
    }

    void snapshotHas(long size) {
        logged = 0;
        sizeInSnapshot = size;
    }

    /** @param size of the state after the entry */
    void applied(int entryBytes, long size) {
        logged += entryBytes;
        if (logged + Math.max(0, sizeInSnapshot - size) > everyBytes && asking.compareAndSet(false, true)) {
            Thread.ofVirtual().name("ark-consensus-snapshot").start(this::ask);
        }
    }

    private void ask() {
        try {
            var server = machine.getServer().join();
            var reply = server.snapshotManagement(SnapshotManagementRequest.newCreate(
                    ClientId.randomId(),
                    server.getId(),
                    machine.getGroupId(),
                    CallId.getAndIncrement(),
                    TIMEOUT_MILLIS,
                    1));
            if (!reply.isSuccess()) {
                throw new IOException(reply.getException());
            }
        } catch (IOException e) {
            LOG.debug("No snapshot was taken; asking again after the next entry", e);
        } finally {
            asking.set(false);
        }
    }
}
