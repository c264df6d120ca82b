package io.genericark.authoring;

import io.genericark.kitclient.scripts.KitSources;
import io.genericark.kitclient.scripts.ScriptSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Waits until an author saves one of the files of a script kit. It polls, because editors replace files in ways that the events of a file
 * system report differently, and shared folders report not at all. For one thread.
 */
public final class WatchedKit {
    private static final Duration BETWEEN_SCANS = Duration.ofMillis(100);
    private static final Duration UNTIL_WRITTEN = Duration.ofMillis(30);

    /** Executables run in their own directory. A PID file or a log that they write there must not start them again. */
    private static final Pattern PROGRAM =
            Pattern.compile("[^.]+|[^.].*\\.(?:conf|sh|bash|py|m?js|pl|pm|rb|awk|cmd|bat|ps1)");

    private final Path source;
    private Map<Path, String> seen;

    /**
     * Notes the files as they are now.
     *
     * @param source the kit's file or directory
     */
    public WatchedKit(Path source) {
        this.source = source;
        this.seen = stamps();
    }

    /** Returns when the files differ from those at the last return, and no longer change. */
    public void awaitSave() throws InterruptedException {
        Map<Path, String> now = stamps();
        while (now.isEmpty() || now.equals(seen)) {
            Thread.sleep(BETWEEN_SCANS);
            now = stamps();
        }
        while (!now.equals(seen)) {
            seen = now;
            Thread.sleep(UNTIL_WRITTEN);
            now = stamps();
        }
    }

    /** Empty while an editor has moved a file away to replace it. */
    private Map<Path, String> stamps() {
        try {
            Map<Path, String> stamps = new HashMap<>();
            for (Path file : files()) {
                stamps.put(
                        file,
                        Files.size(file) + " " + Files.getLastModifiedTime(file) + " " + Files.isExecutable(file));
            }
            return stamps;
        } catch (IOException | UncheckedIOException beingReplaced) {
            return Map.of();
        }
    }

    private Collection<Path> files() throws IOException {
        if (Files.isDirectory(source)) {
            try (Stream<Path> all = Files.walk(source.toRealPath())) {
                return all.filter(file -> PROGRAM.matcher(String.valueOf(file.getFileName()))
                                        .matches()
                                && !file.toString().endsWith("~")
                                && Files.isRegularFile(file))
                        .toList();
            }
        }
        if (ScriptSource.language(source).isPresent()) {
            KitSources sources = new KitSources(source);
            return sources.computesNames() ? sources.all(_ -> true) : sources.imported();
        }
        Path description = source.resolveSibling(KitChoice.bare(String.valueOf(source.getFileName())) + ".conf");
        return Files.exists(description) ? List.of(source, description) : List.of(source);
    }
}
