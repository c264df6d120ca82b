package io.genericark.node.execution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the next start of this node that its services were left running on purpose, and from which log index on the cluster knows that. The
 * file is next to the release steps and counts until the machine is rebooted. Without it the next start stops the services first.
 */
final class LeftRunningFile {
    private static final Logger LOG = LoggerFactory.getLogger(LeftRunningFile.class);

    private final Path file;

    LeftRunningFile(Path releaseDirectory) {
        file = releaseDirectory.resolve("left-running");
    }

    /**
     * The recorded log index from which the cluster knows of the services left running; empty if there are none, or the
     * file is unreadable.
     */
    OptionalLong read() {
        try {
            return OptionalLong.of(Long.parseLong(Files.readString(file).strip()));
        } catch (NoSuchFileException nothing) {
            return OptionalLong.empty();
        } catch (IOException | NumberFormatException e) {
            LOG.warn("cannot read {} ({}): services that were left running are stopped and started again", file, e);
            return OptionalLong.empty();
        }
    }

    void write(long index) {
        try {
            Files.writeString(file, Long.toString(index));
        } catch (IOException e) {
            LOG.warn("cannot write {} ({}): the next start of ark stops the services and starts them again", file, e);
        }
    }

    void delete() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("cannot delete {} ({}): delete it by hand", file, e);
        }
    }
}
