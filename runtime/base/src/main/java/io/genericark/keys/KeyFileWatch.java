package io.genericark.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the keys of a file that has changed while the node runs. For one thread.
 *
 * <p>An unusable file changes nothing: the current keys stay in force. The same holds if the file contains none of them, which would cut
 * this node off from the others. A change is applied once it was read twice in a row, so that a half-written file does not remove a key.
 */
public final class KeyFileWatch {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFileWatch.class);

    private final Path file;
    private final ClusterKeys keys;
    private final Runnable changed;
    private List<ClusterKey> lastRead;

    /**
     * Watches {@code file}, which {@code keys} came from.
     *
     * @param changed called after the keys in use have changed
     */
    public KeyFileWatch(Path file, ClusterKeys keys, Runnable changed) {
        this.file = file;
        this.keys = keys;
        this.changed = changed;
        this.lastRead = keys.inForce();
    }

    /** Reads the file and returns what is wrong with it, if anything. Call it about every second. */
    public Optional<String> check() {
        try {
            List<ClusterKey> read = KeyFile.read(file);
            KeyFile.requirePrivate(file);
            if (Collections.disjoint(read, keys.inForce())) {
                throw new IOException("it has none of the keys in use; add the new key before you remove the old one");
            }
            if (read.equals(lastRead) && !read.equals(keys.inForce())) {
                takeOver(read);
            }
            lastRead = read;
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(KeyFile.reason(e));
        }
    }

    private void takeOver(List<ClusterKey> read) {
        long removed =
                keys.inForce().stream().filter(key -> !read.contains(key)).count();
        boolean signsAgain = !read.getFirst().equals(keys.inForce().getFirst());
        keys.replace(read);
        LOG.info(
                "the cluster keys have changed: {} in use, {} removed, signing with {} key",
                read.size(),
                removed,
                signsAgain ? "another" : "the same");
        changed.run();
    }
}
