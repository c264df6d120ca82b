package io.genericark.admin;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The tokens with which users prove to the web UI who they are. Each works once, within an hour. In memory only. Thread-safe. */
final class LoginTokens {
    static final Duration VALID_FOR = Duration.ofHours(1);

    /** The most tokens of one account. A further one replaces the oldest, so that no user can fill the node's memory. */
    static final int PER_ACCOUNT = 16;

    private static final int BYTES = 24;

    private record Issued(String account, AdminReply.User user, long atNanos) {}

    private final LongSupplier nanos;
    private final Map<String, Issued> issued = new LinkedHashMap<>();

    LoginTokens(LongSupplier nanos) {
        this.nanos = nanos;
    }

    synchronized String issue(String account, AdminReply.User user) {
        var own = issued.entrySet().stream()
                .filter(each -> each.getValue().account().equals(account))
                .map(Map.Entry::getKey)
                .toList();
        if (own.size() >= PER_ACCOUNT) {
            issued.remove(own.getFirst());
        }
        var bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        var token = HexFormat.of().formatHex(bytes);
        issued.put(token, new Issued(account, user, nanos.getAsLong()));
        return token;
    }

    /** Uses up a login token and returns its user; empty if the token is wrong, used or too old. */
    synchronized Optional<AdminReply.User> redeem(String token) {
        return Optional.ofNullable(issued.remove(token))
                .filter(found -> nanos.getAsLong() - found.atNanos() < VALID_FOR.toNanos())
                .map(Issued::user);
    }
}
