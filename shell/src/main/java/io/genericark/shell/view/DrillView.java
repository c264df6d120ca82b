package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.drill.Drill;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillStep;
import io.genericark.core.resource.Probe;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

/**
 * A drill, as its report and its JSON document have it.
 *
 * @param scheduledMillis when its window opens; 0 for a drill that was not scheduled
 * @param rtoMillis 0 for no limit
 * @param observer the node that measures; empty before the drill has begun
 */
public record DrillView(
        long id,
        String service,
        DrillResult result,
        Message why,
        String by,
        List<String> cases,
        long scheduledMillis,
        long windowMillis,
        long beganMillis,
        long endedMillis,
        long rtoMillis,
        Probe probe,
        String observer,
        List<Step> steps,
        SortedMap<NodeId, String> versions,
        SortedMap<Tag, String> kits) {

    /**
     * @param to empty when the step has not come to its end
     * @param outageMillis -1 then
     */
    public record Step(
            String name, String from, String to, long atMillis, long outageMillis, DrillResult result, Message note) {}

    public static DrillView of(Drill drill) {
        var plan = drill.plan();
        return new DrillView(
                drill.id(),
                plan.tag().value(),
                drill.result(),
                drill.why(),
                drill.by(),
                plan.cases().stream().map(DrillCase::word).toList(),
                plan.atMillis(),
                plan.windowMillis(),
                drill.beganMillis(),
                drill.endedMillis(),
                drill.rtoMillis(),
                plan.probe(),
                Objects.toString(plan.from(), ""),
                drill.steps().stream().map(DrillView::step).toList(),
                drill.versions(),
                drill.kits());
    }

    private static Step step(DrillStep step) {
        return new Step(
                step.kind().word(),
                step.from().value(),
                Objects.toString(step.to(), ""),
                step.atMillis(),
                step.outageMillis(),
                step.result(),
                step.note());
    }
}
