package io.genericark.timing;

import io.genericark.durable.DurableFile;
import io.genericark.durable.ReadResult;
import io.genericark.durable.StateDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Delays} of this node for each hour of the last four weeks, in the state directory. Thread-safe; blocks on the disk. Only advice
 * depends on it, so a file that cannot be read or written costs a warning and nothing else.
 *
 * <p>The file has eight big-endian longs for each hour: its number since 1970, then the fields of {@link Delays} in order.
 */
public final class DelayHistory implements AutoCloseable {
    /** How often {@link #tick} is to be called. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    public static final Duration KEPT = Duration.ofDays(28);

    private static final Logger LOG = LoggerFactory.getLogger(DelayHistory.class);
    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
    private static final int TICKS_BETWEEN_SAVES = 120;
    private static final int HOUR_BYTES = 8 * Long.BYTES;

    private final DurableFile file;
    private final DelayMeter meter;
    private final LongSupplier wallMillis;
    private final SortedMap<Long, Delays> hours = new TreeMap<>();
    private int ticks;

    public DelayHistory(StateDirectory directory, DelayMeter meter, LongSupplier wallMillis) {
        this.file = directory.file("delays", 1);
        this.meter = meter;
        this.wallMillis = wallMillis;
        try {
            if (file.read() instanceof ReadResult.Present<byte[]>(byte[] content)) {
                load(ByteBuffer.wrap(content));
            }
        } catch (IOException e) {
            LOG.warn("cannot read {}; the advice on timing begins with new measurements", file.path(), e);
        }
    }

    /** Takes what the meter has measured, and saves it now and then. */
    public synchronized void tick() {
        collect();
        if (++ticks % TICKS_BETWEEN_SAVES == 0) {
            save();
        }
    }

    /** The delays from the beginning of the hour that contains {@code millis} until now. */
    public synchronized Delays since(long millis) {
        collect();
        return hours.tailMap(millis / HOUR_MILLIS).values().stream().reduce(Delays.NONE, Delays::plus);
    }

    private void collect() {
        var hour = wallMillis.getAsLong() / HOUR_MILLIS;
        hours.merge(hour, meter.take(), Delays::plus);
        hours.keySet().removeIf(each -> Math.abs(hour - each) > KEPT.toHours()); // also after a wrong clock
    }

    private void load(ByteBuffer in) {
        while (in.remaining() >= HOUR_BYTES) {
            hours.put(
                    in.getLong(),
                    new Delays(
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong()));
        }
    }

    private void save() {
        var out = ByteBuffer.allocate(hours.size() * HOUR_BYTES);
        hours.forEach((hour, delays) -> out.putLong(hour)
                .putLong(delays.measuredMillis())
                .putLong(delays.delayMillis())
                .putLong(delays.delayAtMillis())
                .putLong(delays.roundTripMillis())
                .putLong(delays.pauseMillis())
                .putLong(delays.guardLateMillis())
                .putLong(delays.outages()));
        try {
            file.replace(out.array());
        } catch (IOException e) {
            LOG.warn("cannot save the measurements for the advice on timing: {}", e.getMessage());
        }
    }

    @Override
    public synchronized void close() {
        collect();
        save();
    }
}
