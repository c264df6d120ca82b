package io.genericark.node.common;

import io.genericark.core.node.NodeEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Queues events until the node loop runs; after that passes them on directly. Thread-safe. */
public final class EarlyEvents {
    private final List<NodeEvent> early = new ArrayList<>();
    private @Nullable Consumer<NodeEvent> taker;

    public synchronized void post(NodeEvent event) {
        if (taker == null) {
            early.add(event);
        } else {
            taker.accept(event);
        }
    }

    public synchronized void open(Consumer<NodeEvent> to) {
        early.forEach(to);
        early.clear();
        taker = to;
    }
}
