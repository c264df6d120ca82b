package io.genericark.shell.render;

import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.view.LoggedLine;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Lines of logs: time, node, level, and what was logged. Of a stack trace only the exception is shown. */
public final class LogText {
    private final Page page;
    private final DateTimeFormatter times;
    private final int nodeWidth;

    /** @param nodeWidth the length of the longest name of a node */
    public LogText(Page page, ZoneId zone, int nodeWidth) {
        this.page = page;
        this.nodeWidth = nodeWidth;
        times = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS").withZone(zone);
    }

    public String line(LoggedLine line) {
        var before = times.format(Instant.ofEpochMilli(line.atMillis()))
                + String.format(Locale.ROOT, "  %-" + Math.max(1, nodeWidth) + "s  %-5s  ", line.node(), line.level());
        var cause = line.trace()
                .lines()
                .findFirst()
                .map(first -> " (" + first + ")")
                .orElse("");
        return before + page.painted(tone(line.level()), line.source() + ": " + line.text() + cause, before.length());
    }

    private static Tone tone(String level) {
        return switch (level) {
            case "error" -> Tone.BAD;
            case "warn" -> Tone.WARNING;
            case "info" -> Tone.PLAIN;
            default -> Tone.QUIET;
        };
    }
}
