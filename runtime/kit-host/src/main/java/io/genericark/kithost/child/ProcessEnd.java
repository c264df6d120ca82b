package io.genericark.kithost.child;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a process has ended, as a {@link Keeper} has noted it. Pure. */
public record ProcessEnd(long pid, String name, Kind kind, int number) {
    private static final Pattern LINE = Pattern.compile("\\d{1,9} (exited|killed) \\d{1,3} .*");

    /** By their numbers. Source: signal(7). */
    private static final List<String> SIGNALS = List.of(
            ("0 HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN"
                            + " TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS")
                    .split(" "));

    /** What a shell adds to the number of the signal that has killed its command. */
    private static final int BY_A_SHELL = 128;

    /** What the number is. */
    public enum Kind {
        EXIT_CODE,
        SIGNAL
    }

    /** Whether the kernel's OOM killer has ended any process since this one was last seen alive. */
    public enum OomKiller {
        IDLE,
        ACTIVE
    }

    static Optional<ProcessEnd> parse(String line) {
        if (!LINE.matcher(line).matches()) {
            return Optional.empty();
        }
        String[] fields = line.split(" ", 4);
        Kind kind = fields[1].equals("exited") ? Kind.EXIT_CODE : Kind.SIGNAL;
        return Optional.of(new ProcessEnd(Long.parseLong(fields[0]), fields[3], kind, Integer.parseInt(fields[2])));
    }

    /**
     * The end that explains why a daemon is gone. The workers that follow their master explain nothing, nor does a job that failed long
     * before, nor a launcher that has succeeded.
     *
     * @param ends the earliest first
     * @param main the main processes, as far as they are known
     */
    public static Optional<ProcessEnd> cause(List<ProcessEnd> ends, Collection<Long> main) {
        List<ProcessEnd> fromMain =
                ends.stream().dropWhile(end -> !main.contains(end.pid)).toList();
        List<ProcessEnd> candidates = fromMain.isEmpty() ? ends.reversed() : fromMain;
        return Stream.concat(candidates.stream().filter(end -> end.number != 0), candidates.stream())
                .findFirst();
    }

    /** As in {@code nginx (4711) was killed by SIGSEGV}. */
    public String describe(OomKiller killer) {
        String process = name + " (" + pid + ")";
        if (kind == Kind.SIGNAL) {
            return process + " was killed by " + signal(number, killer);
        }
        int signal = number - BY_A_SHELL;
        return process + " exited with code " + number
                + (signal > 0 && signal < SIGNALS.size() ? ", which stands for " + signal(signal, killer) : "");
    }

    private static String signal(int number, OomKiller killer) {
        String name = number < SIGNALS.size() ? "SIG" + SIGNALS.get(number) : "signal " + number;
        return number == SIGNALS.indexOf("KILL") && killer == OomKiller.ACTIVE
                ? name + ", most likely from the OOM killer"
                : name;
    }
}
