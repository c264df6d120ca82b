package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A client that inserts one number after the other, each once, and keeps those whose insert was acknowledged. Works on a
 * thread of its own between {@link #begin} and {@link #end}.
 */
final class AcknowledgedInserts {
    /** Each insert starts a program, which the nodes must not compete with for the CPU. */
    volatile Duration pause = Duration.ofMillis(100);

    private final Insert insert;
    private final Set<Integer> acknowledged = new ConcurrentSkipListSet<>();
    private volatile long longestGapNanos;
    private volatile boolean wanted;
    private int next;
    private @Nullable Thread thread;

    /** Returns whether the insert was acknowledged. */
    interface Insert {
        boolean of(int number) throws IOException, InterruptedException;
    }

    AcknowledgedInserts(Insert insert) {
        this.insert = insert;
    }

    void begin() {
        wanted = true;
        thread = Thread.ofPlatform().name("inserts").daemon().start(this::work);
    }

    /** When this returns, nothing more is inserted. */
    void end() throws InterruptedException {
        wanted = false;
        if (thread != null) {
            thread.join();
        }
    }

    Set<Integer> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /** Gives up the numbers that a failover was allowed to lose. */
    void forget(Set<Integer> lost) {
        acknowledged.removeAll(lost);
    }

    /** The longest time without an acknowledgement since it was asked last. */
    Duration longestGap() {
        var gap = Duration.ofNanos(longestGapNanos);
        longestGapNanos = 0;
        return gap;
    }

    /** Waits until some more inserts have been acknowledged. */
    void awaitMore() {
        var before = acknowledged.size();
        eventually().until(() -> acknowledged.size() >= before + 5);
    }

    private void work() {
        var last = System.nanoTime();
        while (wanted) {
            if (insert(next++)) {
                var now = System.nanoTime();
                longestGapNanos = Math.max(longestGapNanos, now - last);
                last = now;
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    private boolean insert(int number) {
        try {
            var answered = insert.of(number);
            if (answered) {
                acknowledged.add(number);
            }
            return answered;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            wanted = false;
            return false;
        }
    }
}
