package io.genericark.node.common;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts rounds of checks until it is closed; never two at once. */
public final class RoundTimer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RoundTimer.class);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    private final Round round;
    private final ScheduledExecutorService timer;

    /** Checks what is due; blocks as long as the kits do. */
    public interface Round {
        void begin() throws InterruptedException;
    }

    /** Creates a timer that fires often enough for this interval; never, if it is zero. */
    public RoundTimer(String name, Round round, Duration interval) {
        this.round = round;
        timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
        if (interval.isPositive()) {
            var millis = Math.min(interval.toMillis(), LONGEST_PAUSE.toMillis());
            var _ = timer.scheduleWithFixedDelay(this::begin, millis, millis, TimeUnit.MILLISECONDS);
        }
    }

    private void begin() {
        try {
            round.begin();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("{} failed: {}", Thread.currentThread().getName(), e.toString());
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
