package io.genericark.core.resource;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the dependencies that parameters imply: a resource that names a path needs the resource that mounts the file system of that
 * path, on each node that both are extended to. Pure.
 *
 * <p>A kit declares a path by the name of its parameter, which ends in {@code dir}, {@code directory} or {@code directories}.
 */
public final class ImpliedDependencies {
    private static final String MOUNT_POINT = "directory";
    private static final String DECLARED_PATH = "(?i).*(dir|directory|directories)";

    private record MountPoint(NodeId node, String path) {
        MountPoint(NodeId node, List<String> names) {
            this(node, String.join("/", names));
        }
    }

    private final Map<MountPoint, List<Tag>> mounts =
            new TreeMap<>(Comparator.comparing(MountPoint::node).thenComparing(MountPoint::path));
    private final Set<Tag> fileSystems = new TreeSet<>();
    private final DependencyGraph graph;

    /** @param fileSystems the resources that mount a {@code device} on a {@code directory} */
    public ImpliedDependencies(Collection<Resource> fileSystems, SortedSet<Dependency> dependencies) {
        graph = DependencyGraph.of(dependencies);
        fileSystems.forEach(this::add);
    }

    /** The directory on which a file system is mounted on this node; empty if it names none. */
    public static Optional<String> mountPoint(Resource fileSystem, NodeId node) {
        return Optional.ofNullable(fileSystem.parametersOn(node).get(MOUNT_POINT))
                .filter(directory -> directory.startsWith("/"));
    }

    private boolean mounts(Resource resource) {
        return fileSystems.contains(resource.tag());
    }

    private void add(Resource resource) {
        fileSystems.add(resource.tag());
        for (var node : resource.priorities().keySet()) {
            mountPoint(resource, node)
                    .ifPresent(directory -> mounts.computeIfAbsent(
                                    new MountPoint(node, names(directory)), _ -> new ArrayList<>())
                            .add(resource.tag()));
        }
    }

    /** The missing dependencies: one for each file system that the resource should need and does not, in the order of their tags. */
    public List<MissingDependency> missingOf(Resource resource) {
        if (mounts.isEmpty()) {
            return List.of();
        }
        var found = new TreeMap<Tag, MissingDependency>();
        for (var node : resource.priorities().keySet()) {
            resource.parametersOn(node)
                    .forEach((name, value) -> paths(resource, value)
                            .flatMap(path -> Stream.ofNullable(missing(resource, node, name, path)))
                            .forEach(each -> found.merge(each.child(), each, (a, b) -> a.isCertain() ? a : b)));
        }
        return List.copyOf(found.values());
    }

    /** The absolute paths in a value. Any value may be a list, except those of a file system. */
    private Stream<String> paths(Resource resource, String value) {
        var elements = mounts(resource) ? Stream.of(value) : Stream.of(value.split(","));
        return elements.map(String::strip).filter(element -> element.startsWith("/"));
    }

    private @Nullable MissingDependency missing(Resource resource, NodeId node, String parameter, String path) {
        var tag = resource.tag();
        var isMountPoint = mounts(resource) && parameter.equals(MOUNT_POINT);
        var names = names(path);
        var candidates = mountedAround(node, names, isMountPoint ? names.size() - 1 : names.size(), tag);
        if (candidates.isEmpty()
                || candidates.stream().anyMatch(DependencyGraph.reach(tag, graph::children)::contains)) {
            return null;
        }
        // What the file system needs may well name its directory, as a script that prepares it does. Another mount
        // would be hidden.
        if (!isMountPoint && candidates.stream().anyMatch(DependencyGraph.reach(tag, graph::parents)::contains)) {
            return null;
        }
        var isCertain = mounts(resource) || parameter.matches(DECLARED_PATH);
        return new MissingDependency(tag, candidates.getFirst(), parameter, path, isCertain);
    }

    /** The other resources with the longest mount point among the first names of a path. Several are alternatives. */
    private List<Tag> mountedAround(NodeId node, List<String> names, int longest, Tag except) {
        for (var length = longest; length > 0; length--) {
            var others = mounts.getOrDefault(new MountPoint(node, names.subList(0, length)), List.of()).stream()
                    .filter(tag -> !tag.equals(except))
                    .toList();
            if (!others.isEmpty()) {
                return others;
            }
        }
        return List.of();
    }

    /** Splits a path into its names. {@code Path} is not used, because it differs between the systems of the nodes. */
    private static List<String> names(String path) {
        var names = new ArrayList<String>();
        for (var name : path.split("/", -1)) {
            if (name.equals("..") && !names.isEmpty()) {
                names.removeLast();
            } else if (!Set.of("", ".", "..").contains(name)) {
                names.add(name);
            }
        }
        return names;
    }
}
