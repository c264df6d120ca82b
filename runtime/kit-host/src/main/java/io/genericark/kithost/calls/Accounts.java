package io.genericark.kithost.calls;

import io.genericark.api.KitException;
import io.genericark.process.Account;
import io.genericark.process.Platform;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the user that a script names. */
public final class Accounts {
    private static final Map<String, Account> LAST_FOUND = new ConcurrentHashMap<>();

    private Accounts() {}

    /** Like {@link #toRunAs}, but without a new search for a user that it has found. A directory server that hangs must not fail a check. */
    public static Optional<Account> lastFound(String user) throws KitException, InterruptedException {
        Account known = LAST_FOUND.get(user);
        return known != null ? Optional.of(known) : toRunAs(user);
    }

    /** The account as which a program runs; empty for an empty name. */
    public static Optional<Account> toRunAs(String user) throws KitException, InterruptedException {
        if (user.isEmpty()) {
            return Optional.empty();
        }
        Account account = require(user, "cannot run a program as user " + user);
        long own = Account.ownUid();
        if (own != 0 && account.uid() != own) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "cannot run a program as user " + user,
                    "this node runs as user id " + own + ", and only root can switch users",
                    "run the node as root, or remove `user`");
        }
        LAST_FOUND.put(user, account);
        return Optional.of(account);
    }

    /** @param what what cannot be done without that user */
    static Account require(String user, String what) throws KitException, InterruptedException {
        if (Platform.isWindows()) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    what,
                    "`user` is not supported on Windows",
                    "remove `user`, or install the program as a service of that user, and use the kit service:NAME");
        }
        return Account.find(user)
                .orElseThrow(() -> new KitException(
                        KitException.Kind.DENIED,
                        what,
                        "this machine has no such user",
                        "create the user on this node, or choose another one"));
    }
}
