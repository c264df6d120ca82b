package io.genericark.kithost.adapter;

import io.genericark.api.LetGoStep;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A small shell script that the guard runs to stop a resource. It sets an environment and runs the commands. It may contain passwords
 * that were given as plain parameters, so only its owner can read it. It stays when the resource is out of service, until the next
 * restore replaces it.
 */
public final class ReleaseScript {

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private final StringBuilder text = new StringBuilder("#!/bin/sh\n");

    /** Whether a shell can export this name. Any other would end the script. */
    static boolean isVariable(String name) {
        return VARIABLE.matcher(name).matches();
    }

    /** Exports variables, sorted by name. Names that a shell cannot export are left out. */
    public ReleaseScript environment(Map<String, String> environment) {
        environment.entrySet().stream()
                .filter(each -> isVariable(each.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .forEach(each -> text.append("export ")
                        .append(each.getKey())
                        .append('=')
                        .append(quoted(each.getValue()))
                        .append('\n'));
        return this;
    }

    /** Exports variables that are read from files when the script runs, so that it contains no copy of a secret. */
    public ReleaseScript secrets(Map<String, Path> files) {
        var exported = new TreeMap<>(files);
        exported.keySet().removeIf(name -> !isVariable(name));
        exported.forEach((name, file) -> text.append("export ")
                .append(name)
                .append("=\"$(cat ")
                .append(quoted(file.toAbsolutePath().toString()))
                .append(")\"\n"));
        return this;
    }

    /** Adds lines of shell script. */
    public ReleaseScript lines(String shell) {
        text.append(shell);
        return this;
    }

    /** Reads a file that comes with the runtime. */
    static String resource(String name) {
        try (InputStream in =
                Objects.requireNonNull(ReleaseScript.class.getResourceAsStream("release/" + name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Writes the script of a resource atomically.
     *
     * @return the release step that runs it
     * @throws UncheckedIOException when it cannot be written: the resource must not be started then
     */
    public LetGoStep write(Path directory, String tag) {
        Path file = file(directory, tag);
        Path whole = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.createDirectories(directory);
            Files.deleteIfExists(whole);
            Files.createFile(whole, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(whole, text);
            FileAccess.CURRENT.move(whole, file);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "nothing was started, because the script that would stop it cannot be written to " + file + ": "
                            + e,
                    e);
        }
        return LetGoStep.of("/bin/sh", file.toString());
    }

    private static Path file(Path directory, String tag) {
        return directory.toAbsolutePath().resolve(URLEncoder.encode(tag, StandardCharsets.UTF_8) + ".sh");
    }

    /** Quotes a word for a POSIX shell. */
    static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
