package io.genericark.shell.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.core.Message;
import io.genericark.shell.session.Time;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;

/** The links of one user's {@code ark ui}. One is valid at a time, and the next is announced as soon as it is spent. */
final class PrintedLinks implements Links {
    private static final Duration VALID_FOR = Duration.ofHours(1);

    private final PageUser user;
    private final Time time;
    private final Consumer<String> announcer;
    private String token = "";
    private long issuedAtMillis;

    /** @param announcer gets the token of each new link */
    PrintedLinks(PageUser user, Time time, Consumer<String> announcer) {
        this.user = user;
        this.time = time;
        this.announcer = announcer;
    }

    synchronized void issue() {
        token = Sessions.secret();
        issuedAtMillis = time.nowMillis();
        announcer.accept(token);
    }

    @Override
    public synchronized Optional<PageUser> redeem(String given) {
        if (token.isEmpty() || !MessageDigest.isEqual(token.getBytes(UTF_8), given.getBytes(UTF_8))) {
            return Optional.empty();
        }
        var isFresh = time.nowMillis() - issuedAtMillis < VALID_FOR.toMillis();
        issue();
        return isFresh ? Optional.of(user) : Optional.empty();
    }

    @Override
    public Message advice() {
        return Message.of("Each link works once, within an hour. Next: open the newest link that ark ui has printed");
    }

    /** No limit, because the session ends with the command. */
    @Override
    public Duration longestSession() {
        return ChronoUnit.FOREVER.getDuration();
    }
}
