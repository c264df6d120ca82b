package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.Draft;
import io.genericark.shell.migration.TranslatedResource;
import io.genericark.shell.pacemaker.CibConstraints.Apart;
import io.genericark.text.WrittenCommand;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Gives each hierarchy its nodes in the order in which Pacemaker would choose them, and its policies of placement.
 *
 * <pre>
 * a resource's total   its own score, plus the scores of everything that is placed with it
 * nodes                those where no resource has a negative total
 * order                by the sum of all scores; then by the number of resources on the node, and by name
 * switchback           automatic if the best node leads by more than the sum of all stickiness
 * </pre>
 */
final class NodeRanking {
    private final Draft draft;
    private final Set<String> nodes;
    private final CibResources resources;
    private final CibConstraints constraints;
    private final CibLocations locations;
    private final Set<TranslatedResource> visited = new HashSet<>();
    private final Map<String, Integer> load = new HashMap<>();

    NodeRanking(
            Draft draft,
            Set<String> nodes,
            CibResources resources,
            CibConstraints constraints,
            CibLocations locations) {
        this.draft = draft;
        this.nodes = nodes;
        this.resources = resources;
        this.constraints = constraints;
        this.locations = locations;
    }

    void translate() {
        draft.hierarchies().stream()
                .sorted(Comparator.comparingLong(
                        hierarchy -> -lead(scores(hierarchy).values())))
                .forEach(this::rank);
        var policies = new LinkedHashMap<TranslatedResource, Map<String, Set<TranslatedResource>>>();
        for (var apart : constraints.apart) {
            var isMandatory = apart.score() <= -Score.INFINITY;
            if (!isMandatory && isOutweighed(apart)) {
                draft.remark(
                        apart.line(),
                        apart.dependent().tag + " does not avoid " + apart.primary().tag
                                + ", because it prefers that node more strongly");
            } else {
                policies.computeIfAbsent(apart.dependent(), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(isMandatory ? "never-with" : "avoid", _ -> new LinkedHashSet<>())
                        .add(apart.primary());
            }
        }
        policies.forEach(this::set);
    }

    private void set(TranslatedResource resource, Map<String, Set<TranslatedResource>> policies) {
        var command = new WrittenCommand("resource", "set", resource.tag);
        var about = new LinkedHashSet<>(List.of(resource));
        policies.forEach((name, others) -> {
            var tags = others.stream().map(other -> other.tag).toList();
            command.option("--policy", name + "=" + String.join(",", tags));
            about.addAll(others);
        });
        draft.set(command, List.copyOf(about));
    }

    /** Whether both resources prefer the same node. The policy {@code avoid} would then win against any priority. */
    private boolean isOutweighed(Apart apart) {
        return apart.dependent().nodes.size() > 1 && best(apart.dependent()).equals(best(apart.primary()));
    }

    /** Ranks first what the hierarchy makes way for. */
    private void rank(Set<TranslatedResource> hierarchy) {
        if (!visited.addAll(hierarchy) || nodes.isEmpty()) {
            return;
        }
        var scores = scores(hierarchy);
        var taken = new HashSet<String>();
        for (var apart : constraints.apart) {
            if (hierarchy.contains(apart.dependent())) {
                rank(draft.dependencies.hierarchy(apart.primary()));
                best(apart.primary()).ifPresent(node -> {
                    taken.add(node);
                    if (apart.score() > -Score.INFINITY) {
                        scores.computeIfPresent(node, (_, score) -> Score.sum(score, apart.score()));
                    }
                });
            } else if (hierarchy.contains(apart.primary())) {
                // a primary leaves its dependent the node that the dependent prefers
                scores(draft.dependencies.hierarchy(apart.dependent()))
                        .forEach((node, wish) -> scores.computeIfPresent(
                                node, (_, score) -> score + Math.floorDiv(wish * apart.score(), Score.INFINITY)));
            }
        }
        var order = scores.keySet().stream()
                .sorted(Comparator.<String>comparingLong(node -> -scores.getOrDefault(node, 0L))
                        .thenComparing(taken::contains)
                        .thenComparingInt(node -> load.getOrDefault(node, 0))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        assign(hierarchy, order);
        switchback(
                hierarchy,
                order.stream().map(node -> scores.getOrDefault(node, 0L)).toList());
    }

    private void assign(Set<TranslatedResource> hierarchy, List<String> order) {
        var first = hierarchy.iterator().next();
        if (order.isEmpty()) {
            draft.hold(
                    hierarchy,
                    first.line,
                    "Choose the nodes of " + first.tag + " and what runs with it: the scores allow none");
            return;
        }
        load.merge(order.getFirst(), hierarchy.size(), Integer::sum);
        for (var resource : hierarchy) {
            order.forEach(node -> resource.nodes.put(node, resource.nodes.size() + 1));
            if (resource.kit.equals(PromotableAgents.DRBD) && order.size() > 2) {
                draft.hold(
                        hierarchy,
                        resource.line,
                        "Keep only the two nodes of " + resource.tag + " in its hierarchy: the kit drbd supports two");
            }
        }
    }

    /**
     * Sets the switchback policy if Pacemaker would move the hierarchy back.
     *
     * @param scores the scores of the nodes, the best one first
     */
    private void switchback(Set<TranslatedResource> hierarchy, List<Long> scores) {
        if (scores.size() < 2) {
            return;
        }
        var stickiness = hierarchy.stream().mapToLong(resources::stickiness).reduce(0, Score::sum);
        var returns = IntStream.range(1, scores.size())
                .mapToObj(i -> scores.get(i - 1) > Score.sum(scores.get(i), stickiness))
                .toList();
        if (returns.getFirst()) {
            hierarchy.forEach(resource -> resource.policies.put("switchback", "automatic"));
        }
        var isExact = returns.getFirst()
                ? !returns.contains(false)
                : scores.getFirst() <= Score.sum(scores.getLast(), stickiness);
        if (!isExact) {
            var first = hierarchy.iterator().next();
            draft.remark(
                    first.line,
                    "switchback of " + first.tag + ": Pacemaker moves it back only between some nodes, and here it "
                            + (returns.getFirst() ? "always" : "never") + " moves back");
        }
    }

    /** The nodes where the whole hierarchy may run, with their scores. */
    private Map<String, Long> scores(Set<TranslatedResource> hierarchy) {
        var scores = new LinkedHashMap<String, Long>();
        for (var node : nodes) {
            if (hierarchy.stream().allMatch(each -> sum(constraints.placedWith.above(each), node) >= 0)) {
                scores.put(node, sum(hierarchy, node));
            }
        }
        return scores;
    }

    private long sum(Set<TranslatedResource> some, String node) {
        return some.stream().mapToLong(each -> locations.score(each, node)).reduce(0, Score::sum);
    }

    /** How much the choice of a node matters. A hierarchy with only one node has to get that one. */
    private static long lead(Collection<Long> scores) {
        var range = scores.stream().mapToLong(Long::longValue).summaryStatistics();
        return range.getCount() < 2 ? Score.INFINITY : range.getMax() - range.getMin();
    }

    private static Optional<String> best(TranslatedResource resource) {
        return resource.nodes.keySet().stream().findFirst();
    }
}
