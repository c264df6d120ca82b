package io.genericark.logging;

import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Passes on what libraries write to {@code java.util.logging}, which would go to standard error without a limit. */
public final class JavaLogging extends Handler {
    private final SimpleFormatter texts = new SimpleFormatter();

    private JavaLogging() {}

    /** Sends everything that {@code java.util.logging} receives in this process to this handler, in place of the existing ones. */
    public static void redirect() {
        LogManager.getLogManager().reset();
        LogManager.getLogManager().getLogger("").addHandler(new JavaLogging());
    }

    @Override
    public void publish(@Nullable LogRecord line) {
        if (line == null) {
            return;
        }
        Logger logger = LoggerFactory.getLogger(line.getLoggerName() == null ? "java" : line.getLoggerName());
        logger.atLevel(level(line.getLevel().intValue()))
                .setCause(line.getThrown())
                .log("{}", texts.formatMessage(line));
    }

    private static Level level(int value) {
        if (value >= java.util.logging.Level.SEVERE.intValue()) {
            return Level.ERROR;
        }
        if (value >= java.util.logging.Level.WARNING.intValue()) {
            return Level.WARN;
        }
        return value >= java.util.logging.Level.INFO.intValue() ? Level.INFO : Level.DEBUG;
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
