package io.genericark.logging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Tells whether standard error leads to systemd's journal; see JOURNAL_STREAM in systemd.exec(5). */
public final class JournalStream {
    private static final Path STANDARD_ERROR = Path.of("/proc/self/fd/2");

    private JournalStream() {}

    public static boolean isStandardError(Map<String, String> environment) {
        return isThere(environment, STANDARD_ERROR);
    }

    /**
     * Whether the stream leads to the journal. Processes whose output goes elsewhere inherit the variable, so device and
     * inode must match.
     */
    static boolean isThere(Map<String, String> environment, Path stream) {
        var journal = environment.getOrDefault("JOURNAL_STREAM", "");
        if (journal.isEmpty()) {
            return false;
        }
        try {
            var found = Files.readAttributes(stream, "unix:dev,ino");
            return journal.equals(found.get("dev") + ":" + found.get("ino"));
        } catch (IOException e) {
            return false;
        }
    }
}
