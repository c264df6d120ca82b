package io.genericark.shell.line;

import io.genericark.shell.line.CommandText.Ending;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the commands of a script. A line that ends in a backslash continues on the next one. A comment or an empty line does not cut off the
 * options after it: the command would run without them, and one may be {@code --plan}.
 */
public final class ScriptLines {
    private final BufferedReader lines;
    private Optional<String> peeked = Optional.empty();
    private int read;
    private boolean endsInsideCommand;

    /**
     * One command, without comments.
     *
     * @param number that of its first line, from 1
     */
    public record ScriptLine(int number, String text) {
        /** True for empty lines and comments. */
        public boolean isEmpty() {
            return text.isBlank();
        }
    }

    public ScriptLines(BufferedReader lines) {
        this.lines = lines;
    }

    /** The commands of a text; none of them is empty. */
    public static List<ScriptLine> of(String text) {
        return reading(text).commands();
    }

    /** Splits the text of a line editor into commands. The editor reads CR and LF as a line break each, so CRLF arrives as two. */
    public static List<ScriptLine> ofEditor(String text) {
        var isDoubled = text.strip().replace("\n\n", "").indexOf('\n') < 0;
        return of(isDoubled ? text.replace("\n\n", "\n") : text);
    }

    /** True when a line editor has to read on. One empty line may be the second half of a CRLF; two end any command. */
    static boolean isUnfinished(String text) {
        var script = reading(text);
        var _ = script.commands();
        return script.endsInsideCommand && !text.endsWith("\n\n");
    }

    private static ScriptLines reading(String text) {
        return new ScriptLines(new BufferedReader(new StringReader(text)));
    }

    private List<ScriptLine> commands() {
        try {
            var commands = new ArrayList<ScriptLine>();
            for (var line = next(); line.isPresent(); line = next()) {
                line.filter(each -> !each.isEmpty()).ifPresent(commands::add);
            }
            return commands;
        } catch (IOException e) {
            throw new UncheckedIOException(e); // a text in memory has none
        }
    }

    /** The next command, comment or empty line; empty at the end. Reads no further than it needs to find the end of the command. */
    public Optional<ScriptLine> next() throws IOException {
        if (peek().isEmpty()) {
            return Optional.empty();
        }
        var first = read + 1;
        var command = new CommandText();
        var ending = command.append(take());
        while (ending == Ending.CONTINUED || (ending == Ending.EMPTY && !command.isBlank())) {
            var more = peek();
            endsInsideCommand = more.isEmpty();
            if (more.isEmpty() || (ending == Ending.EMPTY && !CommandText.beginsNoCommand(more.get()))) {
                break;
            }
            ending = command.append(take());
        }
        return Optional.of(new ScriptLine(first, command.toString()));
    }

    private Optional<String> peek() throws IOException {
        if (peeked.isEmpty()) {
            peeked = Optional.ofNullable(lines.readLine());
        }
        return peeked;
    }

    private String take() {
        var line = peeked.orElseThrow();
        peeked = Optional.empty();
        read++;
        return line;
    }
}
