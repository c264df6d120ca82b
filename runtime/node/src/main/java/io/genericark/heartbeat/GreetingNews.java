package io.genericark.heartbeat;

import io.genericark.heartbeat.Datagram.Greeting;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** {@link PeerNews} in greetings. */
final class GreetingNews implements PeerNews {
    private final Map<String, Greeting> newest = new HashMap<>();
    private String own = "";
    private UUID log = Greeting.NONE;

    @Override
    public synchronized void tell(String text) {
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
        newest.forEach((peer, greeting) -> {
            if (greeting.formation().equals(log)) {
                all.put(peer, new News(greeting.incarnation(), greeting.news()));
            }
        });
        return all;
    }

    synchronized Greeting addedTo(Greeting greeting) {
        log = greeting.formation();
        return greeting.build().version().isEmpty() ? greeting : greeting.with(own);
    }

    /** A greeting without a version has no news either: its sender does not know yet what this node reads. */
    synchronized void hear(Greeting greeting) {
        if (!greeting.build().version().isEmpty()) {
            newest.merge(greeting.from(), greeting, (last, next) -> isOlder(next, last) ? last : next);
        }
    }

    private static boolean isOlder(Greeting greeting, Greeting than) {
        return greeting.incarnation() < than.incarnation()
                || (greeting.incarnation() == than.incarnation() && greeting.number() < than.number());
    }
}
