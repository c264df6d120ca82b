package io.genericark.core.state;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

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
 * @param strays the resources that run there outside of the cluster, as its standby checks have found
 * @param localChecks as a node of 0.7.0 has reported them; no rule reads them
 * @param endsQuorum whether its stop leaves the others without a majority; see {@link QuorumEnd}
 */
@RecordBuilder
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
        Drain drain,
        SortedSet<Tag> strays,
        SortedSet<Tag> localChecks,
        boolean endsQuorum)
        implements ClusterNodeBuilder.With {

    public ClusterNode {
        leftovers = Collections.unmodifiableSortedMap(new TreeMap<>(leftovers));
        problems = List.copyOf(problems);
        strays = Collections.unmodifiableSortedSet(new TreeSet<>(strays));
        localChecks = Collections.unmodifiableSortedSet(new TreeSet<>(localChecks));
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
                Drain.SAFE,
                new TreeSet<>(),
                new TreeSet<>(),
                false);
    }

    /** True when exactly this incarnation may act. */
    public boolean isCurrent(long otherIncarnation) {
        return presence.mayAct() && incarnation == otherIncarnation;
    }

    /** The voters whose suspicion of this incarnation stands. */
    public List<NodeId> suspectedBy() {
        return suspicions.entrySet().stream()
                .filter(e -> e.getValue().isActive())
                .map(Map.Entry::getKey)
                .toList();
    }

    public ClusterNode with(MembershipState next, Message why, long atMillis) {
        return with().presence(next).cause(why).sinceMillis(atMillis).build();
    }

    public ClusterNode joined(long newIncarnation, Message why, long atMillis) {
        return with().presence(MembershipState.JOINED)
                .incarnation(newIncarnation)
                .joinedAtMillis(atMillis)
                .suspicions(new TreeMap<>())
                .cause(why)
                .sinceMillis(atMillis)
                .health(health.restarted())
                .endsQuorum(false)
                .build();
    }

    public ClusterNode with(NodeMode next, NodeMode nextAfterStandby) {
        return with().mode(next)
                .afterStandby(nextAfterStandby)
                .drain(next == NodeMode.STANDBY ? drain : Drain.SAFE)
                .build();
    }

    /** True in maintenance, also while the node is drained as well. */
    public boolean hasMaintenance() {
        return mode == NodeMode.MAINTENANCE || afterStandby == NodeMode.MAINTENANCE;
    }

    public ClusterNode with(NodeId author, Suspicion suspicion) {
        return withSuspicions(SortedMaps.with(suspicions, author, suspicion));
    }

    public ClusterNode withoutSuspicionsOf(NodeId author) {
        return withSuspicions(SortedMaps.without(suspicions, author));
    }

    /** The problem or note that the node has reported under this title. No replicated decision may depend on it. */
    public Optional<Diagnostic> reported(MessageId title, Object... values) {
        return problems.stream()
                .filter(problem -> problem.hasTitle(Message.of(title, values)))
                .findFirst();
    }

    /** True when the node could not release this resource, and nothing has shown since that the resource does not run there. */
    public boolean mayRun(Tag tag) {
        var leftover = leftovers.get(tag);
        return leftover != null && leftover.mayRun();
    }
}
