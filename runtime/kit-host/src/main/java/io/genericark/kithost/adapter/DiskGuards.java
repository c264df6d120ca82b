package io.genericark.kithost.adapter;

import io.genericark.api.KitException;
import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the {@link DiskGuard} of a mount. It runs a copy of the shipped kit {@code filesystem}, because a release step must still work
 * when an upgrade has replaced or moved the program. Thread-safe; blocks while it copies.
 */
final class DiskGuards {
    private static final Logger LOG = LoggerFactory.getLogger(DiskGuards.class);
    private static final String PROGRAM = "delegated";

    private final Path kit;
    private final Path state;
    private @Nullable Path program;

    /** @param scripts the directory of the shipped kits */
    DiskGuards(Path scripts, Path state) {
        this.kit = scripts.resolve("filesystem");
        this.state = state;
    }

    /**
     * Empty if the program was installed without its script kits.
     *
     * @param device empty if only the mount can tell
     */
    Optional<DiskGuard> of(String directory, String device, String options) throws KitException {
        return program().map(found -> new DiskGuard(found, directory, device, options));
    }

    private synchronized Optional<Path> program() throws KitException {
        if (program != null && Files.exists(program)) {
            return Optional.of(program);
        }
        if (!Files.exists(kit.resolve(PROGRAM))) {
            LOG.warn("{} is missing, so the stop of a mount is not verified", kit.resolve(PROGRAM));
            return Optional.empty();
        }
        try {
            program = copy().resolve(PROGRAM);
            return Optional.of(program);
        } catch (IOException | UncheckedIOException e) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "the scripts that release a disk cannot be copied to " + state,
                    e.toString(),
                    "check that the directory is writable, and that its disk has room",
                    e);
        }
    }

    private Path copy() throws IOException {
        Path copy = state.resolve("filesystem-" + ContentHash.ofAll(kit));
        if (!Files.exists(copy)) {
            Path draft = Files.createTempDirectory(Files.createDirectories(state), "filesystem.");
            try (Stream<Path> files = Files.list(kit)) {
                for (Path file : files.toList()) {
                    Files.copy(file, draft.resolve(kit.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
            FileAccess.CURRENT.move(draft, copy);
        }
        return copy;
    }
}
