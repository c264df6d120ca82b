package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationId;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.history.Repetition;
import io.genericark.node.alert.Incident.Certainty;
import io.genericark.node.alert.Incident.Subject;
import io.genericark.node.alert.Incident.Topic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The outages of services after one command. An incident follows one operation of the history, and takes its times and its cause from it.
 * A node that has missed a part of the log knows the outage under another operation, so it follows the incident's resources.
 */
final class ServiceIncidents {
    private final IncidentTable table;
    private final LogPoint point;

    /** The operations that an incident already reports, and that therefore get no alert of their own. */
    private final Set<OperationId> covered = new TreeSet<>();

    ServiceIncidents(IncidentTable table, LogPoint point) {
        this.table = table;
        this.point = point;
    }

    void follow(List<Operation> going, List<Operation> ended) {
        var goingByTag = byTag(going.stream());
        var doneByTag = byTag(ended.stream()
                .filter(each -> isReportable(each) || each.result() == OperationResult.STOPPED)
                .filter(each -> !isRepetitionSummary(each) && each.kind() != OperationKind.CHANGE));
        var overtakenByTag = byTag(ended.stream()
                .filter(each -> each.result() == OperationResult.OVERTAKEN
                        && each.partial().exists())
                .filter(each -> !isRepetitionSummary(each)));
        for (var before : table.open(Topic.SERVICE)) {
            var incident = before.lastedUntil(point);
            var operations = of(incident, goingByTag).toList();
            var overtaken = of(incident, overtakenByTag).findFirst();
            if (overtaken.isPresent()) {
                table.remove(incident);
                addEnd(incident, ServiceAlerts.overtaken(incident.beginning().alert(), overtaken.get()));
            } else if (operations.isEmpty()) {
                end(incident, of(incident, doneByTag).findFirst());
            } else {
                operations.forEach(operation -> covered.add(operation.id()));
                update(incident, operations.getFirst());
            }
        }
        going.stream()
                .filter(operation ->
                        !covered.contains(operation.id()) && ServiceAlerts.isOutage(operation, point.state()))
                .forEach(operation -> begin(
                                operation, point.certainty(operation.id().index()))
                        .ifPresent(each -> update(each, operation)));
        ended.stream()
                .filter(operation -> isReportable(operation) && !covered.contains(operation.id()))
                .forEach(this::reportCompleted);
    }

    private static Map<String, Operation> byTag(Stream<Operation> operations) {
        var byTag = new TreeMap<String, Operation>();
        operations.forEach(operation -> operation.tags().forEach(tag -> byTag.put(tag.value(), operation)));
        return byTag;
    }

    private static Stream<Operation> of(Incident incident, Map<String, Operation> byTag) {
        return incident.subject().tags().stream().flatMap(tag -> Stream.ofNullable(byTag.get(tag)));
    }

    /** Makes the incident for an operation; empty if no resource of its service should run. */
    Optional<Incident> begin(Operation operation, Certainty certainty) {
        var wanted = operation.tags().stream()
                .map(Tag::value)
                .filter(tag -> Services.isWanted(point.state(), tag))
                .toList();
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        var subject = new Subject(Topic.SERVICE, wanted.getFirst(), wanted, operation.noticedMillis(), false);
        return Optional.of(Incident.begin(
                subject,
                present(operation, operation.id().toString(), operation.atMillis()),
                Incidents.SHORT_MILLIS,
                certainty,
                point));
    }

    private Notice present(Operation operation, Incident incident) {
        var since = isOwn(incident, operation)
                ? operation.atMillis()
                : incident.beginning().alert().atMillis();
        return present(operation, incident.id(), since);
    }

    private static boolean isOwn(Incident incident, Operation operation) {
        return operation.id().toString().equals(incident.id());
    }

