package io.genericark.core.state;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One node, as committed.
 *
 * @param incarnation grows with every start of the node; 0 before the first join
 * @param cause why its presence is as it is; empty when that is not known
 * @param sinceMillis since when
 * @param suspicions the latest suspicion or clear of each voter about this incarnation
 * @param problems problems that the node found on its machine, whatever resource they affect
 * @param leftovers what it could not release
 * @param afterStandby its mode when a standby ends: a maintenance that began before goes on
 * @param drain {@code SAFE} unless it is drained by force
 */
public record ClusterNode(
        NodeId id,
        NodeRole role,
        NodeMode mode,
        MembershipState presence,
        long incarnation,
        long joinedAtMillis,
        SortedMap<NodeId, Suspicion> suspicions,
        List<Diagnostic> problems,
        SortedMap<Tag, UnreleasedResource> leftovers,
        Message cause,
        long sinceMillis,
        NodeHealth health,
        NodeMode afterStandby,
        Drain drain) {

    public ClusterNode {
        leftovers = Collections.unmodifiableSortedMap(new TreeMap<>(leftovers));
        problems = List.copyOf(problems);
        suspicions = Collections.unmodifiableSortedMap(new TreeMap<>(suspicions));
    }

    public static ClusterNode configured(NodeId id, NodeRole role) {
        return new ClusterNode(
                id,
                role,
                NodeMode.ONLINE,
                MembershipState.ABSENT,
                0,
                0,
                new TreeMap<>(),
                List.of(),
                new TreeMap<>(),
                Message.of(""),
                0,
                NodeHealth.NONE,
                NodeMode.ONLINE,
                Drain.SAFE);
    }

    /** True when exactly this incarnation may act. */
    public boolean isCurrent(long otherIncarnation) {
        return presence.mayAct() && incarnation == otherIncarnation;
    }

    /** The voters whose suspicion of this incarnation stands. */
    public java.util.List<NodeId> suspectedBy() {
        return suspicions.entrySet().stream()
                .filter(e -> e.getValue().stands())
                .map(java.util.Map.Entry::getKey)
                .toList();
    }

    public ClusterNode with(MembershipState next, Message why, long atMillis) {
        return changed(copy -> {
            copy.presence = next;
            copy.cause = why;
            copy.sinceMillis = atMillis;
        });
    }

    public ClusterNode joined(long newIncarnation, Message why, long atMillis) {
        return changed(copy -> {
            copy.presence = MembershipState.JOINED;
            copy.incarnation = newIncarnation;
            copy.joinedAtMillis = atMillis;
            copy.suspicions = new TreeMap<>();
            copy.cause = why;
            copy.sinceMillis = atMillis;
            copy.health = health.restarted();
        });
    }

    public ClusterNode with(NodeMode next, NodeMode nextAfterStandby) {
        return changed(copy -> {
            copy.mode = next;
            copy.afterStandby = nextAfterStandby;
            copy.drain = next == NodeMode.STANDBY ? drain : Drain.SAFE;
        });
    }

    public ClusterNode with(Drain next) {
        return changed(copy -> copy.drain = next);
    }

    /** True in maintenance, also while the node is drained as well. */
    public boolean hasMaintenance() {
        return mode == NodeMode.MAINTENANCE || afterStandby == NodeMode.MAINTENANCE;
    }

    public ClusterNode with(NodeId author, Suspicion word) {
        return changed(copy -> copy.suspicions = SortedMaps.with(suspicions, author, word));
    }

    public ClusterNode withoutWordsOf(NodeId author) {
        return changed(copy -> copy.suspicions = SortedMaps.without(suspicions, author));
    }

    public ClusterNode with(NodeHealth next) {
        return changed(copy -> copy.health = next);
    }

    public ClusterNode having(List<Diagnostic> found) {
        return changed(copy -> copy.problems = found);
    }

    public ClusterNode leaving(SortedMap<Tag, UnreleasedResource> left) {
        return changed(copy -> copy.leftovers = left);
    }

    /** True when it could not release this resource, and nothing has shown since that the resource does not run there. */
    public boolean mayRun(Tag tag) {
        var leftover = leftovers.get(tag);
        return leftover != null && leftover.mayRun();
    }

    private ClusterNode changed(Consumer<Draft> change) {
        var copy = new Draft();
        change.accept(copy);
        return new ClusterNode(
                copy.id,
                copy.role,
                copy.mode,
                copy.presence,
                copy.incarnation,
                copy.joinedAtMillis,
                copy.suspicions,
                copy.problems,
                copy.leftovers,
                copy.cause,
                copy.sinceMillis,
                copy.health,
                copy.afterStandby,
                copy.drain);
    }

    /** The components, to be changed by name. */
    private final class Draft {
        private NodeId id = id();
        private NodeRole role = role();
        private NodeMode mode = mode();
        private MembershipState presence = presence();
        private long incarnation = incarnation();
        private long joinedAtMillis = joinedAtMillis();
        private SortedMap<NodeId, Suspicion> suspicions = suspicions();
        private List<Diagnostic> problems = problems();
        private SortedMap<Tag, UnreleasedResource> leftovers = leftovers();
        private Message cause = cause();
        private long sinceMillis = sinceMillis();
        private NodeHealth health = health();
        private NodeMode afterStandby = afterStandby();
        private Drain drain = drain();
    }
}
