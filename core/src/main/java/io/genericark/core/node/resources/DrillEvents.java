package io.genericark.core.node.resources;

import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeStep;
import io.genericark.core.node.RepairProgress;
import io.genericark.core.resource.Action;

/** What a drill changes in a node's knowledge of a resource. */
public final class DrillEvents {
    private DrillEvents() {}

    /** Fails the check of a resource that is idle and has been in service since before the fault, so a repeated event fails it only once. */
    public static void failCheck(NodeStep step, NodeEvent.CheckFailedForDrill e) {
        step.locals.computeIfPresent(
                e.tag(),
                (_, local) -> local.running() == null
                                && local.state() instanceof LocalState.In in
                                && in.sinceNanos() < e.faultNanos()
                        ? local.failed(Action.QUICK_CHECK, "a drill has failed this check")
                        : local);
    }

    /** A resource that is still failed keeps its count, which also says that no recover is left. */
    public static void forgetRecoveries(NodeStep step, NodeEvent.DrillFaultEnded e) {
        step.locals.computeIfPresent(
                e.tag(),
                (_, local) -> local.state() instanceof LocalState.Failed
                        ? local
                        : local.withAttempts(Math.min(local.attempts(), e.attempts()))
                                .withRepair(local.isIn() ? RepairProgress.NONE : local.repair()));
    }
}
