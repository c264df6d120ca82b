package io.genericark.shell.render;

import io.genericark.authoring.conformance.Result;
import io.genericark.authoring.conformance.Result.Verdict;
import io.genericark.shell.render.Paint.Tone;
import java.util.List;

/** Results of a kit test, as text. */
public final class KitTestText {
    private static final int VERDICT = "PASS  ".length();

    private KitTestText() {}

    /** The result of one promise, with details below it. */
    public static String result(Result result, Page page) {
        var text = new StringBuilder(page.paint()
                        .apply(tone(result.verdict()), result.verdict().name()))
                .append("  ")
                .append(page.painted(Tone.PLAIN, result.name() + ": " + result.sentence(), VERDICT));
        if (!result.text().isEmpty()) {
            text.append(" ".repeat(VERDICT)).append(page.painted(detail(result.verdict()), result.text(), VERDICT));
        }
        if (!result.next().isEmpty()) {
            text.append(" ".repeat(VERDICT)).append(page.painted(Tone.PLAIN, "Next: " + result.next(), VERDICT));
        }
        return text.toString();
    }

    /** The last line of the output, which counts passed, failed and skipped tests. */
    public static String summary(String kit, List<Result> results) {
        return kit + ": " + count(results, Verdict.PASS) + " passed, " + count(results, Verdict.FAIL) + " failed, "
                + count(results, Verdict.SKIP) + " skipped\n";
    }

    private static long count(List<Result> results, Verdict verdict) {
        return results.stream().filter(result -> result.verdict() == verdict).count();
    }

    private static Tone tone(Verdict verdict) {
        return switch (verdict) {
            case PASS -> Tone.GOOD;
            case FAIL -> Tone.BAD;
            case SKIP -> Tone.WARNING;
        };
    }

    private static Tone detail(Verdict verdict) {
        return switch (verdict) {
            case PASS, SKIP -> Tone.QUIET;
            case FAIL -> Tone.BAD;
        };
    }
}
