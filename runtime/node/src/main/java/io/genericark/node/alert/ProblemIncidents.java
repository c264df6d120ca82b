package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.health.ClusterProblems;
import io.genericark.core.health.Faults;
import io.genericark.core.health.Problem;
import io.genericark.node.alert.Incident.Certainty;
import io.genericark.node.alert.Incident.Subject;
import io.genericark.node.alert.Incident.Topic;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The problems of the cluster after one command. One begins when it has lasted, and ends when it has been gone for as long, so a finding
 * that comes and goes is one incident. The return of a lost node is told at once. An {@linkplain Faults effect} of another problem is no
 * incident, unless it was reported before its cause appeared.
 */
final class ProblemIncidents {
    private final IncidentTable table;
    private final LogPoint point;

    /** Resources and services whose outage has an incident already. */
    private final Set<String> told;

    ProblemIncidents(IncidentTable table, LogPoint point) {
        this.table = table;
        this.point = point;
        told = table.open(Topic.SERVICE).stream()
                .flatMap(incident -> Stream.concat(
                        incident.subject().tags().stream(),
                        Stream.of(incident.beginning().alert().subject())))
                .collect(Collectors.toSet());
    }

    /** Finishes the incidents whose end is due. */
    static void expire(IncidentTable table, Predicate<Notice> isDue) {
        for (var incident : table.open(Topic.PROBLEM)) {
            var end = incident.end();
            if (end != null && isDue.test(end)) {
                table.remove(incident);
                if (incident.reported()) {
                    table.add(end);
                }
            }
        }
    }

    SortedMap<String, Problem> present() {
        return byKey(ClusterProblems.of(point.state()));
    }

    private static SortedMap<String, Problem> byKey(List<Problem> problems) {
        var present = new TreeMap<String, Problem>();
        problems.forEach(problem -> present.putIfAbsent(problem.key(), problem));
        return present;
    }

    /** A lost node stays an incident, because destinations subscribe to that kind, and it is told sooner than its cause. */
    private Set<String> keysOfEffects(List<Problem> problems) {
        return Faults.of(point.state(), problems).stream()
                .flatMap(fault -> fault.effects().stream())
                .filter(effect -> effect.kind() != Problem.Kind.LOST_NODE)
                .map(Problem::key)
                .collect(Collectors.toSet());
    }

    /** Whether an alert about it may have been sent, so that it owes an end. */
    private boolean wasReported(Incident incident) {
        return (incident.end() == null ? incident.lastedUntil(point) : incident).reported();
    }

    void follow() {
        expire(
                table,
                end -> end.dueMillis() <= point.now()
                        || point.mayBeAfter(end.alert().endMillis(), Incidents.WARNING_MILLIS));
        var problems = ClusterProblems.of(point.state());
        var present = byKey(problems);
        var effects = keysOfEffects(problems);
        present.forEach((key, problem) -> {
            var known = table.find(Topic.PROBLEM, key);
            if (effects.contains(key) && known.filter(this::wasReported).isEmpty()) {
                known.ifPresent(table::remove);
            } else if (known.isPresent()) {
                var incident = known.get().lastedUntil(point);
                table.put(incident.updated(beginning(problem, incident.subject().noticedMillis())));
            } else if (problem.kind() != Problem.Kind.OUTAGE || !told.contains(problem.subject())) {
                table.put(begin(problem, point.certainty(point.state().index())));
            }
        });
        for (var incident : table.open(Topic.PROBLEM)) {
            var end = incident.end();
            if (end != null) {
                table.put(incident.ending(end.with(end.alert().with(outcome(incident)))));
            } else if (!present.containsKey(incident.subject().key())) {
                over(incident.lastedUntil(point));
            }
        }
    }

