package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.health.ClusterProblems;
import io.genericark.core.health.Faults;
import io.genericark.core.health.Problem;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.StoreProblems;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The whole cluster on one page.
 *
 * @param node the node that answered
 * @param health OK only with quorum and without problems
 * @param resources parents before their children, hierarchy by hierarchy
 * @param store the third vote of two nodes, or what its absence means; otherwise empty
 * @param upgrade what to do next about the versions of the nodes; otherwise empty
 * @param fencing whether lost nodes can be shut down; empty when they are not
 * @param copies those of the resources that have a replication policy
 * @param notes what needs no action, and does not affect the health
 * @param protection of each service that should run; it does not affect the health either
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
        List<ProblemRow> problems,
        Message store,
        String upgrade,
        String fencing,
        List<ProblemRow> notes,
        List<DataView.Copy> copies,
        List<ProtectionRow> protection) {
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
        notes = List.copyOf(notes);
        copies = List.copyOf(copies);
        protection = List.copyOf(protection);
    }

    public static StatusView of(ClusterSnapshot snapshot) {
        return of(snapshot, ProtectionRow.all(snapshot));
    }

    /** The status for a view that shows only a part of it, and so saves the forecasts. */
    public static StatusView withoutProtection(ClusterSnapshot snapshot) {
        return of(snapshot, List.of());
    }

    private static StatusView of(ClusterSnapshot snapshot, List<ProtectionRow> protection) {
        var state = snapshot.state();
        var nodes = state.nodes().values().stream()
                .map(n -> NodeRow.of(snapshot, n))
                .toList();
        var hierarchies = Hierarchies.all(state).stream()
                .map(hierarchy -> HierarchyRow.of(snapshot, hierarchy))
                .toList();
        var resources = resources(snapshot);
        var problems = problems(snapshot);
        return new StatusView(
                state.cluster(),
                snapshot.report().node().value(),
                health(snapshot, problems),
                QuorumView.of(snapshot),
                state.epoch(),
                state.index(),
                nodes,
                hierarchies,
                resources,
                problems,
                Message.dynamic(snapshot.report().store().text()),
                snapshot.report().upgrade(),
                FencingView.line(snapshot),
                ClusterProblems.notes(snapshot.view(), snapshot.knowledge()).stream()
                        .map(ProblemRow::of)
                        .toList(),
                DataView.replicated(state),
                protection);
    }

    /** A copy with only this service, its problems and its notes. Those of nodes stay, because they concern every service. */
    public StatusView only(Hierarchy hierarchy) {
        var members = hierarchy.members().stream().map(Tag::value).toList();
        var others = resources.stream().map(ResourceRow::tag).collect(Collectors.toCollection(TreeSet::new));
        hierarchies.forEach(row -> others.add(row.name()));
        others.removeIf(hierarchy::isMeantBy);
        nodes.forEach(row -> others.remove(row.node()));
        var own =
                problems.stream().filter(row -> !others.contains(row.subject())).toList();
        return new StatusView(
                cluster,
                node,
                health == Health.DEGRADED && own.isEmpty() ? Health.OK : health,
                quorum,
                epoch,
                index,
                nodes,
                hierarchies.stream()
                        .filter(row -> hierarchy.isMeantBy(row.name()))
                        .toList(),
                resources.stream().filter(row -> members.contains(row.tag())).toList(),
                own,
                store,
                upgrade,
                fencing,
                notes.stream().filter(row -> !others.contains(row.subject())).toList(),
                copies.stream()
                        .filter(copy -> hierarchy.members().contains(copy.tag()))
                        .toList(),
                protection.stream()
                        .filter(row -> hierarchy.isMeantBy(row.hierarchy()))
                        .toList());
    }

    public StatusView withNotes(List<ProblemRow> all) {
        return new StatusView(
                cluster,
                node,
                health,
                quorum,
                epoch,
                index,
                nodes,
                hierarchies,
                resources,
                problems,
                store,
                upgrade,
                fencing,
                all,
                copies,
                protection);
    }

    /** All problems, with the lack of quorum first, and each effect after its cause. A node that was removed has only that one. */
    public static List<ProblemRow> problems(ClusterSnapshot snapshot) {
        var removal = QuorumView.removal(snapshot);
        if (removal.isPresent()) {
            return List.of(ProblemRow.of(snapshot.report().node().value(), removal.get()));
        }
        var problems = new ArrayList<>(ClusterProblems.of(snapshot.view(), snapshot.knowledge()));
        if (!snapshot.hasQuorum() && snapshot.state().isFormed()) {
            problems.addFirst(noQuorum(snapshot));
        }
        return Faults.of(snapshot.state(), problems).stream()
                .flatMap(fault -> ProblemRow.of(fault).stream())
                .toList();
    }

    /** A recovery is no way out of a partition, in which the other node goes on. */
    private static Problem noQuorum(ClusterSnapshot snapshot) {
        var view = QuorumView.of(snapshot);
        var inspect = Advice.of(Remedies.inspect("ark cluster quorum"));
        var first = view.unheard().isEmpty() ? inspect : Advice.choice("{}; {}", startOneOf(view.unheard()), inspect);
        var isParted = snapshot.report().problems().stream().anyMatch(StoreProblems::isPartition);
        return new Problem(
                Problem.Kind.STATE,
                "quorum",
                Severity.ERROR,
                snapshot.report().node().value(),
                view.problem(),
                Message.EMPTY,
                isParted ? inspect : new Advice(view.withLastResort(first.text()), first.options()));
    }

    private static Remedy startOneOf(List<String> nodes) {
        return Remedies.work(
                Remedy.Task.START_NODE,
                new NodeId(nodes.getFirst()),
                "start a node that is down ({}): systemctl start ark",
                Message.words(nodes));
    }

    private static Health health(ClusterSnapshot snapshot, List<ProblemRow> problems) {
        if (!snapshot.hasQuorum()) {
            return Health.NO_QUORUM;
        }
        return problems.isEmpty() ? Health.OK : Health.DEGRADED;
    }

    /** Parents before their children, each resource once. */
    static List<ResourceRow> resources(ClusterSnapshot snapshot) {
        var depths = new LinkedHashMap<Tag, Integer>();
        for (var hierarchy : Hierarchies.all(snapshot.state())) {
            hierarchy.roots().forEach(root -> descend(snapshot, root, 0, depths));
        }
        var rows = new ArrayList<ResourceRow>();
        depths.forEach((tag, depth) -> {
            var resource = snapshot.state().resources().get(tag);
            if (resource != null) {
                rows.add(ResourceRow.of(snapshot, resource, depth));
            }
        });
        return rows;
    }

    private static void descend(ClusterSnapshot snapshot, Tag tag, int depth, Map<Tag, Integer> depths) {
        if (depths.putIfAbsent(tag, depth) == null) {
            Hierarchies.children(snapshot.state(), tag).forEach(child -> descend(snapshot, child, depth + 1, depths));
        }
    }
}
