package io.genericark.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * The processes that were started after some moment, identified by PID alone. Some are missed if the kernel has cycled through all PIDs
 * since, so safety must not depend on this. Source: pid_namespaces(7).
 */
public final class NewProcesses {
    /** Every process counts as new. */
    public static final NewProcesses ALL = new NewProcesses(OptionalLong.empty());

    private static final Path LAST_ID = Path.of("/proc/sys/kernel/ns_last_pid");

    private final OptionalLong lastBefore;

    private NewProcesses(OptionalLong lastBefore) {
        this.lastBefore = lastBefore;
    }

    /** Selects the processes that are started from now on; all processes, where the kernel does not reveal its last id. */
    public static NewProcesses fromNow() {
        return Platform.isWindows() ? ALL : new NewProcesses(lastId());
    }

    /** The new ones among processes that have been listed before this call. */
    public List<Long> among(List<Long> pids) {
        OptionalLong last = lastBefore.isPresent() ? lastId() : OptionalLong.empty();
        return last.isEmpty() ? pids : between(pids, lastBefore.getAsLong(), last.getAsLong());
    }

    /** The ids that were handed out after {@code before}, up to and including {@code last}. */
    static List<Long> between(List<Long> pids, long before, long last) {
        boolean wrapped = last < before;
        return pids.stream()
                .filter(pid -> wrapped ? (pid > before || pid <= last) : (pid > before && pid <= last))
                .toList();
    }

    private static OptionalLong lastId() {
        try {
            // not readString: it reads one byte first, and a sysctl file answers only the first read
            return OptionalLong.of(Long.parseLong(Files.readAllLines(LAST_ID).getFirst()));
        } catch (IOException e) {
            return OptionalLong.empty(); // a kernel without CONFIG_CHECKPOINT_RESTORE
        }
    }
}
