package io.genericark.core.state;

import static io.genericark.core.StoredText.bytes;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.PersistentMap;
import io.genericark.core.PersistentMap.Total;
import io.genericark.core.StoredText;
import io.genericark.core.kit.PushedKit;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Measures the parts of a state that have limits. A {@link Total} is computed again only for the resources that have changed. */
public final class StateSize {
    /** What an entry of a map or a list takes in addition to its texts. */
    private static final int ENTRY = 32;

    private static final Total<Resource> RESOURCES = Total.sum(StateSize::of);
    private static final Total<Resource> LARGEST = new Total<>(StateSize::of, Math::max);
    private static final Total<Resource> EXTENSIONS =
            Total.sum(resource -> resource.priorities().size());
    private static final Total<Placement> EARLIER =
            Total.sum(placement -> sum(placement.restoredWith().values(), StateSize::of));
    private static final Total<Placement> CAUSES = Total.sum(placement -> bytes(placement.cause())
            + sum(placement.failedOn().values(), StoredText::bytes)
            + sum(placement.release().blocked().values(), StoredText::bytes));
    private static final Total<SortedMap<NodeId, ResourceStatus>> NOTES =
            Total.sum(nodes -> sum(nodes.values(), status -> bytes(status.remark())));
    private static final Total<SortedMap<NodeId, List<Diagnostic>>> PREFLIGHTS =
            Total.sum(nodes -> sum(nodes.values(), problems -> sum(problems, StateSize::of)));

    private StateSize() {}

    /** The bytes of all resources: their ids, kits and parameters. */
    public static long resources(ClusterState state) {
        return PersistentMap.copyOf(state.resources()).total(RESOURCES);
    }

    /** The bytes of what nodes have reported about resources. */
    public static long reports(ClusterState state) {
        return PersistentMap.copyOf(state.placements()).total(CAUSES)
                + PersistentMap.copyOf(state.states()).total(NOTES)
                + PersistentMap.copyOf(state.preflights().problems()).total(PREFLIGHTS);
    }

    /** The bytes of what operators have defined, without the contents of pushed files: {@code PushRules} limits those. */
    static long definition(ClusterState state) {
        var policies = state.policies();
        return resources(state)
                + sum(policies.rules().colocations().values(), rule -> sum(rule.others(), tag -> entry(tag.value())))
                + sum(policies.switchovers().values(), move -> bytes(move.reason()) + bytes(move.time()))
                + sum(state.kits().pushed().values(), StateSize::of);
    }

    /** The bytes of parameters that were changed while their resources run. */
    static long earlierParameters(ClusterState state) {
        return PersistentMap.copyOf(state.placements()).total(EARLIER);
    }

    static long largestResource(ClusterState state) {
        return PersistentMap.copyOf(state.resources()).total(LARGEST);
    }

    /** The tag of the largest resource. Visits all of them. */
    static String largest(ClusterState state) {
        return state.resources().values().stream()
                .max(Comparator.comparingLong(StateSize::of))
                .map(resource -> resource.tag().value())
                .orElse("-");
    }

    static long extensions(ClusterState state) {
        return PersistentMap.copyOf(state.resources()).total(EXTENSIONS);
    }

    /** The number of nodes after the change of nodes that is under way. */
    static long nodes(ClusterState state) {
        var change = state.reconfiguration().nodes();
        return change == null
                ? state.nodes().size()
                : Stream.concat(state.nodes().keySet().stream(), Stream.ofNullable(change.adding()))
                        .distinct()
                        .filter(node -> !node.equals(change.removing()))
                        .count();
    }

    static long drilled(ClusterState state) {
        var open = state.drills().open().map(drill -> drill.plan().tag());
        return Stream.concat(open, state.drills().failures().keySet().stream())
                .distinct()
                .count();
    }

    static long fencing(ClusterState state) {
        var settings = state.fencing() == null ? null : state.fencing().settings();
        return settings == null ? 0 : bytes(settings.kit()) + of(settings.parameters(), settings.nodeParameters());
    }

    public static long of(Diagnostic problem) {
        return ENTRY + of(problem.title()) + of(problem.reason()) + of(problem.advice());
    }

    /** Each nested template counts as an entry. */
    private static long of(Message text) {
        var nested = text.parts().filter(part -> !part.values().isEmpty());
        return bytes(text) + ENTRY * nested.count();
    }

    private static long of(Resource resource) {
        var compared = resource.policy().compared();
        return bytes(resource.id())
                + bytes(resource.kit())
                + bytes(resource.policy().probe().target())
                + of(resource.parameters(), resource.nodeParameters())
                + sum(compared.paths(), StateSize::entry)
                + sum(compared.exclusions(), StateSize::entry);
    }

    private static long of(PushedKit kit) {
        return entry(kit.name()) + sum(kit.files(), file -> entry(file.path()));
    }

    private static long of(Map<String, String> parameters, Map<NodeId, SortedMap<String, String>> ofNodes) {
        return of(parameters) + sum(ofNodes.values(), StateSize::of);
    }

    private static long of(Map<String, String> parameters) {
        return sum(parameters.entrySet(), each -> entry(each.getKey()) + bytes(each.getValue()));
    }

    private static long entry(String name) {
        return ENTRY + bytes(name);
    }

    private static <T> long sum(Collection<T> all, ToLongFunction<T> measure) {
        var sum = 0L;
        for (var each : all) {
            sum += measure.applyAsLong(each);
        }
        return sum;
    }
}
