package io.genericark.core.state;

import io.genericark.core.PersistentMap;
import io.genericark.core.Tag;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The hierarchies that a pass visits: all, or those of some resources. An immutable value.
 *
 * <p>A scope may be too wide, never too narrow. So any change of the nodes, the definition or another part of the state that
 * hierarchies share gives {@link #ALL}.
 */
public final class Scope {
    public static final Scope ALL = new Scope(null);
    public static final Scope NONE = new Scope(Collections.emptySortedSet());

    /** The resources in the scope; null for all resources. */
    private final @Nullable SortedSet<Tag> tags;

    private Scope(@Nullable SortedSet<Tag> tags) {
        this.tags = tags;
    }

    /** What differs between two states. If one was derived from the other, the cost depends only on the number of changes. */
    public static Scope ofChanges(ClusterState before, ClusterState after) {
        if (!after.sharesAllButHierarchiesWith(before)) {
            return ALL;
        }
        var tags = new TreeSet<Tag>();
        tags.addAll(changed(before.placements(), after.placements()));
        tags.addAll(changed(before.states(), after.states()));
        tags.addAll(changed(before.kits().served(), after.kits().served()));
        tags.addAll(changed(before.data(), after.data()));
        tags.addAll(changed(before.replication(), after.replication()));
        tags.addAll(changed(before.lastOwners(), after.lastOwners()));
        tags.addAll(changed(before.marks(), after.marks()));
        return new Scope(tags);
    }

    /** Like {@link #ofChanges}, after a command that may have redefined the hierarchy of this resource, and no other. */
    public static Scope ofRedefinition(ClusterState before, ClusterState after, Tag tag) {
        var redefined = before.with()
                .resources(after.resources())
                .dependencies(after.dependencies())
                .policies(before.policies()
                        .withRules(before.policies()
                                .rules()
                                .withNames(after.policies().rules().names())))
                .build();
        return ofChanges(redefined, after).plus(List.of(tag));
    }

    private static <V> List<Tag> changed(SortedMap<Tag, V> before, SortedMap<Tag, V> after) {
        return PersistentMap.copyOf(after).keysChangedSince(before);
    }

    public boolean isAll() {
        return tags == null;
    }

    /** Adds the hierarchies of these resources. Tags that name no resource are ignored. */
    public Scope plus(Collection<Tag> more) {
        if (tags == null || more.isEmpty()) {
            return this;
        }
        var both = new TreeSet<>(tags);
        both.addAll(more);
        return new Scope(both);
    }

    /** Adds the hierarchies that have colocation constraints: only they depend on where another one runs. */
    public Scope plusColocated(ClusterState state) {
        return plus(state.policies().rules().colocations().keySet());
    }

    /** The hierarchies in the scope, in the order of their keys. */
    public List<Hierarchy> hierarchies(ClusterState state) {
        if (tags == null) {
            return Hierarchies.all(state);
        }
        var found = new TreeMap<Tag, Hierarchy>();
        for (var tag : tags) {
            if (state.resources().containsKey(tag)) {
                var hierarchy = Hierarchies.of(state, tag);
                found.put(hierarchy.key(), hierarchy);
            }
        }
        return List.copyOf(found.values());
    }

    /** All members of these hierarchies. */
    public Collection<Resource> resources(ClusterState state) {
        if (tags == null) {
            return state.resources().values();
        }
        var found = new ArrayList<Resource>();
        for (var hierarchy : hierarchies(state)) {
            hierarchy
                    .members()
                    .forEach(tag ->
                            found.add(Objects.requireNonNull(state.resources().get(tag))));
        }
        return found;
    }

    /** The hierarchies in the scope whose placement matches, in the order of their keys. */
    public List<Hierarchy> withPlacement(ClusterState state, Predicate<Placement> which) {
        if (tags == null) {
            return Hierarchies.withPlacement(state, which);
        }
        return hierarchies(state).stream()
                .filter(hierarchy -> {
                    var placement = state.placements().get(hierarchy.key());
                    return placement != null && which.test(placement);
                })
                .toList();
    }
}
