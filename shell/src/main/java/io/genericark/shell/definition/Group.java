package io.genericark.shell.definition;

import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a tag stands for in a stop or a maintenance. A resource of the kit {@code group} includes its members, and the name of a service
 * all its resources; any other stands for itself.
 * The core knows no groups. Pure.
 *
 * @param tags the resources in the order of their starts
 * @param lowest those of them that need none of the others; all stop with these
 * @param strays the listed members that are not below their group, or do not exist
 */
public record Group(Tag name, List<Tag> tags, List<Tag> lowest, Set<String> strays) {
    public static Group only(Tag tag) {
        return new Group(tag, List.of(tag), List.of(tag), Set.of());
    }

    public static Group of(ClusterState state, Hierarchy service) {
        var order = service.restoreOrder();
        var lowest =
                order.stream().filter(tag -> Hierarchies.children(state, tag).isEmpty());
        return new Group(service.name(), order, lowest.toList(), Set.of());
    }

    public static Group of(ClusterState state, Tag tag) {
        if (state.isServiceName(tag)) {
            return of(state, Hierarchies.of(state, tag));
        }
        if (!hasMembers(state.resources().get(tag))) {
            return only(tag);
        }
        var order = Hierarchies.of(state, tag).restoreOrder();
        var included = new TreeSet<>(Set.of(tag));
        var strays = new TreeSet<String>();
        for (var each : order.reversed()) { // a member may be a group
            if (included.contains(each)) {
                var below = Hierarchies.withDescendants(state, each);
                for (var name : members(state.resources().get(each))) {
                    below.stream()
                            .filter(member -> member.value().equals(name))
                            .findAny()
                            .ifPresentOrElse(included::add, () -> strays.add(name));
                }
            }
        }
        var tags = order.stream().filter(included::contains).toList();
        var lowest = tags.stream()
                .filter(each -> Hierarchies.withDescendants(state, each).stream()
                        .noneMatch(lower -> !lower.equals(each) && included.contains(lower)))
                .toList();
        return new Group(tag, tags, lowest, strays);
    }

    public static boolean hasMembers(@Nullable Resource resource) {
        return !members(resource).isEmpty();
    }

    private static List<String> members(@Nullable Resource resource) {
        if (resource == null || !resource.kit().equals("group")) {
            return List.of();
        }
        return Stream.of(resource.parameters().getOrDefault("members", "").split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
