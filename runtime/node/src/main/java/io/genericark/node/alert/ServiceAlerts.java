package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.drill.Drills;
import io.genericark.core.health.ClusterView;
import io.genericark.core.health.Problem;
import io.genericark.core.health.ReleaseProblems;
import io.genericark.core.health.ServiceProblems;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.placement.Placement;
import io.genericark.core.rules.candidates.FailoverQuestions;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes operations of services as alerts. Pure. */
final class ServiceAlerts {

    private static final Wordings FAILING_OVER = new Wordings(
            MessageId.FAILING_OVER,
            MessageId.FAILING_OVER_FROM,
            MessageId.FAILING_OVER_TO,
            MessageId.FAILING_OVER_FROM_TO);
    private static final Wordings FAILED_OVER = new Wordings(
            MessageId.FAILED_OVER, MessageId.FAILED_OVER_FROM, MessageId.FAILED_OVER_TO, MessageId.FAILED_OVER_FROM_TO);

    private ServiceAlerts() {}

    /** Whether an operation is an outage, rather than work that goes as an operator expects. */
    static boolean isOutage(Operation operation, ClusterState state) {
        var unasked =
                operation.kind() == OperationKind.RESTORE && operation.by().isEmpty();
        return operation.kind().isFailure()
                || isPartial(operation)
                || (isNowhere(operation) && (unasked || needsOperator(operation, state)));
    }

    /**
     * What to tell while the operation goes on.
     *
     * @param sinceMillis when the outage began
     */
    static Alert begun(Operation operation, ClusterState state, long sinceMillis) {
        var blocked = blocked(operation, state);
        var text = blocked.isPresent() ? blocked.get() : progress(operation, state);
        return Alert.begun(operation.id().toString(), kind(operation), operation.subject(), text, sinceMillis);
    }

    private static Diagnostic progress(Operation operation, ClusterState state) {
        var name = operation.subject();
        var next = next(operation, state);
        if (isNowhere(operation)) {
            return Diagnostic.error(Message.of(MessageId.SERVICE_DOWN, name), obstacle(operation, state), next);
        }
        if (isPartial(operation)) {
            return inPart(operation, state);
        }
        var held = exists(operation, state)
                ? ServiceProblems.failedInMaintenance(
                        ClusterView.withoutClock(state),
                        Hierarchies.of(state, operation.tags().first()))
                : Optional.<Problem>empty();
        if (held.isPresent()) {
            return held.get().diagnostic();
        }
        var what = operation.kind() == OperationKind.RECOVERY
                ? atHome(operation, MessageId.RECOVERING, MessageId.RECOVERING_ON_NODE, Message.EMPTY)
                : onRoute(operation, FAILING_OVER, Message.EMPTY);
        return Diagnostic.error(what, cause(operation), next);
    }

    /** The status has the severity and the advice, until the failed part runs and only what needs it is missing. */
    private static Diagnostic inPart(Operation operation, ClusterState state) {
        var service = Hierarchies.of(state, operation.tags().first());
        var what = Message.of(
                MessageId.RUNS_IN_PART,
                operation.subject(),
                operation.route().to(),
                Message.words(operation.partial().down()));
        var problem = ServiceProblems.inPart(ClusterView.withoutClock(state), service);
        if (problem.isEmpty()) {
            return Diagnostic.error(what, cause(operation), next(operation, state));
        }
        var status = problem.get().diagnostic();
        var why = operation.failures().parts().isEmpty() ? status.reason() : cause(operation);
        return new Diagnostic(status.severity(), status.title(), why, status.advice());
    }

    /** The problem that the operation's service is blocked because its owner cannot stop it, if that is so. */
    private static Optional<Diagnostic> blocked(Operation operation, ClusterState state) {
        return exists(operation, state)
                ? ReleaseProblems.blocked(state, operation.tags().first()).stream()
                        .findFirst()
                        .map(Problem::diagnostic)
                : Optional.empty();
    }

