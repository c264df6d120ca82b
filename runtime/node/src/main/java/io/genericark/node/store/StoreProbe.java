package io.genericark.node.store;

import io.genericark.store.StoreAnswer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Writes an idle store at intervals, because a read does not show whether this node could take the vote. Reads it after each write of
 * the other node, so that taking the vote usually needs only one request. Thread-safe; never blocks.
 */
public final class StoreProbe {
    static final Duration INTERVAL = Duration.ofMinutes(1);
    static final Duration RETRY = Duration.ofSeconds(10);

    private final StoreSession session;
    private final StoreUser user;
    private final LongSupplier bootNanos;
    private final Consumer<StoreAnswer> answers;
    private long dueAt = Long.MIN_VALUE;
    private long retryAt = Long.MIN_VALUE;
    private long readFor;
    private CompletableFuture<StoreAnswer> last = CompletableFuture.completedFuture(new StoreAnswer.Overtaken());

    /** @param answers gets what was read or written; the session itself tells its user of a write that failed */
    public StoreProbe(StoreSession session, StoreUser user, LongSupplier bootNanos, Consumer<StoreAnswer> answers) {
        this.session = session;
        this.user = user;
        this.bootNanos = bootNanos;
        this.answers = answers;
    }

    /** Shortens the wait for the next write to that after a failure. */
    public synchronized void hurry() {
        dueAt = retryAt;
    }

    /**
     * Starts a write if one is due, or a read if the peer has seen newer writes. Call it about every second. Returns the
     * newest request.
     */
    public synchronized CompletableFuture<StoreAnswer> tick() {
        var byPeer = user.writesSeenByPeer();
        if (!last.isDone()) {
            return last;
        }
        if (bootNanos.getAsLong() >= dueAt) {
            return write();
        }
        if (byPeer > user.seenWrites() && byPeer != readFor) {
            readFor = byPeer;
            last = session.read().thenApply(this::passOn);
        }
        return last;
    }

    /**
     * Writes now, unless a node has the vote: then that node's own writes are the test. Reading and writing are two tasks, so that a node
     * that needs the vote meanwhile waits for one request only.
     */
    public synchronized CompletableFuture<StoreAnswer> write() {
        last = session.read()
                .thenApply(this::passOnSuccess)
                .thenCompose(read ->
                        read instanceof StoreAnswer.Seen seen && seen.vote().of() == null
                                ? session.rewriteAtRest().thenApply(this::passOnSuccess)
                                : CompletableFuture.completedFuture(read))
                .thenApply(this::scheduleAfter);
        return last;
    }

    private synchronized StoreAnswer scheduleAfter(StoreAnswer answer) {
        var now = bootNanos.getAsLong();
        retryAt = now + RETRY.toNanos();
        dueAt = answer instanceof StoreAnswer.Written ? now + INTERVAL.toNanos() : retryAt;
        return answer;
    }

    private StoreAnswer passOnSuccess(StoreAnswer answer) {
        return answer instanceof StoreAnswer.Written || answer instanceof StoreAnswer.Seen ? passOn(answer) : answer;
    }

    private StoreAnswer passOn(StoreAnswer answer) {
        answers.accept(answer);
        return answer;
    }
}
