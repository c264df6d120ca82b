package io.genericark.guard;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A watchdog device of the kernel, which reboots the machine when it is not fed. Opening it arms it, and only {@link #disarm} disarms it,
 * so that it stays armed if the guard dies. For one thread; a slow device does not block it.
 *
 * @see <a href="https://docs.kernel.org/watchdog/watchdog-api.html">The Linux Watchdog driver API</a>
 */
final class Watchdog {
    /** Stands in when no watchdog is configured. */
    static final Watchdog NONE = new Watchdog(null);

    private static final long EVERY_NANOS = 250_000_000;
    private static final int QUEUED = 2;
    private static final String FOOD = "1";
    private static final String MAGIC_CLOSE = "V";

    private final @Nullable LineWriter device;
    private long fedNanos = Long.MIN_VALUE;

    private Watchdog(@Nullable LineWriter device) {
        this.device = device;
    }

    static Watchdog open(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        return new Watchdog(new LineWriter(
                "watchdog", QUEUED, text -> channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)))));
    }

    /** Call this continuously while all is well; it writes only from time to time. */
    void feed(long nowNanos) {
        if (device != null && (fedNanos == Long.MIN_VALUE || nowNanos - fedNanos >= EVERY_NANOS)) {
            fedNanos = nowNanos;
            device.offer(FOOD);
        }
    }

    /** Lets the machine keep running without a guard. */
    void disarm() throws InterruptedException {
        if (device != null) {
            device.flush(Duration.ofSeconds(1));
            device.offer(MAGIC_CLOSE);
            device.flush(Duration.ofSeconds(1));
        }
    }
}
