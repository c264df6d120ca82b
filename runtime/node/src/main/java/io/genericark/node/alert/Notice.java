package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.NoticeId;
import org.jspecify.annotations.Nullable;

/**
 * An alert that destinations may have to get.
 *
 * @param ends the last beginning of its incident; null for a beginning, and for what has none
 * @param dueMillis by this node's boot clock: what is over before that needs no beginning
 */
record Notice(
        NoticeId id,
        Alert alert,
        Audience audience,
        @Nullable Beginning ends,
        long dueMillis) {
    static final long AT_ONCE = Long.MIN_VALUE;

    /** What an end notice has to know of the incident's beginning: its id, and who received it. */
    record Beginning(NoticeId id, Audience audience) {}

    /** A notice that stands alone, and is due at once: it is not the beginning or end of a longer incident. */
    static Notice single(NoticeId id, Alert alert) {
        return new Notice(id, alert, Audience.of(alert), null, AT_ONCE);
    }

    /** The end of this beginning: with the same id, for the same destinations and those that want the end by itself. */
    Notice endedBy(NoticeId endId, Alert end) {
        return new Notice(
                endId,
                end.partOf(alert.id(), alert.sequence() + 1),
                audience.and(Audience.of(end)),
                new Beginning(id, audience),
                AT_ONCE);
    }

    Notice with(Alert other) {
        return new Notice(id, other, audience, ends, dueMillis);
    }

    Notice with(Audience other) {
        return new Notice(id, alert, other, ends, dueMillis);
    }

    Notice due(long millis) {
        return new Notice(id, alert, audience, ends, millis);
    }
}
