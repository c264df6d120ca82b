package io.genericark.kithost.supervision;

import io.genericark.kitclient.secrets.Masking;
import io.genericark.process.ProcessTable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies what a daemon prints to the log of its resource. The daemon writes to files, which outlast the kit-host, and each of its actions
 * copies what is new. The files stay open, because those that may have a secret are deleted. Thread-safe.
 */
final class DaemonOutput {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonOutput.class);

    /** Of one file at one action, so that a daemon which logs each request cannot flood the node's log. */
    private static final int MOST_BYTES = 32 * 1024;

    private static final int MOST_LINES = 200;
    private static final int MOST_FILES = 16;
    private static final int LAST_LINES = 3;

    private final List<RandomAccessFile> files = new ArrayList<>();
    private final Deque<String> last = new ArrayDeque<>();
    private Masking secretsOfStart = new Masking();
    private boolean isKnown;

    /** Whether a line without its end is copied. */
    enum Rest {
        LATER,
        NOW
    }

    /** @param secrets those that the start uses, and that its processes may print */
    synchronized void begin(Masking secrets) {
        secretsOfStart = secrets;
        last.clear();
        isKnown = true;
    }

    synchronized boolean tryFollowing(List<Path> outputFiles) {
        try {
            for (Path file : outputFiles) {
                files.add(new RandomAccessFile(file.toFile(), "r"));
            }
            while (files.size() > MOST_FILES) { // each recover adds some
                files.remove(MOST_FILES / 2).close();
            }
            return true;
        } catch (IOException e) {
            LOG.warn("cannot follow the output of a daemon: {}", e.toString());
            return false;
        }
    }

    /** Finds the files of a daemon that an earlier kit-host has started, and follows them from their present end. */
    synchronized void adopt(ServiceProcesses processes, Path directory) {
        if (isKnown) {
            return;
        }
        isKnown = true;
        var _ = tryFollowing(processes.all().stream()
                .flatMap(pid ->
                        IntStream.of(1, 2).boxed().flatMap(stream -> ProcessTable.outputFile(pid, stream).stream()))
                .filter(file -> file.startsWith(directory))
                .distinct()
                .toList());
        forEach(file -> file.seek(file.length()));
    }

    synchronized void copyTo(Logger log, Rest rest) {
        forEach(file -> copy(file, log, rest));
    }

    private void copy(RandomAccessFile file, Logger log, Rest rest) throws IOException {
        long length = file.length();
        long known = file.getFilePointer() > length ? 0 : file.getFilePointer(); // a long file is emptied
        long from = Math.max(known, length - MOST_BYTES);
        byte[] bytes = new byte[(int) (length - from)];
        file.seek(from);
        int end = Math.max(0, file.read(bytes));
        while (rest == Rest.LATER && end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        file.seek(from > known && end == 0 ? known : from + end);
        List<String> lines = secretsOfStart
                .apply(new String(bytes, 0, end, StandardCharsets.UTF_8))
                .lines()
                .skip(from > known ? 1 : 0) // it may begin within a secret
                .filter(line -> !line.isBlank())
                .toList();
        if (!lines.isEmpty() && (from > known || lines.size() > MOST_LINES)) {
            log.info("(earlier output is left out; give the daemon a log file of its own)");
        }
        for (String line : lines.subList(Math.max(0, lines.size() - MOST_LINES), lines.size())) {
            log.info("{}", line);
            last.add(line.strip());
            if (last.size() > LAST_LINES) {
                last.remove();
            }
        }
    }

    /** The last lines that were copied, on one line. */
    synchronized String lastLines() {
        return String.join(" | ", last);
    }

    /** Call it when no process is left. */
    synchronized void end(Logger log) {
        copyTo(log, Rest.NOW);
        forEach(RandomAccessFile::close);
        files.clear();
    }

    private interface FileAction {
        void on(RandomAccessFile file) throws IOException;
    }

    private void forEach(FileAction action) {
        for (RandomAccessFile file : files) {
            try {
                action.on(file);
            } catch (IOException e) {
                LOG.warn("cannot read the output of a daemon: {}", e.toString());
            }
        }
    }
}
