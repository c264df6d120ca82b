package io.genericark.core.replication;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The election of the next primary of a replicated resource, while it is under way: the position that each node has reported, and which
 * nodes are refused.
 *
 * @param id the log index at which it began; answers name it
 * @param refusals why a node may not be promoted; empty while the answer of a running node is missing
 * @param accepted the node whose copy an operator has chosen
 */
public record Election(
        long id,
        SortedMap<NodeId, PositionAnswer> answers,
        SortedMap<NodeId, Message> refusals,
        @Nullable NodeId accepted) {
    public Election {
        answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
        refusals = Collections.unmodifiableSortedMap(new TreeMap<>(refusals));
    }

    public static Election begunAt(long index) {
        return new Election(index, new TreeMap<>(), new TreeMap<>(), null);
    }

    /** The position of the node's copy; null unless it has data and has reported it. */
    public @Nullable Position positionOf(NodeId node) {
        var answer = answers.get(node);
        return answer != null && answer.kind() == PositionAnswer.Kind.KNOWN ? answer.position() : null;
    }

    public Election with(NodeId node, PositionAnswer answer) {
        return new Election(id, SortedMaps.with(answers, node, answer), refusals, accepted);
    }

    public Election refusing(SortedMap<NodeId, Message> next) {
        return new Election(id, answers, next, accepted);
    }

    public Election accepting(NodeId node) {
        return new Election(id, answers, refusals, node);
    }
}
