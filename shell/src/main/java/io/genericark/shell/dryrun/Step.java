package io.genericark.shell.dryrun;

import io.genericark.core.Message;

/** One step that would happen. */
public record Step(Kind kind, Message text) {
    /** What kind of step it is, and who takes it. */
    public enum Kind {
        /** The cluster decides. */
        DECIDED,
        /** A node takes a resource out of service. */
        REMOVE,
        /** A node brings a resource in service. */
        RESTORE,
        /** A node releases its resources, because its lease ends. */
        LET_GO
    }
}
