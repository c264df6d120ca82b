package io.genericark.simulation;

import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Unless an operator asks for a certain node, or a maintenance waits for it, a hierarchy never moves to a node that has reported one of its kits as
 * missing, or another operating system than that of its last owner. It moves to a node whose kit differs from the one that the resource was last in service with only when no other
 * node, suspected by none and with a working kit-host, has the same kit.
 */
final class PlacedWhereKitsAre implements Invariant {
    /** How the kits of a node compare with those that the hierarchy needs. */
    private enum Kits {
        SAME,
        NOT_KNOWN,
        OTHERS,
        MISSING
    }

    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        if (after.epoch() == before.epoch()) {
            return;
        }
        for (var hierarchy : Hierarchies.all(after)) {
            var placement = after.placementOf(hierarchy.key());
            var target = placement.owner();
            if (placement.phase() == Phase.PLACED
                    && placement.epoch() > before.epoch()
                    && target != null
                    && isMoved(before, hierarchy, placement)
                    && !wasAsked(before, after, hierarchy, target)) {
                judge(world, before, after, hierarchy, placement, target);
            }
        }
    }

    /** False when the owner stays the same: joined hierarchies, and those that were left running or blocked, get a new epoch without moving. */
    private static boolean isMoved(ClusterState before, Hierarchy hierarchy, Placement placement) {
        return hierarchy.members().stream()
                .map(before::placementOf)
                .noneMatch(p -> (p.phase() == Phase.UNPROTECTED
                                || ((p.phase() == Phase.PLACED
                                                || !p.release().blocked().isEmpty())
                                        && p.incarnation() == placement.incarnation()))
                        && Objects.equals(p.owner(), placement.owner()));
    }

    /** True when an operator asked for this node, with this command or an earlier one. */
    private static boolean wasAsked(ClusterState before, ClusterState after, Hierarchy hierarchy, NodeId target) {
        var text = after.placementOf(hierarchy.key()).cause().text();
        return target.equals(before.placementOf(hierarchy.key()).next())
                || text.startsWith("restore on " + target + " requested")
                || hierarchy.members().stream().anyMatch(tag -> beginsToWaitFor(before, after, tag, target));
    }

    /** True when this command has begun the maintenance of a resource that was last in service on this node. */
    private static boolean beginsToWaitFor(ClusterState before, ClusterState after, Tag tag, NodeId target) {
        var last = before.lastOwners().get(tag);
        return last != null
                && last.node().equals(target)
                && !isInMaintenance(before, tag)
                && isInMaintenance(after, tag);
    }

    private static boolean isInMaintenance(ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        return resource != null && resource.monitoring() == Monitoring.MAINTENANCE;
    }

    private void judge(
            World world,
            ClusterState before,
            ClusterState after,
            Hierarchy hierarchy,
            Placement placement,
            NodeId target) {
        for (var tag : hierarchy.members()) {
            var last = before.lastOwners().get(tag);
            var stays = target.equals(before.placementOf(tag).owner()); // it went there before the systems were known
            if (last != null
                    && !stays
                    && isExtended(after, hierarchy, last.node())
                    && isOtherSystem(after, last.node(), target)) {
                throw new Violation(
                        this, world, tag + " goes from " + last.node() + " to the other system of " + target);
            }
        }
        var there = kits(before, after, hierarchy, target);
        if (there == Kits.MISSING) {
            throw new Violation(
                    this, world, hierarchy.name() + " goes to " + target + ", which has reported a kit as missing");
        }
        var isElected = hierarchy.members().stream()
                .anyMatch(tag -> after.replicationOf(tag).isOn()); // the data counts first
        if (there == Kits.OTHERS && !isElected && !RunsBesideWhatItMay.binds(before, hierarchy.key())) {
            for (var other : after.nodes().values()) {
                if (SettledCheck.mayGetResources(other)
                        && other.suspectedBy().isEmpty()
                        && other.problems().stream().noneMatch(p -> p.title().is(MessageId.KIT_HOST_DOWN))
                        && !isOtherSystem(after, other.id(), target)
                        && !placement.failedOn().containsKey(other.id())
                        && isExtended(after, hierarchy, other.id())
                        && hierarchy.members().stream()
                                .allMatch(tag -> after.dataOf(tag).obstacle(tag, other.id()) == null)
                        && FailoverLimits.obstacle(before, hierarchy, other.id()) == null
                        && hierarchy.members().stream()
                                .noneMatch(tag -> mayRunElsewhere(before, tag, other.id())
                                        || mayRunElsewhere(after, tag, other.id()))
                        && kits(before, after, hierarchy, other.id()) == Kits.SAME) {
                    throw new Violation(
                            this,
                            world,
                            hierarchy.name() + " goes to " + target + ", whose kits differ, although " + other.id()
                                    + " has the same");
                }
            }
        }
    }

    private static boolean isOtherSystem(ClusterState state, NodeId one, NodeId other) {
        var first = state.kits().systemOf(one);
        var second = state.kits().systemOf(other);
        return first != null && second != null && first != second;
    }

    private static boolean mayRunElsewhere(ClusterState state, Tag tag, NodeId node) {
        return state.nodes().values().stream().anyMatch(n -> !n.id().equals(node) && n.mayRun(tag));
    }

    private static boolean isExtended(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return hierarchy.members().stream()
                .flatMap(t -> Optional.ofNullable(state.resources().get(t)).stream())
                .allMatch(r -> r.priorities().containsKey(node));
    }

    private static Kits kits(ClusterState before, ClusterState after, Hierarchy hierarchy, NodeId id) {
        var worst = Kits.SAME;
        for (var tag : hierarchy.members()) {
            var one = kits(before, after, tag, id);
            worst = one.compareTo(worst) > 0 ? one : worst;
        }
        return worst;
    }

    private static Kits kits(ClusterState before, ClusterState after, Tag tag, NodeId id) {
        var resource = after.resources().get(tag);
        var said = after.kits().onNodes().get(id);
        var node = after.nodes().get(id);
        if (resource == null || said == null || node == null || said.incarnation() != node.incarnation()) {
            return Kits.NOT_KNOWN;
        }
        @Nullable KitVersion there = said.report().kits().get(resource.kit());
        var served = before.kits().served().get(tag);
        if (there == null) {
            return Kits.MISSING;
        }
        return served == null || served.kit().hash().equals(there.hash()) ? Kits.SAME : Kits.OTHERS;
    }
}
