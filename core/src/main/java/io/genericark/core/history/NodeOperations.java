package io.genericark.core.history;

import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.MembershipState;
import java.util.Set;
import java.util.TreeSet;

/**
 * Derives the history's operations of nodes. One is open exactly while a node is suspected or is stopping.
 *
 * <pre>
 * suspected by a node          NODE_SUSPECTED  until it is heard again, or
 * lost                         NODE_LOST
 * stopping                     NODE_STOPPED    until it has stopped
 * joined                       NODE_JOINED
 * </pre>
 */
final class NodeOperations {
    private NodeOperations() {}

    static void derive(HistoryStep step) {
        for (var node : step.applied.after().nodes().values()) {
            var before = step.applied.before().nodes().get(node.id());
            if (before != null) {
                derive(step, before, node);
            }
        }
    }

    private static void derive(HistoryStep step, ClusterNode before, ClusterNode now) {
        var ongoing = step.unclaimed.claim(now.id());
        var changed = before.presence() != now.presence() || before.incarnation() != now.incarnation();
        var unsettled = isUnsettled(now);
        if (ongoing == null && !changed && !unsettled) {
            return;
        }
        var asked = changed && step.isRequestAbout(now.id());
        var operation = ongoing == null
                ? step.begin(
                        asked ? step.takeIdOfRequest() : step.nextId(),
                        kind(now),
                        now.id().value(),
                        new TreeSet<>(),
                        Route.on(now.id()),
                        Steps.NONE)
                : ongoing.withKind(changed || unsettled ? kind(now) : ongoing.kind());
        if (ongoing != null && asked) {
            step.dropRequest();
            operation = operation.withBy(step.applied.by());
        }
        step.put(
                operation.plus(step.events(Set.of(now.id().value()))),
                unsettled ? OperationResult.IN_PROGRESS : OperationResult.DONE);
    }

    static boolean isUnsettled(ClusterNode node) {
        return node.presence() == MembershipState.LEAVING
                || (node.presence().mayAct() && !node.suspectedBy().isEmpty());
    }

    static OperationKind kind(ClusterNode node) {
        return switch (node.presence()) {
            case ABSENT, JOINED -> isUnsettled(node) ? OperationKind.NODE_SUSPECTED : OperationKind.NODE_JOINED;
            case LEAVING, LEFT -> OperationKind.NODE_STOPPED;
            case LOST -> OperationKind.NODE_LOST;
        };
    }
}