    /** The alert kinds of an operation. A failover that has come to a halt is a failure too. */
    static List<AlertKind> kinds(Operation operation, ClusterState state) {
        var isHalted = isNowhere(operation)
                || isPartial(operation)
                || blocked(operation, state).isPresent();
        return isHalted && kind(operation) == AlertKind.FAILOVER
                ? List.of(AlertKind.FAILOVER, AlertKind.FAILURE)
                : List.of(kind(operation));
    }

    /** Whether only an operator can end the outage, or soon will have to, so that nothing is gained by delaying the alert. */
    static boolean needsOperator(Operation operation, ClusterState state) {
        return blocked(operation, state).isPresent()
                || isPartial(operation)
                || (isNowhere(operation)
                        && (!placement(operation, state).failedOn().isEmpty() || isQuestion(operation, state)));
    }

    private static boolean isPartial(Operation operation) {
        return operation.result() == OperationResult.PARTIAL;
    }

    private static boolean isNowhere(Operation operation) {
        return operation.result() == OperationResult.NOWHERE;
    }

    /**
     * The alert for a completed operation.
     *
     * @param severity that of the beginning, if the beginning was worth an alert; otherwise that of the event itself
     */
    static Alert ended(Operation operation, ClusterState state, Severity severity) {
        var name = operation.subject();
        var took = Span.text(operation.atMillis(), operation.endMillis());
        var what = operation.partial().exists()
                ? Message.of(MessageId.OUTAGE_ENDED, name, took)
                : switch (operation.kind()) {
                    case FAILOVER -> repeated(onRoute(operation, FAILED_OVER, took), operation);
                    case RECOVERY ->
                        repeated(atHome(operation, MessageId.RECOVERED, MessageId.RECOVERED_ON_NODE, took), operation);
                    default -> operation.message();
                };
        var stop = operation.stopRequest().filter(step -> isStopped(state, new Tag(step.subject())));
        var why = stop.isEmpty() || operation.cause().isEmpty() || operation.kind() == OperationKind.REMOVE
                ? cause(operation)
                : Message.joined(List.of(
                        cause(operation),
                        staysStopped(stop.get().subject(), stop.get().by())));
        var isRequest = severity == Severity.INFO;
        var missed = isRequest && operation.route().missed();
        return Alert.ended(
                operation.id().toString(),
                isRequest ? AlertKind.REQUEST : kind(operation),
                name,
                new Diagnostic(
                        missed ? Severity.WARNING : severity, what, why, Message.of("ark history {}", operation.id())),
                operation.atMillis(),
                operation.endMillis());
    }

    /** The alert that ends an outage whose operation an operator has ended by a stop. */
    static Alert stopped(Alert begun, Operation operation) {
        var stop = operation.stopRequest().orElseThrow();
        var text = Diagnostic.error(
                staysStopped(stop.subject(), stop.by()),
                cause(operation),
                Message.of("ark resource start {}", stop.subject()));
        return Alert.ended(begun.id(), begun.kind(), begun.subject(), text, operation.atMillis(), operation.endMillis())
                .with(Alert.Outcome.CLOSED);
    }

    /** The alert that ends a partial outage because the rest of the service is interrupted, which is an incident of its own. */
    static Alert overtaken(Alert begun, Operation operation) {
        var text = Diagnostic.error(operation.message(), cause(operation), Message.of("ark why {}", begun.subject()));
        return end(begun, text, operation.endMillis()).with(Alert.Outcome.CLOSED);
    }

    private static boolean isStopped(ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        return resource != null && !resource.wanted();
    }

    private static Message staysStopped(String tag, String by) {
        return by.isEmpty()
                ? Message.of(MessageId.OUTAGE_ENDED_ON_REQUEST, tag)
                : Message.of(MessageId.OUTAGE_ENDED_BY_OPERATOR, by, tag);
    }

