package io.genericark.node.plugins;

import io.genericark.core.kit.PluginJar;
import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.process.FileAccess;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The jars that a node keeps without loading them: those on trial, those of the cluster, and previous versions. Each is
 * {@code DIGEST/FILE}, complete and durable once it has that name. Thread-safe; blocks on the disk.
 */
final class JarStore {
    static final int PART_BYTES = 64 * 1024;

    /** How many unreferenced jars are kept for a while, because a change that names one may be about to be committed. */
    private static final int SPARE_JARS = 8;

    private static final Duration SPARE_TIME = Duration.ofHours(1);
    private static final String UNFINISHED = ".new";

    private final Path directory;

    /** Writes the content of a jar. */
    interface Source {
        void writeTo(OutputStream out) throws IOException;
    }

    JarStore(Path directory) throws IOException {
        this.directory = directory;
        deleteTree(directory.resolve(UNFINISHED));
    }

    /** Where the jar is, if it is here. */
    Path path(PluginJar jar) {
        return directory.resolve(jar.digest()).resolve(jar.file());
    }

    /** Whether the jar is here and undamaged. If so, it is touched, and so counts as recently added. */
    boolean has(PluginJar jar) throws IOException {
        var path = path(jar);
        if (!Files.isRegularFile(path) || !digest(path).equals(jar.digest())) {
            return false;
        }
        touch(path);
        return true;
    }

    /** Copies a file. The result describes the copy, whatever happens to the original meanwhile. */
    PluginJar add(Path file, String name) throws IOException {
        return add(name, out -> Files.copy(file, out));
    }

    /** Stores what the source writes, under the digest that it turns out to have. */
    PluginJar add(String name, Source source) throws IOException {
        var unfinished = Files.createTempFile(Files.createDirectories(directory.resolve(UNFINISHED)), "jar-", "");
        try {
            Files.delete(unfinished); // written anew, with the usual permissions
            try (var out = new BufferedOutputStream(Files.newOutputStream(unfinished))) {
                source.writeTo(out);
            }
            FileAccess.CURRENT.force(unfinished);
            var jar = new PluginJar(
                    name, PluginFiles.read(unfinished).version(), digest(unfinished), Files.size(unfinished));
            publish(unfinished, path(jar));
            return jar;
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private synchronized void publish(Path unfinished, Path path) throws IOException {
        var parent = Files.createDirectories(path.resolveSibling(""));
        FileAccess.CURRENT.move(unfinished, path);
        FileAccess.CURRENT.force(parent);
        FileAccess.CURRENT.force(directory);
        touch(path);
    }

    private static void touch(Path jar) throws IOException {
        Files.setLastModifiedTime(jar.resolveSibling(""), FileTime.from(Instant.now()));
    }

    /** Reads the part of a jar that begins at this offset. Empty if the jar is not here; an empty array at the jar's end. */
    Optional<byte[]> part(PluginJar jar, long offset) throws IOException {
        if (!Files.isRegularFile(path(jar))) {
            return Optional.empty();
        }
        try (var channel = FileChannel.open(path(jar))) {
            var part = new byte[PART_BYTES];
            var read = channel.read(ByteBuffer.wrap(part), offset);
            return Optional.of(Arrays.copyOf(part, Math.max(0, read)));
        }
    }

    /** Deletes all jars but these and a few recent ones. */
    synchronized void retain(Collection<PluginJar> needed) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        var digests = needed.stream().map(PluginJar::digest).toList();
        List<Path> spare;
        try (var all = Files.list(directory)) {
            spare = all.filter(each -> !each.endsWith(UNFINISHED))
                    .filter(each -> !digests.contains(String.valueOf(each.getFileName())))
                    .sorted(Comparator.comparingLong(
                                    (Path each) -> each.toFile().lastModified())
                            .reversed())
                    .toList();
        }
        var oldest = Instant.now().minus(SPARE_TIME).toEpochMilli();
        for (var i = 0; i < spare.size(); i++) {
            if (i >= SPARE_JARS || spare.get(i).toFile().lastModified() < oldest) {
                deleteTree(spare.get(i));
            }
        }
    }

    static String digest(Path file) throws IOException {
        try {
            return ContentHash.of(file);
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Deletes a directory with its content, without following links. */
    static void deleteTree(Path root) throws IOException {
        if (Files.exists(root)) {
            try (var files = Files.walk(root)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
