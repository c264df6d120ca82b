package io.genericark.shell.ui;

import io.genericark.audit.Requester;
import io.genericark.shell.session.Time;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The sessions of users who have logged in. Kept in memory only. Thread-safe. */
final class Sessions {
    private static final Duration IDLE = Duration.ofHours(12);
    private static final int SECRET_BYTES = 24;

    /** The most sessions of one account. A further one ends the oldest. */
    private static final int PER_ACCOUNT = 64;

    /**
     * A request needs both parts. A browser sends the cookie to every port of the host, also to a server of another user there; scripts of this
     * page alone can read the key, and no script can read the cookie.
     */
    record Session(String cookie, String key) {}

    private record Use(PageUser user, long openedAtMillis, long atMillis) {}

    private final Time time;
    private final Duration longest;
    private final Map<Session, Use> uses = new LinkedHashMap<>();

    Sessions(Time time, Duration longest) {
        this.time = time;
        this.longest = longest;
    }

    synchronized Session open(PageUser user) {
        var account = Requester.account(user.name());
        var own = uses.entrySet().stream()
                .filter(each -> Requester.account(each.getValue().user().name()).equals(account))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() >= PER_ACCOUNT) {
            uses.remove(own.getFirst());
        }
        var session = new Session(secret(), secret());
        var now = time.nowMillis();
        uses.put(session, new Use(user, now, now));
        return session;
    }

    /** Returns a session's user and resets its idle time; empty if the session is unknown or has ended. */
    synchronized Optional<PageUser> use(Session session) {
        var now = time.nowMillis();
        uses.values()
                .removeIf(use -> now - use.atMillis() >= IDLE.toMillis()
                        || Duration.ofMillis(now - use.openedAtMillis()).compareTo(longest) >= 0);
        return Optional.ofNullable(
                        uses.computeIfPresent(session, (_, use) -> new Use(use.user(), use.openedAtMillis(), now)))
                .map(Use::user);
    }

    synchronized void close(Session session) {
        uses.remove(session);
    }

    static String secret() {
        var bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
