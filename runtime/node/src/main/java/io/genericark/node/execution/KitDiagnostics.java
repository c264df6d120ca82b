package io.genericark.node.execution;

import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import java.util.List;
import java.util.stream.Stream;

/** Turns what a kit has found into diagnostics for the cluster. Pure. */
public final class KitDiagnostics {
    /** The longest text of a finding, because the cluster's state keeps these texts. */
    private static final int LONGEST_TEXT = 400;

    /** How much of that is taken from the end, where a kit says what to do next. */
    private static final int KEPT_END = 160;

    private KitDiagnostics() {}

    public static String cut(String text) {
        return text.length() <= LONGEST_TEXT
                ? text
                : text.substring(0, LONGEST_TEXT - KEPT_END) + "..." + text.substring(text.length() - KEPT_END);
    }

    public static Diagnostic cut(Diagnostic problem) {
        return new Diagnostic(problem.severity(), cut(problem.title()), cut(problem.reason()), cut(problem.advice()));
    }

    private static Message cut(Message part) {
        return part.text().length() <= LONGEST_TEXT ? part : Message.unstructured(cut(part.text()));
    }

    /**
     * Converts a kit's finding. It stays unstructured, because in the kit-host's text its own sentences and a kit's cannot
     * be told apart.
     */
    public static Diagnostic of(Severity severity, Preflight.Finding finding) {
        return Diagnostic.unstructured(severity, finding.what(), finding.why(), finding.next());
    }

    /** Why a kit has given no result. */
    public static Message reason(String text) {
        return Message.unstructured(cut(text));
    }

    /** The findings that are problems; not what is fine or could not be checked. */
    public static Stream<Diagnostic> problems(List<Preflight.Finding> findings) {
        return findings.stream().flatMap(f -> switch (f.severity()) {
            case OK, UNKNOWN, HELD, DEPENDENT, ABSENT -> Stream.empty();
            case WARNING -> Stream.of(of(Severity.WARNING, f));
            case ERROR -> Stream.of(of(Severity.ERROR, f));
        });
    }
}
