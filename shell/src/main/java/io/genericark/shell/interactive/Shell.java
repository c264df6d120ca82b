package io.genericark.shell.interactive;

import io.genericark.core.Message;
import io.genericark.messages.Language;
import io.genericark.shell.command.ShellCommand;
import io.genericark.shell.line.ScriptLines;
import io.genericark.shell.line.Words;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.session.AssumedSize;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.Time;
import java.io.ByteArrayInputStream;
import java.io.IOError;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.jline.builtins.Less;
import org.jline.builtins.Source;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.Signals;

/** The interactive shell on one terminal. Blocks until Ctrl-D or {@code exit}; for one thread. */
public final class Shell {
    private static final Set<String> LEAVING = Set.of(ShellCommand.EXIT.word(), "quit");
    private static final Pattern AFTER_ROOT_PROMPT = Pattern.compile("(?m)^\\h*#\\h+ark\\h");
    static final Duration TAB_PATIENCE = Duration.ofSeconds(1);
    private static final String INTERRUPT = "INT";
    private static final String GREETING = "Tab completes, 'help' lists the commands, 'exit' leaves.";

    private final Terminal terminal;
    private final LineRunner runner;
    private final Prompt prompt;
    private final Console console;
    private final CommandHistory history;
    private final Language language;
    private final AtomicBoolean isInterrupted = new AtomicBoolean();
    private int code = Exit.OK.code();

    private Shell(Terminal terminal, Map<String, String> environment, CommandHistory history, Duration tabPatience) {
        this.terminal = terminal;
        this.history = history;
        language = Language.of(environment);
        console = new Console(
                terminal.writer(),
                terminal.writer(),
                () -> page(terminal, environment),
                new AnswerReader(terminal),
                Time.SYSTEM);
        runner = new LineRunner(console, environment, this::pageThrough);
        var reader = LineReaderBuilder.builder()
                .appName("ark")
                .terminal(terminal)
                .parser(Words.parser())
                .completer(new GrammarCompleter(console, environment, tabPatience))
                .history(history)
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                // a second Tab lists again: it must not put the first candidate into the line
                .option(LineReader.Option.AUTO_MENU, false)
                .build();
        history.attach(reader);
        prompt = new Prompt(console.in(language), environment, reader);
    }

    /** The shell of this process. */
    public static int onTerminal(Map<String, String> environment) throws IOException {
        try (var terminal = TerminalBuilder.builder().system(true).dumb(true).build()) {
            return on(terminal, environment, CommandHistory.ofUser(environment), TAB_PATIENCE);
        }
    }

    /**
     * A shell on a given terminal.
     *
     * @param tabPatience how long Tab waits for names
     */
    static int on(Terminal terminal, Map<String, String> environment, CommandHistory history, Duration tabPatience) {
        var shell = new Shell(terminal, environment, history, tabPatience);
        if (!isDumb(terminal)) {
            try (var _ = new AssumedSize(terminal)) {
                return shell.loop();
            }
        }
        // a dumb terminal leaves Ctrl-C to the JVM, which would exit
        var before = Signals.register(INTERRUPT, () -> terminal.raise(Terminal.Signal.INT));
        try {
            return shell.loop();
        } finally {
            Signals.unregister(INTERRUPT, before);
        }
    }

    static boolean isDumb(Terminal terminal) {
        return terminal.getType().startsWith(Terminal.TYPE_DUMB);
    }

    private static Page page(Terminal terminal, Map<String, String> environment) {
        var width = terminal.getWidth() > 0 ? terminal.getWidth() : Page.UNLIMITED;
        var plain =
                isDumb(terminal) || !environment.getOrDefault("NO_COLOR", "").isEmpty();
        return new Page(
                width,
                terminal.getHeight() > 0 ? terminal.getHeight() : Page.UNLIMITED,
                plain ? Paint.NONE : Paint.ANSI,
                isDumb(terminal) ? Branches.ASCII : Branches.of(terminal.encoding()));
    }

    private int loop() {
        terminal.writer().println(language.text(GREETING));
        terminal.flush();
        // while the prompt waits for the node, Ctrl-C must not end the JVM
        terminal.handle(Terminal.Signal.INT, _ -> {});
        while (true) {
            try {
                printHistoryProblem();
                var text = prompt.readLine();
                printHistoryProblem();
                if (!runInput(text)) {
                    return code;
                }
            } catch (UserInterruptException ctrlC) {
                endLineOfDumb();
                code = Exit.INTERRUPTED.code();
            } catch (EndOfFileException ctrlD) {
                return code;
            }
        }
    }

    /** Runs what was typed or pasted like a script, up to the first failure or Ctrl-C. False after {@code exit}. */
    private boolean runInput(String text) {
        var commands = ScriptLines.ofEditor(text);
        if (commands.isEmpty() && AFTER_ROOT_PROMPT.matcher(text).find()) {
            printErr(Message.of("nothing was run, because '#' begins a comment. Next: enter the command without it"));
        }
        for (var command : commands) {
            if (LEAVING.contains(command.text().strip())) {
                return false;
            }
            code = run(command.text());
            if (code != Exit.OK.code() || isInterrupted.get()) {
                if (commands.size() > 1) {
                    runner.printStopped(command, isInterrupted.get() ? Exit.INTERRUPTED.code() : code);
                }
                break;
            }
        }
        return true;
    }

    /** Runs a line, during which Ctrl-C interrupts the command and not the shell. */
    private int run(String line) {
        var me = Thread.currentThread();
        isInterrupted.set(false);
        var before = terminal.handle(Terminal.Signal.INT, signal -> {
            isInterrupted.set(true);
            me.interrupt();
        });
        try {
            return runner.run(line);
        } finally {
            terminal.handle(Terminal.Signal.INT, before);
            // an interrupt that came too late must not end the next command
            var late = Thread.interrupted();
            if (late || isInterrupted.get()) {
                isInterrupted.set(true);
                console.err().println();
            }
            console.err().flush();
        }
    }

    private void printHistoryProblem() {
        history.takeProblem().ifPresent(this::printErr);
    }

    private void printErr(Message message) {
        console.printErr("ark: " + language.text(message));
    }

    /** Starts a new line on a dumb terminal, where JLine leaves the cursor after {@code ^C}. */
    private void endLineOfDumb() {
        if (isDumb(terminal)) {
            terminal.writer().println();
            terminal.writer().flush();
        }
    }

    /** JLine's own pager, so that no other program has to share the terminal. */
    private void pageThrough(List<String> lines) {
        if (isDumb(terminal) || lines.size() < terminal.getHeight()) {
            lines.forEach(console.out()::println);
            return;
        }
        var text = new ByteArrayInputStream(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
        try {
            new Less(terminal, Path.of(""))
                    .run(new Source.InputStreamSource(text, true, language.text("q leaves, / searches")));
        } catch (InterruptedException ctrlC) {
            Thread.currentThread().interrupt();
        } catch (IOException | IOError e) {
            if (!(e.getCause() instanceof InterruptedIOException)) { // that is Ctrl-C, too
                printErr(Message.of("the pager failed: {}. Next: repeat the command without '| less'", e.getMessage()));
            }
        }
    }
}
