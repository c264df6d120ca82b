package io.genericark.node.replica;

import io.genericark.api.Ability;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.common.NodeContext;
import io.genericark.node.execution.KitDiagnostics;
import io.genericark.node.execution.KitHosts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Tells each {@link io.genericark.api.ReplicaWatcher} above a replicated resource how this node's copy is. For one thread; never blocks. */
final class ReplicaWatchers {
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private final NodeContext node;
    private final KitHosts kitHosts;
    private final Map<Tag, CompletableFuture<FromHost.Finished>> calls = new HashMap<>();
    private final SortedMap<Tag, Diagnostic> problems = new TreeMap<>();

    ReplicaWatchers(NodeContext node, KitHosts kitHosts) {
        this.node = node;
        this.kitHosts = kitHosts;
    }

    void tick() {
        var state = node.state();
        var watchers = watchers(state);
        calls.keySet().retainAll(watchers.keySet());
        watchers.forEach((tag, resource) -> {
            var last = calls.get(tag);
            if (last != null && !last.isDone()) {
                return;
            }
            if (last != null && !last.isCompletedExceptionally()) { // a missing lease or kit-host is reported elsewhere
                note(tag, last.join());
            }
            if (resource.wanted()) {
                calls.put(tag, call(state, resource));
            } else if (calls.remove(tag) != null) {
                var _ = call(state, resource); // so that the kit stops sending clients here at once
            }
        });
        problems.keySet().retainAll(calls.keySet());
        node.problems().report("replica watchers", List.copyOf(problems.values()));
    }

    private Map<Tag, Resource> watchers(ClusterState state) {
        var found = new HashMap<Tag, Resource>();
        state.replication().forEach((database, replication) -> {
            for (var tag : Hierarchies.withAncestors(state, database)) {
                var resource = state.resources().get(tag);
                if (replication.isOn()
                        && resource != null
                        && resource.priorities().containsKey(node.self())
                        && !node.self().equals(state.placementOf(tag).owner())
                        && watches(resource)) {
                    found.put(tag, resource);
                }
            }
        });
        return found;
    }

    private boolean watches(Resource resource) {
        var name = KitCompatibility.baseName(resource.kit());
        return kitHosts.kits().kits().stream()
                .anyMatch(kit ->
                        kit.descriptor().name().equals(name) && kit.abilities().contains(Ability.WATCH_REPLICA));
    }

    /**
     * Asks the kit to watch a replica. The call's epoch is below that of any later placement here, so it cannot close the
     * gate of a restore.
     */
    private CompletableFuture<FromHost.Finished> call(ClusterState state, Resource resource) {
        var answer = new CompletableFuture<FromHost.Finished>();
        var _ = kitHosts.replicate(
                resource,
                KitAction.WATCH_REPLICA,
                state.placementOf(resource.tag()).parametersOn(node.self(), resource),
                state.epoch(),
                resource.policy().checkTimeoutMillis(),
                answer);
        return answer;
    }

    private void note(Tag tag, FromHost.Finished finished) {
        if (finished.outcome() == Outcome.OK) {
            problems.remove(tag);
        } else if (finished.outcome() != Outcome.CANCELLED) {
            problems.put(
                    tag,
                    Diagnostic.warning(
                            Message.of(MessageId.REPLICA_ACTION_FAILED, tag),
                            Message.unstructured(KitDiagnostics.cut(finished.reason())),
                            Diagnostic.hasAdvice(finished.reason())
                                    ? Message.EMPTY
                                    : Message.of("ark logs --tag {}", tag)));
        }
    }
}
