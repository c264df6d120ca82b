package io.genericark.core.node.resources;

import io.genericark.core.Safeguard;
import io.genericark.core.command.Command;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.NodeStep;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.LiveParameters;
import java.util.Objects;
import java.util.SortedMap;

/**
 * A resource is checked, repaired and removed with the parameters that it was restored with, whatever was configured since. The node
 * reports where the two differ, so that every node can show it.
 */
final class RestoredParameters {
    private RestoredParameters() {}

    /**
     * Records and returns the parameters for an action that starts now. Only a resource that is out gets new ones: of any other, a part may run. What an
     * earlier process of this node left keeps those that the log knows.
     */
    static SortedMap<String, String> pin(NodeStep step, Resource resource, Action action) {
        var tag = resource.tag();
        var local = step.local(tag);
        var isNew = action == Action.RESTORE
                && local.state() instanceof LocalState.Out
                && !local.repair().isRestart();
        if (isNew || !step.restoredWith.containsKey(tag)) {
            step.restoredWith.put(tag, isNew ? resource.parametersOn(step.self) : logged(step, resource));
        }
        // A new kit-host reports no live parameters until it has loaded the kit. They must not go back to the restored
        // values meanwhile.
        var inUse = inUse(step, resource);
        step.restoredWith.put(tag, inUse);
        return inUse;
    }

    private static SortedMap<String, String> inUse(NodeStep step, Resource resource) {
        var restored = step.keeps(Safeguard.KEEPS_RESTORED_PARAMETERS)
                ? Objects.requireNonNullElseGet(step.restoredWith.get(resource.tag()), () -> logged(step, resource))
                : resource.parametersOn(step.self);
        return LiveParameters.inForce(step.cluster, resource, step.self, restored);
    }

    private static SortedMap<String, String> logged(NodeStep step, Resource resource) {
        return step.cluster.placementOf(resource.tag()).parametersOn(step.self, resource);
    }

    static void report(NodeStep step, Hierarchy hierarchy, Placement placement) {
        if (placement.phase() != Phase.PLACED) {
            return; // the next placement begins with new parameters
        }
        for (var tag : hierarchy.members()) {
            var resource = step.cluster.resources().get(tag);
            if (resource == null) {
                continue;
            }
            var here = here(step, resource);
            if (!here.equals(placement.parametersOn(step.self, resource))) {
                step.ask(new Command.ReportParameters(step.self, step.incarnation, placement.epoch(), tag, here));
            }
        }
    }

    private static SortedMap<String, String> here(NodeStep step, Resource resource) {
        var local = step.local(resource.tag());
        return local.isOut() && !local.repair().isRestart() ? resource.parametersOn(step.self) : inUse(step, resource);
    }

    /** True when the log knows the parameters of everything that runs here. */
    static boolean areReported(NodeStep step, Hierarchy hierarchy, Placement placement) {
        for (var tag : hierarchy.members()) {
            var resource = step.cluster.resources().get(tag);
            if (resource != null && !here(step, resource).equals(placement.parametersOn(step.self, resource))) {
                return false;
            }
        }
        return true;
    }
}
