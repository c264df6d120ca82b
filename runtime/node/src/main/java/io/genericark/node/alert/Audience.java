package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.alert.Destination;
import io.genericark.core.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Who gets the messages of an incident. Once the incident is reported, its audience only grows, so whoever got a beginning gets the end.
 *
 * @param kinds what the incident has been, the earliest first
 * @param severity the worst that it has had
 * @param told the destinations that may have got a beginning, with its kind; they stay, even if their filters change
 * @param excluded the destinations that the incident is about
 */
record Audience(List<AlertKind> kinds, Severity severity, Map<String, AlertKind> told, List<String> excluded) {
    static final Audience NOBODY = of(List.of(), Severity.INFO);

    static Audience of(List<AlertKind> kinds, Severity severity) {
        return new Audience(kinds, severity, Map.of(), List.of());
    }

    static Audience of(Alert alert) {
        return of(List.of(alert.kind()), alert.severity());
    }

    /** The kind under which the destination gets the messages; empty if it gets none. */
    Optional<AlertKind> kindFor(Destination destination) {
        if (excluded.contains(destination.name())) {
            return Optional.empty();
        }
        return Optional.ofNullable(told.get(destination.name()))
                .or(() -> kinds.stream()
                        .filter(kind -> destination.wants(kind, severity))
                        .findFirst());
    }

    boolean covers(Audience other) {
        return kinds.containsAll(other.kinds) && severity.compareTo(other.severity) >= 0;
    }

    Audience and(Audience other) {
        var both = new TreeMap<>(other.told);
        both.putAll(told);
        return new Audience(
                Stream.concat(kinds.stream(), other.kinds.stream()).distinct().toList(),
                severity.compareTo(other.severity) >= 0 ? severity : other.severity,
                both,
                excluded);
    }

    /** A copy that also counts as notified each of these destinations that wants the incident's beginning. */
    Audience withRecipients(List<Destination> destinations) {
        var all = new TreeMap<>(told);
        destinations.forEach(each -> kindFor(each).ifPresent(kind -> all.put(each.name(), kind)));
        return new Audience(kinds, severity, all, excluded);
    }

    Audience without(List<String> destinations) {
        return new Audience(kinds, severity, told, destinations);
    }
}
