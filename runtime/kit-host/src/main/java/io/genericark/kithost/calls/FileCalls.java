package io.genericark.kithost.calls;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads and writes small text files for a script. A write is atomic: a reader sees either the old text or the new one. Secrets
 * cannot be read this way, neither from their directory nor from the environment of a process.
 */
record FileCalls(KitContext ctx) {
    private static final int MAX_BYTES = 1024 * 1024;
    private static final int MAX_ENTRIES = 50_000;
    private static final List<Path> OF_THE_KERNEL = List.of(Path.of("/proc"), Path.of("/sys"), Path.of("/dev"));

    /** Returns the text; null when there is no such file. */
    @Nullable
    Object read(JsonNode arguments) throws IOException, KitException {
        Path path = path(arguments);
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException(path + " is longer than " + MAX_BYTES + " bytes");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    @Nullable
    Object write(JsonNode arguments) throws IOException, KitException {
        Path path = path(arguments);
        byte[] bytes = Arguments.text(arguments, "content").getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("the text for " + path + " is longer than " + MAX_BYTES + " bytes");
        }
        Path target = Files.isSymbolicLink(path) && Files.exists(path) ? path.toRealPath() : path;
        if (OF_THE_KERNEL.stream().anyMatch(target::startsWith)) {
            Files.write(target, bytes, StandardOpenOption.WRITE);
        } else {
            replace(target, bytes);
        }
        return null;
    }

    /** An existing file keeps its owner and mode. */
    private static void replace(Path target, byte[] bytes) throws IOException {
        Path parent = target.getParent();
        if (parent == null || Files.isDirectory(target)) {
            throw new IOException(target + " is a directory");
        }
        Path fresh = emptyFileNextTo(target, parent);
        try {
            try {
                Files.write(fresh, bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            } catch (IOException e) {
                throw e instanceof FileSystemException ? e : diskFault(target, e.getMessage());
            }
            takeAttributes(target, fresh);
            FileAccess.CURRENT.move(fresh, target);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static Path emptyFileNextTo(Path target, Path parent) throws IOException {
        try {
            return Files.createTempFile(Files.createDirectories(parent), ".ark-", ".new");
        } catch (AccessDeniedException e) {
            throw e;
        } catch (FileSystemException e) {
            throw isReadOnlyOrFull(parent) ? diskFault(target, e.getReason()) : e;
        }
    }

    private static boolean isReadOnlyOrFull(@Nullable Path directory) {
        if (directory == null || !Files.exists(directory)) {
            return directory != null && isReadOnlyOrFull(directory.getParent());
        }
        return Files.isDirectory(directory)
                && (!Files.isWritable(directory) || directory.toFile().getUsableSpace() < MAX_BYTES);
    }

    /** Unlike a wrong path or mode, this says something about the node, so it fails a check. */
    private static CallError diskFault(Path target, @Nullable String why) {
        return new CallError(KitException.Kind.BROKEN, "cannot write " + target + ": " + why, "failed", null);
    }

    private static void takeAttributes(Path target, Path fresh) throws IOException {
        if (!Files.exists(target)) {
            FileAccess.CURRENT.setMode(fresh, "rw-r--r--");
            return;
        }
        FileAccess.CURRENT.copyAccess(target, fresh);
    }

    Object remove(JsonNode arguments) throws IOException, KitException {
        Path path = path(arguments);
        if (Files.isDirectory(path) && !Files.isSymbolicLink(path)) {
            throw new IOException(path + " is a directory");
        }
        return Files.deleteIfExists(path);
    }

    Object exists(JsonNode arguments) throws IOException, KitException {
        return Files.exists(path(arguments));
    }

    /** Returns the milliseconds since the last change, and 0 for one in the future; null when there is no such file. */
    @Nullable
    Object age(JsonNode arguments) throws IOException, KitException {
        try {
            return Math.max(
                    0,
                    System.currentTimeMillis()
                            - Files.getLastModifiedTime(path(arguments)).toMillis());
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** Returns the sorted names; null when there is no such directory. */
    @Nullable
    Object list(JsonNode arguments) throws IOException, KitException {
        Path path = path(arguments);
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
            for (Path entry : entries) {
                names.add(String.valueOf(entry.getFileName()));
                if (names.size() > MAX_ENTRIES) {
                    throw new IllegalArgumentException(path + " has more than " + MAX_ENTRIES + " entries");
                }
            }
        } catch (NoSuchFileException e) {
            return null;
        } catch (NotDirectoryException e) {
            throw new IOException(path + " is not a directory", e);
        }
        return names.stream().sorted().toList();
    }

    private Path path(JsonNode arguments) throws IOException, KitException {
        Path path = Path.of(Arguments.text(arguments, "path")).normalize();
        if (!path.isAbsolute()) {
            throw new IllegalArgumentException("'" + path + "' must be an absolute path");
        }
        Path real = real(path);
        boolean isEnvironment = real.startsWith("/proc") && real.endsWith("environ");
        boolean isSecret = ctx instanceof HostContext host && real.startsWith(real(host.secrets()));
        if (isEnvironment || isSecret) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "scripts cannot access " + path,
                    "it may contain secrets, which programs get by name only",
                    "use secretEnv of ctx.exec");
        }
        return path;
    }

    /** Resolves symbolic links, as far as the path exists. */
    private static Path real(Path path) throws IOException {
        for (Path there = path; there != null; there = there.getParent()) {
            try {
                if (Files.exists(there)) {
                    return there.toRealPath().resolve(there.relativize(path)).normalize();
                }
            } catch (NoSuchFileException removedMeanwhile) {
                // its parent tells as much
            }
        }
        return path;
    }
}
