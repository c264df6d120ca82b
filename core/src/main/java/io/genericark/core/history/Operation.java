package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Something that happened to a hierarchy or a node, or that an operator changed, from its cause to its end.
 *
 * @param subject the resource, node or kit that it is about, as people call it
 * @param tags the hierarchy that it is about; empty when it is about none
 * @param by the administrator who asked for it; empty when none did
 * @param atMillis when it began; after a failure, the last sign of life
 * @param uncertainMillis how much later an outage may have begun, if no node could watch that, or its move was prepared for long
 * @param endMillis when its last step was made, or its service ran again if that was reported late
 * @param times how many equal ones this is, see {@link Repetition}
 */
@RecordBuilder
public record Operation(
        OperationId id,
        OperationKind kind,
        String subject,
        SortedSet<Tag> tags,
        Route route,
        String by,
        long atMillis,
        long uncertainMillis,
        long endMillis,
        OperationResult result,
        int times,
        Steps steps,
        PartialOutage partial)
        implements OperationBuilder.With {
    public Operation {
        tags = Collections.unmodifiableSortedSet(tags); // no copy: every command renews all open operations
    }

    /** What was done, and the result, in one sentence. */
    public String text() {
        return message().text();
    }

    public Message message() {
        return OperationText.of(this);
    }

    public Failures failures() {
        return Failures.of(this);
    }

    /** What has failed, and why; empty if nothing has. */
    public Message cause() {
        return failures().text(result);
    }

    /** The latest request among its steps to stop a resource. */
    public Optional<ClusterEvent> stopRequest() {
        return steps.kept().reversed().stream()
                .filter(step -> step.message().is(MessageId.REMOVE_REQUESTED))
                .findFirst();
    }

    /** Returns this operation without the steps that its sentence and its cause do not need. */
    public Operation brief() {
        var needed = kind == OperationKind.CHANGE && !steps.kept().isEmpty()
                ? List.of(steps.kept().getFirst())
                : kind == OperationKind.DRILL
                        ? List.of(steps.kept().getLast())
                        : Steps.inBrief(failures().steps());
        var leftOut = steps.leftOut() + steps.kept().size() - needed.size();
        return withSteps(new Steps(needed, leftOut));
    }

    /** When the cluster first knew of it. */
    public long noticedMillis() {
        return steps.kept().isEmpty() ? atMillis : steps.kept().getFirst().atMillis();
    }

    boolean isAbout(NodeId node) {
        return kind.isOfNode() && route.nodes().contains(node);
    }

    Operation of(SortedSet<Tag> members, Route next) {
        return with().tags(members).route(next).build();
    }

    Operation plus(List<ClusterEvent> events) {
        return events.isEmpty() ? this : withSteps(steps.plus(events));
    }

    /** Returns this operation with the result that it has at this time. */
    Operation at(long millis, OperationResult next) {
        return with().endMillis(millis).result(next).build();
    }

    /** Merges this operation with a later one that differs only in its time. Failed network checks prove no outage, however many they are. */
    Operation and(Operation later) {
        return with().tags(later.tags)
                .route(later.route)
                .by(later.by)
                .uncertainMillis(kind == OperationKind.UNREACHABLE ? later.endMillis - atMillis : uncertainMillis)
                .endMillis(later.endMillis)
                .result(later.result)
                .partial(PartialOutage.NONE)
                .times(times + later.times)
                .steps(steps.plus(later.steps.kept()))
                .build();
    }

    /** Whether it went on at some time between these two. */
    public boolean overlaps(long fromMillis, long untilMillis) {
        return atMillis <= untilMillis && (result.isOpen() || endMillis() >= fromMillis);
    }
}
