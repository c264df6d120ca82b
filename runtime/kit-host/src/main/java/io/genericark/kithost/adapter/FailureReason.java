package io.genericark.kithost.adapter;

import java.util.List;

/** Extracts the reason of a failure from a program's output. Pure. */
final class FailureReason {

    private static final String EXIT_REASON = "ocf-exit-reason:";
    private static final int LINES = 3;

    private FailureReason() {}

    /** The last lines, joined into one. */
    static String lastLines(String text) {
        List<String> lines = lines(text);
        return String.join(" | ", lines.subList(Math.max(0, lines.size() - LINES), lines.size()));
    }

    /** The last line that an OCF agent marked as the exit reason; without one, its last lines. */
    static String exitReason(String text) {
        return lines(text).stream()
                .filter(line -> line.startsWith(EXIT_REASON))
                .map(line -> line.substring(EXIT_REASON.length()).strip())
                .reduce((earlier, later) -> later)
                .orElse(lastLines(text));
    }

    private static List<String> lines(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }
}
