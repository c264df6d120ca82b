package io.genericark.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.Operation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;

/** One file of operations. Reads it line by line, because a node has little memory. */
record HistoryFile(Path path) {
    /** Opens the file leniently: invalid bytes become replacement characters, and so damage only their own line. */
    private BufferedReader open() throws IOException {
        return new BufferedReader(new InputStreamReader(Files.newInputStream(path), UTF_8));
    }

    /** Whether the file belongs to the given consensus log and has this version's format, so that entries can be appended. */
    boolean isOf(UUID log) throws IOException {
        try (var lines = open()) {
            var first = lines.readLine();
            return first != null
                    && HistoryJson.format(first).equals(HistoryJson.FORMAT)
                    && HistoryJson.header(first).log().equals(log);
        } catch (JacksonException damaged) {
            return false;
        }
    }

    /** Reads the file to find out which entries were written last. */
    LastEntries written() throws IOException {
        var written = LastEntries.NOTHING;
        try (var lines = open()) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var index = HistoryJson.index(line);
                written = index > 0 ? written.and(index) : written;
            }
        }
        return written;
    }

    /** Removes what a crash has left of a line: its operation is derived from the log again. */
    void cutHalfLine() throws IOException {
        try (var channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var last = ByteBuffer.allocate(1);
            channel.read(last, channel.size() - 1);
            if (last.array()[0] != '\n') {
                var all = Files.readAllBytes(path);
                var end = all.length;
                while (end > 0 && all[end - 1] != '\n') {
                    end--;
                }
                channel.truncate(end);
            }
        }
    }

    /** Finds the last {@code count} wanted operations, and the gaps, which include damaged lines. */
    History find(Predicate<Operation> wanted, UnaryOperator<Operation> part, int count) {
        var found = new ArrayDeque<String>();
        var gaps = new ArrayList<HistoryGap>();
        var damaged = 0;
        var half = 0;
        try (var lines = open()) {
            var first = lines.readLine();
            if (first == null) {
                return new History(List.of(), List.of());
            }
            var format = format(first);
            if (!format.equals(HistoryJson.FORMAT)) {
                return unreadable(
                        path, "it has the format " + format + ", and this version of ark reads " + HistoryJson.FORMAT);
            }
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                damaged += half;
                half = 0;
                try {
                    switch (HistoryJson.outline(line)) {
                        case HistoryEntry.Ended(long index, Operation operation) -> {
                            if (wanted.test(operation)) {
                                found.add(line);
                            }
                        }
                        case HistoryEntry.Missing(long index, HistoryGap gap) -> gaps.add(gap);
                    }
                } catch (JacksonException e) {
                    half = 1; // of the last line, the rest may be on its way
                }
                if (found.size() > count) {
                    found.removeFirst();
                }
            }
        } catch (NoSuchFileException deletedMeanwhile) {
            return new History(List.of(), List.of());
        } catch (IOException e) {
            return unreadable(path, e.toString());
        }
        var operations = new ArrayList<Operation>();
        while (!found.isEmpty()) {
            try {
                if (HistoryJson.entry(found.removeFirst()) instanceof HistoryEntry.Ended ended) {
                    operations.add(part.apply(ended.operation()));
                }
            } catch (JacksonException e) {
                damaged++;
            }
        }
        if (damaged > 0) {
            gaps.add(new HistoryGap(
                    0, 0, path + " is damaged: " + damaged + (damaged == 1 ? " line" : " lines") + " cannot be read"));
        }
        return new History(List.copyOf(operations), gaps);
    }

    private static String format(String header) {
        try {
            return HistoryJson.format(header);
        } catch (JacksonException damaged) {
            return "unknown";
        }
    }

    static History unreadable(Path path, String why) {
        return new History(List.of(), List.of(new HistoryGap(0, 0, "cannot read " + path + ": " + why)));
    }
}
