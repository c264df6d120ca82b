package io.genericark.core.history;

import io.genericark.core.Tag;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.PausedParts;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The last stage of an outage, in which some resources are down while the rest of their service runs. If that rest is interrupted, the
 * next operation begins, so an operation has at most one such stage.
 *
 * @param sinceMillis since when the rest has run
 * @param down the resources that have failed, and those that need them
 */
public record PartialOutage(long sinceMillis, SortedSet<Tag> down) {
    public static final PartialOutage NONE = new PartialOutage(0, new TreeSet<>());

    public PartialOutage {
        down = Collections.unmodifiableSortedSet(new TreeSet<>(down));
    }

    public boolean exists() {
        return !down.isEmpty();
    }

    /** The stage that an operation is in, with this state. It lasts while the parts start again, or all of the service is stopped. */
    static PartialOutage of(ClusterState state, Hierarchy hierarchy, Operation operation) {
        var known = operation.partial();
        var placement = state.placementOf(hierarchy.key());
        if (!runsInPart(state, hierarchy)) {
            return placement.phase() == Phase.PLACED || !state.anyWanted(hierarchy) ? known : NONE;
        }
        var owner = Objects.requireNonNull(placement.owner());
        var since = known.exists()
                ? known.sinceMillis
                : rest(state, hierarchy).stream()
                        .mapToLong(tag -> state.statusOf(tag, owner).sinceMillis())
                        .reduce(operation.atMillis(), Math::max);
        return new PartialOutage(since, PausedParts.down(state, hierarchy));
    }

    /** Whether the command interrupts, or begins to move, what ran of a service that ran in part. */
    static boolean isOvertaken(AppliedCommand applied, Hierarchy hierarchy) {
        var before = applied.before();
        var after = applied.after();
        return runsInPart(before, hierarchy)
                && after.anyWanted(hierarchy)
                && (before.placementOf(hierarchy.key()).epoch()
                                != after.placementOf(hierarchy.key()).epoch()
                        || !keepsRunning(after, hierarchy, rest(before, hierarchy)));
    }

    private static boolean runsInPart(ClusterState state, Hierarchy hierarchy) {
        return !PausedParts.failed(state, hierarchy).isEmpty()
                && keepsRunning(state, hierarchy, rest(state, hierarchy));
    }

    private static List<Tag> rest(ClusterState state, Hierarchy hierarchy) {
        return PausedParts.restWithout(state, hierarchy, PausedParts.failed(state, hierarchy));
    }

    private static boolean keepsRunning(ClusterState state, Hierarchy hierarchy, List<Tag> tags) {
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.owner();
        return owner != null
                && placement.phase() == Phase.PLACED
                && ServiceOperations.preparing(placement).isEmpty()
                && tags.stream()
                        .filter(tag -> ServiceOperations.isWanted(state, tag))
                        .allMatch(tag -> state.statusOf(tag, owner).state().inService());
    }
}
