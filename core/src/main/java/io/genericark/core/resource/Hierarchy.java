package io.genericark.core.resource;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * Resources that depend on each other: a connected component of the dependency graph. It runs on one node and moves as a
 * whole.
 *
 * @param members at least one
 * @param roots the members that no other member needs
 * @param restoreOrder the members in the order in which they are restored: children first
 * @param name what people call the service: the tag of a member, or a name that no resource has
 */
public record Hierarchy(SortedSet<Tag> members, List<Tag> roots, List<Tag> restoreOrder, Tag name) {

    /** A hierarchy that is named after its top resource. */
    Hierarchy(SortedSet<Tag> members, List<Tag> roots, List<Tag> restoreOrder) {
        this(members, roots, restoreOrder, roots.isEmpty() ? members.first() : roots.getFirst());
    }

    public Hierarchy {
        members = Collections.unmodifiableSortedSet(members);
        roots = List.copyOf(roots);
        restoreOrder = List.copyOf(restoreOrder);
    }

    /** The tag by which the cluster state refers to it: the least one. */
    public Tag key() {
        return members.first();
    }

    /** Whether all resources of the hierarchy are extended to this node. */
    public boolean isExtendedTo(NodeId node, Map<Tag, Resource> resources) {
        return members.stream().allMatch(tag -> {
            var resource = resources.get(tag);
            return resource == null || resource.priorities().containsKey(node);
        });
    }

    public boolean isAnyWanted(Map<Tag, Resource> resources) {
        for (var tag : members) {
            var resource = resources.get(tag);
            if (resource != null && resource.wanted()) {
                return true;
            }
        }
        return false;
    }

    /** Its first root, whose priorities and switchback policy apply to all of it. */
    public Tag top() {
        return roots.getFirst();
    }

    /** Whether this is its name, or the tag of a member. */
    public boolean isMeantBy(String word) {
        return name.value().equals(word) || (!word.isBlank() && members.contains(new Tag(word)));
    }

    public Hierarchy named(Tag other) {
        return new Hierarchy(members, roots, restoreOrder, other);
    }
}
