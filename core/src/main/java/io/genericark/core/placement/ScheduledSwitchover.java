package io.genericark.core.placement;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.kit.KitOverride;

/**
 * A switchover that waits for its time, or that has not taken place.
 *
 * @param atMillis its time, which one node compares with its wall clock
 * @param time that time as people read it, in the zone in which it was given
 * @param since the log index at which it was scheduled, by which nodes name it
 * @param failure why it has not taken place; empty while it waits
 */
public record ScheduledSwitchover(
        NodeId to, long atMillis, String time, String reason, KitOverride overlook, long since, Message failure) {
    /** A switchover that is later than this does not take place: its maintenance window may be over. */
    public static final long LATEST_MILLIS = 300_000;

    public boolean waits() {
        return failure.text().isEmpty();
    }

    public ScheduledSwitchover failed(Message why) {
        return new ScheduledSwitchover(to, atMillis, time, reason, overlook, since, why);
    }
}
