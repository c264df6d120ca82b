package io.genericark.config;

import io.genericark.config.ArkConfig.Log;
import io.genericark.config.ArkConfig.LogFormat;
import io.genericark.config.ArkConfig.LogLevel;

/** Reads {@code ark.log}. */
final class LogReader {
    private static final String MAX_SIZE = "ark.log.max-size";
    private static final String KEEP = "ark.log.keep";
    private static final long SMALLEST = 64 << 10;
    private static final int MOST_KEPT = 1_000;

    private LogReader() {}

    static Log read(Values values) {
        var errors = values.findings().errors();
        var maxBytes = values.bytes(MAX_SIZE);
        if (maxBytes < SMALLEST && values.findings().errors() == errors) {
            values.error(
                    MAX_SIZE,
                    MAX_SIZE + " is " + maxBytes + " bytes",
                    "a new file would begin after a few lines",
                    "set it to 64 KiB or more, for example 50 MiB");
        }
        var keep = values.number(KEEP);
        if (keep != Math.rint(keep) || keep < 0 || keep > MOST_KEPT) {
            values.error(
                    KEEP,
                    KEEP + " is " + keep,
                    "it is the number of old files",
                    "set it to a whole number from 0 to " + MOST_KEPT);
        }
        return new Log(
                values.choice("ark.log.level", LogLevel.values()),
                values.optionalFile("ark.log.file"),
                values.choice("ark.log.format", LogFormat.values()),
                maxBytes,
                (int) keep);
    }
}
