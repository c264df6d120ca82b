package io.genericark.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What Linux shows of the work of a process. One that has ended does nothing, and so does any on another system. Stateless; blocks. */
public final class ProcessActivity {
    private static final String TCP_LISTEN = "0A";

    private ProcessActivity() {}

    /** Whether it listens on a TCP port. */
    public static boolean isListening(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            Set<String> sockets = descriptors.map(ProcessTable::target).collect(Collectors.toSet());
            for (Path table : List.of(process.resolve("net/tcp"), process.resolve("net/tcp6"))) {
                if (Files.exists(table) && listsAny(table, sockets)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException ended) {
            return false;
        }
    }

    /** The kernel lists listening sockets first, so no connection is read. Source: Linux, Documentation/networking/proc_net_tcp.rst. */
    private static boolean listsAny(Path table, Set<String> sockets) throws IOException {
        try (Stream<String> lines = Files.lines(table)) {
            return lines.skip(1)
                    .map(line -> line.strip().split(" +", -1))
                    .takeWhile(fields -> fields.length > 9 && fields[3].equals(TCP_LISTEN))
                    .anyMatch(fields -> sockets.contains("socket:[" + fields[9] + "]"));
        }
    }

    /** How many processes the kernel's OOM killer has killed since the boot; empty where the system does not tell. Source: proc_vmstat(5). */
    public static OptionalLong oomKills() {
        try {
            return Files.readAllLines(Path.of("/proc/vmstat")).stream()
                    .filter(line -> line.startsWith("oom_kill "))
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                    .findFirst();
        } catch (IOException anotherSystem) {
            return OptionalLong.empty();
        }
    }

    /**
     * The bytes of memory that these processes use together, without the cache of files; empty if that is within the limit. The quick sum
     * counts a shared page for each process, so only a sum above the limit is worth the exact one. Source: proc_pid_status(5), proc_pid_smaps(5).
     */
    public static OptionalLong memoryAbove(Collection<Long> pids, long limit) {
        if (bytes(pids, "status", "(RssAnon|RssShmem):.*") <= limit) {
            return OptionalLong.empty();
        }
        long exact = bytes(pids, "smaps_rollup", "(Pss_Anon|Pss_Shmem):.*");
        return exact > limit ? OptionalLong.of(exact) : OptionalLong.empty();
    }

    private static long bytes(Collection<Long> pids, String file, String lines) {
        var wanted = Pattern.compile(lines).asMatchPredicate();
        long kibibytes = 0;
        for (long pid : pids) {
            try {
                kibibytes +=
                        Files.readAllLines(Path.of("/proc", Long.toString(pid), file), StandardCharsets.ISO_8859_1)
                                .stream()
                                .filter(wanted)
                                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                                .sum();
            } catch (IOException ended) {
                // it uses nothing
            }
        }
        return kibibytes << 10;
    }

    /** What it and its ended children have written for a disk, without pipes and sockets. Source: proc_pid_io(5). */
    public static long bytesWritten(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), "io")).stream()
                    .filter(line -> line.startsWith("write_bytes: "))
                    .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                    .sum();
        } catch (IOException ended) {
            return 0;
        }
    }
}
