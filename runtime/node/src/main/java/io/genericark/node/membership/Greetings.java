package io.genericark.node.membership;

import io.genericark.core.NodeId;
import io.genericark.heartbeat.Datagram.Greeting;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The newest greeting of each peer. For one thread. */
final class Greetings {
    /** How long a greeting is valid: some are lost, and a busy machine sends late. */
    static final long VALID_NANOS = 3_000_000_000L;

    private record Heard(Greeting greeting, long atNanos) {}

    private final Map<NodeId, Heard> newest = new HashMap<>();

    /** True when the greeting contains something new. */
    boolean hear(Greeting greeting, long now) {
        var from = new NodeId(greeting.from());
        var last = newest.get(from);
        if (last != null && isOlder(greeting, last.greeting)) {
            return false;
        }
        newest.put(from, new Heard(greeting, now));
        return last == null || now - last.atNanos > VALID_NANOS || !sameState(greeting, last.greeting);
    }

    static boolean isOlder(Greeting greeting, Greeting than) {
        return greeting.incarnation() < than.incarnation()
                || (greeting.incarnation() == than.incarnation() && greeting.number() <= than.number());
    }

    private static boolean sameState(Greeting a, Greeting b) {
        return a.nonce().equals(b.nonce())
                && a.formation().equals(b.formation())
                && a.standing() == b.standing()
                && a.welcome() == b.welcome()
                && a.welcomed().equals(b.welcomed())
                && a.build().equals(b.build());
    }

    /** The valid greetings, by peer. */
    SortedMap<NodeId, Greeting> valid(long now) {
        var valid = new TreeMap<NodeId, Greeting>();
        newest.forEach((peer, heard) -> {
            if (now - heard.atNanos <= VALID_NANOS) {
                valid.put(peer, heard.greeting);
            }
        });
        return valid;
    }
}
