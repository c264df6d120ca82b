package io.genericark.node.membership;

import io.genericark.core.Diagnostic;
import io.genericark.core.state.ClusterState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Finds the {@link PassingStates} that have not passed. For one thread; blocks on the store. */
final class OverdueStates {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    /** How long a state may last, in addition to the longest lease, before it is overdue. Some states have to outlast a lease. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Function<ClusterState, Optional<Diagnostic>> tryAwaitedStore;
    private Map<String, Long> sinceNanos = Map.of();

    /** @param tryAwaitedStore why this node cannot write the store that is to vote next */
    OverdueStates(Function<ClusterState, Optional<Diagnostic>> tryAwaitedStore) {
        this.tryAwaitedStore = tryAwaitedStore;
    }

    /** The problems that this node reports. */
    List<Diagnostic> find(PassingStates states, long nowNanos) {
        var present = states.all();
        var since = new HashMap<String, Long>();
        present.stream()
                .map(state -> state.overdue().what())
                .forEach(key -> since.put(key, sinceNanos.getOrDefault(key, nowNanos)));
        sinceNanos = since;
        var patience = PATIENCE.toNanos() + longestPromiseNanos(states.view().cluster());
        return present.stream()
                .filter(state -> nowNanos - since.getOrDefault(state.overdue().what(), nowNanos) >= patience)
                .flatMap(state -> reported(state, states).stream())
                .toList();
    }

    private static long longestPromiseNanos(ClusterState cluster) {
        var change = cluster.reconfiguration().timing();
        return Math.max(
                cluster.timing().promiseNanos(),
                change == null ? 0 : change.from().promiseNanos());
    }

    private Optional<Diagnostic> reported(PassingStates.State state, PassingStates states) {
        var overdue = state.overdue();
        var forCluster = Optional.of(overdue).filter(_ -> states.isClusterReporter());
        return switch (state.scope()) {
            case NODE -> Optional.of(overdue);
            case CLUSTER -> forCluster;
            case AWAITED_STORE ->
                tryAwaitedStore
                        .apply(states.view().cluster())
                        .map(cause ->
                                new Diagnostic(overdue.severity(), overdue.title(), cause.statement(), cause.advice()))
                        .or(() -> forCluster);
        };
    }
}
