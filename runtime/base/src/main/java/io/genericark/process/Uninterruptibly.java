package io.genericark.process;

import java.time.Duration;

/** Waits that an interrupt must not shorten, because they are part of stopping something. */
public final class Uninterruptibly {

    private Uninterruptibly() {}

    /** A wait with a timeout, such as {@link Thread#join(Duration)}. */
    public interface Wait {
        /** Returns at once if the timeout is zero or negative. */
        void atMost(Duration timeout) throws InterruptedException;
    }

    /** Resumes the wait after each interrupt, for the rest of the timeout. The thread stays interrupted. */
    public static void await(Wait wait, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean interrupted = false;
        while (true) {
            try {
                wait.atMost(Duration.ofNanos(deadline - System.nanoTime()));
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
