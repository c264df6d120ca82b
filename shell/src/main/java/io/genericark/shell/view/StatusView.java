package io.genericark.shell.view;

import io.genericark.core.Tag;
import io.genericark.core.state.Hierarchies;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The whole cluster on one page.
 *
 * @param node the node that answered
 * @param health OK only with quorum and without problems
 * @param resources parents before their children, hierarchy by hierarchy
 * @param store the third vote of two nodes, or what its absence means; otherwise empty
 * @param upgrade what to do next about the versions of the nodes; otherwise empty
 * @param fencing whether lost nodes can be shut down; empty when they are not
 */
public record StatusView(
        String cluster,
        String node,
        Health health,
        QuorumView quorum,
        long epoch,
        long index,
        List<NodeRow> nodes,
        List<HierarchyRow> hierarchies,
        List<ResourceRow> resources,
        List<Problem> problems,
        String store,
        String upgrade,
        String fencing) {
    /** The status in one word. */
    public enum Health {
        OK,
        DEGRADED,
        NO_QUORUM
    }

    public StatusView {
        nodes = List.copyOf(nodes);
        hierarchies = List.copyOf(hierarchies);
        resources = List.copyOf(resources);
        problems = List.copyOf(problems);
    }

    public static StatusView of(ClusterSnapshot look) {
        var state = look.state();
        var nodes =
                state.nodes().values().stream().map(n -> NodeRow.of(look, n)).toList();
        var hierarchies = Hierarchies.all(state).stream()
                .map(hierarchy -> HierarchyRow.of(look, hierarchy))
                .toList();
        var resources = resources(look);
        var problems = Problems.of(look, nodes, hierarchies, resources);
        return new StatusView(
                state.cluster(),
                look.report().node().value(),
                health(look, problems),
                QuorumView.of(look),
                state.epoch(),
                state.index(),
                nodes,
                hierarchies,
                resources,
                problems,
                look.report().store().text(),
                look.report().upgrade(),
                FencingView.line(look));
    }

    private static Health health(ClusterSnapshot look, List<Problem> problems) {
        if (!look.hasQuorum()) {
            return Health.NO_QUORUM;
        }
        return problems.isEmpty() ? Health.OK : Health.DEGRADED;
    }

    /** Parents before their children, each resource once. */
    static List<ResourceRow> resources(ClusterSnapshot look) {
        var depths = new LinkedHashMap<Tag, Integer>();
        for (var hierarchy : Hierarchies.all(look.state())) {
            hierarchy.roots().forEach(root -> descend(look, root, 0, depths));
        }
        var rows = new ArrayList<ResourceRow>();
        depths.forEach((tag, depth) -> {
            var resource = look.state().resources().get(tag);
            if (resource != null) {
                rows.add(ResourceRow.of(look, resource, depth));
            }
        });
        return rows;
    }

    private static void descend(ClusterSnapshot look, Tag tag, int depth, Map<Tag, Integer> depths) {
        if (depths.putIfAbsent(tag, depth) == null) {
            Hierarchies.children(look.state(), tag).forEach(child -> descend(look, child, depth + 1, depths));
        }
    }
}
