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

    /** For people. The lines of a stack trace are indented, so that none can pass for another fact. */
    public static String text(LogLine line) {
        return TIME.format(Instant.ofEpochMilli(line.atMillis()))
                + String.format(Locale.ROOT, " %-5s ", line.level())
                + line.source() + ": " + line.text() + "\n"
                + line.trace().lines().map(each -> "    " + each + "\n").collect(Collectors.joining());
    }

    /** For the journal, which knows the time: each line begins with its priority, see sd-daemon(3). */
    public static String journal(LogLine line) {
        var priority = priority(line.level());
        return priority + line.source() + ": " + line.text() + "\n"
                + line.trace()
                        .lines()
                        .map(each -> priority + "    " + each + "\n")
                        .collect(Collectors.joining());
    }

    /** For programs: one object. */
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

    /** The same for the journal. */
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

    /** With everything that {@link #stored(String)} needs. */
    static String stored(LogLine line) {
        return JSON.writeValueAsString(line) + "\n";
    }

    /** Empty for what a crash has left of a line. */
    static Optional<LogLine> stored(String text) {
        try {
            return Optional.of(JSON.readValue(text, LogLine.class));
        } catch (JacksonException damaged) {
            return Optional.empty();
        }
    }
}
