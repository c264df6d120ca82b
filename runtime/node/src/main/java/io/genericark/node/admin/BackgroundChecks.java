package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the checks that were requested on another node. A peer's question must be answered at once, and a kit may take minutes, so the peer
 * repeats its request until the result is there. Thread-safe; never blocks.
 */
final class BackgroundChecks {
    static final int AT_ONCE = 4;
    /** How many checks are remembered. Finished ones are included, because an answer may be lost and requested again. */
    static final int KEPT = 16;

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundChecks.class);

    private final NodeId self;
    private final Executor threads;
    private final Map<AdminRequest, CompletableFuture<AdminReply>> checks = new LinkedHashMap<>();

    BackgroundChecks(NodeId self, Executor threads) {
        this.self = self;
        this.threads = threads;
    }

    /** Begins the check, unless an equal request has done so. */
    synchronized AdminReply answer(AdminRequest request, Supplier<AdminReply> check) {
        var result = checks.get(request);
        if (result == null) {
            if (checks.values().stream().filter(each -> !each.isDone()).count() >= AT_ONCE) {
                return new AdminReply.Failed(
                        AdminReply.Failure.UNAVAILABLE,
                        Message.of(
                                "{} is running {} checks for other nodes already. Next: try again later",
                                self,
                                AT_ONCE));
            }
            makeRoom();
            result = CompletableFuture.supplyAsync(check, threads).exceptionally(this::crashed);
            checks.put(request, result);
        }
        return result.isDone() ? result.join() : new AdminReply.Pending();
    }

    private void makeRoom() {
        for (var oldest = checks.values().iterator(); checks.size() >= KEPT && oldest.hasNext(); ) {
            if (oldest.next().isDone()) {
                oldest.remove();
            }
        }
    }

    private AdminReply crashed(Throwable cause) {
        LOG.error("a check failed unexpectedly; please report it with the log", cause);
        return new AdminReply.Failed(
                AdminReply.Failure.UNAVAILABLE,
                Message.of("the check failed unexpectedly on {}. Next: ark logs --node {}", self, self));
    }
}
