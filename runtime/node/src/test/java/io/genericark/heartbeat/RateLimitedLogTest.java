package io.genericark.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RateLimitedLogTest {
    @Test
    void aFloodIsOneLineInTenSecondsWithTheNumber() {
        LoggerContext context = new LoggerContext();
        Logger logger = context.getLogger("test");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        AtomicLong now = new AtomicLong(-5);
        RateLimitedLog rateLimitedLog = new RateLimitedLog(logger, now::get);
        for (int i = 0; i < 1_000; i++) {
            rateLimitedLog.warn("drop", () -> "dropped");
        }
        rateLimitedLog.warn("send", () -> "not sent");
        now.addAndGet(RateLimitedLog.INTERVAL_NANOS);
        rateLimitedLog.warn("drop", () -> "dropped");
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("dropped (times: 1)", "not sent (times: 1)", "dropped (times: 1000)");
    }
}
