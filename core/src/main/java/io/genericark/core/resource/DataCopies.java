package io.genericark.core.resource;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The copies of one resource's replicated data. As soon as one is known, a node without a copy that is known to be current cannot take the
 * resource.
 *
 * @param version the log index of the last change or of the last {@code Command.OutdateData}; 0 before the first
 * @param sinceMillis when each copy got its state
 */
public record DataCopies(long version, SortedMap<NodeId, DataCopy> copies, SortedMap<NodeId, Long> sinceMillis) {
    /** The copies of a resource without replicated data, or before the first report. */
    public static final DataCopies NONE = new DataCopies(0, new TreeMap<>(), new TreeMap<>());

    public DataCopies {
        copies = Collections.unmodifiableSortedMap(new TreeMap<>(copies));
        sinceMillis = Collections.unmodifiableSortedMap(new TreeMap<>(sinceMillis));
    }

    public boolean isCurrentOn(NodeId node) {
        var copy = copies.get(node);
        return copy != null && copy.state() == DataState.CURRENT;
    }

    /** Whether any of these differs from what is known. */
    public boolean differsFrom(SortedMap<NodeId, DataCopy> reported) {
        return !copies.entrySet().containsAll(reported.entrySet());
    }

    /** Why the node cannot take the resource, or null when its data allows that. */
    public @Nullable Message obstacle(Tag tag, NodeId node) {
        if (copies.isEmpty() || isCurrentOn(node)) {
            return null;
        }
        var copy = copies.get(node);
        return copy == null
                ? Message.of("its copy of {} is not known to be current", tag)
                : switch (copy.state()) {
                    case CURRENT, OUTDATED -> Message.of("its copy of {} is outdated", tag);
                    case INCONSISTENT -> Message.of("its copy of {} is inconsistent", tag);
                    case SPLIT_BRAIN -> Message.of("its copy of {} has diverged in a split brain", tag);
                };
    }

    /** The consequence of the node's copy not being current; null when it is current. */
    public @Nullable Message problem(Tag tag, NodeId node, @Nullable NodeId owner) {
        var obstacle = obstacle(tag, node);
        if (obstacle == null) {
            return null;
        }
        return node.equals(owner)
                ? Message.of(MessageId.OWNER_COPY_NOT_CURRENT, node, obstacle)
                : Message.of(MessageId.COPY_CANNOT_TAKE_OVER, node, obstacle);
    }

    /** Changes the copies of these nodes. The others keep their state. */
    public DataCopies with(SortedMap<NodeId, DataCopy> changed, long index, long atMillis) {
        var all = new TreeMap<>(copies);
        var since = new TreeMap<>(sinceMillis);
        changed.forEach((node, copy) -> {
            var before = all.put(node, copy);
            if (before == null || before.state() != copy.state()) {
                since.put(node, atMillis);
            }
        });
        return new DataCopies(index, all, since);
    }
}
