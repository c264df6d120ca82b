package io.genericark.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.process.FileAccess;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.event.Level;

/**
 * What the daemon of one resource has printed on this node: the files {@code NUMBER.log} of one private directory, with a time before each
 * line. A full file is followed by one with a greater number, and none is ever renamed. So several processes can append without a lock, and
 * the place of a line is its {@linkplain LogLine#number number}. {@code keeper.pl} writes the same format. Thread-safe; blocks on the disk.
 */
public record OutputFiles(Path directory, String tag) {
    /** The directory's name in the state directory. It has one directory for each resource. */
    public static final String DIRECTORY = "output";

    /** How many files are kept. */
    public static final int FILES = 4;

    private static final long LARGEST_FILE = 4 << 20;
    private static final long SMALLEST_FILE = 256 << 10;
    private static final int FILES_IN_A_DISK = 2_000;
    private static final int PLACE_BITS = 24;
    private static final int IN_ANSWER = 128 << 10;
    private static final int LONGEST_LINE = 16 << 10;
    private static final String ENDING = ".log";
    private static final Pattern NAME = Pattern.compile("[1-9][0-9]{0,10}\\.log");
    private static final Pattern COLOURS = Pattern.compile("\u001b\\[[0-9;]*m");
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

    /** @param root the {@link #DIRECTORY} */
    public static OutputFiles of(Path root, String tag) {
        return new OutputFiles(root.toAbsolutePath().resolve(FileAccess.CURRENT.nameFor(tag)), tag);
    }

    /** Deletes the files that were last written before this time, such as those of a deleted resource. */
    public static void deleteOlder(Path root, Instant oldest) {
        for (File resource : children(root.toFile())) {
            children(resource).stream()
                    .filter(file -> NAME.matcher(file.getName()).matches())
                    .filter(file -> file.lastModified() < oldest.toEpochMilli())
                    .forEach(File::delete);
            var _ = resource.delete(); // refused unless it is empty
        }
    }

    private static List<File> children(File directory) {
        return List.of(Objects.requireNonNullElse(directory.listFiles(), new File[0]));
    }

    /** The size at which a file is full. It is smaller on a small disk, which all resources share with the consensus log. */
    public long fileBytes() {
        long disk = 0;
        for (Path path = directory; disk == 0 && path != null; path = path.getParent()) { // it may not exist yet
            disk = path.toFile().getTotalSpace();
        }
        return Math.clamp(disk / FILES_IN_A_DISK, SMALLEST_FILE, LARGEST_FILE);
    }

    /** Appends lines, which must be masked already. */
    public void append(Instant at, List<String> lines) throws IOException {
        String time = TIME.format(at);
        long fileBytes = fileBytes();
        var text = new StringBuilder();
        for (String line : lines) {
            for (int from = 0; from == 0 || from < line.length(); from += LONGEST_LINE) {
                text.append(time + " " + line.substring(from, Math.min(line.length(), from + LONGEST_LINE)) + "\n");
            }
            if (text.length() > IN_ANSWER) {
                write(current(at, fileBytes), text);
            }
        }
        if (!text.isEmpty()) {
            write(current(at, fileBytes), text);
        }
    }

    private static void write(File file, StringBuilder text) throws IOException {
        try (var out = new FileOutputStream(file, true)) {
            out.write(text.toString().getBytes(UTF_8));
        }
        text.setLength(0);
    }

    /** The number of a new file follows the clock, so that it also grows when an operator has deleted all files. */
    private File current(Instant at, long fileBytes) throws IOException {
        List<Long> numbers = numbers();
        if (!numbers.isEmpty() && file(numbers.getLast()).length() < fileBytes) {
            return file(numbers.getLast());
        }
        File next = file(Math.max(at.getEpochSecond(), numbers.isEmpty() ? 1 : numbers.getLast() + 1));
        for (long old : numbers.subList(0, Math.max(0, numbers.size() - (FILES - 1)))) {
            Files.deleteIfExists(file(old).toPath());
        }
        FileAccess.CURRENT.createDirectories(directory, "rwx------");
        FileAccess.CURRENT.createFile(next.toPath(), "rw-------");
        return next;
    }

    private List<Long> numbers() {
        return children(directory.toFile()).stream()
                .map(File::getName)
                .filter(NAME.asMatchPredicate())
                .map(name -> Long.valueOf(name.substring(0, name.length() - ENDING.length())))
                .sorted()
                .toList();
    }

    private File file(long number) {
        return directory.resolve(number + ENDING).toFile();
    }

    /** A number that is less than that of every later line, and not less than that of any present one. */
    public long end() {
        List<Long> numbers = numbers();
        return numbers.isEmpty()
                ? 0
                : (numbers.getLast() << PLACE_BITS) + file(numbers.getLast()).length();
    }

    /** The latest lines after this number, as many as one answer holds. */
    public List<LogLine> after(long number, int count) throws IOException {
        return find(new RecentLines.Query(number, Long.MAX_VALUE, 0, count, _ -> true))
                .lines();
    }

    /** The latest lines that are wanted, in their order. Reads a bounded part of the files. */
    public RecentLines.Found find(RecentLines.Query query) throws IOException {
        var found = new ArrayDeque<LogLine>();
        long last = query.after();
        long room = IN_ANSWER;
        for (long number : numbers().reversed()) {
            long base = number << PLACE_BITS;
            long end = Math.min(file(number).length(), query.before() - 1 - base);
            long start = Math.max(0, query.after() - base);
            long from = Math.max(start, end - room);
            if (start >= end) {
                continue;
            }
            for (LogLine line : read(number, from, end).reversed()) {
                last = Math.max(last, line.number());
                if (line.atMillis() < query.sinceMillis() || found.size() == query.count()) {
                    return new RecentLines.Found(List.copyOf(found), line.atMillis() >= query.sinceMillis(), last);
                } else if (query.wanted().test(line)) {
                    found.addFirst(line);
                }
            }
            if (from > start) {
                return new RecentLines.Found(List.copyOf(found), true, last);
            }
            room -= end - from;
        }
        return new RecentLines.Found(List.copyOf(found), false, last);
    }

    /** The whole lines in a part of a file, each numbered by the place of its end. */
    private List<LogLine> read(long number, long from, long end) throws IOException {
        long first = Math.max(0, from - 1); // the byte before tells whether a line begins here
        byte[] bytes = new byte[(int) (end - first)];
        int length;
        try (var file = new RandomAccessFile(file(number), "r")) {
            file.seek(first);
            length = file.read(bytes);
        } catch (FileNotFoundException e) {
            if (file(number).exists()) {
                throw e;
            }
            return List.of(); // a writer has just deleted it
        }
        var lines = new ArrayList<LogLine>();
        int begin = from == 0 ? 0 : -1;
        for (int at = 0; at < length; at++) {
            if (bytes[at] == '\n') {
                long place = (number << PLACE_BITS) + first + at + 1;
                if (begin >= 0) {
                    parse(new String(bytes, begin, at - begin, UTF_8))
                            .ifPresent(line -> lines.add(line.numbered(place)));
                }
                begin = at + 1;
            }
        }
        return lines;
    }

    /** Empty for what a power cut has left of a line. */
    private Optional<LogLine> parse(String line) {
        String[] timeAndText = line.split(" ", 2);
        try {
            long at = Instant.parse(timeAndText[0]).toEpochMilli();
            String text = timeAndText.length < 2
                    ? ""
                    : COLOURS.matcher(timeAndText[1]).replaceAll("");
            return Optional.of(LogLine.of(at, Level.INFO, tag, text, ""));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
