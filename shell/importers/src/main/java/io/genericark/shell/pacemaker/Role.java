package io.genericark.shell.pacemaker;

import java.util.Locale;

/** The role of a resource. Before Pacemaker 2.1, the two of a promotable clone were called Master and Slave. */
enum Role {
    STARTED,
    PROMOTED,
    UNPROMOTED,
    STOPPED;

    static Role of(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "promoted", "master" -> PROMOTED;
            case "unpromoted", "slave" -> UNPROMOTED;
            case "stopped" -> STOPPED;
            default -> STARTED;
        };
    }
}
