package io.genericark.alert;

import java.util.ArrayList;
import java.util.List;

/**
 * How it went with a destination lately, by the wall clock. An immutable value.
 *
 * @param failures in a row
 * @param reason of the last failure; empty after a success for all recipients
 * @param failingSinceMillis when the first of them was; 0 after a success
 * @param nextMillis no attempt before that time
 * @param sentMillis when the last messages were sent, at most {@value #SINGLY}
 */
public record Attempts(int failures, String reason, long failingSinceMillis, long nextMillis, List<Long> sentMillis) {
    public static final Attempts NONE = new Attempts(0, "", 0, 0, List.of());

    /**
     * This many messages within {@link #WITHIN_MILLIS} are sent one by one. After that, all waiting alerts go into one
     * message every {@link #THEN_EVERY_MILLIS}.
     */
    static final int SINGLY = 10;

    static final long WITHIN_MILLIS = 600_000;
    static final long THEN_EVERY_MILLIS = 60_000;
    private static final long[] PAUSES_MILLIS = {1_000, 3_000, 10_000, 30_000, 60_000, 300_000, 600_000};

    public Attempts {
        sentMillis = List.copyOf(sentMillis);
    }

    public Attempts succeeded(long now) {
        var sent = new ArrayList<>(sentMillis);
        sent.add(now);
        return new Attempts(0, "", 0, 0, sent.subList(Math.max(0, sent.size() - SINGLY), sent.size()));
    }

    /** Records a message that has reached only some recipients. It is not retried, because those would get it again. */
    public Attempts partly(String why, long now) {
        return new Attempts(0, why, 0, 0, succeeded(now).sentMillis);
    }

    /** Forgets all successes but the last, so that it is never {@link #isBusy}. */
    Attempts unthrottled() {
        return new Attempts(
                failures,
                reason,
                failingSinceMillis,
                nextMillis,
                sentMillis.subList(Math.max(0, sentMillis.size() - 1), sentMillis.size()));
    }

    public boolean wasPartial() {
        return failures == 0 && !reason.isEmpty();
    }

    /** A test message has arrived. It does not count towards {@link #isBusy}. */
    public Attempts tested(long now) {
        return new Attempts(0, "", 0, 0, sentMillis.subList(0, Math.max(0, sentMillis.size() - 1))).succeeded(now);
    }

    /** When a message last arrived; 0 if none has. */
    public long lastSuccessMillis() {
        return sentMillis.isEmpty() ? 0 : sentMillis.getLast();
    }

    public Attempts failed(String why, long now) {
        var pause = PAUSES_MILLIS[Math.min(failures, PAUSES_MILLIS.length - 1)];
        return new Attempts(failures + 1, why, failures == 0 ? now : failingSinceMillis, now + pause, sentMillis);
    }

    /** Whether so many messages were sent recently that the waiting alerts are combined into one. */
    public boolean isBusy(long now) {
        return sentMillis.size() == SINGLY && now - sentMillis.getFirst() < WITHIN_MILLIS;
    }

    /** The time of the next attempt. A clock that was set back delays it by no more than the longest pause. */
    public long dueMillis(long now) {
        var due = isBusy(now) ? Math.max(nextMillis, sentMillis.getLast() + THEN_EVERY_MILLIS) : nextMillis;
        return due - now > PAUSES_MILLIS[PAUSES_MILLIS.length - 1] ? now : due;
    }
}
