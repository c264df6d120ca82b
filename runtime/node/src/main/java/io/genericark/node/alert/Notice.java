package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.NoticeId;
import org.jspecify.annotations.Nullable;

/**
 * An alert that destinations may have to get.
 *
 * @param ends the notice of the beginning; null for a beginning, and for what has none
 * @param dueMillis by this node's boot clock: what is over before that needs no beginning
 */
record Notice(NoticeId id, Alert alert, @Nullable NoticeId ends, For receivers, long dueMillis) {
    /** Who gets it. */
    enum For {
        ALL,
        /** Only those that got the beginning. */
        THOSE_WHO_KNOW
    }

    static Notice beginning(NoticeId id, Alert alert, long dueMillis) {
        return new Notice(id, alert, null, For.ALL, dueMillis);
    }
}
