package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.Destination;
import io.genericark.alert.NoticeId;
import io.genericark.core.Message;
import io.genericark.core.health.Problem;
import org.jspecify.annotations.Nullable;

/**
 * An alert that destinations may have to get.
 *
 * @param ends the notice of the beginning; null for a beginning, and for what has none
 * @param dueMillis by this node's boot clock: what is over before that needs no beginning
 * @param problem the problem that begins or ends; empty for other alerts
 */
record Notice(NoticeId id, Alert alert, @Nullable NoticeId ends, For receivers, long dueMillis, Message problem) {
    Notice(NoticeId id, Alert alert, @Nullable NoticeId ends, For receivers, long dueMillis) {
        this(id, alert, ends, receivers, dueMillis, Message.of(""));
    }

    /** Who gets it. */
    enum For {
        ALL,
        /** Only those that got the beginning. */
        THOSE_WHO_KNOW
    }

    Notice concerning(Problem found) {
        return new Notice(id, alert, ends, receivers, dueMillis, found.what());
    }

    /** A destination is not told that it cannot be reached. */
    boolean isFor(Destination destination) {
        return destination.wants(alert) && problem.parts().noneMatch(destination.unreached()::equals);
    }

    static Notice beginning(NoticeId id, Alert alert, long dueMillis) {
        return new Notice(id, alert, null, For.ALL, dueMillis);
    }
}
