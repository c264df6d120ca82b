package io.genericark.admin;

import io.genericark.core.ClusterEvent;
import java.util.List;
import java.util.function.Consumer;

/** What the admin server needs of a node. Thread-safe; may block the caller's thread. */
public interface AdminService {
    /**
     * Answers a request that has a single reply.
     *
     * @param by the Unix user who sent it, for the record
     */
    AdminReply answer(AdminRequest request, String by);

    /** A user has requested this who may only read; nothing was done. */
    default void denied(AdminRequest request, String by) {}

    /**
     * Passes on the stored events first, then every event committed after this call, until the subscription is closed.
     */
    Subscription watch(long afterIndex, Consumer<List<ClusterEvent>> listener);

    /** Ends when closed. */
    interface Subscription extends AutoCloseable {
        @Override
        void close();
    }
}
