package io.genericark.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.event.Level;

/**
 * What all loggers write to. A thread of its own hands the lines to the outputs, so that a slow or hanging disk keeps no thread of the node
 * waiting. Lines that come faster than they can be written are counted.
 */
public final class LogWriter extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private static final int QUEUED = 1_000;
    private static final long LAST_LINES_MILLIS = 1_000;

    private final BlockingQueue<Runnable> queue = new ArrayBlockingQueue<>(QUEUED);
    private final LineLimit limit = new LineLimit();
    private final AtomicLong tooFast = new AtomicLong();
    private final List<Consumer<LogLine>> outputs;

    public LogWriter(List<Consumer<LogLine>> outputs) {
        this.outputs = List.copyOf(outputs);
    }

    @Override
    public void start() {
        super.start();
        Thread.ofPlatform().name("log").daemon().start(this::run);
    }

    @Override
    protected void append(ILoggingEvent event) {
        for (var line : limit.take(line(event))) {
            if (!queue.offer(() -> write(line))) {
                tooFast.incrementAndGet();
            }
        }
    }

    private static LogLine line(ILoggingEvent event) {
        var logger = event.getLoggerName();
        var thrown = event.getThrowableProxy();
        return LogLine.of(
                event.getTimeStamp(),
                Level.valueOf(event.getLevel().toString()),
                logger.substring(logger.lastIndexOf('.') + 1),
                String.valueOf(event.getFormattedMessage()),
                thrown == null ? "" : ThrowableProxyUtil.asString(thrown));
    }

    private void run() {
        try {
            while (isStarted()) {
                var next = queue.poll(1, TimeUnit.SECONDS);
                if (next != null) {
                    next.run();
                } else {
                    limit.over(System.currentTimeMillis()).forEach(this::write);
                }
                if (queue.isEmpty()) {
                    writeLoss();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeLoss() {
        var lost = tooFast.getAndSet(0);
        if (lost > 0) {
            var text = lost + " lines are missing here: they came faster than they could be written";
            write(LogLine.of(System.currentTimeMillis(), Level.WARN, "Log", text, ""));
        }
    }

    /** Writes a line to each output. A failure of one output must not end the log. */
    private void write(LogLine line) {
        for (var output : outputs) {
            try {
                output.accept(line);
            } catch (RuntimeException bug) {
                addError("a line of the log was not written", bug);
            }
        }
    }

    /** Waits until everything logged so far is written, for at most a second. */
    public void flush() {
        limit.end(System.currentTimeMillis()).forEach(sum -> queue.offer(() -> write(sum)));
        var written = new CountDownLatch(1);
        try {
            if (queue.offer(written::countDown, LAST_LINES_MILLIS, TimeUnit.MILLISECONDS)
                    && !written.await(LAST_LINES_MILLIS, TimeUnit.MILLISECONDS)) {
                addWarn("the last lines of the log may be missing");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
