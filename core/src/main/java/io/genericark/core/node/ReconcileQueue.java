package io.genericark.core.node;

import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.Scope;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which hierarchies {@code ResourceReconciler} visits in a step. A visit that changed nothing would change nothing again, until:
 *
 * <ul>
 *   <li>the cluster state of the hierarchy changes ({@link Scope}), or one of its local resources;
 *   <li>a time is reached that the visit has asked about ({@link NodeStep#hasReached});
 *   <li>the {@link Conditions} change, which all visits share.
 * </ul>
 *
 * @param conditions those of the last pass; null when the last step had none
 * @param due when each hierarchy needs its next visit, by its key
 */
public record ReconcileQueue(@Nullable Conditions conditions, Timetable<Tag> due) {
    public static final ReconcileQueue EMPTY = new ReconcileQueue(null, Timetable.<Tag>empty());

    /** All that a visit reads of the node, apart from the cluster state, its resources and the time. */
    public record Conditions(
            long incarnation,
            long releaseNumber,
            Timing timing,
            UnprotectedState unprotected,
            boolean isRemovalDue,
            boolean isUnprotectedStopIntended,
            boolean isUnprotectedStopOverdue) {}

    /** Removes what is due from the queue, and returns all that needs a visit in this step. */
    public static List<Hierarchy> take(NodeStep step, Conditions conditions) {
        var queue = step.queue;
        var scope = conditions.equals(queue.conditions) ? step.changed.plus(step.changedLocals()) : Scope.ALL;
        if (step.keeps(Safeguard.DUE_HIERARCHY_IS_VISITED)) {
            scope = scope.plus(queue.due.upTo(step.now));
        }
        step.queue = new ReconcileQueue(conditions, queue.due.after(step.now));
        return scope.hierarchies(step.cluster);
    }

    /** Runs a visit and queues the next one. After a change, that is in the next step: other members may have waited for it. */
    public static void visit(NodeStep step, Hierarchy hierarchy, Runnable visit) {
        var before = step.locals.snapshot();
        step.awaitedNanos = LocalResource.NEVER;
        visit.run();
        var next = step.locals.snapshot().keysChangedSince(before).isEmpty() ? step.awaitedNanos : step.now;
        step.queue = new ReconcileQueue(step.queue.conditions, step.queue.due.with(hierarchy.key(), next));
    }
}
