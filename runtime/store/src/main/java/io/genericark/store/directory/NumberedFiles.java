package io.genericark.store.directory;

import io.genericark.store.StampedContent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files {@code store.1}, {@code store.2} ... of a directory, of which the highest number counts.
 *
 * <p>{@code rename} replaces any file, so it cannot compare. {@code link(2)} fails if the name exists, also on NFS: of all who want to write
 * the next number, one succeeds. A file never changes. Blocks on the file system, perhaps for ever.
 */
final class NumberedFiles {
    private static final Pattern NUMBERED = Pattern.compile("store\\.([1-9][0-9]{0,17})");
    private static final String TEMPORARY = "store.tmp.";

    /** How long old files are kept: much longer than a request takes, and than an NFS client caches the list of a directory. */
    private static final Duration KEPT = Duration.ofMinutes(10);

    private static final int ATTEMPTS = 3;

    private final Path directory;

    NumberedFiles(Path directory) {
        this.directory = directory;
    }

    /** A file and its content. */
    record Numbered(long number, StampedContent content) {
        String version() {
            return content.version(Long.toString(number));
        }
    }

    /** The file that counts; empty if there is none. */
    Optional<Numbered> newest() throws IOException {
        for (int attempt = 1; ; attempt++) {
            long number = highest();
            if (number == 0) {
                return Optional.empty();
            }
            try {
                ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file(number)));
                return Optional.of(new Numbered(
                        number,
                        StampedContent.read(bytes)
                                .orElseThrow(() -> new IOException(
                                        file(number) + " was not written by Generic ARK, or is damaged"))));
            } catch (NoSuchFileException e) {
                if (attempt == ATTEMPTS) { // deleted since it was listed: the list was old
                    throw e;
                }
            }
        }
    }

    /** Makes the file of this number. Returns false if another write has made it, or a higher one, before. */
    boolean add(long number, StampedContent content) throws IOException {
        Path temporary = directory.resolve(TEMPORARY + content.stamp());
        try {
            write(temporary, content);
            return link(temporary, file(number)) && (highest() == number || isReplaced(number, content));
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /**
     * Higher numbers have either replaced this one, or were there before: this one was free because its file had been deleted, and an old
     * list, or a long pause of this node, has hidden that.
     */
    private boolean isReplaced(long number, StampedContent content) throws IOException {
        try {
            return StampedContent.read(ByteBuffer.wrap(Files.readAllBytes(file(number + 1))))
                    .filter(next -> next.previous().equals(content.stamp()))
                    .isPresent();
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** Deletes what is ten minutes older than the file of this number, by the clock of the file system. */
    void deleteOlderThan(long newest) throws IOException {
        FileTime horizon = FileTime.from(modified(file(newest)).toInstant().minus(KEPT));
        for (long number : numbers().headSet(newest)) {
            if (!deleted(file(number), horizon)) {
                break;
            }
        }
        try (DirectoryStream<Path> left = Files.newDirectoryStream(directory, TEMPORARY + "*")) {
            for (Path temporary : left) {
                deleted(temporary, horizon);
            }
        }
    }

    private static boolean deleted(Path file, FileTime horizon) throws IOException {
        try {
            return modified(file).compareTo(horizon) < 0 && Files.deleteIfExists(file);
        } catch (NoSuchFileException e) {
            return true; // by the other node
        }
    }

    private static FileTime modified(Path file) throws IOException {
        return Files.getLastModifiedTime(file);
    }

    private Path file(long number) {
        return directory.resolve("store." + number);
    }

    /** The highest number of a file; 0 if there is none. It probes beyond the directory's list, which may be stale on NFS. */
    private long highest() throws IOException {
        NavigableSet<Long> numbers = numbers();
        long highest = numbers.isEmpty() ? 0 : numbers.last();
        while (Files.exists(file(highest + 1))) {
            highest++;
        }
        return highest;
    }

    private NavigableSet<Long> numbers() throws IOException {
        NavigableSet<Long> numbers = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Matcher matcher = NUMBERED.matcher(String.valueOf(file.getFileName()));
                if (matcher.matches()) {
                    numbers.add(Long.parseLong(String.valueOf(matcher.group(1))));
                }
            }
        }
        return numbers;
    }

    private static void write(Path file, StampedContent content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = content.bytes();
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    /**
     * Creates the link; false if the name is taken. NFS repeats a request whose answer was lost, and the second one then
     * fails. So a failure does not count if the file has two names.
     */
    private boolean link(Path temporary, Path name) throws IOException {
        try {
            Files.createLink(name, temporary);
        } catch (IOException e) {
            if (!Integer.valueOf(2).equals(Files.getAttribute(temporary, "unix:nlink"))) {
                if (e instanceof FileAlreadyExistsException) {
                    return false;
                }
                throw e;
            }
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
        return true;
    }
}
