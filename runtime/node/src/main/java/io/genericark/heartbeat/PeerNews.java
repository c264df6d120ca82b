package io.genericark.heartbeat;

import java.util.SortedMap;
import java.util.UUID;

/**
 * A short text that a part of this node tells the same part of its peers with every hello, and theirs. What it means is up to whoever
 * tells it. Thread-safe.
 */
public interface PeerNews {
    /** The longest text, in bytes of UTF-8. */
    int MAX_BYTES = DatagramCodec.MAX_NEWS_BYTES;

    /** The news of one incarnation of a peer. */
    record News(long incarnation, String text) {}

    /** Sets this node's news, which its peers receive from now on. */
    void publish(String text);

    /** The newest news of each peer that holds the same log. */
    SortedMap<String, News> ofPeers();

    /** The log that this node holds, as its hellos say; {@link Datagram.Hello#NONE} before the first one. */
    UUID log();
}
