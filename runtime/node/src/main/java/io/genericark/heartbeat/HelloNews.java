package io.genericark.heartbeat;

import io.genericark.heartbeat.Datagram.Hello;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Implements {@link PeerNews} by carrying the news in hellos. */
final class HelloNews implements PeerNews {
    private final Map<String, Hello> newest = new HashMap<>();
    private String own = "";
    private UUID log = Hello.NONE;

    @Override
    public synchronized void publish(String text) {
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new IllegalArgumentException("News have at most " + MAX_BYTES + " bytes: " + text);
        }
        own = text;
    }

    @Override
    public synchronized UUID log() {
        return log;
    }

    @Override
    public synchronized SortedMap<String, News> ofPeers() {
        var all = new TreeMap<String, News>();
        newest.forEach((peer, hello) -> {
            if (hello.formation().equals(log)) {
                all.put(peer, new News(hello.incarnation(), hello.news()));
            }
        });
        return all;
    }

    synchronized Hello addedTo(Hello hello) {
        log = hello.formation();
        return hello.build().version().isEmpty() ? hello : hello.with(own);
    }

    /** Keeps a peer's newest hello. One without a version has no news either: its sender does not know yet what this node reads. */
    synchronized void hear(Hello hello) {
        if (!hello.build().version().isEmpty()) {
            newest.merge(hello.from(), hello, (last, next) -> isOlder(next, last) ? last : next);
        }
    }

    private static boolean isOlder(Hello hello, Hello than) {
        return hello.incarnation() < than.incarnation()
                || (hello.incarnation() == than.incarnation() && hello.number() < than.number());
    }
}
