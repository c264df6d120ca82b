package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.QuorumEnd;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** While one resource is in maintenance, the cluster recovers and stops nothing of its service by itself, and starts it on no other node. */
final class MaintenanceHoldsService implements Invariant {
    /** Resources whose move an operator has asked for. */
    private final Set<Tag> asked = new HashSet<>();

    private final Map<Tag, NodeId> lastOwners = new HashMap<>();

    @Override
    public void ordered(World world, Machine machine, ActionOrder order) {
        var view = Objects.requireNonNull(machine.process()).view();
        var isRepair = view.local(order.tag()).isIn();
        if (order.action() == Action.RECOVER && !isRepair && isHeld(view.cluster(), order.tag())) {
            throw new Violation(
                    this, world, machine + " recovers " + order.tag() + ", whose service is in maintenance");
        }
    }

    @Override
    public void decided(World world, Command command, ClusterState before, ClusterState after) {
        for (var tag : after.resources().keySet()) {
            var was = before.placementOf(tag);
            var is = after.placementOf(tag);
            var owner = was.owner();
            if (owner != null) {
                lastOwners.put(tag, owner);
            } else if (!isHeld(before, tag) && !wasInService(before, tag, lastOwners.get(tag))) {
                lastOwners.remove(tag);
            }
            if (isRequest(command, after) || (!isHeld(before, tag) && isOnItsWay(was))) {
                asked.add(tag);
            }
            var stops = was.phase() == Phase.PLACED
                    && is.phase() == Phase.RELEASING
                    && QuorumEnd.announcedBy(after).isEmpty()
                    && after.node(Objects.requireNonNull(owner)).presence() == MembershipState.JOINED;
            var home = lastOwners.get(tag);
            var moves = is.phase() == Phase.PLACED
                    && home != null
                    && !home.equals(is.owner())
                    && Hierarchies.of(after, tag).isExtendedTo(home, after.resources());
            if ((stops || moves)
                    && !asked.contains(tag)
                    && isHeld(before, tag)
                    && isHeld(after, tag)
                    && before.has(Feature.MAINTENANCE_HOLDS_MOVES)) {
                throw new Violation(
                        this,
                        world,
                        "the service of " + tag + " is in maintenance, and after " + command + " it is " + is);
            }
            if (is.phase() == Phase.PLACED
                    && is.preparing().isEmpty()
                    && after.drills().running() == null) {
                asked.remove(tag);
            }
        }
    }

    /** A node that was lost before the service had started there is not waited for. */
    private static boolean wasInService(ClusterState state, Tag tag, @Nullable NodeId node) {
        return state.resources().containsKey(tag)
                && Hierarchies.of(state, tag).members().stream()
                        .map(member -> Optional.ofNullable(state.lastOwners().get(member)))
                        .allMatch(last ->
                                last.filter(it -> it.node().equals(node)).isPresent());
    }

    /** A planned move that has stopped the service before its maintenance began is finished. */
    private static boolean isOnItsWay(Placement placement) {
        var owner = placement.owner();
        return placement.next() != null
                || (placement.phase() == Phase.RELEASING
                        && owner != null
                        && !placement.failedOn().containsKey(owner));
    }

    private static boolean isRequest(Command command, ClusterState state) {
        return switch (command) {
            case Command.SetMode mode -> mode.mode() == NodeMode.STANDBY;
            case Command.SetMonitoring _,
                    Command.SetParameters _,
                    Command.SetPolicy _,
                    Command.SetFailover _,
                    Command.SetSite _,
                    Command.EndMode _ -> false;
            default ->
                command instanceof Command.OperatorCommand || state.drills().running() != null;
        };
    }

    private static boolean isHeld(ClusterState state, Tag tag) {
        return state.resources().containsKey(tag)
                && Hierarchies.of(state, tag).members().stream()
                        .flatMap(member -> Stream.ofNullable(state.resources().get(member)))
                        .anyMatch(resource -> resource.wanted() && resource.monitoring() == Monitoring.MAINTENANCE);
    }
}
