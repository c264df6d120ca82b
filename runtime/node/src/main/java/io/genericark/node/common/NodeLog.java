package io.genericark.node.common;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.genericark.config.ArkConfig;
import io.genericark.config.ArkConfig.LogFormat;
import io.genericark.logging.JavaLogging;
import io.genericark.logging.JournalStream;
import io.genericark.logging.LineFormats;
import io.genericark.logging.LogOutput;
import io.genericark.logging.LogWriter;
import io.genericark.logging.RecentLines;
import io.genericark.logging.RotatingFile;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets up a node's log: one line for each fact, to a file or to standard error, and to what {@code ark logs} reads. */
public final class NodeLog {
    private static final String WRITER = "node";
    private static final String RECENT = "recent lines";

    private NodeLog() {}

    public static void configure(ArkConfig config) {
        if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext context)) {
            return;
        }
        context.reset();
        var recent = new RecentLines(config.node().stateDir().resolve(RecentLines.DIRECTORY));
        var writer = new LogWriter(List.of(output(config.log()), recent));
        writer.setName(WRITER);
        writer.setContext(context);
        writer.start();
        context.putObject(RECENT, recent);
        var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(config.log().level().name()));
        root.addAppender(writer);
        JavaLogging.redirect();
    }

    private static LogOutput output(ArkConfig.Log log) {
        var json = log.format() == LogFormat.JSON;
        if (log.file().isPresent()) {
            var file = new RotatingFile(log.file().get(), log.maxBytes(), log.keep(), RotatingFile.Old.COMPRESSED);
            return new LogOutput(json ? LineFormats::json : LineFormats::text, file::write);
        }
        if (JournalStream.isStandardError(System.getenv())) {
            return LogOutput.standardError(json ? LineFormats::jsonInJournal : LineFormats::journal);
        }
        return LogOutput.standardError(json ? LineFormats::json : LineFormats::text);
    }

    /** The latest lines; empty in a process whose log is not a node's. */
    public static Optional<RecentLines> recent() {
        return LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                        && context.getObject(RECENT) instanceof RecentLines recent
                ? Optional.of(recent)
                : Optional.empty();
    }

    /** Writes what is left, before the process ends. */
    public static void flush() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                && context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender(WRITER) instanceof LogWriter writer) {
            writer.flush();
        }
    }
}
