package io.genericark.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The processes of one resource in a test: those of {@link KitContext#spawn}, their descendants, and on Linux all that have inherited a
 * variable from {@link KitContext#processBuilder}. Thread-safe.
 */
final class DaemonProcesses {
    static final Duration PAUSE = Duration.ofMillis(20);

    private static final String VARIABLE = "ARK_CONTRACT_RESOURCE";

    private final String mark = UUID.randomUUID().toString();
    private final Set<ProcessHandle> known = ConcurrentHashMap.newKeySet();

    void mark(ProcessBuilder builder) {
        builder.environment().put(VARIABLE, mark);
    }

    void add(long pid) {
        ProcessHandle.of(pid).ifPresent(known::add);
    }

    List<ProcessHandle> all() {
        ProcessHandle.allProcesses()
                .filter(process -> read(process, "environ").contains(VARIABLE + "=" + mark))
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .forEach(known::add);
        known.removeIf(process -> !process.isAlive() || read(process, "stat").contains(") Z "));
        List.copyOf(known).forEach(process -> process.descendants().forEach(known::add));
        return List.copyOf(known);
    }

    /** Those whose parent is not among them. */
    List<ProcessHandle> main() {
        List<ProcessHandle> all = all();
        return all.stream()
                .filter(process -> process.parent().filter(all::contains).isEmpty())
                .toList();
    }

    boolean exist() {
        return !all().isEmpty();
    }

    /** Returns when none is left. */
    void kill() throws InterruptedException {
        for (List<ProcessHandle> left = all(); !left.isEmpty(); left = all()) {
            left.forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(PAUSE);
        }
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file), ISO_8859_1);
        } catch (IOException endedOrNotLinux) {
            return "";
        }
    }
}
