package io.genericark.store.s3;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends the same request again, each time on a new connection and to the next address, until one of them is decided or the time is over.
 * AWS advises so: a slow request is slow because of the way it took. No attempt is ever cancelled, since a write that arrives late is still a write.
 */
final class Attempts {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

    private final Duration repeatAfter;
    private final Runnable renewConnections;

    /** @param repeatAfter a request that is neither answered nor refused for this long is sent again */
    Attempts(Duration repeatAfter, Runnable renewConnections) {
        this.repeatAfter = repeatAfter;
        this.renewConnections = renewConnections;
    }

    /**
     * What the attempts led to.
     *
     * @param reply a decision, or the last reply without one; empty if there was no reply at all
     * @param sent number of attempts
     */
    record Outcome(Optional<Reply> reply, int sent) {}

    /**
     * Blocks until a decision, at most until {@code end}. An interrupt ends it early.
     *
     * @param end by {@link System#nanoTime}
     */
    Outcome run(Supplier<Reply> request, long end) {
        BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();
        Outcome outcome = new Outcome(Optional.empty(), 0);
        long pause = FIRST_PAUSE.toNanos();
        long next = System.nanoTime();
        try {
            for (long now = next; now - end < 0; now = System.nanoTime()) {
                if (now - next >= 0) {
                    if (outcome.sent() > 0) {
                        renewConnections.run();
                    }
                    Thread.startVirtualThread(() -> replies.add(request.get()));
                    outcome = new Outcome(outcome.reply(), outcome.sent() + 1);
                    next = now + repeatAfter.toNanos();
                }
                Reply reply = replies.poll(Math.min(next - now, end - now), TimeUnit.NANOSECONDS);
                if (reply != null) {
                    outcome = new Outcome(Optional.of(reply), outcome.sent());
                    if (!(reply instanceof Reply.Open)) {
                        return outcome;
                    }
                    next = Math.min(next, System.nanoTime() + pause);
                    pause = 2 * pause;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return outcome;
    }
}
