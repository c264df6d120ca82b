package io.genericark.logging;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The latest lines of this node's log, wherever else they go: the very latest in memory, those before them, also of earlier starts, in two
 * files of at most 4 MB each. One thread writes; any thread may call {@link #find}, which may read the files.
 */
public final class RecentLines implements Consumer<LogLine> {
    /**
     * The directory's name in the state directory. It is not "log": that is the consensus log, which must never be deleted
     * to save space.
     */
    public static final String DIRECTORY = "messages";

    private static final long FILE_BYTES = 4 << 20;
    private static final int IN_MEMORY = 512 << 10;
    private static final int IN_ANSWER = 256 << 10;

    private final RotatingFile file;
    private final ArrayDeque<LogLine> memory = new ArrayDeque<>();
    private long length;
    private long number;

    /**
     * Which lines are wanted.
     *
     * @param after only lines with a greater number
     * @param before only lines with a smaller number
     * @param count how many at most: the latest ones
     */
    public record Query(long after, long before, long sinceMillis, int count, Predicate<LogLine> wanted) {
        private boolean isMet(LogLine line) {
            return line.number() > after
                    && line.number() < before
                    && line.atMillis() >= sinceMillis
                    && wanted.test(line);
        }
    }

    /**
     * The answer, which is bounded.
     *
     * @param hasEarlier whether earlier lines are wanted, too, and did not fit
     * @param last the number of the newest line, wanted or not: the next query may begin after it
     */
    public record Found(List<LogLine> lines, boolean hasEarlier, long last) {
        public Found {
            lines = List.copyOf(lines);
        }
    }

    /** Continues the files in this directory. */
    public RecentLines(Path directory) {
        this(new RotatingFile(directory.resolve("recent.jsonl"), FILE_BYTES, 1, RotatingFile.Old.PLAIN));
    }

    RecentLines(RotatingFile file) {
        this.file = file;
    }

    @Override
    public void accept(LogLine line) {
        try {
            file.write(LineFormats.stored(add(line)));
        } catch (IOException e) {
            return; // it is in memory, and the output that the configuration names says what is missing
        }
    }

    private synchronized LogLine add(LogLine line) {
        number = Math.max(number + 1, line.atMillis() * 1_000);
        var numbered = line.numbered(number);
        memory.add(numbered);
        length += numbered.length();
        while (length > IN_MEMORY) {
            length -= memory.removeFirst().length();
        }
        return numbered;
    }

    /** The latest lines that are wanted, in the order in which they were logged. */
    public Found find(Query query) throws IOException {
        List<LogLine> latest;
        synchronized (this) {
            latest = List.copyOf(memory);
        }
        var first = latest.isEmpty() ? Long.MAX_VALUE : latest.getFirst().number();
        var found = new Latest(query);
        var isFull = latest.stream().filter(query::isMet).count() > query.count();
        if (!isFull && query.after() < first - 1) {
            file.read(text -> LineFormats.stored(text)
                    .filter(line -> line.number() < first && line.number() > found.last)
                    .ifPresent(found::add));
        }
        latest.forEach(found::add);
        return new Found(new ArrayList<>(found.lines), found.hasEarlier, found.last);
    }

    private static final class Latest {
        private final Query query;
        private final ArrayDeque<LogLine> lines = new ArrayDeque<>();
        private long last;
        private int length;
        private boolean hasEarlier;

        private Latest(Query query) {
            this.query = query;
        }

        private void add(LogLine line) {
            last = line.number();
            if (!query.isMet(line)) {
                return;
            }
            lines.add(line);
            length += line.length();
            while (lines.size() > query.count() || (length > IN_ANSWER && lines.size() > 1)) {
                length -= lines.removeFirst().length();
                hasEarlier = true;
            }
        }
    }
}
