package io.genericark.core.resource;

import io.genericark.core.Tag;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All dependencies as an immutable set, with children, parents and hierarchies computed once: every step of every node
 * needs them, and the graph rarely changes. A resource without dependencies is not in it.
 */
public final class DependencyGraph extends AbstractSet<Dependency> implements SortedSet<Dependency> {
    private final SortedSet<Dependency> all;
    private final Map<Tag, SortedSet<Tag>> children = new TreeMap<>();
    private final Map<Tag, SortedSet<Tag>> parents = new TreeMap<>();
    private final Map<Tag, Hierarchy> hierarchies = new TreeMap<>();

    private DependencyGraph(Collection<Dependency> dependencies) {
        all = Collections.unmodifiableSortedSet(new TreeSet<>(dependencies));
        for (var dependency : all) {
            add(children, dependency.parent(), dependency.child());
            add(parents, dependency.child(), dependency.parent());
        }
        for (var dependency : all) {
            if (!hierarchies.containsKey(dependency.parent())) {
                var hierarchy = hierarchyAround(dependency.parent());
                hierarchy.members().forEach(tag -> hierarchies.put(tag, hierarchy));
            }
        }
        children.replaceAll((tag, found) -> Collections.unmodifiableSortedSet(found));
        parents.replaceAll((tag, found) -> Collections.unmodifiableSortedSet(found));
    }

    /** Returns the argument when it is a graph already. */
    public static DependencyGraph of(SortedSet<Dependency> dependencies) {
        return dependencies instanceof DependencyGraph graph ? graph : new DependencyGraph(dependencies);
    }

    private static void add(Map<Tag, SortedSet<Tag>> to, Tag from, Tag near) {
        to.computeIfAbsent(from, tag -> new TreeSet<>()).add(near);
    }

    private Hierarchy hierarchyAround(Tag from) {
        var members = reach(from, tag -> {
            var near = new TreeSet<>(children(tag));
            near.addAll(parents(tag));
            return near;
        });
        var roots = members.stream().filter(tag -> parents(tag).isEmpty()).toList();
        return new Hierarchy(members, roots, restoreOrder(members));
    }

    /** First the members without children, then those that need only these, and so on. */
    private List<Tag> restoreOrder(SortedSet<Tag> members) {
        var order = new LinkedHashSet<Tag>();
        List<Tag> next;
        do {
            next = members.stream()
                    .filter(tag -> order.containsAll(children(tag)))
                    .toList();
        } while (order.addAll(next));
        return List.copyOf(order);
    }

    /** The resources that this one needs, directly. */
    public SortedSet<Tag> children(Tag tag) {
        return children.getOrDefault(tag, Collections.emptySortedSet());
    }

    /** The resources that need this one, directly. */
    public SortedSet<Tag> parents(Tag tag) {
        return parents.getOrDefault(tag, Collections.emptySortedSet());
    }

    /** The key of the hierarchy of this resource. */
    public Tag key(Tag tag) {
        var found = hierarchies.get(tag);
        return found == null ? tag : found.key();
    }

    /** The hierarchy of this resource. */
    public Hierarchy hierarchy(Tag tag) {
        var found = hierarchies.get(tag);
        return found != null ? found : new Hierarchy(new TreeSet<>(List.of(tag)), List.of(tag), List.of(tag));
    }

    @Override
    public Iterator<Dependency> iterator() {
        return all.iterator();
    }

    @Override
    public int size() {
        return all.size();
    }

    @Override
    public boolean contains(@Nullable Object o) {
        return all.contains(o);
    }

    @Override
    public @Nullable Comparator<? super Dependency> comparator() {
        return all.comparator();
    }

    @Override
    public SortedSet<Dependency> subSet(Dependency from, Dependency to) {
        return all.subSet(from, to);
    }

    @Override
    public SortedSet<Dependency> headSet(Dependency to) {
        return all.headSet(to);
    }

    @Override
    public SortedSet<Dependency> tailSet(Dependency from) {
        return all.tailSet(from);
    }

    @Override
    public Dependency first() {
        return all.first();
    }

    @Override
    public Dependency last() {
        return all.last();
    }

    /** A tag and everything that can be reached from it. */
    public static SortedSet<Tag> reach(Tag from, Function<Tag, SortedSet<Tag>> near) {
        var found = new TreeSet<Tag>();
        var todo = new ArrayDeque<Tag>();
        todo.add(from);
        while (!todo.isEmpty()) {
            var tag = todo.remove();
            if (found.add(tag)) {
                todo.addAll(near.apply(tag));
            }
        }
        return found;
    }
}
