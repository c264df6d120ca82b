package io.genericark.aws.calls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file to which a kit-host appends its calls to AWS, one a line. Whoever wants them creates it: the doctor, or the node for a drill.
 * Nothing is measured while it does not exist. Thread-safe.
 */
public record CallFile(Path path) {
    /** The system property with the path. */
    public static final String PROPERTY = "ark.aws.calls";

    /** A node sends the whole file in one reply, and has a small heap. */
    private static final int MOST_BYTES = 256 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(CallFile.class);

    /** @param isFull whether later calls are missing */
    public record Content(List<MeasuredCall> calls, List<ReadBack> readBacks, boolean isFull) {
        /** Reads the text of such a file, without a last line that is still being written. */
        public static Content parse(String text) {
            List<String> lines =
                    text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
            return new Content(
                    lines.stream()
                            .filter(line -> !line.startsWith(ReadBack.PREFIX))
                            .map(MeasuredCall::parse)
                            .toList(),
                    lines.stream()
                            .filter(line -> line.startsWith(ReadBack.PREFIX))
                            .map(ReadBack::parse)
                            .toList(),
                    text.length() >= MOST_BYTES);
        }
    }

    /** The file of this process, if it has one. */
    public static Optional<CallFile> ofThisProcess() {
        return Optional.ofNullable(System.getProperty(PROPERTY)).map(Path::of).map(CallFile::new);
    }

    boolean isWanted() {
        return Files.exists(path);
    }

    public void append(ReadBack seen) {
        append(seen.line());
    }

    /** Never fails, because a record must not fail the call that it describes. */
    void append(String line) {
        try {
            if (Files.size(path) < MOST_BYTES) {
                // unlike a channel, this also writes for a thread that a timeout has interrupted
                Files.writeString(path, line, StandardOpenOption.APPEND);
            }
        } catch (NoSuchFileException unwanted) {
            // no drill is running
        } catch (IOException e) {
            LOG.warn("a call to AWS is missing in {}: {}", path, e.toString());
        }
    }
}
