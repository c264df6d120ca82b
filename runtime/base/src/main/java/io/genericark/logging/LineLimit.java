package io.genericark.logging;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.event.Level;

/**
 * Keeps a fault that repeats from filling the log. Within a minute it lets through the first {@value #ALIKE} lines with the same text, numbers
 * aside, and {@value #OF_ONE_ORIGIN} lines of one part of the node or one resource; then one line says how many more there were. The first
 * warning or error of its kind always gets through, and so does every event. Thread-safe; the time comes with the lines.
 */
final class LineLimit {
    static final int ALIKE = 10;
    static final int OF_ONE_ORIGIN = 300;
    static final long PERIOD_MILLIS = 60_000;

    private static final int MOST_COUNTS = 1_000;
    private static final int COMPARED = 120;
    private static final int QUOTED = 200;
    private static final Pattern NUMBERS = Pattern.compile("\\d+");

    private static final class Count {
        private int written;
        private long leftOut;
        private Level level = Level.INFO;
        private String source = "";
        private String text = "";

        private void leaveOut(LogLine line) {
            leftOut++;
            level = line.level();
            source = line.source();
            text = LogLine.cut(line.text(), QUOTED);
        }

        private LogLine sum(long atMillis) {
            var what = leftOut == 1 ? "1 more line like this was" : leftOut + " more lines like this were";
            return LogLine.of(atMillis, level, source, what + " left out within a minute: " + text, "");
        }
    }

    private final Map<String, Count> counts = new HashMap<>();
    private long sinceMillis;

    /** Takes a line and returns the lines to write: the summaries that are due, and the line itself unless it is suppressed. */
    synchronized List<LogLine> take(LogLine line) {
        var now = new ArrayList<>(over(line.atMillis()));
        if (line.source().equals(LogLine.EVENT) || passes(line)) {
            now.add(line);
        }
        return now;
    }

    /** The summaries of the suppressed lines if the minute is over; otherwise none. */
    synchronized List<LogLine> over(long nowMillis) {
        var isOver = nowMillis - sinceMillis >= PERIOD_MILLIS || nowMillis < sinceMillis;
        return isOver ? end(nowMillis) : List.of();
    }

    /** Returns the summaries of the suppressed lines, and begins another minute. */
    synchronized List<LogLine> end(long nowMillis) {
        var sums = counts.values().stream()
                .filter(count -> count.leftOut > 0)
                .map(count -> count.sum(nowMillis))
                .toList();
        counts.clear();
        sinceMillis = nowMillis;
        return sums;
    }

    private boolean passes(LogLine line) {
        var text = "text " + line.source() + " "
                + NUMBERS.matcher(LogLine.cut(line.text(), COMPARED)).replaceAll("#");
        var origin = count("origin " + line.source() + " " + subject(line.text()));
        var isProblem = line.level().toInt() >= Level.WARN.toInt();
        if (origin.written >= OF_ONE_ORIGIN && (!isProblem || counts.containsKey(text))) {
            origin.leaveOut(line);
            return false;
        }
        var alike = count(text);
        if (alike.written >= ALIKE) {
            alike.leaveOut(line);
            return false;
        }
        alike.written++;
        origin.written++;
        return true;
    }

    /** The counter for this text. Once there are too many different texts, the further ones share one counter. */
    private Count count(String key) {
        return counts.computeIfAbsent(
                counts.size() < MOST_COUNTS || counts.containsKey(key) ? key : "", unseen -> new Count());
    }

    /** The resource with which a kit's line begins; empty for any other line. */
    private static String subject(String text) {
        var end = text.indexOf(": ");
        return end > 0 && text.lastIndexOf(' ', end) < 0 ? LogLine.cut(text.substring(0, end), COMPARED) : "";
    }
}
