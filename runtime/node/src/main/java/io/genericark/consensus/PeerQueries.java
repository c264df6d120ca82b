package io.genericark.consensus;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Answers the queries of other peers, which bypass the log and need no leader or majority. They run on a pool of their own, so a slow
 * answer delays no decision. When its queue is full, further queries are refused.
 */
final class PeerQueries {
    private static final int THREADS = 2;
    private static final int QUEUE_LENGTH = 8;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(QUEUE_LENGTH),
            Thread.ofPlatform().name("ark-consensus-questions").daemon().factory());
    private volatile UnaryOperator<byte[]> answers = query -> {
        throw new IllegalStateException("the node is starting");
    };

    private volatile @Nullable PeerLinks links;

    PeerQueries() {
        threads.allowCoreThreadTimeOut(true);
    }

    void answerWith(UnaryOperator<byte[]> next) {
        answers = next;
    }

    void answerAboutLinksWith(PeerLinks next) {
        links = next;
    }

    /** A question about links does not wait for the pool, where a busy node would look like one that is cut off. */
    CompletableFuture<Message> answer(Message query) {
        var bytes = query.getContent().toByteArray();
        var known = links;
        if (known != null && PeerLinks.isQuestion(bytes)) {
            return CompletableFuture.supplyAsync(
                    () -> MachineAdapter.message(known.answer(bytes)), Thread::startVirtualThread);
        }
        return CompletableFuture.supplyAsync(() -> MachineAdapter.message(answers.apply(bytes)), threads);
    }
}
