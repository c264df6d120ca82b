package io.genericark.api;

import java.util.OptionalLong;

/**
 * A kit that acts on the standbys of a database that its resource depends on, for example to answer a load balancer there. Only Java kits can do
 * this.
 */
public interface ReplicaWatcher {
    /**
     * This node's copy of the database, as the primary has last reported it.
     *
     * @param following whether it gets the primary's writes, and has caught up
     * @param lag how far its queries are behind the primary, in the unit of the database's kit; empty if that is unknown
     */
    record Replica(boolean following, OptionalLong lag) {
        /** A copy that does not follow. */
        public static final Replica STOPPED = new Replica(false, OptionalLong.empty());
    }

    /**
     * Called about once a second on each node that holds a lease and does not own the resource, while the resource is wanted and depends on one
     * with the policy {@code replication}. No call announces the end, so whatever this starts must end by itself when the calls stop, and must give
     * way to {@link RecoveryKit#restore}. Has the same threads, deadlines and errors as the actions of {@link RecoveryKit}.
     *
     * @param ctx the resource and the conditions of this call
     * @param replica the state of the copy
     * @throws KitException if the kit cannot do its work on this node; the node shows a warning
     */
    void watchReplica(KitContext ctx, Replica replica) throws KitException;
}
