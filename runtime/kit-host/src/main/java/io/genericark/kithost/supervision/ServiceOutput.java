package io.genericark.kithost.supervision;

import io.genericark.kithost.child.Output;
import io.genericark.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The files to which the processes of a start write, for the reason of a start that fails. No file is kept open, because that would keep its
 * disk busy. A file that has been replaced is not read, because its service may have put a link to any other file there. Thread-safe.
 */
final class ServiceOutput {
    private static final int MOST_FILES = 8;
    private static final int LINES_OF_A_FILE = 3;
    private static final int STANDARD_OUTPUT = 1;
    private static final int STANDARD_ERROR = 2;

    /** The output files, each with what identifies it. */
    private final Map<Path, Object> files = new LinkedHashMap<>();

    public synchronized void add(Path file) {
        identity(file).ifPresent(identity -> add(file, identity));
    }

    public synchronized void addOf(long pid) {
        ProcessTable.outputFile(pid, STANDARD_OUTPUT).ifPresent(this::add);
        ProcessTable.outputFile(pid, STANDARD_ERROR).ifPresent(this::add);
    }

    private void add(Path file, Object identity) {
        if (files.size() < MOST_FILES) {
            files.putIfAbsent(file, identity);
        }
    }

    /** The last lines of each file, on one line; empty if nothing was printed. */
    public synchronized String lastLines() {
        return files.keySet().stream().flatMap(file -> lastLines(file).stream()).collect(Collectors.joining(" | "));
    }

    private List<String> lastLines(Path file) {
        String text = isUnchanged(file) ? Output.tail(file, List.of()) : "";
        List<String> lines =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        return isUnchanged(file) ? lines.subList(Math.max(0, lines.size() - LINES_OF_A_FILE), lines.size()) : List.of();
    }

    private boolean isUnchanged(Path file) {
        return identity(file).filter(now -> now.equals(files.get(file))).isPresent();
    }

    private static Optional<Object> identity(Path file) {
        try {
            BasicFileAttributes found =
                    Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return found.isRegularFile()
                    ? Optional.of(Objects.requireNonNullElse(found.fileKey(), found.creationTime()))
                    : Optional.empty();
        } catch (IOException deleted) {
            return Optional.empty();
        }
    }
}
