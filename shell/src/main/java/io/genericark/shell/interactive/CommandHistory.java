package io.genericark.shell.interactive;

import io.genericark.core.Message;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jline.reader.LineReader;
import org.jline.reader.impl.history.DefaultHistory;

/**
 * The command history, in a file that only its user may read; lines with secrets are not saved. If the file fails, the history continues in
 * memory.
 */
final class CommandHistory extends DefaultHistory {
    private static final Pattern SECRET =
            Pattern.compile("(?i)\\b[\\w.-]*(password|passwd|secret|token|credential|key)[\\w.-]*\\s*=");

    private Optional<Path> file;
    private Optional<Message> problem = Optional.empty();

    private CommandHistory(Optional<Path> file) {
        this.file = file;
    }

    static CommandHistory inMemory() {
        return new CommandHistory(Optional.empty());
    }

    /** {@code ~/.ark/history}. */
    static CommandHistory ofUser(Map<String, String> environment) {
        var home = environment.getOrDefault("HOME", "");
        try {
            return home.isEmpty() ? withoutHome() : in(Path.of(home, ".ark"));
        } catch (InvalidPathException inThisLocale) {
            return withoutHome();
        }
    }

    private static CommandHistory withoutHome() {
        var history = inMemory();
        history.problem = Optional.of(Message.of("the history is not saved, because HOME names no directory"));
        return history;
    }

    static CommandHistory in(Path directory) {
        var file = directory.resolve("history");
        var history = new CommandHistory(Optional.of(file));
        try {
            FileAccess.CURRENT.createDirectories(directory, "rwx------");
            if (!Files.exists(file)) {
                FileAccess.CURRENT.createFile(file, "rw-------");
            }
        } catch (IOException e) {
            history.giveUpWriting(file);
        }
        return history;
    }

    /** Why the history is not saved; present only once. */
    Optional<Message> takeProblem() {
        var taken = problem;
        problem = Optional.empty();
        return taken;
    }

    @Override
    public void attach(LineReader reader) {
        file.ifPresent(f -> reader.setVariable(LineReader.HISTORY_FILE, f));
        super.attach(reader);
    }

    @Override
    public void add(Instant time, String line) {
        if (!SECRET.matcher(line).find()) {
            super.add(time, line);
        }
    }

    @Override
    public void load() {
        file.ifPresent(path -> {
            try {
                super.load();
            } catch (IOException | UncheckedIOException | IndexOutOfBoundsException unreadableOrCutOff) {
                giveUp(Message.of("the history is not saved, because {} cannot be read. Next: delete it", path));
            }
        });
    }

    @Override
    public void save() {
        file.ifPresent(path -> {
            try {
                super.save();
                FileAccess.CURRENT.setMode(path, "rw-------");
            } catch (IOException | UncheckedIOException e) {
                giveUpWriting(path);
            }
        });
    }

    private void giveUpWriting(Path path) {
        giveUp(Message.of(
                "the history is not saved, because {} cannot be written. Next: check its permissions and the free space",
                path));
    }

    private void giveUp(Message why) {
        file = Optional.empty();
        problem = Optional.of(why);
    }
}
