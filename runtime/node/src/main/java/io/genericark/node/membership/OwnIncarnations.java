package io.genericark.node.membership;

import io.genericark.core.NodeId;
import io.genericark.durable.IdentityFile;
import io.genericark.durable.NodeIdentity;
import io.genericark.durable.ReadResult;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The incarnations that this state directory has taken. Thread-safe; {@link #next} blocks on the disk.
 *
 * <p>Each is durable before it is used. So if a peer knows one that this directory does not, a newer state of the directory or another
 * machine has taken it.
 */
public final class OwnIncarnations {
    private final IdentityFile file;
    private final String cluster;
    private final NodeId self;
    private final LongSupplier wallMillis;
    private final Set<Long> taken = ConcurrentHashMap.newKeySet();
    private volatile long before;
    private volatile long newest;

    public OwnIncarnations(IdentityFile file, String cluster, NodeId self, LongSupplier wallMillis) throws IOException {
        this.file = file;
        this.cluster = cluster;
        this.self = self;
        this.wallMillis = wallMillis;
        before = file.read() instanceof ReadResult.Present<NodeIdentity>(NodeIdentity last) ? last.incarnation() : 0;
        next(0);
    }

    /** Takes a new incarnation. */
    public synchronized long next(long atLeast) throws IOException {
        newest = file.beginIncarnation(self.value(), cluster, Math.max(atLeast, wallMillis.getAsLong()))
                .incarnation();
        taken.add(newest);
        return newest;
    }

    /**
     * Accepts an incarnation from a lost state of this directory, which is empty now: it no longer counts as a sign of a newer copy, and
     * this node takes a newer incarnation.
     */
    synchronized void writeOff(long known) throws IOException {
        if (known >= newest) {
            next(known + 1);
        }
        before = Math.max(before, known);
    }

    public long newest() {
        return newest;
    }

    /** Whether this directory may have taken this incarnation. */
    boolean covers(long incarnation) {
        return incarnation <= before || taken.contains(incarnation);
    }
}