    Incident begin(Problem problem, Certainty certainty) {
        var isLoss = problem.kind() == Problem.Kind.LOST_NODE;
        var tags = !isLoss && Services.exists(point.state(), problem.subject())
                ? List.of(problem.subject())
                : List.<String>of();
        return Incident.begin(
                new Subject(
                        Topic.PROBLEM, problem.key(), tags, point.atMillis(), problem.kind() == Problem.Kind.FINDING),
                beginning(problem, point.atMillis()),
                isLoss ? Incidents.SHORT_MILLIS : Incidents.WARNING_MILLIS,
                certainty,
                point);
    }

    private Notice beginning(Problem problem, long atMillis) {
        var id = point.notice("begin " + problem.key());
        var kinds = kinds(problem);
        var unreached = problem.what()
                .parts()
                .filter(part -> part.is(MessageId.DESTINATION_UNREACHED))
                .map(part -> part.values().getFirst().text())
                .toList();
        return Notice.single(
                        id,
                        Alert.begun(id.toString(), kinds.getFirst(), problem.subject(), problem.diagnostic(), atMillis))
                .with(Audience.of(kinds, problem.severity()).without(unreached));
    }

    /** The alert kinds of a problem. A service that should run and does not is a failure, whatever has led to that. */
    private List<AlertKind> kinds(Problem problem) {
        var name = problem.subject();
        var isOutage = switch (problem.kind()) {
            case OUTAGE -> true;
            case STATE -> problem.severity() == Severity.ERROR;
            case LOST_NODE, FINDING -> false;
        };
        if (isOutage
                && !told.contains(name)
                && Services.isWanted(point.state(), name)
                && !Services.runs(point.state(), name)) {
            return List.of(AlertKind.WARNING, AlertKind.FAILURE);
        }
        return List.of(problem.kind() == Problem.Kind.LOST_NODE ? AlertKind.LOST_NODE : AlertKind.WARNING);
    }

    /** Ends the incident of a problem that has gone. Two short switchovers or restarts do not add up to an incident. */
    private void over(Incident incident) {
        var begun = incident.beginning().alert();
        var id = point.notice("end " + incident.subject().key());
        var lasted = Span.text(begun.atMillis(), point.atMillis());
        if (begun.kind() == AlertKind.LOST_NODE) {
            var alert = returned(begun, lasted);
            table.remove(incident);
            table.add(incident.reported() ? incident.beginning().endedBy(id, alert) : Notice.single(id, alert));
        } else if (incident.reported() || incident.subject().mayFlap()) {
            var text = new Diagnostic(
                    incident.beginning().audience().severity(),
                    Message.of(
                            MessageId.PROBLEM_OVER, lasted, begun.diagnostic().title()),
                    Message.EMPTY,
                    Message.EMPTY);
            var end = incident.beginning()
                    .endedBy(id, ended(begun, text).with(outcome(incident)))
                    .due(point.now() + Incidents.WARNING_MILLIS);
            table.put(incident.ending(incident.reported() ? end : end.with(Audience.NOBODY)));
        } else {
            table.remove(incident);
        }
    }

    private Alert.Outcome outcome(Incident incident) {
        var runs = incident.subject().tags().stream().allMatch(tag -> Services.runs(point.state(), tag));
        return runs ? Alert.Outcome.RECOVERED : Alert.Outcome.CLOSED;
    }

    private Alert returned(Alert begun, Message lasted) {
        var node = begun.subject();
        var isMember = point.state().nodes().containsKey(new NodeId(node));
        var text = Diagnostic.error(
                isMember
                        ? Message.of(MessageId.NODE_BACK, node, lasted)
                        : Message.of(MessageId.LOST_NODE_REMOVED, node),
                Message.EMPTY,
                Message.literal("ark node list"));
        return ended(begun, text).with(isMember ? Alert.Outcome.RECOVERED : Alert.Outcome.CLOSED);
    }

    private Alert ended(Alert begun, Diagnostic text) {
        return Alert.ended(begun.id(), begun.kind(), begun.subject(), text, begun.atMillis(), point.atMillis());
    }
}
