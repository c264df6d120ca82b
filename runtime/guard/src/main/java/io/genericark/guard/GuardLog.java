package io.genericark.guard;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * The file in which the guard says what it released, at most 4 MB; the one before it is kept, with {@code .1} added to its name. After a
 * full disk it goes on, and says how many lines are missing. For one thread; blocks.
 */
final class GuardLog {
    private static final long LARGEST = 4 << 20;

    private final Path file;
    private final long largest;
    private FileChannel channel;
    private int missing;

    GuardLog(Path file) throws IOException {
        this(file, LARGEST);
    }

    GuardLog(Path file, long largest) throws IOException {
        this.file = file;
        this.largest = largest;
        channel = open(file);
    }

    private static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND, StandardOpenOption.WRITE);
    }

    void write(String line) {
        try {
            if (!channel.isOpen()) {
                channel = open(file);
            }
            if (channel.size() >= largest) {
                channel.close();
                Files.move(file, file.resolveSibling(file.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
                channel = open(file);
            }
            String gap =
                    missing == 0 ? "" : "(lines missing here, because they could not be written: " + missing + ")\n";
            append(gap + line + "\n");
            missing = 0;
        } catch (IOException e) {
            missing++;
            close();
        }
    }

    private void append(String text) throws IOException {
        long end = channel.size();
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        } catch (IOException e) {
            channel.truncate(end); // a disk may take a part before it is full
            throw e;
        }
    }

    private void close() {
        try {
            channel.close();
        } catch (IOException e) {
            missing = Math.max(missing, 1); // it is closed all the same
        }
    }
}
