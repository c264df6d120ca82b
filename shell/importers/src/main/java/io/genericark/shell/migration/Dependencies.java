package io.genericark.shell.migration;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A directed graph of resources, in which a parent needs its children. For one thread. */
public final class Dependencies {
    record Edge(TranslatedResource parent, TranslatedResource child) {}

    private final Set<Edge> edges = new LinkedHashSet<>();

    public void add(TranslatedResource parent, TranslatedResource child) {
        edges.add(new Edge(parent, child));
    }

    /** The dependencies, in the order in which they were added. */
    List<Edge> edges() {
        return List.copyOf(edges);
    }

    /** The resource, and everything that it needs. */
    public Set<TranslatedResource> below(TranslatedResource resource) {
        return reach(resource, this::children);
    }

    /** The resource, and everything that needs it. */
    public Set<TranslatedResource> above(TranslatedResource resource) {
        return reach(resource, this::parents);
    }

    /** Everything that is connected to the resource. */
    public Set<TranslatedResource> hierarchy(TranslatedResource resource) {
        return reach(resource, each -> Stream.concat(children(each), parents(each)));
    }

    /** What nothing needs in the hierarchy of the resource. The cluster names the service after the first. */
    public List<TranslatedResource> roots(TranslatedResource resource) {
        return hierarchy(resource).stream()
                .filter(each -> parents(each).findAny().isEmpty())
                .sorted(Comparator.comparing(each -> each.tag))
                .toList();
    }

    Stream<TranslatedResource> parents(TranslatedResource child) {
        return edges.stream().filter(edge -> edge.child().equals(child)).map(Edge::parent);
    }

    private Stream<TranslatedResource> children(TranslatedResource parent) {
        return edges.stream().filter(edge -> edge.parent().equals(parent)).map(Edge::child);
    }

    private static Set<TranslatedResource> reach(
            TranslatedResource from, Function<TranslatedResource, Stream<TranslatedResource>> next) {
        var found = new LinkedHashSet<TranslatedResource>();
        var todo = new ArrayDeque<>(List.of(from));
        while (!todo.isEmpty()) {
            var resource = todo.remove();
            if (found.add(resource)) {
                next.apply(resource).forEach(todo::add);
            }
        }
        return found;
    }
}
