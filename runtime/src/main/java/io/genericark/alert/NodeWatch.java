package io.genericark.alert;

import io.genericark.core.Diagnostic;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Notices when this node has no quorum, which no other node can tell. No I/O and no clock; for one thread. */
final class QuorumWatch {
    private static final String ABOUT = "quorum";

    private final String node;
    private final List<Notice> notices = new ArrayList<>();
    private @Nullable Notice lost;

    QuorumWatch(String node) {
        this.node = node;
    }

    /** Continues after a restart: this was the last alert, and it has no end yet. */
    void resume(NoticeId id, Alert begun) {
        lost = Notice.beginning(id, begun, Long.MIN_VALUE);
    }

    /** @param obstacle why there is no quorum; empty while there is one */
    void look(String obstacle, long wallMillis, long now) {
        if (lost == null && !obstacle.isEmpty()) {
            var id = NoticeId.of(wallMillis, "begin " + ABOUT);
            var text = Diagnostic.error(node + " has no quorum", obstacle, "ark quorum status");
            var alert = Alert.begun(id(id), AlertKind.LOST_QUORUM, node, text, wallMillis);
            lost = Notice.beginning(id, alert, now + Incidents.SHORT_MILLIS);
            notices.add(lost);
        } else if (lost != null && obstacle.isEmpty()) {
            if (lost.dueMillis() > now) {
                notices.remove(lost);
            } else {
                notices.add(end(lost, wallMillis, now));
            }
            lost = null;
        }
    }

    private Notice end(Notice begun, long wallMillis, long now) {
        var since = begun.alert().atMillis();
        var text =
                Diagnostic.error(node + " has quorum again after " + Span.text(since, wallMillis), "", "ark history");
        return new Notice(
                NoticeId.of(Math.max(wallMillis, since + 1), "end " + ABOUT),
                Alert.ended(begun.alert().id(), AlertKind.LOST_QUORUM, node, text, since, wallMillis),
                begun.id(),
                Notice.For.ALL,
                now);
    }

    private String id(NoticeId id) {
        return node + "-" + id.index();
    }

    List<Notice> notices() {
        return List.copyOf(notices);
    }

    void forget(Predicate<NoticeId> delivered) {
        notices.removeIf(notice -> !notice.equals(lost) && delivered.test(notice.id()));
    }
}
