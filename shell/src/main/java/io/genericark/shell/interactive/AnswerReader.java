package io.genericark.shell.interactive;

import io.genericark.shell.session.AssumedSize;
import io.genericark.shell.session.Console;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.reader.impl.completer.StringsCompleter;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.Signals;

/** Reads the answers to a command's questions with a line editor. An answer is no command, so it has no history and no quoting. Blocks. */
public final class AnswerReader implements Console.Person {
    private final Terminal terminal;

    AnswerReader(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Asks one question outside of the interactive shell. The signals of this process keep their handlers. */
    public static Optional<String> askOnTerminal(String question, List<String> choices) throws IOException {
        var before = Signals.register("INT", () -> {}); // JLine leaves the default handler behind
        try (var terminal = TerminalBuilder.builder()
                        .system(true)
                        .dumb(true)
                        .nativeSignals(false)
                        .build();
                var _ = new AssumedSize(terminal)) {
            return new AnswerReader(terminal).ask(question, choices);
        } finally {
            Signals.unregister("INT", before);
        }
    }

    @Override
    public Optional<String> ask(String question) {
        return ask(question, List.of());
    }

    @Override
    public Optional<String> ask(String question, List<String> choices) {
        var reader = LineReaderBuilder.builder()
                .appName("ark")
                .terminal(terminal)
                .parser(new DefaultParser().escapeChars(null).quoteChars(new char[0]))
                .completer(new StringsCompleter(choices))
                .variable(LineReader.DISABLE_HISTORY, true)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.AUTO_MENU, false)
                .option(LineReader.Option.INSERT_TAB, false)
                .build();
        try {
            return Optional.of(reader.readLine(question));
        } catch (UserInterruptException | EndOfFileException no) {
            if (Shell.isDumb(terminal)) { // JLine leaves the cursor after ^C
                terminal.writer().println();
                terminal.writer().flush();
            }
            return Optional.empty();
        }
    }
}
