package io.genericark.logging;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.event.Level;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** What a line looks like where it is written; each ends with a line end. */
public final class LineFormats {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX").withZone(ZoneId.systemDefault());

    private LineFormats() {}

    /** Formats a line for people. The lines of a stack trace are indented, so that none can pass for a log line of its own. */
    public static String text(LogLine line) {
        return TIME.format(Instant.ofEpochMilli(line.atMillis()))
                + String.format(Locale.ROOT, " %-5s ", line.level())
                + line.source() + ": " + line.text() + "\n"
                + line.trace().lines().map(each -> "    " + each + "\n").collect(Collectors.joining());
    }

    /** Formats a line for the journal, which adds the time: each line begins with its priority, see sd-daemon(3). */
    public static String journal(LogLine line) {
        var priority = priority(line.level());
        return priority + line.source() + ": " + line.text() + "\n"
                + line.trace()
                        .lines()
                        .map(each -> priority + "    " + each + "\n")
                        .collect(Collectors.joining());
    }

    /** Formats a line for programs, as one JSON object. */
    public static String json(LogLine line) {
        var object = JSON.createObjectNode()
                .put("time", Instant.ofEpochMilli(line.atMillis()).toString())
                .put("level", line.level().name().toLowerCase(Locale.ROOT))
                .put("source", line.source())
                .put("text", line.text());
        if (!line.trace().isEmpty()) {
            object.put("trace", line.trace());
        }
        return JSON.writeValueAsString(object) + "\n";
    }

    /** Formats a line as JSON for the journal, with its priority in front. */
    public static String jsonInJournal(LogLine line) {
        return priority(line.level()) + json(line);
    }

    private static String priority(Level level) {
        return switch (level) {
            case ERROR -> "<3>";
            case WARN -> "<4>";
            case INFO -> "<6>";
            case DEBUG, TRACE -> "<7>";
        };
    }

    /** Serializes a line with everything that {@link #stored(String)} needs to read it back. */
    static String stored(LogLine line) {
        return JSON.writeValueAsString(line) + "\n";
    }

    /** Parses a stored line; empty if it is damaged, as after a crash. */
    static Optional<LogLine> stored(String text) {
        try {
            return Optional.of(JSON.readValue(text, LogLine.class));
        } catch (JacksonException damaged) {
            return Optional.empty();
        }
    }
}
