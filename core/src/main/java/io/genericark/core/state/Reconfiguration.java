package io.genericark.core.state;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes that operators have made to the cluster itself since it was formed, and those still under way: nodes, addresses, timing, the
 * store, and the stop.
 *
 * @param timing a change of timing that is not finished; null when there is none
 * @param nodes a change of nodes that is not finished; null when there is none
 * @param addresses where nodes are reached; a node that is missing here is reached as the configuration says
 * @param store a store that does not vote yet; null when there is none
 * @param removedStandbys the resources whose last standby was removed from the cluster, with that node
 * @param stopped true from {@code ark cluster stop} until {@code ark cluster start}
 */
@RecordBuilder
public record Reconfiguration(
        @Nullable TimingChange timing,
        @Nullable NodeChange nodes,
        SortedMap<NodeId, NodeAddress> addresses,
        @Nullable StoreChange store,
        SortedMap<Tag, NodeId> removedStandbys,
        boolean stopped)
        implements ReconfigurationBuilder.With {
    public static final Reconfiguration NONE =
            new Reconfiguration(null, null, new TreeMap<>(), null, new TreeMap<>(), false);

    public Reconfiguration {
        addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
        removedStandbys = Collections.unmodifiableSortedMap(new TreeMap<>(removedStandbys));
    }

    public Reconfiguration withStop() {
        return withStopped(true);
    }

    public Reconfiguration withoutStop() {
        return withStopped(false);
    }

    /** What a voter's promises must cover, when this timing applies. */
    Timing promised(Timing applied) {
        return isUnconfirmed() ? applied.covering(before(applied)) : applied;
    }

    /** What guards and kits may use, when this timing applies. */
    public Timing allowed(Timing applied) {
        return isUnconfirmed() ? applied.within(before(applied)) : applied;
    }

    /** True until a majority has confirmed the last change of timing. */
    public boolean isUnconfirmed() {
        return timing != null && timing.stage() == TimingChange.Stage.UNCONFIRMED;
    }

    private Timing before(Timing applied) {
        return timing == null ? applied : timing.from();
    }
}
