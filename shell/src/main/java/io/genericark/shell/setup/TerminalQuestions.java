package io.genericark.shell.setup;

import io.genericark.messages.Language;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.session.AssumedSize;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** Asks on a terminal, where lines can be edited. */
public final class TerminalQuestions implements Questions, AutoCloseable {
    private final Terminal terminal;
    private final AssumedSize size;
    private final LineReader reader;
    private final Language language;

    TerminalQuestions(Terminal terminal, Language language) {
        this.language = language;
        this.terminal = terminal;
        size = new AssumedSize(terminal);
        reader = LineReaderBuilder.builder()
                .appName("ark")
                .terminal(terminal)
                .variable(LineReader.DISABLE_HISTORY, true)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .build();
    }

    /** Opens the terminal of this process for questions. Fails inside the interactive shell, which cannot share it. */
    public static TerminalQuestions open(Language language) throws IOException {
        try {
            return new TerminalQuestions(
                    TerminalBuilder.builder().system(true).dumb(false).build(), language);
        } catch (IllegalStateException e) {
            throw Exit.FAILED.failure(
                    "the questions need the terminal for themselves. Next: leave this shell with 'exit', then type: ark"
                            + " init");
        }
    }

    @Override
    public String ask(String question, String byDefault) {
        try {
            var answer = reader.readLine(
                            language.text(question) + (byDefault.isEmpty() ? ": " : " [" + byDefault + "]: "))
                    .strip();
            return answer.isEmpty() ? byDefault : answer;
        } catch (UserInterruptException | EndOfFileException e) {
            throw Questions.stopped();
        }
    }

    @Override
    public void print(String text) {
        var page = new Page(terminal.getWidth() > 0 ? terminal.getWidth() : Page.UNLIMITED, Paint.NONE, Branches.ASCII);
        var sentence = text.stripLeading();
        var indent = text.substring(0, text.length() - sentence.length());
        terminal.writer().print(page.painted(Paint.Tone.PLAIN, indent + language.text(sentence), 0));
        terminal.flush();
    }

    @Override
    public void close() throws IOException {
        try (terminal) {
            size.close();
        }
    }
}