    /** The alert that ends an outage when the service runs again, if this node lacks the outage's record. */
    static Alert back(Alert begun, long endMillis) {
        var what = Message.of(MessageId.OUTAGE_ENDED, begun.subject(), Span.text(begun.atMillis(), endMillis));
        return end(
                begun,
                Diagnostic.error(
                        what, begun.diagnostic().reason(), Message.of("ark history --tag {}", begun.subject())),
                endMillis);
    }

    /** The alert that ends an outage because the resource should no longer run, if this node lacks the outage's record. */
    static Alert unwanted(Alert begun, String tag, LogPoint point) {
        var text = Services.exists(point.state(), tag)
                ? Diagnostic.error(
                        Message.of(MessageId.OUTAGE_ENDED_ON_REQUEST, tag),
                        Message.EMPTY,
                        Message.of("ark resource start {}", tag))
                : Diagnostic.error(
                        Message.of(MessageId.OUTAGE_ENDED_BY_DELETION, tag),
                        Message.EMPTY,
                        Message.literal("ark history"));
        return end(begun, text, point.atMillis()).with(Alert.Outcome.CLOSED);
    }

    private static Alert end(Alert begun, Diagnostic text, long endMillis) {
        return Alert.ended(begun.id(), begun.kind(), begun.subject(), text, begun.atMillis(), endMillis);
    }

    private static AlertKind kind(Operation operation) {
        return operation.kind() == OperationKind.FAILOVER ? AlertKind.FAILOVER : AlertKind.FAILURE;
    }

    private static Message cause(Operation operation) {
        var cause = operation.cause();
        return Drills.isActor(operation.by()) && !cause.isEmpty()
                ? Message.of("{} ({})", cause, Message.unstructured(operation.by()))
                : cause;
    }

    private static Message obstacle(Operation operation, ClusterState state) {
        var placement = placement(operation, state);
        return placement.failedOn().isEmpty()
                ? placement.cause().firstClause()
                : Message.joined(placement.failedOn().entrySet().stream()
                        .map(failed -> Message.of("{}: {}", failed.getKey(), failed.getValue()))
                        .toList());
    }

    private static Message next(Operation operation, ClusterState state) {
        return isQuestion(operation, state)
                ? FailoverQuestions.next(Hierarchies.of(state, operation.tags().first()))
                        .text()
                : Message.of("ark why {}", operation.subject());
    }

    private static boolean isQuestion(Operation operation, ClusterState state) {
        return exists(operation, state)
                && FailoverQuestions.isOpen(
                        state, Hierarchies.of(state, operation.tags().first()));
    }

    private static Placement placement(Operation operation, ClusterState state) {
        return exists(operation, state) ? state.placementOf(operation.tags().first()) : Placement.NONE;
    }

    private static boolean exists(Operation operation, ClusterState state) {
        return !operation.tags().isEmpty()
                && state.resources().containsKey(operation.tags().first());
    }

    /** The wordings of a failover, for each end of its route that is known. */
    private record Wordings(MessageId neither, MessageId from, MessageId to, MessageId both) {}

    /** @param took empty while the operation goes on */
    private static Message onRoute(Operation operation, Wordings wordings, Message took) {
        var from = operation.route().from();
        var to = operation.route().to();
        var id = from == null
                ? (to == null ? wordings.neither() : wordings.to())
                : (to == null ? wordings.from() : wordings.both());
        return filled(id, took, operation.subject(), from, to);
    }

    private static Message atHome(Operation operation, MessageId unknown, MessageId known, Message took) {
        var home = operation.route().from();
        return filled(home == null ? unknown : known, took, operation.subject(), home);
    }

    private static Message filled(MessageId id, Message took, @Nullable Object... names) {
        var known = Stream.of(names).filter(Objects::nonNull);
        return Message.of(
                id,
                Stream.concat(known, took.isEmpty() ? Stream.empty() : Stream.of(took))
                        .toArray());
    }

    private static Message repeated(Message once, Operation operation) {
        return operation.times() == 1 ? once : Message.of("{}, {} times", once, operation.times());
    }
}
