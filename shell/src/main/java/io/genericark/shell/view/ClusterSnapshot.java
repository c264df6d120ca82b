package io.genericark.shell.view;

import io.genericark.admin.NodeReport;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Countdown;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.PlacementRetries;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster as one node sees it: the committed state as far as it has applied it, its own report, and the time.
 *
 * @param nowMillis the wall clock of this machine, for ages only
 * @param kitSources the files of the answering node's kits, by the name of the kit; empty when no view needs them
 * @param checkedAtMillis when other nodes last checked the resources that they own, by the same clock; empty unless they were asked
 */
public record ClusterSnapshot(
        ClusterState state,
        NodeReport report,
        long nowMillis,
        Map<String, String> kitSources,
        Map<Tag, Long> checkedAtMillis) {
    public ClusterSnapshot {
        kitSources = Map.copyOf(kitSources);
        checkedAtMillis = Map.copyOf(checkedAtMillis);
    }

    public ClusterSnapshot(ClusterState state, NodeReport report, long nowMillis, Map<String, String> kitSources) {
        this(state, report, nowMillis, kitSources, Map.of());
    }

    public ClusterSnapshot(ClusterState state, NodeReport report, long nowMillis) {
        this(state, report, nowMillis, Map.of());
    }

    public ClusterSnapshot withChecks(Map<Tag, Long> atMillis) {
        return new ClusterSnapshot(state, report, nowMillis, kitSources, atMillis);
    }

    /** How long ago its owner last checked a resource; -1 when that is not known. */
    long checkedMillisAgo(Tag tag) {
        var own = local(tag);
        return own.isPresent() ? own.get().checkedMillisAgo() : millisSince(checkedAtMillis.getOrDefault(tag, 0L));
    }

    /** Whether a question to this node is likely to be answered: it is the answering node, or its heartbeats arrive. */
    public boolean isHeard(NodeId node) {
        return node.equals(report.node())
                || peer(node).filter(peer -> peer.pathsUp() > 0).isPresent();
    }

    public boolean hasQuorum() {
        return report.quorum() == NodeReport.Quorum.YES;
    }

    /** How many voters the answering node reaches, itself included. */
    public int reached() {
        return 1
                + report.store().votes()
                + (int) report.peers().stream()
                        .filter(p -> state.nodes().containsKey(p.node()) && p.pathsUp() > 0)
                        .count();
    }

    /** What the answering node knows of a peer by heartbeats; empty for itself. */
    public Optional<NodeReport.PeerReport> peer(NodeId node) {
        return report.peers().stream().filter(p -> p.node().equals(node)).findFirst();
    }

    /** What the answering node itself knows of a resource that it owns. */
    public Optional<NodeReport.LocalReport> local(Tag tag) {
        return report.node().equals(state.placementOf(tag).owner())
                ? Optional.ofNullable(report.resources().get(tag))
                : Optional.empty();
    }

    /** The state of a resource on its owner; without an owner, OSF if it failed on any node. */
    public ResourceState stateOf(Tag tag) {
        var owner = state.placementOf(tag).owner();
        if (owner != null) {
            return state.statusOf(tag, owner).state();
        }
        var failed = state.nodes().keySet().stream()
                .anyMatch(n -> state.statusOf(tag, n).state() == ResourceState.OSF);
        return failed ? ResourceState.OSF : ResourceState.OSU;
    }

    /** True when all wanted resources of the hierarchy are in service. */
    public boolean inService(Hierarchy hierarchy, Placement placement) {
        return placement.owner() != null
                && hierarchy.members().stream()
                        .noneMatch(t -> isWanted(t) && !stateOf(t).inService());
    }

    /** About how long until a hierarchy that failed everywhere is retried; -1 when no retry is pending. */
    public long millisToRetry(Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        return PlacementRetries.first(state, hierarchy).isEmpty()
                ? -1
                : Math.max(0, placement.pauseMillis() - millisSince(placement.sinceMillis()));
    }

    /** The decision about the hierarchy of this resource that waits until a time is over; empty when none does. */
    Optional<Countdown> countdown(Tag tag) {
        var key = Hierarchies.of(state, tag).key();
        return Optional.ofNullable(state.policies().countdowns().get(key));
    }

    /** About how long until it is made. */
    long millisLeft(Countdown countdown) {
        return Math.max(0, countdown.millis() - millisSince(countdown.sinceMillis()));
    }

    public boolean isWanted(Tag tag) {
        var resource = state.resources().get(tag);
        return resource != null && resource.wanted();
    }

    /** How long ago a wall-clock time was; never negative, because clocks of nodes differ. */
    public long millisSince(long atMillis) {
        return atMillis <= 0 ? -1 : Math.max(0, nowMillis - atMillis);
    }
}
