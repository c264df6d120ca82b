package io.genericark.shell.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.shell.session.Time;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One-time links, and the sessions that they open. One link is valid at a time, and the next is announced as soon as it is spent. Kept in memory
 * only. Thread-safe.
 */
final class Sessions {
    static final Duration LINK_LASTS = Duration.ofHours(1);
    static final Duration IDLE = Duration.ofHours(12);

    private static final int SECRET_BYTES = 24;

    /**
     * A request needs both parts. A browser sends the cookie to every port of the host, also to a server of another user there; scripts of this
     * page alone can read the key, and no script can read the cookie.
     */
    record Session(String cookie, String key) {}

    private final SecureRandom random = new SecureRandom();
    private final Time time;
    private final Consumer<String> announcer;
    private final Map<Session, Long> usedAtMillis = new HashMap<>();
    private String token = "";
    private long issuedAtMillis;

    /** @param announcer gets the token of each new link */
    Sessions(Time time, Consumer<String> announcer) {
        this.time = time;
        this.announcer = announcer;
    }

    synchronized void issueLink() {
        token = secret();
        issuedAtMillis = time.nowMillis();
        announcer.accept(token);
    }

    /** Empty if the token is wrong, used or too old. */
    synchronized Optional<Session> open(String given) {
        if (token.isEmpty() || !MessageDigest.isEqual(token.getBytes(UTF_8), given.getBytes(UTF_8))) {
            return Optional.empty();
        }
        var isFresh = time.nowMillis() - issuedAtMillis < LINK_LASTS.toMillis();
        issueLink();
        if (!isFresh) {
            return Optional.empty();
        }
        var session = new Session(secret(), secret());
        usedAtMillis.put(session, time.nowMillis());
        return Optional.of(session);
    }

    synchronized boolean use(Session session) {
        var now = time.nowMillis();
        usedAtMillis.values().removeIf(usedAt -> now - usedAt >= IDLE.toMillis());
        return usedAtMillis.replace(session, now) != null;
    }

    private String secret() {
        var bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
