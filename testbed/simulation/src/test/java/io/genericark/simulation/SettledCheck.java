package io.genericark.simulation;

import io.genericark.core.Tag;
import io.genericark.core.node.NodeView;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.releases.UnreleasedResources;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.PausedParts;
import org.jspecify.annotations.Nullable;

/** Whether every wanted resource works, on exactly the node that owns it, and every node has joined. */
final class SettledCheck {
    private SettledCheck() {}

    static boolean is(World world) {
        return obstacle(world) == null;
    }

    /** The first reason why the cluster has not settled, or null. */
    static @Nullable String obstacle(World world) {
        if (!world.log.isQuiet()) {
            return "commands of before are still on their way into the log";
        }
        if (!world.overloads.areOver()) {
            return "a kit-host is still reported as not working";
        }
        if (world.shutdowns > 0) {
            return "a machine is being shut down";
        }
        var state = world.log.newest();
        if (state.reconfiguration().timing() != null) {
            return "a change of timing is not finished: " + state.reconfiguration();
        }
        if (state.reconfiguration().store() != null || (state.store() == null && world.store.isPossible(state))) {
            return "a change of the store is not finished: " + state.reconfiguration();
        }
        if (state.reconfiguration().nodes() != null) {
            return "a change of nodes is not finished: " + state.reconfiguration();
        }
        if (state.isStopped()) {
            return "the cluster is stopped";
        }
        if (state.drills().open().findAny().isPresent()) {
            return "a drill runs or is scheduled: " + state.drills();
        }
        if (!state.policies().countdowns().isEmpty()) {
            return "a decision waits: " + state.policies().countdowns();
        }
        for (var placement : state.placements().values()) {
            var move = placement.move();
            if (move != null && (move.isPreparing() || move.isPaused())) {
                return "a move is planned: " + move;
            }
        }
        for (var node : state.nodes().values()) {
            if (node.presence() != MembershipState.JOINED) {
                return node.id() + " is " + node.presence();
            }
            if (node.health().grade() != HealthVerdict.Grade.HEALTHY) {
                return node.id() + " is " + node.health().grade();
            }
            if (node.mode() != NodeMode.ONLINE) {
                return node.id() + " is in " + node.mode();
            }
            // of a hierarchy that its policy or its operating system keeps off every node, an operator has to confirm
            // it
            if (node.leftovers().keySet().stream()
                    .anyMatch(tag -> isPossible(world, tag)
                            || !(RunsBesideWhatItMay.binds(state, tag) || MixedSystems.has(world.plan.seed())))) {
                return node.id() + " may still run " + node.leftovers().keySet();
            }
            if (!node.suspectedBy().isEmpty()) {
                return node.id() + " is suspected by " + node.suspectedBy();
            }
            var process = world.machine(node.id()).process();
            if (process == null || !process.view().isCurrent() || process.view().wish() == NodeView.Wish.STOP) {
                return node.id() + " does not know that it takes part";
            }
            var kits = process.view().kits();
            if (world.plan.kitGapMillis() > 0
                    && (kits == null
                            || !kits.kits().equals(world.machine(node.id()).kits.files())
                            || !kits.equals(state.kits().reported(node.id(), node.incarnation())))) {
                return "the kits of " + node.id() + " are not yet in the state";
            }
            if (process.view().locals().values().stream().anyMatch(l -> l.running() != null)) {
                return node.id() + " is at an action, which may have begun when things still went wrong";
            }
        }
        for (var tag : state.resources().keySet()) {
            var obstacle = obstacle(world, tag);
            if (obstacle != null) {
                return obstacle;
            }
        }
        return world.database == null ? null : world.database.obstacle();
    }

    private static @Nullable String obstacle(World world, Tag tag) {
        var state = world.log.newest();
        var placement = state.placementOf(tag);
        var resource = state.resources().get(tag);
        if (placement.phase() == Phase.RELEASING && RunsBesideWhatItMay.binds(state, tag)) {
            return tag + " is still being stopped";
        }
        if (resource == null || !isPossible(world, tag)) {
            return null;
        }
        if (resource.monitoring() != Monitoring.ON) {
            return tag + " is in maintenance";
        }
        var owner = placement.owner();
        if (!PausedParts.isToRun(state, tag) || placement.phase() != Phase.PLACED || owner == null) {
            return tag + " is " + placement;
        }
        if (world.silent.affects(tag)) {
            return world.silent.obstacle(tag, world.machine(owner));
        }
        var awaitsCopy = world.replicated
                && world.database == null
                && state.nodes().keySet().stream()
                        .anyMatch(node -> state.dataOf(tag).obstacle(tag, node) != null);
        if (awaitsCopy) {
            return "a copy of " + tag + " is not current yet, so a switchback may follow";
        }
        var process = world.machine(owner).process();
        if (process == null || !process.view().local(tag).isIn()) {
            return tag + " works, but " + owner
                    + " has something against it that it found when things still went wrong";
        }
        for (var machine : world.machines()) {
            if (machine.id.equals(owner) != machine.acting.works(tag)) {
                return tag + " is owned by " + owner + "; on " + machine + " it acts as " + machine.acting.all();
            }
        }
        return state.statusOf(tag, owner).state().inService()
                ? null
                : tag + " works, but is reported " + state.statusOf(tag, owner).state();
    }

    /** True when at least one node can take the whole hierarchy. */
    private static boolean isPossible(World world, Tag tag) {
        var state = world.log.newest();
        var hierarchy = Hierarchies.of(state, tag);
        return state.nodes().values().stream()
                .anyMatch(n -> mayGetResources(n) && Candidates.obstacle(state, hierarchy, n.id()) == null);
    }

    /** Whether the state of a node lets it take any hierarchy. */
    static boolean mayGetResources(ClusterNode node) {
        return node.presence() == MembershipState.JOINED
                && node.mode() == NodeMode.ONLINE
                && node.role() == NodeRole.VOTER
                && UnreleasedResources.reportedBy(node).isEmpty();
    }
}
