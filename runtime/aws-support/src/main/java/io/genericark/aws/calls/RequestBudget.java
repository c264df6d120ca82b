package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A token bucket that limits the request rate of everyone who shares it. Thread-safe; blocks in {@link #take} only.
 */
public final class RequestBudget {

    private static final double NANOS_PER_SECOND = 1e9;

    private final int atOnce;
    private final int perSecond;
    private final LongSupplier nanoTime;
    private final Pause pause;
    private double tokens;
    private long filledAt;

    /** A full bucket of {@code atOnce} tokens, refilled with {@code perSecond} tokens a second. */
    public RequestBudget(int atOnce, int perSecond) {
        this(atOnce, perSecond, System::nanoTime, Thread::sleep);
    }

    /** Creates a budget with a custom clock and a custom way to wait. */
    public RequestBudget(int atOnce, int perSecond, LongSupplier nanoTime, Pause pause) {
        this.atOnce = atOnce;
        this.perSecond = perSecond;
        this.nanoTime = nanoTime;
        this.pause = pause;
        this.tokens = atOnce;
        this.filledAt = nanoTime.getAsLong();
    }

    /**
     * Takes a token, and waits if there is none. First come, first served.
     *
     * @param timeLeft the longest wait
     * @param what what fails without the request, for the error message
     * @throws KitException TRANSIENT: immediately if the wait would be longer, or when it is cancelled
     */
    public void take(Duration timeLeft, String what) throws KitException {
        Duration wait = reserve(timeLeft);
        if (wait.isNegative()) {
            throw new KitException(
                    Kind.TRANSIENT,
                    what,
                    "this node's limit of " + perSecond + " requests per second is used up for longer than the "
                            + timeLeft.toMillis() + " ms left",
                    "check less often, or use one AWS account for fewer resources");
        }
        if (wait.isZero()) {
            return;
        }
        try {
            pause.sleep(wait);
        } catch (InterruptedException e) {
            giveBack();
            throw Parallel.cancelled(what, e);
        }
    }

    /** Returns a token that was reserved but not used, so that the next caller need not wait for it. */
    private synchronized void giveBack() {
        tokens += 1;
    }

    /** Takes a token and returns how long to wait for it; negative if that is too long, and then none is taken. */
    private synchronized Duration reserve(Duration timeLeft) {
        long now = nanoTime.getAsLong();
        tokens = Math.min(atOnce, tokens + (now - filledAt) / NANOS_PER_SECOND * perSecond);
        filledAt = now;
        double missing = Math.max(0, 1 - tokens);
        Duration wait = Duration.ofNanos((long) Math.ceil(missing / perSecond * NANOS_PER_SECOND));
        if (wait.compareTo(timeLeft) > 0) {
            return Duration.ofNanos(-1);
        }
        tokens -= 1;
        return wait;
    }
}
