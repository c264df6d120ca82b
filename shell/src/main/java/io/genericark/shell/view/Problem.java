package io.genericark.shell.view;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Severity;

/**
 * Something that an operator should check.
 *
 * @param subject the node or resource that has the problem
 */
public record Problem(Severity severity, String subject, Message text, Message next) {
    public Problem(String subject, Diagnostic found) {
        this(found.severity(), subject, text(found), Message.of(found.next()));
    }

    static Problem error(String subject, Message text, Message next) {
        return new Problem(Severity.ERROR, subject, text, next);
    }

    static Problem warning(String subject, Message text, Message next) {
        return new Problem(Severity.WARNING, subject, text, next);
    }

    static Message text(Diagnostic found) {
        return found.why().isEmpty() ? Message.of(found.what()) : Message.of("{}: {}", found.what(), found.why());
    }

    /** What is wrong, why, and what to do next. */
    public Message message() {
        return next.template().isEmpty() ? text : Message.of("{}. Next: {}", text, next);
    }

    public String sentence() {
        return message().text();
    }
}
