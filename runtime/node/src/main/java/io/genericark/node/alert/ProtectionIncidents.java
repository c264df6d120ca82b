package io.genericark.node.alert;

import io.genericark.admin.ProtectionCache;
import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.alert.Destination;
import io.genericark.alert.NoticeId;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.protection.Protection;
import io.genericark.core.protection.ServiceProtection;
import io.genericark.core.state.ClusterState;
import io.genericark.node.alert.Incident.Certainty;
import io.genericark.node.alert.Incident.Subject;
import io.genericark.node.alert.Incident.Topic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The incidents of services without protection: one for each service and each destination that has asked for them. Only the sender begins
 * one, when the destination's time has passed, and its peers learn it from there. A notice that waited for hours in the table would hold back
 * the progress of all others. Every node derives the end from the log.
 */
final class ProtectionIncidents {
    private final IncidentTable table;

    /** The alerts follow the log at their own pace, so they would push the latest state out of the node's cache. */
    private final ProtectionCache verdicts = new ProtectionCache();

    private Map<Tag, Long> since = Map.of();

    ProtectionIncidents(IncidentTable table) {
        this.table = table;
    }

    /** @param since by the name of a service: since when this node has seen it without protection */
    void update(Map<Tag, Long> since) {
        this.since = since;
    }

    /** Begins the incidents whose time has come. */
    void beginDue(List<Destination> destinations, LogPoint point) {
        for (var destination : destinations) {
            var after = destination.unprotectedAfter().toMillis();
            since.forEach((name, millis) -> {
                if (after > 0
                        && point.atMillis() - millis >= after
                        && table.find(Topic.PROTECTION, key(name, destination.name()))
                                .isEmpty()) {
                    service(point.state(), name)
                            .flatMap(service -> begin(service, destination.name(), Certainty.CONFIRMED, point))
                            .ifPresent(table::put);
                }
            });
        }
    }

    /** Every incident that the sender could have begun for these destinations. */
    Stream<Incident> candidates(Set<String> destinations, LogPoint point) {
        return destinations.stream()
                .flatMap(destination -> verdicts.of(point.state()).services().values().stream()
                        .flatMap(service -> begin(service, destination, Certainty.GUESSED, point).stream()));
    }

    private Optional<Incident> begin(
            ServiceProtection service, String destination, Certainty certainty, LogPoint point) {
        if (!(service.verdict() instanceof Protection.NotProtected verdict)) {
            return Optional.empty();
        }
        var name = service.name();
        var key = key(name, destination);
        var from = since.getOrDefault(name, point.atMillis());
        // All notices up to this index may count as delivered, and an idle cluster has no next command. The negative
        // code puts the
        // beginning before an end of the same index.
        var id = new NoticeId(
                point.state().index() + 1, point.notice("protection " + key).code() | Integer.MIN_VALUE);
        var text = Diagnostic.warning(
                Message.of(MessageId.LONG_WITHOUT_PROTECTION, name, Span.text(from, point.atMillis())),
                verdict.why(),
                verdict.advice().text());
        var beginning = Notice.single(id, Alert.begun(id.toString(), AlertKind.UNPROTECTED, name.value(), text, from))
                .with(new Audience(
                        List.of(AlertKind.UNPROTECTED),
                        Severity.WARNING,
                        Map.of(destination, AlertKind.UNPROTECTED),
                        List.of()));
        var subject = new Subject(Topic.PROTECTION, key, List.of(name.value()), from, false);
        return Optional.of(new Incident(subject, certainty, point.state().index(), 0, true, beginning, null));
    }

    /** Ends the incidents that are over after a command. A verdict that is unknown ends none. */
    void follow(LogPoint point) {
        for (var incident : table.open(Topic.PROTECTION)) {
            var begun = incident.beginning().alert();
            var verdict = service(point.state(), new Tag(begun.subject()))
                    .map(ServiceProtection::verdict)
                    .orElse(null);
            var lasted = Span.text(begun.atMillis(), point.atMillis());
            switch (verdict) {
                case Protection.NotProtected _, Protection.Unknown _ -> {}
                case Protection.Protected _ ->
                    end(
                            incident,
                            Message.of(MessageId.PROTECTION_BACK, begun.subject(), lasted),
                            Alert.Outcome.RECOVERED,
                            point);
                case Protection.RestartsInPlace _ -> close(incident, lasted, point);
                case null -> close(incident, lasted, point);
            }
        }
    }

    private void close(Incident incident, Message lasted, LogPoint point) {
        var title = incident.beginning().alert().diagnostic().title();
        end(incident, Message.of(MessageId.PROBLEM_OVER, lasted, title), Alert.Outcome.CLOSED, point);
    }

    private void end(Incident incident, Message what, Alert.Outcome outcome, LogPoint point) {
        var begun = incident.beginning().alert();
        var text = Diagnostic.warning(what, Message.EMPTY, Message.EMPTY);
        var code = point.notice("protection " + incident.subject().key()).code() & Integer.MAX_VALUE;
        var alert = Alert.ended(begun.id(), begun.kind(), begun.subject(), text, begun.atMillis(), point.atMillis());
        table.remove(incident);
        table.add(incident.beginning().endedBy(new NoticeId(point.state().index(), code), alert.with(outcome)));
    }

    private Optional<ServiceProtection> service(ClusterState state, Tag name) {
        return verdicts.of(state).services().values().stream()
                .filter(service -> service.name().equals(name))
                .findFirst();
    }

    private static String key(Tag service, String destination) {
        return service + " " + destination;
    }
}
