package io.genericark.kithost.supervision;

import io.genericark.kitclient.secrets.Masking;
import io.genericark.kithost.child.Keepers;
import io.genericark.logging.LogLine;
import io.genericark.logging.OutputFiles;
import io.genericark.process.ProcessTable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a daemon prints. Its {@link Keepers} write that to its {@link OutputFiles}. A daemon without a keeper writes to plain files, from which
 * each of its actions copies what is new: on Windows, without Perl, and if 0.7.0 has started it. Those files stay open, because the ones that
 * may have a secret are deleted. Thread-safe.
 */
final class DaemonOutput {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonOutput.class);

    /** Of one plain file at one action, which must not take long. */
    private static final int MOST_BYTES = 1024 * 1024;

    private static final int MOST_FILES = 16;

    private final OutputFiles files;
    private final Keepers keepers;
    private final List<RandomAccessFile> plainFiles = new ArrayList<>();
    private final Set<String> secrets = new HashSet<>();
    private final Masking masking = new Masking();
    private boolean isKnown;

    /** Whether a line without its end is copied. */
    enum Rest {
        LATER,
        NOW
    }

    DaemonOutput(OutputFiles files, Path keepersDirectory) {
        this.files = files;
        this.keepers = new Keepers(keepersDirectory, files);
    }

    Keepers keepers() {
        return keepers;
    }

    /** An action uses this secret, so the daemon may print it from now on. */
    synchronized void mask(String secret) {
        if (secrets.add(secret)) {
            masking.add(secret);
            keepers.mask(secret);
        }
    }

    synchronized void begin() {
        keepers.beforeStart();
        isKnown = true;
    }

    synchronized boolean tryFollowing(List<Path> outputFiles) {
        try {
            for (Path file : outputFiles) {
                plainFiles.add(new RandomAccessFile(file.toFile(), "r"));
            }
            while (plainFiles.size() > MOST_FILES) { // each recover adds some
                plainFiles.remove(MOST_FILES / 2).close();
            }
            return true;
        } catch (IOException e) {
            LOG.warn("cannot follow the output of a daemon: {}", e.toString());
            return false;
        }
    }

    /** Finds the plain files of a daemon that an earlier kit-host has started, and follows them from their present end. */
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

    synchronized void copy(Rest rest) {
        forEach(file -> copy(file, rest));
    }

    private void copy(RandomAccessFile file, Rest rest) throws IOException {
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
        var lines = new ArrayList<>(masking.apply(new String(bytes, 0, end, StandardCharsets.UTF_8))
                .lines()
                .toList());
        if (!lines.isEmpty() && from > known) { // the first line may begin within a secret
            lines.set(
                    0,
                    "ark: lines are missing here, because the daemon has printed more than 1 MiB since its last check");
        }
        if (!lines.isEmpty()) {
            files.append(Instant.now(), lines);
        }
    }

    /** Call it when no process is left. Returns when the files have all lines. */
    synchronized void end() {
        keepers.awaitAll();
        copy(Rest.NOW);
        forEach(RandomAccessFile::close);
        plainFiles.clear();
    }

    /** The number after which later lines follow. */
    long position() {
        return files.end();
    }

    /** The last lines since this position, without the blank ones. */
    List<String> linesAfter(long position, int most) {
        try {
            var lines = files.after(position, Integer.MAX_VALUE).stream()
                    .map(LogLine::text)
                    .filter(line -> !line.isBlank())
                    .toList();
            return lines.subList(Math.max(0, lines.size() - most), lines.size());
        } catch (IOException e) {
            LOG.warn("cannot read the output of {}: {}", files.tag(), e.toString());
            return List.of();
        }
    }

    private interface FileAction {
        void on(RandomAccessFile file) throws IOException;
    }

    private void forEach(FileAction action) {
        for (RandomAccessFile file : plainFiles) {
            try {
                action.on(file);
            } catch (IOException e) {
                LOG.warn("cannot copy the output of {}: {}", files.tag(), e.toString());
            }
        }
    }
}
