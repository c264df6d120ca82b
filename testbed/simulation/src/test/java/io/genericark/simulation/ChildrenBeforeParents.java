package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.LocalState;
import io.genericark.core.node.RepairProgress;
import io.genericark.core.node.StepResult;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A restore starts only when all children are in service and checked; a remove starts only when all parents are out, unless it
 * restarts a daemon. Judged by what really runs, as far as the node can know it.
 */
final class ChildrenBeforeParents implements Invariant {
    private record Instance(NodeId node, Tag tag) {}

    /** Resources that the node rightly takes to be in service although they are not, until it restores or removes them. */
    private final Set<Instance> unknowable = new HashSet<>();

    /** The parents that a resource had when its last action, a probe, began. A stop that begins with a probe goes on with the remove. */
    private final Map<Instance, Set<Tag>> parentsAtProbe = new HashMap<>();

    /** A restore in maintenance counts without a check, also after the maintenance has ended. */
    @Override
    public void stepped(World world, Machine machine, StepResult next) {
        for (var tag : machine.kitHost.unconfirmed()) {
            if (next.view().local(tag).isIn() && !isWatched(next.view().cluster(), machine.id, tag)) {
                unknowable.add(new Instance(machine.id, tag));
            }
        }
    }

    /** The operator may follow a report that is out of date: the node has restored the resource since. */
    @Override
    public void stoppedByHand(World world, Machine machine, Tag tag) {
        var process = machine.process();
        if (process != null
                && machine.acting.works(tag)
                && !(process.view().local(tag).state() instanceof LocalState.Blocked)) {
            unknowable.add(new Instance(machine.id, tag));
        }
    }

    @Override
    public void ordered(World world, Machine machine, ActionOrder order) {
        var cluster = Objects.requireNonNull(machine.process()).view().cluster();
        var instance = new Instance(machine.id, order.tag());
        var earlierParents = parentsAtProbe.remove(instance);
        switch (order.action()) {
            case RESTORE -> {
                unknowable.remove(instance);
                for (var child : Hierarchies.children(cluster, order.tag())) {
                    if (unknowable.contains(new Instance(machine.id, child))) {
                        continue;
                    }
                    if (!machine.acting.has(child)) {
                        throw new Violation(
                                this,
                                world,
                                order.tag() + " is restored on " + machine + " while its child " + child + " is out");
                    }
                    if (machine.kitHost.unconfirmed().contains(child)) {
                        throw new Violation(
                                this,
                                world,
                                order.tag() + " is restored on " + machine + " although only the restore of its child "
                                        + child + " says that it is in service");
                    }
                }
            }
            case REMOVE -> {
                unknowable.remove(instance);
                var local = Objects.requireNonNull(machine.process()).view().local(order.tag());
                var restartsAlone = local.repair().stage() == RepairProgress.Stage.STOPPING
                        && local.tracking().type() == Tracking.Type.DAEMON;
                for (var parent : Hierarchies.parents(cluster, order.tag())) {
                    if (!restartsAlone
                            && machine.acting.has(parent)
                            && (earlierParents == null || earlierParents.contains(parent))) {
                        throw new Violation(
                                this,
                                world,
                                order.tag() + " is removed on " + machine + " while its parent " + parent + " is in");
                    }
                }
            }
            case PROBE -> parentsAtProbe.put(instance, Set.copyOf(Hierarchies.parents(cluster, order.tag())));
            case QUICK_CHECK, DEEP_CHECK, RECOVER, PREPARE_MOVE -> {}
        }
    }

    /** What is in maintenance is not checked. */
    private static boolean isWatched(ClusterState cluster, NodeId id, Tag tag) {
        var node = cluster.nodes().get(id);
        var resource = cluster.resources().get(tag);
        return node != null
                && node.mode() != NodeMode.MAINTENANCE
                && resource != null
                && resource.monitoring() == Monitoring.ON;
    }
}
