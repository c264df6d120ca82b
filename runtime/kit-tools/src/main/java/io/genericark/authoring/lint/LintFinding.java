package io.genericark.authoring.lint;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.genericark.codec.Diagnosed;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Severity;

/**
 * One finding of {@code ark kit lint}.
 *
 * @param file where it was found
 * @param line counted from 1; 0 for the whole file
 * @param diagnostic ERROR: the kit cannot be used, or part of it does not work; WARNING: this may cause trouble; INFO: worth knowing
 */
@JsonPropertyOrder({"severity", "file", "line", "text", "next"})
public record LintFinding(String file, int line, @JsonIgnore Diagnostic diagnostic) implements Diagnosed {
    static LintFinding error(String file, int line, String text, String next) {
        return new LintFinding(file, line, inEnglish(Severity.ERROR, text, next));
    }

    static LintFinding warning(String file, int line, String text, String next) {
        return new LintFinding(file, line, inEnglish(Severity.WARNING, text, next));
    }

    static LintFinding info(String file, int line, String text, String next) {
        return new LintFinding(file, line, inEnglish(Severity.INFO, text, next));
    }

    /** A diagnostic with literal texts, because lint findings are shown in English only. */
    private static Diagnostic inEnglish(Severity severity, String text, String next) {
        return new Diagnostic(severity, Message.literal(text), Message.EMPTY, Message.literal(next));
    }
}
