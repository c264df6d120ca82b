package io.genericark.core.placement;

import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What delays or blocks the release of a hierarchy.
 *
 * @param awaited lost owners that may not have released it yet; nothing is restored before that time is over
 * @param blocked what its owner could not remove, with the reason; it may still run there
 * @param confirmed the blocked resources that do not run there any more, as confirmed by an operator
 * @param asked log index of the last request of an operator: blocked resources are then removed again at once
 */
public record ReleaseProgress(
        SortedMap<NodeId, Awaited> awaited, SortedMap<Tag, String> blocked, SortedSet<Tag> confirmed, long asked) {
    static final ReleaseProgress NONE = new ReleaseProgress(new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), 0);

    /**
     * The release of a lost owner, declared by its resources to take longer than the cluster's release time.
     *
     * @param epoch the epoch under which that owner had the hierarchy
     * @param tag the resource with the longest release
     * @param millis how much longer than the cluster's release time
     */
    public record Awaited(long epoch, Tag tag, long millis) implements Comparable<Awaited> {
        private static final Comparator<Awaited> ORDER = Comparator.comparingLong(Awaited::epoch)
                .thenComparing(Awaited::tag)
                .thenComparingLong(Awaited::millis);

        @Override
        public int compareTo(Awaited other) {
            return ORDER.compare(this, other);
        }
    }

    public ReleaseProgress {
        awaited = Collections.unmodifiableSortedMap(new TreeMap<>(awaited));
        blocked = Collections.unmodifiableSortedMap(new TreeMap<>(blocked));
        confirmed = Collections.unmodifiableSortedSet(new TreeSet<>(confirmed));
    }

    public ReleaseProgress awaiting(NodeId owner, Awaited release) {
        return new ReleaseProgress(SortedMaps.with(awaited, owner, release), blocked, confirmed, asked);
    }

    public ReleaseProgress released(NodeId owner) {
        return new ReleaseProgress(SortedMaps.without(awaited, owner), blocked, confirmed, asked);
    }

    public ReleaseProgress asked(long index) {
        return new ReleaseProgress(awaited, blocked, confirmed, index);
    }

    public ReleaseProgress blocked(Tag tag, String reason) {
        return new ReleaseProgress(awaited, SortedMaps.with(blocked, tag, reason), confirmed, asked);
    }

    public ReleaseProgress confirmed(Tag tag) {
        var more = new TreeSet<>(confirmed);
        more.add(tag);
        return new ReleaseProgress(awaited, blocked, more, asked);
    }

    /** Drops an operator's confirmations, which no longer hold once the owner may start the resources again. */
    public ReleaseProgress unconfirmed() {
        return new ReleaseProgress(awaited, blocked, new TreeSet<>(), asked);
    }

    /** Forgets the block of a resource, after the owner has reported that it is out, or in service. */
    public ReleaseProgress without(Tag tag) {
        var fewer = new TreeMap<>(blocked);
        fewer.remove(tag);
        var said = new TreeSet<>(confirmed);
        said.remove(tag);
        return new ReleaseProgress(awaited, fewer, said, asked);
    }

    /** The progress of the hierarchy that results from joining two. */
    ReleaseProgress joined(ReleaseProgress other) {
        var allBlocked = new TreeMap<>(other.blocked);
        allBlocked.putAll(blocked);
        var allConfirmed = new TreeSet<>(other.confirmed);
        allConfirmed.addAll(confirmed);
        return new ReleaseProgress(awaited, allBlocked, allConfirmed, Math.max(asked, other.asked));
    }

    /** The progress of a part that is split off the hierarchy. */
    public ReleaseProgress of(Hierarchy hierarchy) {
        var theirs = new TreeMap<>(blocked);
        theirs.keySet().retainAll(hierarchy.members());
        var said = new TreeSet<>(confirmed);
        said.retainAll(hierarchy.members());
        return new ReleaseProgress(awaited, theirs, said, asked);
    }

    /** True when the resource may still run on the owner, which could not remove it, and no operator has confirmed that it does not run. */
    public boolean isLeft(Tag tag) {
        return blocked.containsKey(tag) && !confirmed.contains(tag);
    }

    /** What stays valid when the hierarchy has another owner, or none. */
    ReleaseProgress next() {
        return new ReleaseProgress(awaited, new TreeMap<>(), new TreeSet<>(), asked);
    }
}
