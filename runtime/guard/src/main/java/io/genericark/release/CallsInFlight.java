package io.genericark.release;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Until when a call that a kit has sent, such as a write to AWS, may still take effect: killing the kit does not take it back. The kit-host
 * records that in a file, and the guard reads it after the node has died. Thread-safe.
 *
 * <p>The file exists only while no action runs, so whatever goes wrong with it makes the guard wait for the longest call. It belongs into the
 * run directory: checks must not depend on the disk of the state directory, which may be frozen for a backup.
 */
public final class CallsInFlight {
    private final Path file;
    private int running;
    private long endNanos;

    /** @param earlierEndNanos until when calls of an earlier kit-host may take effect */
    public CallsInFlight(Path file, long earlierEndNanos) {
        this.file = file;
        endNanos = earlierEndNanos;
    }

    /** Records the start of an action that may change something. It counts as running even if this method fails. */
    public synchronized void begin() throws IOException {
        running++;
        Files.deleteIfExists(file);
    }

    /** Records the end of an action that may change something; {@code untilNanos} is when the last of its calls is over. */
    public synchronized void end(long untilNanos) throws IOException {
        endNanos = Math.max(endNanos, untilNanos);
        if (--running == 0) {
            Files.write(file, ByteBuffer.allocate(Long.BYTES).putLong(endNanos).array());
        }
    }

    /** When the last call is over; empty when that is unknown. Deletes the file, which proves that {@link #begin} could have, too. */
    public static OptionalLong takeEnd(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            Files.delete(file);
            return bytes.length == Long.BYTES
                    ? OptionalLong.of(ByteBuffer.wrap(bytes).getLong())
                    : OptionalLong.empty();
        } catch (IOException unknown) {
            return OptionalLong.empty();
        }
    }
}
