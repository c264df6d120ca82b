package io.genericark.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The running processes, without zombies and kernel threads. Stateless and thread-safe; listing all of them blocks for
 * a few milliseconds.
 */
public final class ProcessTable {

    private static final Path PROC = Path.of("/proc");
    private static final long STOP_SIGNALS = LongStream.of(1, 2, 3, 10, 12, 15, 28)
            .map(signal -> 1L << (signal - 1))
            .sum();

    private ProcessTable() {}

    /**
     * A running process.
     *
     * @param pid its id
     * @param name the kernel's name for it, at most 15 characters
     * @param uid the user id that it acts with
     * @param command its arguments, with blanks between them; its name when it shows none
     */
    public record Entry(long pid, String name, long uid, String command) {

        /** Whether the process has this name: the kernel's name for it, or that of the file that was started. */
        public boolean isCalled(String wanted) {
            String first = command.split(" ", 2)[0];
            return name.equals(wanted)
                    || first.substring(first.lastIndexOf('/') + 1).equals(wanted);
        }
    }

    /** All processes of this machine, in no particular order. */
    public static List<Entry> all() {
        return Processes.CURRENT.all();
    }

    public static List<Entry> allInProc() {
        List<Entry> found = new ArrayList<>();
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path directory : directories) {
                readFromProc(Long.parseLong(PROC.relativize(directory).toString()))
                        .ifPresent(found::add);
            }
        } catch (IOException e) {
            throw new IllegalStateException("/proc cannot be listed, so processes cannot be found: " + e, e);
        }
        return found;
    }

    /** One process; empty if it is not running. */
    public static Optional<Entry> read(long pid) {
        return Processes.CURRENT.read(pid);
    }

    /** The name under which a process has opened this descriptor for writing; empty where that is not known. */
    public static Optional<Path> outputFile(long pid, int descriptor) {
        Path link = PROC.resolve(Long.toString(pid), "fd", Integer.toString(descriptor));
        try {
            if (Platform.isWindows()) {
                return Optional.empty();
            }
            Path name = Files.readSymbolicLink(link);
            return name.isAbsolute()
                            && Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                                    .contains(PosixFilePermission.OWNER_WRITE)
                            && Files.isSameFile(link, name)
                    ? Optional.of(name)
                    : Optional.empty();
        } catch (IOException endedOrClosed) {
            return Optional.empty();
        }
    }

    /** Those of these processes that read, as their standard input, a pipe to which another of them prints; none where that is not known. */
    public static Set<Long> pipeReaders(List<Long> pids) {
        Map<String, Set<Long>> writers = new HashMap<>();
        for (long pid : pids) {
            Stream.of(stream(pid, "1"), stream(pid, "2"))
                    .filter(name -> name.startsWith("pipe:"))
                    .forEach(pipe ->
                            writers.computeIfAbsent(pipe, _ -> new HashSet<>()).add(pid));
        }
        return pids.stream()
                .filter(pid -> writers.getOrDefault(stream(pid, "0"), Set.of()).stream()
                        .anyMatch(writer -> !writer.equals(pid)))
                .collect(Collectors.toSet());
    }

    private static String stream(long pid, String descriptor) {
        return Platform.isWindows() ? "" : target(PROC.resolve(Long.toString(pid), "fd", descriptor));
    }

    static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    /** Whether a process has a handler for SIGTERM; false if it has ended, and where that is not known. */
    public static boolean catchesSigterm(long pid) {
        try {
            return !Platform.isWindows()
                    && ProcessStat.parse(text(PROC.resolve(Long.toString(pid), "stat")))
                            .catchesSigterm();
        } catch (IOException ended) {
            return false;
        }
    }

    /** Whether a process was sent a signal that may ask it to stop, and has not taken it, as a frozen one cannot. False where that is not known. */
    public static boolean holdsStopSignal(long pid) {
        try {
            return !Platform.isWindows()
                    && text(PROC.resolve(Long.toString(pid), "status"))
                            .lines()
                            .filter(line -> line.startsWith("ShdPnd:")) // source: proc_pid_status(5)
                            .map(line -> Long.parseUnsignedLong(
                                    line.substring(line.indexOf(':') + 1).strip(), 16))
                            .anyMatch(pending -> (pending & STOP_SIGNALS) != 0);
        } catch (IOException ended) {
            return false;
        }
    }

    public static Optional<Entry> readFromProc(long pid) {
        Path directory = PROC.resolve(Long.toString(pid));
        try {
            String stat = text(directory.resolve("stat"));
            ProcessStat known = ProcessStat.parse(stat);
            if (known.isDead() || known.isKernelThread()) {
                return Optional.empty();
            }
            String name = stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
            String command =
                    text(directory.resolve("cmdline")).replace('\0', ' ').strip();
            return Optional.of(new Entry(
                    pid, name, effectiveUid(text(directory.resolve("status"))), command.isEmpty() ? name : command));
        } catch (IOException e) {
            return Optional.empty(); // it has ended in the meantime
        }
    }

    private static long effectiveUid(String status) {
        return status.lines()
                .filter(line -> line.startsWith("Uid:"))
                .map(line -> Long.parseLong(line.split("\\s+", -1)[2]))
                .findFirst()
                .orElse(-1L);
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
