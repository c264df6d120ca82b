package io.genericark.shell.view;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.core.history.Operation;
import io.genericark.core.history.Steps;
import io.genericark.messages.MessageCatalogue;
import java.util.ArrayList;
import java.util.List;

/**
 * One operation with its steps.
 *
 * @param stepsLeftOut how many steps are not kept; they were between the first {@link Steps#FIRST} and the others
 * @param clocksApartMillis by how much the clocks of its nodes differ at least; 0 when nothing shows that they do
 */
public record OperationView(OperationRow operation, List<Step> steps, int stepsLeftOut, long clocksApartMillis) {
    /** Shorter gaps and reversals in time are shown as 0: commits take milliseconds, and so may be out of order by as much. */
    private static final long NOTICED_MILLIS = 1_000;

    /** @param afterMillis the time since the cause of the operation */
    public record Step(
            long afterMillis,
            long index,
            long atMillis,
            Severity severity,
            String subject,
            Message text,
            String by,
            String number) {}

    public OperationView {
        steps = List.copyOf(steps);
    }

    public static OperationView of(Operation operation, long nowMillis) {
        var steps = new ArrayList<Step>();
        for (var event : operation.steps().kept()) {
            steps.add(step(event, operation.atMillis()));
        }
        return new OperationView(
                OperationRow.of(operation, nowMillis),
                steps,
                operation.steps().leftOut(),
                clocksApart(operation.steps().kept()));
    }

    private static Step step(ClusterEvent event, long from) {
        var after = event.atMillis() - from;
        return new Step(
                after < 0 && after > -NOTICED_MILLIS ? 0 : after,
                event.index(),
                event.atMillis(),
                event.severity(),
                event.subject(),
                event.message(),
                event.by(),
                MessageCatalogue.numberOf(event.message()));
    }

    /**
     * How far apart the nodes' clocks are at least. Each step has the time of the node that made it, in log order, so a
     * time that goes back shows a wrong clock.
     */
    private static long clocksApart(List<ClusterEvent> events) {
        var latest = Long.MIN_VALUE;
        var apart = 0L;
        for (var event : events) {
            latest = Math.max(latest, event.atMillis());
            apart = Math.max(apart, latest - event.atMillis());
        }
        return apart < NOTICED_MILLIS ? 0 : apart;
    }
}
