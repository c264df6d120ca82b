package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.alert.Destination;
import io.genericark.alert.NoticeId;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.node.alert.Incident.Certainty;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a node tells its peers about an incident that it has reported, so that one that has missed a part of the log can end it. It is one
 * word of fields with commas between them, to which a later version may add.
 */
sealed interface SharedIncident {
    String word(List<Destination> destinations);

    /**
     * An incident that is still open.
     *
     * @param index a log index at which it is open
     * @param code the code of its {@link Incident.Subject}
     */
    record Open(
            long index, int code, Certainty certainty, String id, NoticeId beginning, int sequence, Audience audience)
            implements SharedIncident {
        static Open of(Incident incident, long index) {
            var notice = incident.beginning();
            return new Open(
                    index,
                    incident.subject().code(),
                    incident.certainty(),
                    incident.id(),
                    notice.id(),
                    notice.alert().sequence(),
                    notice.audience());
        }

        @Override
        public String word(List<Destination> destinations) {
            return fields(
                    "open",
                    id,
                    beginning,
                    text(audience, destinations),
                    index,
                    Integer.toHexString(code),
                    certainty,
                    sequence);
        }
    }

    /** An incident that has ended, although a destination or a peer does not know that yet. The alert's text is not shared. */
    record Ended(Notice end, NoticeId beginning) implements SharedIncident {
        @Override
        public String word(List<Destination> destinations) {
            var alert = end.alert();
            var subject = alert.subject().replaceAll("[^\\w.-]", "_");
            return fields(
                    "ended",
                    alert.id(),
                    beginning,
                    text(end.audience(), destinations),
                    end.id(),
                    subject,
                    alert.atMillis(),
                    alert.endMillis(),
                    alert.outcome());
        }
    }

    /** Parses the incidents in a peer's news, and skips any other word, such as what a later version may send. */
    static List<SharedIncident> parse(List<String> words) {
        return words.stream().flatMap(word -> parse(word).stream()).toList();
    }

    private static Optional<SharedIncident> parse(String word) {
        var fields = word.split(",", -1);
        try {
            return switch (fields[0]) {
                case "open" -> Optional.of(open(fields));
                case "ended" -> Optional.of(ended(fields));
                default -> Optional.empty();
            };
        } catch (IllegalArgumentException | IndexOutOfBoundsException other) {
            return Optional.empty();
        }
    }

    private static Open open(String[] fields) {
        return new Open(
                Long.parseLong(fields[4]),
                Integer.parseUnsignedInt(fields[5], 16),
                Certainty.valueOf(fields[6]),
                fields[1],
                NoticeId.parse(fields[2]),
                Integer.parseInt(fields[7]),
                audience(fields[3]));
    }

    private static Ended ended(String[] fields) {
        var id = fields[1];
        var beginning = NoticeId.parse(fields[2]);
        var audience = audience(fields[3]);
        var subject = fields[5];
        var text = new Diagnostic(
                audience.severity(),
                Message.of(MessageId.INCIDENT_OVER, id, subject),
                Message.EMPTY,
                Message.literal("ark status"));
        var alert = Alert.ended(
                        id,
                        audience.kinds().getFirst(),
                        subject,
                        text,
                        Long.parseLong(fields[6]),
                        Long.parseLong(fields[7]))
                .with(Alert.Outcome.valueOf(fields[8]))
                .partOf(id, 1);
        var end = new Notice(
                NoticeId.parse(fields[4]), alert, audience, new Notice.Beginning(beginning, audience), Notice.AT_ONCE);
        return new Ended(end, beginning);
    }

    private static String fields(Object... values) {
        return Stream.of(values).map(Object::toString).collect(Collectors.joining(","));
    }

    /**
     * An audience as text, such as {@code ERROR+FAILOVER+chat:FAILURE}. Of the notified destinations, it names only those
     * whose filters have changed since.
     */
    private static String text(Audience audience, List<Destination> destinations) {
        var byFilter = Audience.of(audience.kinds(), audience.severity())
                .withRecipients(destinations)
                .told();
        var others = audience.told().entrySet().stream()
                .filter(told -> !byFilter.entrySet().contains(told))
                .map(told -> "+" + told.getKey() + ":" + told.getValue());
        return Stream.concat(audience.kinds().stream().map(kind -> "+" + kind), others)
                .collect(Collectors.joining("", audience.severity().name(), ""));
    }

    private static Audience audience(String text) {
        var parts = List.of(text.split("\\+", -1));
        var kinds = new ArrayList<>(List.of(AlertKind.valueOf(parts.get(1))));
        var told = new TreeMap<String, AlertKind>();
        for (var part : parts.subList(2, parts.size())) {
            var mark = part.indexOf(':');
            var kind = AlertKind.valueOf(part.substring(mark + 1));
            if (mark < 0) {
                kinds.add(kind);
            } else {
                told.put(part.substring(0, mark), kind);
            }
        }
        return new Audience(List.copyOf(kinds), Severity.valueOf(parts.getFirst()), told, List.of());
    }
}
