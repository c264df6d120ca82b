package io.genericark.admin;

import io.genericark.admin.AdminReply.Failure;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link StatusRenderer}, and keeps it from changing or disturbing the node. Thread-safe; blocks. */
record StatusRequests(Optional<StatusRenderer> renderer) {
    static final StatusRequests INSTALLED =
            new StatusRequests(ServiceLoader.load(StatusRenderer.class).findFirst());

    private static final Logger LOG = LoggerFactory.getLogger(StatusRequests.class);

    AdminReply answer(AdminRequest.Status request, Function<AdminRequest, AdminReply> node) {
        if (renderer.isEmpty()) {
            return new AdminReply.Failed(Failure.UNAVAILABLE, "the shell is not installed with this node");
        }
        try {
            return renderer.get().render(request, question -> read(question, node));
        } catch (RuntimeException e) {
            LOG.debug("cannot render the status", e);
            return new AdminReply.Failed(Failure.UNAVAILABLE, "cannot render the status: " + e);
        }
    }

    /** On another thread: the renderer interrupts a question that takes too long, which would close any channel that the node is using. */
    private static AdminReply read(AdminRequest question, Function<AdminRequest, AdminReply> node) {
        if (!Permission.READ.covers(question)) {
            return new AdminReply.Failed(Failure.NOT_PERMITTED, "the status is rendered with read-only access");
        }
        return CompletableFuture.supplyAsync(() -> node.apply(question), Thread::startVirtualThread)
                .join();
    }
}
