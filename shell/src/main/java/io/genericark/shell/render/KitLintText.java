package io.genericark.shell.render;

import io.genericark.authoring.lint.LintFinding;
import io.genericark.core.Severity;
import io.genericark.shell.render.Paint.Tone;
import java.util.List;
import java.util.Locale;

/** Findings of lint as text: {@code file:line: severity: what}, which editors understand. */
public final class KitLintText {
    private static final int INDENT = 2;

    private KitLintText() {}

    public static String finding(LintFinding finding, Page page) {
        var place = finding.line() == 0 ? finding.file() : finding.file() + ":" + finding.line();
        var word = finding.severity().name().toLowerCase(Locale.ROOT);
        return place + ": " + page.paint().apply(tone(finding.severity()), word) + ":\n" + " ".repeat(INDENT)
                + page.painted(Tone.PLAIN, finding.diagnostic().sentence(), INDENT);
    }

    /** The last line of the output, which counts kits, errors and warnings. */
    public static String summary(int kits, List<LintFinding> findings) {
        return kits + (kits == 1 ? " kit, " : " kits, ") + count(findings, Severity.ERROR, "error") + ", "
                + count(findings, Severity.WARNING, "warning") + "\n";
    }

    private static String count(List<LintFinding> findings, Severity severity, String word) {
        var count = findings.stream().filter(f -> f.severity() == severity).count();
        return count + " " + word + (count == 1 ? "" : "s");
    }

    private static Tone tone(Severity severity) {
        return switch (severity) {
            case ERROR -> Tone.BAD;
            case WARNING -> Tone.WARNING;
            case INFO -> Tone.QUIET;
        };
    }
}
