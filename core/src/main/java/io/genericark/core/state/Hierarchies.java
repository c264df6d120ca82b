package io.genericark.core.state;

import io.genericark.core.NodeId;
import io.genericark.core.PersistentMap;
import io.genericark.core.Tag;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.DependencyGraph;
import io.genericark.core.resource.Hierarchy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Queries on the dependency graph of a cluster. */
public final class Hierarchies {
    private static final PersistentMap.Total<Placement> MOVES =
            PersistentMap.Total.count(placement -> placement.move() != null);

    private Hierarchies() {}

    /** The hierarchy that this resource belongs to, or that has this name. */
    public static Hierarchy of(ClusterState state, Tag tag) {
        var hierarchy = graph(state).hierarchy(state.member(tag));
        var name = state.policies().rules().names().get(hierarchy.key());
        return name == null ? hierarchy : hierarchy.named(name);
    }

    /** All hierarchies, in the order of their keys. */
    public static List<Hierarchy> all(ClusterState state) {
        var found = new ArrayList<Hierarchy>();
        for (var tag : state.resources().keySet()) {
            var hierarchy = of(state, tag);
            if (hierarchy.key().equals(tag)) {
                found.add(hierarchy);
            }
        }
        return found;
    }

    /** The hierarchies whose placement matches, in the order of {@link #all}; faster than a filter on that list. */
    public static List<Hierarchy> withPlacement(ClusterState state, Predicate<Placement> which) {
        var found = new ArrayList<Hierarchy>();
        state.placements().forEach((key, placement) -> {
            if (which.test(placement)
                    && state.resources().containsKey(key)
                    && graph(state).key(key).equals(key)) {
                found.add(of(state, key));
            }
        });
        return found;
    }

    /** Visits the placements that have a planned move, with their keys and in that order. The others cost nothing. */
    public static void forEachWithMove(ClusterState state, BiConsumer<Tag, Placement> action) {
        PersistentMap.copyOf(state.placements()).forEachIn(MOVES, action);
    }

    /** The wanted members that no other wanted member needs. Restoring them restores all that is wanted. */
    public static List<Tag> wantedRoots(ClusterState state, Hierarchy hierarchy) {
        return hierarchy.members().stream()
                .filter(tag -> isWantedRoot(state, tag))
                .toList();
    }

    private static boolean isWantedRoot(ClusterState state, Tag tag) {
        return isWanted(state, tag) && parents(state, tag).stream().noneMatch(p -> isWanted(state, p));
    }

    /** The first wanted member that no other wanted member needs. A start of it starts nothing that an operator has stopped. */
    public static Tag wantedTop(ClusterState state, Hierarchy hierarchy) {
        for (var tag : hierarchy.members()) {
            if (isWantedRoot(state, tag)) {
                return tag;
            }
        }
        return hierarchy.top();
    }

    static boolean isWanted(ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        return resource != null && resource.wanted();
    }

    /** The resources that this one needs, directly. */
    public static SortedSet<Tag> children(ClusterState state, Tag tag) {
        return graph(state).children(tag);
    }

    /** The resources that need this one, directly. */
    public static SortedSet<Tag> parents(ClusterState state, Tag tag) {
        return graph(state).parents(tag);
    }

    private static DependencyGraph graph(ClusterState state) {
        return DependencyGraph.of(state.dependencies());
    }

    /** The resource and everything that it needs, directly or not. */
    public static SortedSet<Tag> withDescendants(ClusterState state, Tag tag) {
        return state.isServiceName(tag)
                ? of(state, tag).members()
                : DependencyGraph.reach(tag, t -> children(state, t));
    }

    /** The resource and everything that needs it, directly or not. */
    public static SortedSet<Tag> withAncestors(ClusterState state, Tag tag) {
        return state.isServiceName(tag) ? of(state, tag).members() : DependencyGraph.reach(tag, t -> parents(state, t));
    }

    /** Those of these resources that are wanted and in service, other than the named ones and what they need. */
    public static SortedSet<Tag> runningApartFrom(ClusterState state, Collection<Tag> tags, Collection<Tag> named) {
        var others = new TreeSet<>(tags);
        named.stream().filter(state::knows).forEach(tag -> others.removeAll(withDescendants(state, tag)));
        others.removeIf(tag -> {
            var resource = state.resources().get(tag);
            var owner = state.placementOf(tag).owner();
            return resource == null
                    || !resource.wanted()
                    || owner == null
                    || !state.statusOf(tag, owner).state().inService();
        });
        return others;
    }

    /** True when everything of the hierarchy that is wanted is in service on this node. */
    public static boolean isInService(ClusterState state, Hierarchy hierarchy, NodeId node) {
        for (var tag : hierarchy.members()) {
            var resource = state.resources().get(tag);
            if (resource != null
                    && resource.wanted()
                    && !state.statusOf(tag, node).state().inService()) {
                return false;
            }
        }
        return true;
    }
}
