package io.genericark.aws.vip.walk;

import io.genericark.aws.vip.walk.PacketPath.Direction;
import io.genericark.aws.vip.walk.Verdict.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The paths to the VIP as one graph: sources, the tables that they pass, and their ends.
 *
 * @param nodes in order of first appearance
 * @param edges without duplicates; an edge on any failing path is drawn as failing
 */
public record Picture(String title, List<Node> nodes, List<Edge> edges) {

    public Picture {
        nodes = List.copyOf(nodes);
        edges = List.copyOf(edges);
    }

    /** The kind of a node. */
    public enum Shape {
        SOURCE,
        TABLE,
        /** The first wrong table of a path. */
        WRONG_TABLE,
        OWNER,
        /** Where lost packets end. */
        LOST,
        UNKNOWN
    }

    /**
     * A node.
     *
     * @param id short, unique in the picture
     * @param region empty for an end outside all regions
     */
    public record Node(String id, Shape shape, String region, String label) {}

    /** An edge. */
    public record Edge(Node from, Node to, String label, Kind kind) {}

    /** The picture of the paths to the VIP; return paths are not drawn. */
    public static Picture of(ReachabilityCheck walk) {
        return new Sketch().draw(walk);
    }

    private static final class Sketch {
        private record Line(Node from, Node to, String label) {}

        private final Map<String, Node> nodes = new LinkedHashMap<>();
        private final Map<Line, Kind> lines = new LinkedHashMap<>();

        Picture draw(ReachabilityCheck walk) {
            List<PacketPath> there = walk.ways().stream()
                    .filter(path -> path.direction() == Direction.TO_VIP)
                    .toList();
            List<String> wrong = there.stream()
                    .flatMap(path -> path.wrong().stream())
                    .map(Object::toString)
                    .toList();
            there.forEach(path -> draw(path, wrong));
            List<Edge> edges = new ArrayList<>();
            lines.forEach((line, kind) -> edges.add(new Edge(line.from(), line.to(), line.label(), kind)));
            return new Picture(walk.vip() + " to " + walk.owner(), List.copyOf(nodes.values()), edges);
        }

        private void draw(PacketPath path, List<String> wrong) {
            Source source = path.source();
            Node at = node("source " + source, Shape.SOURCE, source.place().region(), source.label());
            String label = "";
            for (Hop hop : path.hops()) {
                Shape shape = wrong.contains(hop.table().value()) ? Shape.WRONG_TABLE : Shape.TABLE;
                Node next = node(hop.table().value(), shape, hop.region(), hop.table() + " of " + hop.of());
                line(at, next, label, path.verdict().kind());
                label = hop.to();
                at = next;
            }
            line(at, end(path), label, path.verdict().kind());
        }

        private Node end(PacketPath path) {
            String reason = path.verdict().reason();
            return switch (path.verdict().kind()) {
                case ARRIVES -> node("end " + reason, Shape.OWNER, "", reason);
                case UNKNOWN, EXPOSED, ISOLATED -> node("end " + reason, Shape.UNKNOWN, "", reason);
                case LOOP, BLACKHOLE, LEAVES, REACHES_ANOTHER, BLOCKED -> node("end " + reason, Shape.LOST, "", reason);
            };
        }

        private Node node(String key, Shape shape, String region, String label) {
            return nodes.computeIfAbsent(key, k -> new Node("n" + (nodes.size() + 1), shape, region, label));
        }

        private void line(Node from, Node to, String label, Kind kind) {
            lines.merge(new Line(from, to, label), kind, (one, other) -> one.compareTo(other) < 0 ? one : other);
        }
    }

    /** The nodes by region, those without a region last. */
    Map<String, List<Node>> byRegion() {
        Map<String, List<Node>> regions = new LinkedHashMap<>();
        nodes.stream()
                .filter(node -> !node.region().isEmpty())
                .forEach(node -> regions.computeIfAbsent(node.region(), r -> new ArrayList<>())
                        .add(node));
        nodes.stream()
                .filter(node -> node.region().isEmpty())
                .forEach(node ->
                        regions.computeIfAbsent("", r -> new ArrayList<>()).add(node));
        return regions;
    }
}
