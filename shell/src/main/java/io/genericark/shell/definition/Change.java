package io.genericark.shell.definition;

import io.genericark.core.command.Command;

/**
 * One command that brings a cluster closer to a definition.
 *
 * @param subject the resource, node or kit that it is about
 * @param text what changes, without the subject
 */
public record Change(Kind kind, String subject, String text, Command command) {
    /** What happens to the subject. */
    public enum Kind {
        CREATE,
        CHANGE,
        MOVE,
        START,
        STOP,
        DELETE,
        RESTART
    }
}
