package io.genericark.core.rules.releases;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.FencingCheck;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Applies the fact that a lost node is off: nothing waits for its releases or its leftovers any more. Also computes the state as it would
 * be after fencing, and tells which nodes must not be shut down because the settings name another machine.
 *
 * <p>A node is fenced only if a service would then start elsewhere, and that start waits for the fencing. The assumed state breaks this
 * circle, in which each would wait for the other for ever. It serves only to ask questions: a hierarchy that was placed by it could run
 * next to its old owner.
 */
public final class FencedNodes {
    private FencedNodes() {}

    /** True when the node has found that the settings name another machine. Fencing would hit that one, and confirm nothing about this one. */
    public static boolean hasWrongTarget(ClusterState state, NodeId node) {
        var check = state.fencing() == null ? null : state.fencing().checks().get(node);
        return check != null
                && check.problems().stream()
                        .anyMatch(problem -> problem.title().equals(FencingCheck.wrongTarget(node)));
    }

    /**
     * The state in which to decide about a failover: fencing follows from that decision, so it is no obstacle to it. Nothing is placed by
     * this state.
     */
    public static ClusterState assumingFenced(ClusterState state) {
        return !state.has(Feature.FENCE_ON_DEMAND)
                        || state.fencing() == null
                        || state.fencing().fences().isEmpty()
                ? state
                : allOff(state, null);
    }

    /** The state if this node and all others that can be shut down were confirmed off, before anything is placed. */
    public static ClusterState allOff(ClusterState state, @Nullable NodeId also) {
        var tx = new ClusterTransaction(state, state.index(), 0, Safeguard.ALL);
        Objects.requireNonNull(state.fencing()).fences().keySet().stream()
                .filter(id -> id.equals(also) || !hasWrongTarget(state, id))
                .forEach(id -> markOff(tx, id));
        return tx.state();
    }

    /** Records that nothing of the lost node runs any more, which ends every wait for it. */
    public static void markOff(ClusterTransaction tx, NodeId id) {
        tx.node(tx.node(id).withLeftovers(new TreeMap<>()));
        PendingReleases.released(tx, id);
        var fence = tx.fencing == null ? null : tx.fencing.fences().get(id);
        if (tx.fencing != null && fence != null) {
            tx.fencing = fence.attempt() == null ? tx.fencing.without(id) : tx.fencing.with(id, fence.confirmed());
        }
    }
}
