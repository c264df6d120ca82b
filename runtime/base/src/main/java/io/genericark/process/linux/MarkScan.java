package io.genericark.process.linux;

import io.genericark.process.NewProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessStat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One scan of all processes. Blocks for a few milliseconds, and a little longer for each process whose memory is locked: the kernel blocks
 * readers of its environment, for example as long as it waits for a dead file system. The other processes are scanned meanwhile.
 */
public final class MarkScan {

    /**
     * The result of a scan.
     *
     * @param found processes that carry all marks
     * @param undecided processes that cannot be decided now
     */
    public record Result(List<Long> found, List<Long> undecided) {}

    /** How long one process may keep a scan waiting. */
    static final long PATIENCE_NANOS = 50_000_000;

    private final ProcessMarks processes;
    private final List<Long> pids;
    private final List<ProcessMarks.Reading> readings = new ArrayList<>(); // under this
    private boolean abandoned; // under this
    private long patienceEnds = System.nanoTime() + PATIENCE_NANOS; // under this
    private Path thread = Path.of("/proc/self"); // under this; the reading thread

    private MarkScan(ProcessMarks processes, List<Long> pids) {
        this.processes = processes;
        this.pids = pids;
    }

    public static Result of(Collection<ProcessMarker> marks) {
        return of(marks, NewProcesses.ALL);
    }

    public static Result of(Collection<ProcessMarker> marks, NewProcesses candidates) {
        Path proc = Path.of("/proc");
        return of(proc, marks, candidates.among(pids(proc)));
    }

    public static Result of(Path proc, Collection<ProcessMarker> marks) {
        return of(proc, marks, pids(proc));
    }

    private static Result of(Path proc, Collection<ProcessMarker> marks, List<Long> pids) {
        ProcessMarks processes = new ProcessMarks(proc, marks);
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        List<Long> left = pids;
        while (!left.isEmpty()) {
            MarkScan scan = new MarkScan(processes, left);
            Thread.ofPlatform().name("scan-processes").daemon().start(scan::run);
            List<ProcessMarks.Reading> readings = scan.await();
            for (int i = 0; i < readings.size(); i++) {
                switch (readings.get(i)) {
                    case CARRIES -> result.found.add(left.get(i));
                    case UNDECIDED -> result.undecided.add(left.get(i));
                    case FREE -> {}
                }
            }
            left = left.subList(readings.size(), left.size());
        }
        return result;
    }

    private static List<Long> pids(Path proc) {
        List<Long> pids = new ArrayList<>();
        long self = ProcessHandle.current().pid();
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(proc, "[0-9]*")) {
            for (Path directory : directories) {
                long pid = Long.parseLong(proc.relativize(directory).toString());
                if (pid != self && pid > 1) {
                    pids.add(pid);
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException("/proc cannot be listed, so processes cannot be found: " + e, e);
        }
        return pids;
    }

    private void run() {
        nameThread();
        for (long pid : pids) {
            if (!add(processes.read(pid))) {
                return;
            }
        }
    }

    private void nameThread() {
        try {
            Path link = Files.readSymbolicLink(Path.of("/proc/thread-self"));
            synchronized (this) {
                thread = Path.of("/proc").resolve(link);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("/proc/thread-self cannot be read: " + e, e);
        }
    }

    /** Whether the reader waits for the process that it reads, and not for CPU time or for this JVM. */
    private boolean isBlocked() {
        try {
            var state = ProcessStat.of(thread).state();
            return state == 'D' || (state != 'R' && processes.isReadingEnvironment(pids.get(readings.size())));
        } catch (IOException e) {
            return true; // it has ended without an answer
        }
    }

    private synchronized boolean add(ProcessMarks.Reading reading) {
        if (!abandoned) {
            readings.add(reading);
            patienceEnds = System.nanoTime() + PATIENCE_NANOS;
        }
        if (readings.size() == pids.size()) {
            notifyAll();
        }
        return !abandoned;
    }

    /**
     * The results for the first processes, up to and including the one that could not be read in time, if there is one.
     */
    private synchronized List<ProcessMarks.Reading> await() {
        boolean interrupted = false;
        while (readings.size() < pids.size() && !abandoned) {
            long wait = patienceEnds - System.nanoTime();
            if (wait <= 0 && !isBlocked()) {
                patienceEnds = System.nanoTime() + PATIENCE_NANOS;
            } else if (wait <= 0) {
                abandoned = true;
                readings.add(processes.blocked(pids.get(readings.size())));
            } else {
                try {
                    TimeUnit.NANOSECONDS.timedWait(this, wait);
                } catch (InterruptedException e) {
                    interrupted = true; // an interrupted action still kills what it has started
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return List.copyOf(readings);
    }
}
