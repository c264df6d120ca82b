package io.genericark.core.protection;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.health.ClusterView;
import io.genericark.core.health.LocalKnowledge;
import io.genericark.core.health.OutageAdvice;
import io.genericark.core.protection.Protection.NotProtected;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The verdict on each service that should run. A pure function of the state, without a clock. It costs one {@link LossForecast} for each
 * node that owns services, however many they are.
 *
 * <p>A node without quorum cannot know the state, so its callers must not show these verdicts.
 *
 * @param services by the key of their hierarchy; empty while the cluster is stopped
 */
public record Protections(SortedMap<Tag, ServiceProtection> services) {
    public Protections {
        services = Collections.unmodifiableSortedMap(new TreeMap<>(services));
    }

    /**
     * The verdicts as one node sees them, which knows the problems of its own machine sooner than the log. If its log has stalled, its state
     * may be old, and all verdicts are unknown.
     */
    public static Protections of(ClusterState state, LocalKnowledge local) {
        return of(knownWith(state, local)).seenWith(state, local);
    }

    /** The state with the problems that the node has not reported yet. */
    public static ClusterState knownWith(ClusterState state, LocalKnowledge local) {
        var nodes = new TreeMap<>(state.nodes());
        local.problems()
                .forEach((id, problems) -> nodes.computeIfPresent(id, (_, node) -> node.withProblems(problems)));
        return state.withNodes(nodes);
    }

    /** These verdicts, unless the node knows that its log has stalled. */
    public Protections seenWith(ClusterState state, LocalKnowledge local) {
        var known = knownWith(state, local);
        return local.problems().keySet().stream()
                .filter(known.nodes()::containsKey)
                .flatMap(id -> NodeFindings.stall(known.node(id), id)
                        .map(found -> new Protection.Unknown(found.statement(), NodeFindings.advice(found, id)))
                        .stream())
                .findFirst()
                .map(this::allReplacedBy)
                .orElse(this);
    }

    private Protections allReplacedBy(Protection verdict) {
        var replaced = new TreeMap<>(services);
        replaced.replaceAll((_, each) ->
                new ServiceProtection(each.hierarchy(), each.owner(), each.standby(), verdict, each.risks()));
        return new Protections(replaced);
    }

    /** The verdicts that follow from the state alone. */
    public static Protections of(ClusterState state) {
        var services = new TreeMap<Tag, ServiceProtection>();
        var losses = new TreeMap<NodeId, OwnerLoss>();
        for (var hierarchy : Hierarchies.all(state)) {
            if (state.isStopped() || !state.anyWanted(hierarchy)) {
                continue;
            }
            var owner = state.placementOf(hierarchy.key()).owner();
            services.put(
                    hierarchy.key(),
                    owner == null
                            ? notRunning(state, hierarchy)
                            : losses.computeIfAbsent(owner, _ -> new OwnerLoss(state, owner))
                                    .judge(hierarchy));
        }
        return new Protections(services);
    }

    private static ServiceProtection notRunning(ClusterState state, Hierarchy hierarchy) {
        var start = OutageAdvice.of(ClusterView.withoutClock(state), hierarchy);
        var hasFailed = !state.placementOf(hierarchy.key()).failedOn().isEmpty() && !start.isInspectionOnly();
        var verdict = new NotProtected(
                Reason.NOT_RUNNING,
                Message.of("it is not running"),
                hasFailed ? Advice.choice("{}; if it fails again: {}", start, Remedies.why(hierarchy.name())) : start);
        return new ServiceProtection(hierarchy, null, null, verdict, List.of());
    }

    /** The verdict on this service; empty if it should not run. */
    public Optional<ServiceProtection> of(Hierarchy hierarchy) {
        return Optional.ofNullable(services.get(hierarchy.key()));
    }
}