    private Notice present(Operation operation, String id, long sinceMillis) {
        var alert = ServiceAlerts.begun(operation, point.state(), sinceMillis);
        var severity = operation.result() == OperationResult.PARTIAL ? alert.severity() : Severity.ERROR;
        return Notice.single(point.notice("begin " + id), alert)
                .with(Audience.of(ServiceAlerts.kinds(operation, point.state()), severity));
    }

    private void update(Incident incident, Operation operation) {
        var isWanted = operation.tags().stream().anyMatch(tag -> Services.isWanted(point.state(), tag.value()));
        if (!incident.reported() && !isWanted) {
            table.remove(incident);
        } else if (ServiceAlerts.needsOperator(operation, point.state())) {
            table.put(incident.escalated(present(operation, incident)));
        } else if (isWanted && (operation.kind().isFailure() || operation.result() == OperationResult.NOWHERE)) {
            table.put(incident.updated(present(operation, incident)));
        } else {
            table.put(incident);
        }
    }

    /**
     * Ends an incident, with an alert if its beginning was reported.
     *
     * @param last the operation that has ended it; empty if this node has missed that, or the history only counts it
     */
    private void end(Incident incident, Optional<Operation> last) {
        table.remove(incident);
        if (!incident.reported()) {
            return;
        }
        var own = last.filter(operation -> isOwn(incident, operation));
        last.filter(operation -> own.isPresent()
                        || operation.by().isEmpty()
                        || operation.kind().isFailure())
                .ifPresent(operation -> covered.add(operation.id()));
        var begun = incident.beginning().alert();
        if (own.isEmpty()) {
            addEnd(incident, endWithoutRecord(incident));
        } else if (own.get().result() == OperationResult.STOPPED) {
            addEnd(incident, ServiceAlerts.stopped(begun, own.get()));
        } else {
            var severity = incident.beginning().audience().severity();
            addEnd(incident, ServiceAlerts.ended(own.get(), point.state(), severity));
        }
    }

    private void addEnd(Incident incident, Alert end) {
        table.add(incident.beginning().endedBy(point.notice("end " + incident.id()), end));
    }

    private Alert endWithoutRecord(Incident incident) {
        var begun = incident.beginning().alert();
        var tags = incident.subject().tags();
        var stopped = Stream.concat(Stream.of(begun.subject()).filter(tags::contains), tags.stream())
                .filter(tag -> !Services.isWanted(point.state(), tag))
                .findFirst();
        return stopped.isPresent()
                ? ServiceAlerts.unwanted(begun, stopped.get(), point)
                : ServiceAlerts.back(begun, point.atMillis());
    }

    /** Sends a single alert for an operation that was over before an incident had to be reported. */
    private void reportCompleted(Operation operation) {
        var isFailure = operation.kind().isFailure();
        var alert = ServiceAlerts.ended(operation, point.state(), isFailure ? Severity.WARNING : Severity.INFO);
        var isDown = isFailure && !Services.runs(point.state(), operation.subject());
        var id = point.notice("end " + operation.id());
        if (isRepetitionSummary(operation)) {
            var count = alert.partOf(operation.id() + "-repeated", 0);
            table.add(Notice.single(id, isDown ? count.with(Alert.Outcome.CLOSED) : count));
        } else if (!isDown) {
            table.add(Notice.single(id, alert));
        }
    }

    /** Whether an operation is a summary of repetitions. The history lists those an hour later, under the id of the first one. */
    private boolean isRepetitionSummary(Operation operation) {
        return Repetition.isSummary(operation, point.atMillis());
    }

    /**
     * Whether an ended operation gets an alert. A lost node and a failed drill are reported as problems instead, as is a network check that fails. A
     * suspicion without consequences is nothing that people can act on.
     */
    private static boolean isReportable(Operation operation) {
        var kind = operation.kind();
        return operation.result() == OperationResult.DONE
                && kind != OperationKind.NODE_LOST
                && kind != OperationKind.NODE_SUSPECTED
                && kind != OperationKind.UNREACHABLE
                && kind != OperationKind.DRILL;
    }
}
