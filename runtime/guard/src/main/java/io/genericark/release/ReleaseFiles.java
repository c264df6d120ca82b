package io.genericark.release;

import io.genericark.process.FileAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One file per resource with release steps, replaced atomically, and next to them the scripts that the steps run. Files that are no longer
 * needed are kept, without steps: so a missing file was deleted by something else. Blocks on the file system.
 */
public final class ReleaseFiles {
    private static final String STEPS = ".json";
    private static final String SCRIPT = ".sh";
    private static final String REQUEST = ".request";

    private static final ReleaseSteps NONE = new ReleaseSteps(List.of(), 0);

    private final Path directory;

    public ReleaseFiles(Path directory) {
        this.directory = directory;
    }

    /** Replaces the steps of a resource. Every release that starts after this returns runs them. */
    public void write(String tag, ReleaseSteps steps) throws IOException {
        replace(fileName(tag), StepsFormat.write(steps));
    }

    /** Updates the declared time of a resource in service. Repeatable. */
    public void declare(String tag, long declaredMillis) throws IOException {
        ReleaseSteps steps = stepsOf(tag).orElse(NONE); // the guard writes a damaged file again
        if (!steps.commands().isEmpty() && steps.declaredMillis() != declaredMillis) {
            write(tag, new ReleaseSteps(steps.commands(), declaredMillis));
        }
    }

    /** Whether the kit has registered steps for this resource. A damaged file counts, because the guard writes it again. */
    public boolean hasOwnSteps(String tag) throws IOException {
        return stepsOf(tag)
                .map(steps -> !steps.commands().isEmpty() && !steps.isDefault())
                .orElse(true);
    }

    /** Empty if their file is damaged. */
    public Optional<ReleaseSteps> stepsOf(String tag) throws IOException {
        Path file = directory.resolve(fileName(tag));
        if (!Files.exists(file)) {
            return Optional.of(NONE);
        }
        byte[] content = Files.readAllBytes(file);
        return isDamaged(fileName(tag), content) ? Optional.empty() : Optional.of(StepsFormat.read(content));
    }

    /** Saves the request of a {@link DefaultStep} unless it is unchanged, and returns its file. */
    public Path saveRequest(String tag, String request) throws IOException {
        String name = FileAccess.CURRENT.nameFor(tag) + REQUEST;
        Path file = directory.resolve(name).toAbsolutePath();
        byte[] content = request.getBytes(StandardCharsets.UTF_8);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            replace(name, content);
        }
        return file;
    }

    /** Whether {@link #saveRequest} has written this file. */
    public static boolean isRequest(Path file) {
        return file.toString().endsWith(REQUEST);
    }

    /** Discards the steps of a resource that is out of service. Repeatable. */
    public void remove(String tag) throws IOException {
        if (Files.exists(directory.resolve(fileName(tag)))) {
            write(tag, NONE);
        }
    }

    /**
     * What is in the directory.
     *
     * @param steps by tag; only of resources that have some
     * @param unreadable why, by tag: that resource may be in service, but its steps cannot run
     */
    public record Found(SortedMap<String, ReleaseSteps> steps, SortedMap<String, String> unreadable) {}

    /** All steps by tag. A file that cannot be read is an exception that names it: its resource may be in service. */
    public SortedMap<String, ReleaseSteps> read() throws IOException {
        Found found = parse(contents());
        if (!found.unreadable().isEmpty()) {
            throw new IOException(String.join("; ", found.unreadable().values()));
        }
        return found.steps();
    }

    /** All steps that can be read, and what cannot: one damaged file does not hide the others. */
    Found parse(SortedMap<String, byte[]> contents) {
        Found found = new Found(new TreeMap<>(), new TreeMap<>());
        contents.forEach((name, content) -> {
            if (name.endsWith(STEPS)) {
                parse(name, content, found);
            }
        });
        return found;
    }

    private void parse(String name, byte[] content, Found found) {
        String tag = tag(name);
        try {
            ReleaseSteps steps = StepsFormat.read(content);
            if (!steps.commands().isEmpty()) {
                found.steps().put(tag, steps);
            }

        } catch (RuntimeException e) {
            found.unreadable().put(tag, directory.resolve(name) + " has no release steps: " + e.getMessage());
        }
    }

    static boolean isDamaged(String name, byte[] content) {
        try {
            return name.endsWith(STEPS)
                    && StepsFormat.read(content).declaredMillis() < 0; // only tests whether it can be read
        } catch (RuntimeException e) {
            return true;
        }
    }

    static String tag(String name) {
        return URLDecoder.decode(name.substring(0, name.lastIndexOf('.')), StandardCharsets.UTF_8);
    }

    private static String fileName(String tag) {
        return FileAccess.CURRENT.nameFor(tag) + STEPS;
    }

    /** The files as they are, by name: steps, and the scripts that they run. */
    SortedMap<String, byte[]> contents() throws IOException {
        SortedMap<String, byte[]> contents = new TreeMap<>();
        if (!Files.isDirectory(directory)) {
            return contents;
        }
        try (var files = Files.list(directory)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                String name = String.valueOf(file.getFileName());
                if (Stream.of(STEPS, SCRIPT, REQUEST, ReleaseHost.COMMAND_FILE).anyMatch(name::endsWith)) {
                    read(file, name, contents);
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return contents;
    }

    private static void read(Path file, String name, SortedMap<String, byte[]> contents) throws IOException {
        try {
            contents.put(name, Files.readAllBytes(file));
        } catch (NoSuchFileException deletedMeanwhile) {
            contents.remove(name);
        }
    }

    /** Replaces a file atomically: a reader sees the old one or the new one. */
    void replace(String name, byte[] content) throws IOException {
        FileAccess.CURRENT.move(whole(name, content), directory.resolve(name));
    }

    /** Writes a missing file. Returns false, and changes nothing, if it exists again. */
    boolean writeMissing(String name, byte[] content) throws IOException {
        Path whole = whole(name, content);
        try {
            Files.createLink(directory.resolve(name), whole);
            return true;
        } catch (FileAlreadyExistsException cameBack) {
            return false;
        } finally {
            Files.deleteIfExists(whole);
        }
    }

    public void create() throws IOException {
        FileAccess.CURRENT.createDirectories(directory, "rwx------");
    }

    /** Writes a temporary file that only this user can read, because steps and scripts may hold secrets. */
    private Path whole(String name, byte[] content) throws IOException {
        create();
        Path whole = Files.createTempFile(directory, name, ".new"); // mode 0600
        Files.write(whole, content);
        return whole;
    }
}
