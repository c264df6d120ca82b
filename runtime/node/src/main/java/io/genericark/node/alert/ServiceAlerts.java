package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Diagnostic;
import io.genericark.core.MessageCode;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.drill.Drills;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.placement.Placement;
import io.genericark.core.rules.FailoverQuestions;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes operations of services as alerts. Pure. */
final class ServiceAlerts {

    private ServiceAlerts() {}

    /** What to tell while the operation goes on; empty when it goes as an operator expects. */
    static Optional<Alert> begun(Operation operation, ClusterState state) {
        var failure = isFailure(operation.kind());
        var nowhere = operation.result() == OperationResult.NOWHERE;
        var unasked =
                operation.kind() == OperationKind.RESTORE && operation.by().isEmpty();
        if (!failure && !(nowhere && (unasked || isHopeless(operation, state)))) {
            return Optional.empty();
        }
        var name = operation.subject();
        var what = nowhere
                ? name + " is not in service on any node"
                : operation.kind() == OperationKind.RECOVERY
                        ? name + " has failed" + on(operation.route().from()) + " and is being recovered there"
                        : name + " is not in service yet: it is failing over" + from(operation) + to(operation);
        var text = Diagnostic.error(
                what, nowhere ? obstacle(operation, state) : cause(operation, state), next(operation, state));
        return Optional.of(Alert.begun(operation.id().toString(), kind(operation), name, text, operation.atMillis()));
    }

    /** True when only a person can help, or soon will have to: nothing is gained by waiting. */
    static boolean isHopeless(Operation operation, ClusterState state) {
        return operation.result() == OperationResult.NOWHERE
                && (!placement(operation, state).failedOn().isEmpty() || isQuestion(operation, state));
    }

    /** @param severity of the beginning, if it was worth an alert; otherwise of what has happened */
    static Alert ended(Operation operation, ClusterState state, Severity severity) {
        var name = operation.subject();
        var took = " in " + Span.text(operation.atMillis(), operation.endMillis());
        var times = operation.times() == 1 ? "" : ", " + operation.times() + " times";
        var done = operation.result() == OperationResult.DONE;
        var what = switch (operation.kind()) {
            case FAILOVER ->
                done ? name + " failed over" + from(operation) + to(operation) + took + times : operation.text();
            case RECOVERY ->
                done
                        ? name + " failed" + on(operation.route().from()) + " and was recovered there" + took + times
                        : operation.text();
            default -> operation.text();
        };
        var why = isFailure(operation.kind()) ? cause(operation, state) : "";
        var isRequest = severity == Severity.INFO;
        var missed = isRequest && done && operation.route().missed();
        return Alert.ended(
                operation.id().toString(),
                isRequest ? AlertKind.REQUEST : kind(operation),
                name,
                new Diagnostic(missed ? Severity.WARNING : severity, what, why, "ark history " + operation.id()),
                operation.atMillis(),
                operation.endMillis());
    }

    /** When nothing is known but that it is over. */
    static Alert over(Alert begun, long endMillis) {
        var what = "over after " + Span.text(begun.atMillis(), endMillis) + ": " + begun.what();
        return Alert.ended(
                begun.id(),
                begun.kind(),
                begun.subject(),
                new Diagnostic(begun.severity(), what, "", "ark history"),
                begun.atMillis(),
                endMillis);
    }

    static boolean isFailure(OperationKind kind) {
        return kind == OperationKind.FAILOVER || kind == OperationKind.RECOVERY;
    }

    private static AlertKind kind(Operation operation) {
        return operation.kind() == OperationKind.FAILOVER ? AlertKind.FAILOVER : AlertKind.FAILURE;
    }

    /** The first failure; of a lost node, that it is lost. */
    private static String cause(Operation operation, ClusterState state) {

        var first = operation.steps().kept().stream()
                .filter(event -> event.severity() == Severity.ERROR)
                .map(ClusterEvent::message)
                .findFirst()
                .orElse(placement(operation, state).cause().firstClause());
        var cause = first.is(MessageCode.NODE_LOST) ? first.values().getFirst() + " is lost" : first.text();
        return Drills.isActor(operation.by()) ? cause + " (" + operation.by() + ")" : cause;
    }

    private static String obstacle(Operation operation, ClusterState state) {
        var placement = placement(operation, state);
        return placement.failedOn().isEmpty()
                ? placement.cause().firstClause().text()
                : placement.failedOn().entrySet().stream()
                        .map(failed ->
                                failed.getKey() + ": " + failed.getValue().text())
                        .collect(Collectors.joining("; "));
    }

    private static String next(Operation operation, ClusterState state) {
        return isQuestion(operation, state)
                ? FailoverQuestions.next(Hierarchies.of(state, operation.tags().first()))
                        .text()
                : "ark why " + operation.subject();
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

    private static String from(Operation operation) {
        var from = operation.route().from();
        return from == null ? "" : " from " + from;
    }

    private static String to(Operation operation) {
        var to = operation.route().to();
        return to == null ? "" : " to " + to;
    }

    private static String on(@Nullable NodeId node) {
        return node == null ? "" : " on " + node;
    }
}
