package io.genericark.heartbeat;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The current incarnation of this node, and those of the peers that it has heard. Thread-safe.
 *
 * <p>A heartbeat names both, so that a recorded one does not count again after its receiver was restarted.
 */
final class Incarnations {
    /** Stands for a peer that was not heard yet. */
    static final long UNKNOWN = 0;

    private final Map<String, Long> heard = new ConcurrentHashMap<>();
    private volatile long own = UNKNOWN;

    void setOwn(long incarnation) {
        own = incarnation;
    }

    void hear(String peer, long incarnation) {
        heard.put(peer, incarnation);
    }

    long of(String peer) {
        return heard.getOrDefault(peer, UNKNOWN);
    }

    /** Whether a peer that names this incarnation has heard the current one. */
    boolean isOwn(long named) {
        return named != UNKNOWN && named == own;
    }
}
