package io.genericark.consensus;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.Message;

/**
 * What other peers ask this one outside of the log. It answers by itself, without a leader or a majority, and on threads that do nothing
 * else: a slow answer delays no decision. When it has too many questions, it refuses further ones.
 */
final class PeerQuestions {
    private static final int AT_ONCE = 2;
    private static final int WAITING = 8;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            AT_ONCE,
            AT_ONCE,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING),
            Thread.ofPlatform().name("ark-consensus-questions").daemon().factory());
    private volatile UnaryOperator<byte[]> answers = question -> {
        throw new IllegalStateException("the node is starting");
    };

    PeerQuestions() {
        threads.allowCoreThreadTimeOut(true);
    }

    void answerWith(UnaryOperator<byte[]> next) {
        answers = next;
    }

    CompletableFuture<Message> answer(Message question) {
        var bytes = question.getContent().toByteArray();
        return CompletableFuture.supplyAsync(() -> MachineAdapter.message(answers.apply(bytes)), threads);
    }
}
