package io.genericark.kithost.files;

import io.genericark.process.FileAccess;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Snapshots of a scripts directory, so that running scripts do not change. Used by one thread at a time; blocks while files are
 * copied.
 */
public final class Snapshots {

    private static final long MAX_BYTES = 64L * 1024 * 1024;
    private static final int KEPT = 5; // for actions that still use them

    private final Path source;
    private final Path directory;
    private final Deque<Path> taken = new ArrayDeque<>();
    private int number;

    /**
     * Creates no copy yet. The first copy deletes those of processes that have ended.
     *
     * @param source the directory to copy; need not exist
     * @param directory the directory for copies; a kit-host that is being replaced still uses its own copies there
     */
    public Snapshots(Path source, Path directory) {
        this.source = source;
        this.directory = directory.toAbsolutePath().normalize();
    }

    /**
     * Copies the directory. Follows links to files, but not to directories.
     *
     * @return the directory of the copy
     * @throws IOException when that fails
     */
    public Path take() throws IOException {
        if (number == 0) {
            deleteThoseOfEndedProcesses(directory);
        }
        number++;
        Path copy = directory.resolve(ownPrefix() + number);
        delete(copy); // an earlier process may have had the same id
        Files.createDirectories(directory);
        taken.add(copy);
        copyAll(source, copy);
        return copy;
    }

    /** Copies a directory as {@link #take} does, to a place whose parent exists. */
    public static void copyAll(Path source, Path copy) throws IOException {
        makeDirectory(source, copy);
        long[] bytes = {0};
        TreeStamp.walk(source, (file, attributes) -> {
            if (Files.isRegularFile(file)) {
                bytes[0] += Files.size(file);
                if (bytes[0] > MAX_BYTES) {
                    throw new IOException(source + " holds more than " + MAX_BYTES / (1024 * 1024)
                            + " MiB; move everything that is not a script elsewhere");
                }
                copyOne(file, copy.resolve(source.relativize(file)));
            }
        });
    }

    /** Copies a file as {@link #take} does, with the directories that it needs. */
    public static void copyOne(Path file, Path to) throws IOException {
        makeDirectory(file.resolveSibling("."), to.resolveSibling("."));
        copy(file, to);
    }

    /** The files that a copy of this directory has. */
    public static List<Path> files(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        TreeStamp.walk(directory, (file, _) -> files.add(file));
        files.removeIf(file -> !Files.isRegularFile(file));
        return files;
    }

    /** Creates a directory and its parents, each readable for the same users as its original. */
    private static void makeDirectory(Path like, Path directory) throws IOException {
        Path made = directory.normalize();
        if (Files.isDirectory(made)) {
            return;
        }
        makeDirectory(like.resolve(".."), made.resolveSibling("."));
        Files.createDirectory(made);
        if (Files.isDirectory(like)) {
            FileAccess.CURRENT.shareLike(like, made);
        }
    }

    private static void copy(Path file, Path to) throws IOException {
        try {
            Files.copy(file, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (NoSuchFileException | AccessDeniedException e) {
            return; // only the kits that need the missing file are refused
        }
    }

    /** Deletes copies that are neither in use nor recent. */
    public void keep(Collection<Path> inUse) throws IOException {
        Set<Path> needed = new HashSet<>(inUse);
        taken.stream().skip(Math.max(0, taken.size() - KEPT)).forEach(needed::add);
        for (Path copy : taken) {
            if (!needed.contains(copy)) {
                delete(copy);
            }
        }
        taken.retainAll(needed);
    }

    /** What the names of this process's copies begin with. */
    public static String ownPrefix() {
        return ProcessHandle.current().pid() + "-";
    }

    /** Deletes all copies in a directory but those with the prefix of a living process. */
    public static void deleteThoseOfEndedProcesses(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> all = Files.list(directory)) {
            for (Path copy : all.toList()) {
                String name = String.valueOf(copy.getFileName());
                if (!name.matches("\\d{1,18}-.*")
                        || ProcessHandle.of(Long.parseLong(name.replaceFirst("-.*", "")))
                                .isEmpty()) {
                    delete(copy);
                }
            }
        }
    }

    /** Deletes a copy, if it exists. */
    public static void delete(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    delete(entry);
                } else {
                    Files.deleteIfExists(entry);
                }
            }
        }
        Files.deleteIfExists(directory);
    }
}
