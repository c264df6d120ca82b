package io.genericark.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What every user may read of a process in {@code /proc/PID/stat}, without waiting for the process. Source: proc_pid_stat(5), fields 3
 * (state), 4 (parent), 5 (group), 6 (session), 9 (flags), 14 to 17 (CPU time), 19 (nice), 22 (start), 26 (start of the code; 0 until execve is done), 34 (caught signals), 50 and 51 (start and
 * end of the environment).
 *
 * @param cpuMillis with that of the children for which it has waited
 * @param startedTicks when it was started, since boot
 * @param isKernelThread not a real process
 * @param hasNoEnvironment it was started with an empty one, or this user may not know
 */
public record ProcessStat(
        char state,
        long parent,
        long group,
        long session,
        long cpuMillis,
        int nice,
        long startedTicks,
        boolean isKernelThread,
        boolean isStarted,
        boolean hasNoEnvironment,
        boolean catchesSigterm) {

    private static final long KERNEL_THREAD = 0x0020_0000; // PF_KTHREAD
    private static final long MILLIS_PER_TICK = 10; // USER_HZ is 100 on x86-64 and arm64
    private static final long SIGTERM = 1 << 14;

    public static ProcessStat of(Path directory) throws IOException {
        return parse(Files.readString(directory.resolve("stat"), StandardCharsets.ISO_8859_1));
    }

    /** Empty once the process has ended, and on a system without {@code /proc}. */
    public static Optional<ProcessStat> read(long pid) {
        try {
            return Optional.of(of(Path.of("/proc", Long.toString(pid))));
        } catch (IOException ended) {
            return Optional.empty();
        }
    }

    /** Whether a signal such as SIGSTOP holds this process. False once it has ended, and on a system without {@code /proc}. */
    public static boolean isStopped(long pid) {
        return read(pid).filter(stat -> stat.state() == 'T').isPresent();
    }

    static ProcessStat parse(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).strip().split(" ", -1);
        return new ProcessStat(
                fields[0].charAt(0),
                number(fields, 4),
                number(fields, 5),
                number(fields, 6),
                (number(fields, 14) + number(fields, 15) + number(fields, 16) + number(fields, 17)) * MILLIS_PER_TICK,
                (int) number(fields, 19),
                number(fields, 22),
                (number(fields, 9) & KERNEL_THREAD) != 0,
                number(fields, 26) != 0,
                number(fields, 50) == number(fields, 51),
                (number(fields, 34) & SIGTERM) != 0);
    }

    private static long number(String[] fields, int field) {
        return Long.parseLong(fields[field - 3]);
    }

    /** Whether the process has ended. For one with threads, this tells only about its first thread. */
    public boolean isDead() {
        return state == 'Z' || state == 'X';
    }

    /**
     * Whether a process without a visible environment may still have one: execve was replacing its memory at that
     * moment.
     */
    public boolean isReplacingItsProgram() {
        return !isDead() && !isKernelThread && !(isStarted && hasNoEnvironment);
    }
}
