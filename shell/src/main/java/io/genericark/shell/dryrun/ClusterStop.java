package io.genericark.shell.dryrun;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.health.ServiceProblems;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The commands that stop all services, and start them again. Pure. */
public final class ClusterStop {
    private ClusterStop() {}

    /** The commands that stop the cluster; none if it is stopped. */
    public static List<Command> stop(ClusterState state) {
        return state.isStopped() ? List.of() : List.of(new Command.StopCluster());
    }

    /**
     * The commands that start the cluster; none if it is not stopped.
     *
     * @param except the nodes that get no services
     */
    public static List<Command> start(ClusterState state, Collection<NodeId> except) {
        var commands = new ArrayList<Command>();
        if (ServiceProblems.isAllStandby(state)) {
            commands.addAll(stop(state)); // so that no node takes a service before all are online
            state.nodes().values().stream()
                    .filter(node -> node.role() == NodeRole.VOTER && !except.contains(node.id()))
                    .forEach(node -> commands.add(new Command.EndMode(node.id(), NodeMode.STANDBY)));
        } else if (state.isStopped()) {
            except.forEach(node -> commands.add(new Command.SetMode(node, NodeMode.STANDBY)));
        } else {
            return List.of();
        }
        commands.add(new Command.StartCluster());
        return commands;
    }

    /** The wanted resources of these hierarchies that nothing wanted needs. */
    public static List<Tag> services(ClusterState state, List<Hierarchy> hierarchies) {
        return hierarchies.stream()
                .flatMap(each -> Hierarchies.wantedRoots(state, each).stream())
                .toList();
    }
}
