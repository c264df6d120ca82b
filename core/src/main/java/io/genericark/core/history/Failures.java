package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.resource.CheckVerdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * What went wrong in an operation, read from its steps. The history, the report and the alerts all take the cause of an outage from here.
 *
 * @param steps the first failure of each resource and node; if there is none, the step that best explains an outage
 */
public record Failures(List<ClusterEvent> steps) {
    /** Further ones mostly follow from these, and would not fit a line. */
    private static final int MOST = 3;

    public Failures {
        steps = List.copyOf(steps);
    }

    static Failures of(Operation operation) {
        var all = operation.kind().isOfService() ? operation.steps().kept() : List.<ClusterEvent>of();
        var bySubject = new LinkedHashMap<String, ClusterEvent>();
        all.stream().filter(Failures::isFailure).forEach(step -> bySubject.putIfAbsent(step.subject(), step));
        if (!bySubject.isEmpty() || !operation.kind().isFailure()) {
            return new Failures(bySubject.values().stream().limit(MOST).toList());
        }
        var sign = first(all, step -> step.severity() == Severity.ERROR)
                .or(() -> first(all, step -> step.message().is(MessageId.SERVICE_MOVED)))
                .or(() -> first(all, step -> step.severity() == Severity.WARNING));
        return new Failures(sign.stream().toList());
    }

    private static Optional<ClusterEvent> first(List<ClusterEvent> steps, Predicate<ClusterEvent> which) {
        return steps.stream().filter(which).findFirst();
    }

    private static boolean isFailure(ClusterEvent step) {
        return step.message().is(MessageId.NODE_LOST) || isOfPart(step);
    }

    private static boolean isOfPart(ClusterEvent step) {
        return step.message().is(MessageId.GIVEN_UP) || isFailedState(step.message());
    }

    /** A resource that hangs is reported with an unknown state, because it may still run. */
    private static boolean isFailedState(Message message) {
        var state = message.firstPart();
        return state.is(MessageId.RESOURCE_FAILED)
                || (state.is(MessageId.RESOURCE_STATE_UNKNOWN)
                        && CheckVerdict.of(message.values().getLast()).isFailure());
    }

    /** The resources that have failed, the earliest first. */
    public List<Tag> parts() {
        return steps.stream()
                .filter(Failures::isOfPart)
                .map(step -> new Tag(step.subject()))
                .toList();
    }

    /** When the first failure was noticed; empty if nothing has failed. */
    public OptionalLong sinceMillis() {
        return steps.stream().mapToLong(ClusterEvent::atMillis).findFirst();
    }

    /** Each failure with its reason, in the past tense if the operation is over. Empty if nothing has failed. */
    Message text(OperationResult result) {
        return Message.joined(
                steps.stream().map(step -> text(step.message(), result)).toList());
    }

    private static Message text(Message step, OperationResult result) {
        if (step.is(MessageId.NODE_LOST)) {
            return Message.of(MessageId.NODE_IS_LOST, step.values().getFirst());
        }
        if (step.is(MessageId.SERVICE_MOVED)) {
            return step.values().getLast().firstClause();
        }
        if (!isFailedState(step)) {
            return step;
        }
        var state = step.firstPart();
        var part = state.values().getFirst();
        var node = state.values().getLast();
        var what = result.isOpen()
                ? Message.of(MessageId.RESOURCE_FAILED, part, node)
                : Message.of("{} had failed on {}", part, node);
        return step.equals(state)
                ? what
                : Message.of("{}: {}", what, step.values().getLast());
    }
}
