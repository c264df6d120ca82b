package io.genericark.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * The work that some processes have done since their start. A child's bytes and CPU time pass to the parent that has waited for it, so a sum
 * over a family drops only when its root exits. Sources: proc_pid_io(5), proc_pid_stat(5) and proc_pid_status(5).
 *
 * @param writtenBytes those passed to write(2), plus those of the pages made dirty, which shows writes to mapped files
 * @param wakeUps how often the living threads have waited for something, which shows traffic that write(2) does not carry
 * @param state the first that one of the threads is in
 */
public record ProcessWork(long writtenBytes, long cpuMillis, long wakeUps, State state) {
    public static final ProcessWork NONE = new ProcessWork(0, 0, 0, State.ASLEEP);

    /** What a thread is doing. */
    public enum State {
        /** This user or this system cannot tell. */
        UNKNOWN,
        /** In an uninterruptible sleep, as during fsync(2). */
        ON_DISK,
        /** It runs, or waits for a CPU. */
        RUNNABLE,
        ASLEEP
    }

    /** Reads one file for each thread, and three for each process. */
    public static ProcessWork of(Collection<ProcessHandle> processes) {
        return processes.stream().map(ProcessWork::of).reduce(NONE, ProcessWork::plus);
    }

    private static ProcessWork of(ProcessHandle process) {
        Path directory = Path.of("/proc", Long.toString(process.pid()));
        try (var threads = Files.newDirectoryStream(directory.resolve("task"))) {
            var work = new ProcessWork(
                    number(lines(directory.resolve("io")), "wchar:") + ProcessActivity.bytesWritten(process.pid()),
                    ProcessStat.of(directory).cpuMillis(),
                    0,
                    State.ASLEEP);
            for (Path thread : threads) {
                work = work.plus(ofThread(thread));
            }
            return work;
        } catch (IOException | DirectoryIteratorException unreadable) {
            return ProcessTable.read(process.pid()).isPresent() ? new ProcessWork(0, 0, 0, State.UNKNOWN) : NONE;
        }
    }

    private static ProcessWork ofThread(Path thread) {
        try {
            List<String> status = lines(thread.resolve("status"));
            State state = switch (value(status, "State:").charAt(0)) {
                case 'D' -> State.ON_DISK;
                case 'R' -> State.RUNNABLE;
                default -> State.ASLEEP;
            };
            return new ProcessWork(0, 0, number(status, "voluntary_ctxt_switches:"), state);
        } catch (IOException ended) {
            return NONE;
        }
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.readAllLines(file, StandardCharsets.ISO_8859_1); // the name of a thread may be any bytes
    }

    private static long number(List<String> lines, String key) throws IOException {
        return Long.parseLong(value(lines, key));
    }

    private static String value(List<String> lines, String key) throws IOException {
        return lines.stream()
                .filter(line -> line.startsWith(key))
                .map(line -> line.substring(key.length()).strip())
                .findFirst()
                .orElseThrow(() -> new IOException("no " + key));
    }

    /** The work of both. */
    public ProcessWork plus(ProcessWork other) {
        return new ProcessWork(
                writtenBytes + other.writtenBytes,
                cpuMillis + other.cpuMillis,
                wakeUps + other.wakeUps,
                state.compareTo(other.state) <= 0 ? state : other.state);
    }

    /** What was done between an earlier reading and this one, with this state. */
    public ProcessWork since(ProcessWork earlier) {
        return new ProcessWork(
                Math.max(0, writtenBytes - earlier.writtenBytes),
                Math.max(0, cpuMillis - earlier.cpuMillis),
                Math.max(0, wakeUps - earlier.wakeUps),
                state);
    }
}
