package io.genericark.shell.ui;

import io.genericark.core.Message;
import java.time.Duration;
import java.util.Optional;

/** One-time links, with which users log in. Thread-safe. */
interface Links {
    /** The user of a link; empty if its token is wrong, used or too old. */
    Optional<PageUser> redeem(String token);

    /** What a user without a session has to do. */
    Message advice();

    /** How long a session lasts at most, however busy it is. */
    Duration longestSession();
}
