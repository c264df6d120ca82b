package io.genericark.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What every user may read of a process in {@code /proc/PID/stat}, without waiting for the process. Source: proc_pid_stat(5), fields 3
 * (state), 4 (parent), 6 (session), 9 (flags), 19 (nice), 22 (start), 26 (start of the code; 0 until execve is done), 34 (caught signals), 50 and 51 (start and
 * end of the environment).
 *
 * @param startedTicks when it was started, since boot
 * @param isKernelThread not a real process
 * @param hasNoEnvironment it was started with an empty one, or this user may not know
 */
public record ProcessStat(
        char state,
        long parent,
        long session,
        int nice,
        long startedTicks,
        boolean isKernelThread,
        boolean isStarted,
        boolean hasNoEnvironment,
        boolean catchesSigterm) {

    private static final long KERNEL_THREAD = 0x0020_0000; // PF_KTHREAD
    private static final long SIGTERM = 1 << 14;

    public static ProcessStat of(Path directory) throws IOException {
        return parse(Files.readString(directory.resolve("stat")));
    }

    /** Whether a signal such as SIGSTOP holds this process. False once it has ended, and on a system without {@code /proc}. */
    public static boolean isStopped(long pid) {
        try {
            return of(Path.of("/proc", Long.toString(pid))).state() == 'T';
        } catch (IOException ended) {
            return false;
        }
    }

    static ProcessStat parse(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).strip().split(" ", -1);
        return new ProcessStat(
                fields[0].charAt(0),
                number(fields, 4),
                number(fields, 6),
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
