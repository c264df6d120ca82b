package io.genericark.config;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.messages.Language;
import java.util.Locale;

/**
 * One thing that is wrong with a configuration.
 *
 * @param where file and line, or wherever else the value comes from
 * @param diagnostic an ERROR keeps the node from starting; a WARNING does not
 */
public record ConfigProblem(String where, Diagnostic diagnostic) {
    boolean isError() {
        return diagnostic.severity() == Severity.ERROR;
    }

    /** The problem as three lines for the operator: what, why, and what to do. */
    public String text() {
        return text(Language.ENGLISH);
    }

    public String text(Language language) {
        return language.text(
                "{}: {}: {}\n    why:  {}\n    next: {}",
                where,
                Message.dynamic(diagnostic.severity().name().toLowerCase(Locale.ROOT)),
                diagnostic.title(),
                diagnostic.reason(),
                diagnostic.advice());
    }

    @Override
    public String toString() {
        return text();
    }
}
