package io.genericark.kithost.child;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds batch files that {@code cmd.exe} would misread. It reports no such error, and may even end with exit code 0. */
final class BatchFiles {
    private static final int READ_BYTES = 1024 * 1024;
    private static final Pattern NAME = Pattern.compile("(?i).*\\.(cmd|bat)");
    private static final Pattern LABEL = Pattern.compile("(?m)^[ \\t]*:\\w");
    private static final Pattern BARE_LF = Pattern.compile("(?<!\\r)\\n");
    private static final Pattern BARE_CR = Pattern.compile("\\r(?![\\r\\n]|\\z)");

    private BatchFiles() {}

    /**
     * What would keep a batch file from running. Empty for a good one, for other files, and for one that cannot be read.
     * Blocks on the file system.
     */
    static Optional<ScriptFault> fault(Path file) {
        if (!NAME.matcher(file.toString()).matches()) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return why(new String(in.readNBytes(READ_BYTES), StandardCharsets.ISO_8859_1))
                    .map(why -> new ScriptFault(
                            file + ": " + why,
                            "save it as ANSI, or as UTF-8 without a byte order mark, with the line ends of Windows (CRLF)",
                            Optional.empty()));
        } catch (IOException reportedByItsStart) {
            return Optional.empty();
        }
    }

    private static Optional<String> why(String bytes) {
        if (bytes.indexOf('\0') >= 0) {
            return Optional.of("it is in UTF-16, which cmd.exe cannot read");
        }
        if (bytes.startsWith("\u00EF\u00BB\u00BF")) {
            return Optional.of("it begins with a byte order mark, which breaks its first line");
        }
        if (BARE_CR.matcher(bytes).find()) {
            return Optional.of("its lines end with a carriage return alone (CR), so cmd.exe takes them for one");
        }
        return BARE_LF.matcher(bytes).find() && LABEL.matcher(bytes).find()
                ? Optional.of("it has the line ends of Linux (LF), with which cmd.exe can miss a label")
                : Optional.empty();
    }
}
