package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.drill.Drills;
import java.util.ArrayList;
import java.util.TreeSet;

/**
 * Derives the history's operation for a drill: one for the whole drill, when it ends. The failovers and switchovers of its steps are
 * operations of their own, which are attributed to the drill.
 */
final class DrillOperations {
    private DrillOperations() {}

    static void derive(HistoryStep step) {
        var before = step.applied.before().drills().finished();
        var after = step.applied.after().drills().finished();
        if (after.isEmpty()
                || (!before.isEmpty()
                        && before.getLast().id() == after.getLast().id())) {
            return;
        }
        var drill = after.getLast();
        var tag = drill.plan().tag();
        var index = step.applied.index();
        var lines = new ArrayList<ClusterEvent>();
        var requested = Message.of(MessageId.DRILL_RUNNING, drill.id(), tag);
        if (!drill.steps().isEmpty()) {
            lines.add(new ClusterEvent(index, drill.beganMillis(), Severity.INFO, tag.value(), requested, drill.by()));
        }
        for (var each : drill.steps()) {
            lines.add(
                    new ClusterEvent(index, each.atMillis(), severity(each.result()), tag.value(), each.message(), ""));
        }
        lines.add(new ClusterEvent(
                index, drill.endedMillis(), severity(drill.result()), tag.value(), drill.message(), ""));
        var tags = new TreeSet<>(drill.kits().keySet());
        tags.add(tag);
        step.put(
                step.begin(step.nextId(), OperationKind.DRILL, tag.value(), tags, Route.NONE, Steps.of(lines))
                        .withBy(drill.by()),
                OperationResult.DONE);
    }

    private static Severity severity(DrillResult result) {
        return result == DrillResult.FAILED ? Severity.ERROR : Severity.INFO;
    }

    /** The operation that has just begun, in the name of the drill if one of its steps has caused it. */
    static Operation attributed(AppliedCommand applied, Operation operation) {
        var run = applied.after().drills().running();
        if (run == null || run.stage() == DrillRun.Stage.WAITING) {
            return operation;
        }
        var moves = run.step() == DrillCase.SWITCHOVER || run.step() == DrillCase.RETURN;
        var isOwn = operation.tags().contains(run.plan().tag())
                || (run.step() == DrillCase.RETURN && operation.kind() == OperationKind.SWITCHBACK)
                || (run.step().losesNode() && operation.kind() == OperationKind.FAILOVER);
        if (!isOwn) {
            return operation;
        }
        var named = operation.withBy(Drills.actor(run.drill().id()));
        return moves && operation.kind() == OperationKind.SWITCHBACK ? named.withKind(OperationKind.SWITCHOVER) : named;
    }
}
