package io.genericark.logging;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.event.Level;

/** Writes lines in one format to one place. When that takes lines again, it says how many are missing. For one thread. */
public final class LogOutput implements Consumer<LogLine> {
    /** Where the text goes. */
    @FunctionalInterface
    public interface Place {
        /** Takes all of the text, or fails. */
        void write(String text) throws IOException;
    }

    private final Function<LogLine, String> format;
    private final Place place;
    private long missing;
    private String why = "";

    public LogOutput(Function<LogLine, String> format, Place place) {
        this.format = format;
        this.place = place;
    }

    /** The standard error of this process. */
    public static LogOutput standardError(Function<LogLine, String> format) {
        var out = new FileOutputStream(FileDescriptor.err);
        return new LogOutput(format, text -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public void accept(LogLine line) {
        try {
            if (missing > 0) {
                var text = missing + (missing == 1 ? " line is" : " lines are") + " missing here: " + why;
                place.write(format.apply(LogLine.of(line.atMillis(), Level.WARN, "Log", text, "")));
                missing = 0;
            }
            place.write(format.apply(line));
        } catch (IOException e) {
            missing++;
            why = e.toString();
        }
    }
}
