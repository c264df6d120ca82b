package io.genericark.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.core.history.Operation;
import io.genericark.durable.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Operations in the files {@code operations-NUMBER.jsonl} of a directory, the newest in the one with the greatest number, and the checkpoint
 * in {@code open.json}.
 *
 * <p>When a file is full, a new one is begun and the oldest is deleted. Nothing is forced to the disk: what a power cut takes away is
 * derived from the log again. A file that cannot be read is left alone until it is the oldest.
 */
public final class HistoryFiles implements HistoryStore {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryFiles.class);
    private static final Pattern NAME = Pattern.compile("operations-(\\d{6,9})\\.jsonl");
    private static final int MOST_FILES = 8;
    private static final long LARGEST_FILE = 1 << 20;

    private final Path directory;
    private final int mostFiles;
    private final long largestFile;

    /** Creates the directory when it is first written to. */
    public HistoryFiles(Path directory) {
        this(directory, MOST_FILES, LARGEST_FILE);
    }

    HistoryFiles(Path directory, int mostFiles, long largestFile) {
        this.directory = directory;
        this.mostFiles = mostFiles;
        this.largestFile = largestFile;
    }

    private Path openOperations() {
        return directory.resolve("open.json");
    }

    @Override
    public Optional<Checkpoint> checkpoint() {
        var file = openOperations();
        try {
            return Optional.of(HistoryJson.checkpoint(Files.readString(file)));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException | JacksonException e) {
            LOG.warn("cannot read {}, so the history may lack operations: {}", file, e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void save(Checkpoint checkpoint) throws IOException {
        AtomicFile.replace(openOperations(), HistoryJson.checkpoint(checkpoint));
    }

    @Override
    public LastEntries written(UUID log) {
        try {
            for (var path : files().reversed()) {
                var file = new HistoryFile(path);
                if (!file.isOf(log)) {
                    break;
                }
                file.cutHalfLine();
                var written = file.written();
                if (written.index() > 0) {
                    return written;
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot read the history in {}: {}", directory, e.toString());
        }
        return LastEntries.NOTHING;
    }

    @Override
    public void append(UUID log, List<HistoryEntry> entries) throws IOException {
        var lines = ByteBuffer.wrap(entries.stream()
                .map(entry -> HistoryJson.line(entry) + "\n")
                .collect(Collectors.joining())
                .getBytes(UTF_8));
        try (var channel = FileChannel.open(fileFor(log, lines.remaining()), StandardOpenOption.WRITE)) {
            var end = channel.size();
            try {
                for (var at = end; lines.hasRemaining(); at = end + lines.position()) {
                    channel.write(lines, at);
                }
            } catch (IOException e) {
                channel.truncate(end); // a disk may take a part before it is full
                throw e;
            }
        }
    }

    private Path fileFor(UUID log, long bytes) throws IOException {
        Files.createDirectories(directory);
        var files = files();
        if (!files.isEmpty()) {
            var newest = new HistoryFile(files.getLast());
            if (newest.isOf(log)) {
                newest.cutHalfLine();
                if (Files.size(files.getLast()) + bytes <= largestFile) {
                    return files.getLast();
                }
            }
        }
        var number = files.isEmpty() ? 1 : number(files.getLast()) + 1;
        var next = directory.resolve("operations-%06d.jsonl".formatted(number));
        Files.writeString(next, HistoryJson.header(log) + "\n", StandardOpenOption.CREATE_NEW);
        for (var old : files.subList(0, Math.max(0, files.size() + 1 - mostFiles))) {
            Files.deleteIfExists(old);
        }
        return next;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(file -> number(file) > 0)
                    .sorted(Comparator.comparingInt(HistoryFiles::number))
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    /** The number in the name of a history file; 0 for any other file. */
    private static int number(Path file) {
        var found = NAME.matcher(String.valueOf(file.getFileName()));
        return found.matches() ? Integer.parseInt(Objects.requireNonNull(found.group(1))) : 0;
    }

    @Override
    public History find(Predicate<Operation> wanted, UnaryOperator<Operation> part, int count) {
        var found = new ArrayList<History>();
        var left = count;
        try {
            for (var file : files().reversed()) {
                if (left <= 0) {
                    break;
                }
                var there = new HistoryFile(file).find(wanted, part, left);
                left -= there.operations().size();
                found.add(there);
            }
        } catch (IOException e) {
            found.add(HistoryFile.unreadable(directory, e.toString()));
        }
        Collections.reverse(found);
        return new History(
                found.stream().flatMap(there -> there.operations().stream()).toList(),
                found.stream().flatMap(there -> there.gaps().stream()).toList());
    }
}
