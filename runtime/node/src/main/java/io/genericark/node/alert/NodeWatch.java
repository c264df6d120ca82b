package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.alert.Destination;
import io.genericark.alert.NoticeId;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notices the beginning and the end of something that only this node can tell. No I/O and no clock; for one thread. */
final class NodeWatch {
    private final Topic topic;
    private final String node;
    private final List<Notice> ends = new ArrayList<>();
    private @Nullable Notice begun;
    private boolean isFromFormerRun;

    /** What is watched. */
    enum Topic {
        QUORUM(AlertKind.LOST_QUORUM, Incidents.SHORT_MILLIS),
        REBOOT(AlertKind.REBOOT, 0);

        private final AlertKind kind;
        private final long delayMillis;

        Topic(AlertKind kind, long delayMillis) {
            this.kind = kind;
            this.delayMillis = delayMillis;
        }
    }

    NodeWatch(Topic topic, String node) {
        this.topic = topic;
        this.node = node;
    }

    AlertKind kind() {
        return topic.kind;
    }

    /** Continues after a restart: this was the last alert, and it has no end yet. */
    void resume(NoticeId id, Alert alert, Map<String, AlertKind> told) {
        begun = Notice.single(id, alert).with(new Audience(List.of(topic.kind), alert.severity(), told, List.of()));
        isFromFormerRun = true;
    }

    /** What this node has observed. */
    sealed interface Observation {
        /** The watched condition holds. */
        record Present(Message why) implements Observation {}

        /** The watched condition does not hold, or no longer matters. */
        record Absent(Alert.Outcome outcome) implements Observation {}

        /** It is unknown whether the condition holds. An incident that was reported stays open. */
        record Unknown() implements Observation {}
    }

    void poll(Observation observed, List<Destination> destinations, long wallMillis, long now) {
        if (begun == null && observed instanceof Observation.Present(var why)) {
            var id = NoticeId.of(wallMillis, "begin " + about());
            var alert = Alert.begun(id(id), topic.kind, node, beginning(why), wallMillis);
            begun = Notice.single(id, alert).due(now + topic.delayMillis);
            isFromFormerRun = false;
        }
        if (begun == null) {
            return;
        }
        if (begun.dueMillis() > now) {
            begun = observed instanceof Observation.Present ? begun : null;
        } else if (observed instanceof Observation.Absent(var outcome)) {
            ends.add(end(begun, outcome, wallMillis));
            begun = null;
        } else {
            begun = begun.with(begun.audience().withRecipients(destinations));
        }
    }

    private Diagnostic beginning(Message why) {
        return switch (topic) {
            case QUORUM ->
                Diagnostic.error(Message.of(MessageId.NO_QUORUM, node), why, Message.literal("ark cluster quorum"));
            case REBOOT ->
                Diagnostic.error(Message.of(MessageId.NODE_REBOOTS, node), why, Message.literal("ark history"));
        };
    }

    private Notice end(Notice beginning, Alert.Outcome outcome, long wallMillis) {
        var since = beginning.alert().atMillis();
        var span = Span.text(since, wallMillis);
        var what = switch (topic) {
            case QUORUM ->
                outcome == Alert.Outcome.RECOVERED
                        ? Message.of(MessageId.QUORUM_BACK, node, span)
                        : Message.of(MessageId.PROBLEM_OVER, span, Message.of(MessageId.NO_QUORUM, node));
            case REBOOT ->
                isFromFormerRun
                        ? Message.of(MessageId.BACK_AFTER_REBOOT, node, span)
                        : Message.of(MessageId.REBOOT_CALLED_OFF, node);
        };
        var alert = Alert.ended(
                beginning.alert().id(),
                topic.kind,
                node,
                Diagnostic.error(what, Message.EMPTY, Message.literal("ark history")),
                since,
                wallMillis);
        return beginning.endedBy(NoticeId.of(Math.max(wallMillis, since + 1), "end " + about()), alert.with(outcome));
    }

    private String about() {
        return topic.name().toLowerCase(Locale.ROOT);
    }

    private String id(NoticeId id) {
        return node + "-" + id.index();
    }

    List<Notice> notices() {
        return Stream.concat(ends.stream(), Stream.ofNullable(begun)).toList();
    }

    /** Whether the incident has begun, and its beginning has been delivered to all destinations. */
    boolean isDelivered(Predicate<NoticeId> delivered) {
        return begun != null && delivered.test(begun.id());
    }

    void forget(Predicate<NoticeId> delivered) {
        ends.removeIf(notice -> delivered.test(notice.id()));
    }
}
