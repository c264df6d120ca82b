package io.genericark.core.node;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * This node's part in one attempt or pause of a planned move.
 *
 * @param since the log index that names it
 * @param untilNanos when its time is over
 * @param running the resources whose {@code prepareMove} has not ended, by the id of that action
 * @param refusal empty while no action has refused
 */
public record Preparation(long since, long untilNanos, SortedMap<Long, Tag> running, Message refusal) {
    public Preparation {
        running = Collections.unmodifiableSortedMap(new TreeMap<>(running));
    }
}
