package io.genericark.core.placement;

import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.placement.PartPause.Stage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What a placement knows about single resources of its hierarchy; see {@code PartialServices}.
 *
 * @param failed the resources that have failed on each node, from which follows how much of the service that node can run
 */
public record Parts(SortedMap<Tag, PartPause> pauses, SortedMap<NodeId, SortedSet<Tag>> failed) {

    public static final Parts NONE = new Parts(new TreeMap<>(), new TreeMap<>());

    public Parts {
        pauses = Collections.unmodifiableSortedMap(new TreeMap<>(pauses));
        failed = Collections.unmodifiableSortedMap(new TreeMap<>(failed));
    }

    public List<Tag> paused(Predicate<PartPause> which) {
        return pauses.isEmpty()
                ? List.of()
                : pauses.entrySet().stream()
                        .filter(each -> which.test(each.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
    }

    public SortedSet<Tag> failedOn(NodeId node) {
        return failed.getOrDefault(node, Collections.emptySortedSet());
    }

    public Parts with(Tag tag, PartPause pause) {
        return new Parts(SortedMaps.with(pauses, tag, pause), failed);
    }

    public Parts without(Tag tag) {
        return new Parts(SortedMaps.without(pauses, tag), failed);
    }

    public Parts withFailures(NodeId node, SortedSet<Tag> tags) {
        var all = new TreeSet<>(tags);
        return new Parts(pauses, SortedMaps.with(failed, node, Collections.unmodifiableSortedSet(all)));
    }

    Parts cleared(NodeId node) {
        return failed.containsKey(node) ? new Parts(pauses, SortedMaps.without(failed, node)) : this;
    }

    /** Forgets what is past. */
    Parts withoutFailures() {
        if (equals(NONE)) {
            return this;
        }
        var present = new TreeMap<>(pauses);
        present.values().removeIf(pause -> pause.stage() == Stage.OVER);
        return new Parts(present, new TreeMap<>());
    }

    /** The next owner starts every resource. */
    Parts afterRelease(long atMillis) {
        if (pauses.isEmpty()) {
            return this;
        }
        var next = new TreeMap<>(pauses);
        next.values().removeIf(pause -> pause.stage() == Stage.RESTART);
        next.replaceAll((_, pause) -> pause.isFailure() ? pause.at(Stage.OVER, atMillis) : pause);
        return new Parts(next, failed);
    }

    Parts joined(Parts other) {
        var both = new TreeMap<>(other.pauses);
        both.putAll(pauses);
        return new Parts(both, failed);
    }
}
