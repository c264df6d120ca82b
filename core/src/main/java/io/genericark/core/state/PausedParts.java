package io.genericark.core.state;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.PartPause;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Queries on the resources that are paused while the rest of their service runs. */
public final class PausedParts {

    private PausedParts() {}

    /** Whether the owner is to run the resource now: it is wanted, and neither it nor anything that it needs is paused. */
    public static boolean isToRun(ClusterState state, Tag tag) {
        return Hierarchies.isWanted(state, tag)
                && state.placementOf(tag).parts().paused(PartPause::holds).stream()
                        .noneMatch(paused ->
                                Hierarchies.withAncestors(state, paused).contains(tag));
    }

    /** The resources that have failed, and are retried where the rest of the service runs. */
    public static List<Tag> failed(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        return placement.phase() == Phase.PLACED ? placement.parts().paused(PartPause::isFailure) : List.of();
    }

    /** The {@linkplain #failed failed} resources, and the wanted ones that need them. */
    public static SortedSet<Tag> down(ClusterState state, Hierarchy hierarchy) {
        return affectedBy(state, failed(state, hierarchy));
    }

    /** The wanted resources that do not run without these, including themselves. */
    public static SortedSet<Tag> affectedBy(ClusterState state, Collection<Tag> tags) {
        var all = new TreeSet<Tag>();
        tags.forEach(tag -> all.addAll(Hierarchies.withAncestors(state, tag)));
        all.removeIf(tag -> !Hierarchies.isWanted(state, tag));
        return all;
    }

    /** The wanted resources that run without these. */
    public static List<Tag> restWithout(ClusterState state, Hierarchy hierarchy, Collection<Tag> tags) {
        var affected = affectedBy(state, tags);
        return hierarchy.members().stream()
                .filter(tag -> Hierarchies.isWanted(state, tag) && !affected.contains(tag))
                .toList();
    }

    /** Whether all of the service is in service on this node, apart from what is {@linkplain #down down}. */
    public static boolean isRestInService(ClusterState state, Hierarchy hierarchy, NodeId node) {
        return restWithout(state, hierarchy, failed(state, hierarchy)).stream()
                .allMatch(tag -> state.statusOf(tag, node).state().inService());
    }

    /** Whether all that has failed on this node was paused, so that the rest has gone on running there. */
    public static boolean hasRunInPart(ClusterState state, Hierarchy hierarchy, NodeId node) {
        var parts = state.placementOf(hierarchy.key()).parts();
        return !parts.failedOn(node).isEmpty() && parts.pauses().keySet().containsAll(parts.failedOn(node));
    }

    /** Whether the service has failed on this node, in more than the parts that are down where it runs now. */
    public static boolean wouldRunLessOn(ClusterState state, Hierarchy hierarchy, NodeId node) {
        var placement = state.placementOf(hierarchy.key());
        var there = placement.parts().failedOn(node);
        return placement.failedOn().containsKey(node)
                && (there.isEmpty() || !down(state, hierarchy).containsAll(there));
    }

    public static boolean lacksCriticalPart(ClusterState state, Hierarchy hierarchy) {
        return failed(state, hierarchy).stream().anyMatch(tag -> isCritical(state, tag));
    }

    /** Whether the failure of this resource is worth a failover: it is critical, or a critical one needs it. */
    public static boolean isCritical(ClusterState state, Tag tag) {
        return isAnyAffected(
                state, tag, each -> state.policies().rules().failoverOf(each).critical());
    }

    /** Whether the resource is paused when it fails, even if another node could run it. */
    public static boolean isMinor(ClusterState state, Tag tag) {
        return !isCritical(state, tag) && canPause(state, tag);
    }

    /** Whether a pause of the resource would stop a primary. That tells its replicas that no write follows, so only an election may start it again. */
    public static boolean wouldStopAPrimary(ClusterState state, Tag tag) {
        return isAnyAffected(state, tag, each -> state.replicationOf(each).isOn());
    }

    private static boolean isAnyAffected(ClusterState state, Tag tag, Predicate<Tag> which) {
        return affectedBy(state, List.of(tag)).stream().anyMatch(which);
    }

    /** Whether the resource can be paused so that something else of its service goes on running. */
    public static boolean canPause(ClusterState state, Tag tag) {
        var hierarchy = Hierarchies.of(state, tag);
        var down = new TreeSet<>(failed(state, hierarchy));
        down.add(tag);
        return state.has(Feature.PARTIAL_SERVICES)
                && Hierarchies.isWanted(state, tag)
                && !wouldStopAPrimary(state, tag)
                && !restWithout(state, hierarchy, down).isEmpty();
    }
}
