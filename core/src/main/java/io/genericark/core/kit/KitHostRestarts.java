package io.genericark.core.kit;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when a node starts its next kit-host, and when it reports that its kit-hosts do not work. The pause doubles with each failure,
 * however long that kit-host lived, until none has failed for ten minutes. An action that must not wait cuts the pause short.
 *
 * <p>No I/O and no clock; for one thread at a time.
 */
public final class KitHostRestarts {
    private static final long SECOND = 1_000_000_000;
    private static final long FIRST_PAUSE_NANOS = SECOND / 4;
    private static final long LONGEST_PAUSE_NANOS = 30 * SECOND;
    private static final long LONGEST_URGENT_PAUSE_NANOS = 4 * SECOND;
    private static final long FORGOTTEN_NANOS = 600 * SECOND;

    /** A kit-host is ready within this time, and works once it has been ready for as long. */
    private static final long PROVEN_NANOS = 60 * SECOND;

    /** A kit-host that takes longer to end waits for a dead disk, and no order should wait for the next one. */
    private static final long LONGEST_END_NANOS = 30 * SECOND;

    private static final long OVERDUE_NANOS = 180 * SECOND;

    private static final int MOST_FAILED_STARTS = 3;
    private static final int MOST_EARLY_ENDS = 5;
    private static final long NEVER = Long.MAX_VALUE;

    private final Set<Safeguard> safeguards;
    private int ends;
    private int failedStarts;
    private int earlyEnds;
    private long endedNanos;
    private long wantedNanos = NEVER;
    private long readyNanos = NEVER;
    private long endingNanos = NEVER;
    private String reason = "";

    public KitHostRestarts(Set<Safeguard> safeguards) {
        this.safeguards = safeguards;
    }

    /** Records that the node needs a kit-host. Repeatable. */
    public void wanted(long now) {
        wantedNanos = Math.min(wantedNanos, now);
    }

    /** Records that the kit-host has listed its kits. Repeatable. */
    public void ready(long now) {
        readyNanos = Math.min(readyNanos, now);
        failedStarts = 0;
        endingNanos = NEVER;
    }

    /** Records that the kit-host takes no more actions. The next one cannot start before {@link #failed} or {@link #stopped}. */
    public void ending(long now) {
        endingNanos = now;
    }

    /** True when a kit-host has been ending for so long that the next one is not to be expected. */
    public boolean doesNotEnd(long now) {
        return endingNanos <= now - LONGEST_END_NANOS;
    }

    /** Records that the kit-host has ended by itself, or did not answer. */
    public void failed(String why, long now) {
        reason = why;
        if (readyNanos == NEVER) {
            failedStarts++;
        } else {
            earlyEnds++;
        }
        var isForgotten = now - endedNanos >= FORGOTTEN_NANOS || !safeguards.contains(Safeguard.KIT_HOST_BACKS_OFF);
        ends = isForgotten ? 1 : ends + 1;
        endedNanos = now;
        stopped(now);
    }

    /** Records that the node has ended the kit-host, to release everything. That says nothing about the kit-host, so it causes no pause. */
    public void stopped(long now) {
        earlyEnds = isProven(now) ? 0 : earlyEnds;
        wantedNanos = readyNanos == NEVER ? wantedNanos : NEVER;
        readyNanos = NEVER;
        endingNanos = NEVER;
    }

    public long nextStartNanos() {
        return endedNanos + pause(ends, LONGEST_PAUSE_NANOS);
    }

    /** When a kit-host may start for a takeover or a release. There is a pause only if starting at once has not helped. */
    public long nextUrgentStartNanos() {
        return Math.min(nextStartNanos(), endedNanos + pause(failedStarts + earlyEnds, LONGEST_URGENT_PAUSE_NANOS));
    }

    private static long pause(int times, long longest) {
        return times < 2 ? 0 : Math.min(FIRST_PAUSE_NANOS << Math.min(times - 2, Byte.SIZE), longest);
    }

    /** True when several starts in a row have failed, so that waiting for the next one is pointless. */
    public boolean doesNotStart() {
        return failedStarts >= MOST_FAILED_STARTS;
    }

    /** True when the node has been without a kit-host for three minutes, over however many starts. */
    public boolean isOverdue(long now) {
        return isMissingFor(OVERDUE_NANOS, now);
    }

    private boolean isMissingFor(long nanos, long now) {
        return readyNanos == NEVER && wantedNanos <= now - nanos;
    }

    private boolean isProven(long now) {
        return readyNanos <= now - PROVEN_NANOS;
    }

    /** What the node reports to the cluster. An ordinary replacement is no problem. */
    public Optional<Diagnostic> problem(NodeId self, long now) {
        Message why;
        if (doesNotStart()) {
            why = Message.of("it does not start: {}", reason);
        } else if (doesNotEnd(now)) {
            why = Message.of("it does not end, so the next one cannot start");
        } else if (earlyEnds >= MOST_EARLY_ENDS && !isProven(now)) {
            why = Message.of("it keeps ending: {}", reason);
        } else if (isMissingFor(PROVEN_NANOS, now)) {
            why = Message.of("it has not loaded its kits for more than a minute");
        } else {
            return Optional.empty();
        }
        var next = Message.of(
                "ark logs --node {}; check the load, the free memory and ark.kit-host in ark.conf there", self);
        return Optional.of(Diagnostic.error(Message.of(MessageId.KIT_HOST_DOWN), why, next))
                .filter(_ -> safeguards.contains(Safeguard.KIT_HOST_FAILURE_IS_REPORTED));
    }
}
