package io.genericark.shell;

import io.genericark.core.Message;
import io.genericark.messages.Language;
import io.genericark.process.Platform;
import io.genericark.shell.interactive.AnswerReader;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.Time;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** The console of this process: a terminal or a pipe. */
final class Machine {
    private static final int USUAL_WIDTH = 80;
    private static final int USUAL_HEIGHT = 24;
    private static final StandardOutput OUT =
            new StandardOutput(new FileOutputStream(FileDescriptor.out), Machine::printErr);

    private Machine() {}

    /** True when both input and output are a terminal. */
    static boolean hasTerminal() {
        return terminal().isPresent();
    }

    private static Optional<java.io.Console> terminal() {
        return Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal);
    }

    static Console console() {
        var out = OUT.writer();
        var err = writer(System.err);
        if (!hasTerminal()) {
            var page = new Page(Page.UNLIMITED, forcedPaint(), Branches.ASCII);
            return new Console(out, err, () -> page, Console.Person.NOBODY, Time.SYSTEM);
        }
        var branches = Branches.of(terminal().map(java.io.Console::charset).orElse(StandardCharsets.US_ASCII));
        return new Console(out, err, () -> page(branches), new AtTerminal(), Time.SYSTEM);
    }

    /** The exit code of a command that returned this one: 1 if its output could not be written. */
    static int exitCode(int returned) {
        return OUT.exitCode(returned);
    }

    static void printErr(Message error) {
        var err = writer(System.err);
        err.println("ark: " + Language.of(System.getenv()).text(error));
        err.flush();
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
    }

    private static Paint paint() {
        var plain = !System.getenv().getOrDefault("NO_COLOR", "").isEmpty() || "dumb".equals(System.getenv("TERM"));
        var isOldConsole = Platform.isWindows() && System.getenv("WT_SESSION") == null; // it would show the escapes
        return plain || isOldConsole ? Paint.NONE : Paint.ANSI;
    }

    private static Paint forcedPaint() {
        var forced = System.getenv().getOrDefault("CLICOLOR_FORCE", "0");
        return forced.equals("0") || forced.isEmpty() ? Paint.NONE : paint();
    }

    /** Only a question with choices is worth the time that a line editor takes to start. */
    private record AtTerminal() implements Console.Person {
        @Override
        public Optional<String> ask(String question) {
            return Machine.ask(question);
        }

        @Override
        public Optional<String> ask(String question, List<String> choices) {
            try {
                return choices.isEmpty() || "dumb".equals(System.getenv("TERM"))
                        ? ask(question)
                        : AnswerReader.askOnTerminal(question, choices);
            } catch (IOException e) {
                throw Exit.FAILED.failure("cannot read from the terminal: {}", e);
            }
        }
    }

    private static Optional<String> ask(String question) {
        System.err.print(question);
        System.err.flush();
        // on a thread of its own, because Ctrl-C does not end a read
        var line = new FutureTask<Optional<String>>(() -> terminal().flatMap(t -> Optional.ofNullable(t.readLine())));
        Thread.ofPlatform().daemon().start(line);
        Optional<String> answer;
        try {
            answer = line.get();
        } catch (InterruptedException ctrlC) {
            answer = Optional.empty();
        } catch (ExecutionException e) {
            throw Exit.FAILED.failure("cannot read from the terminal: {}", e.getCause());
        }
        if (answer.isEmpty()) {
            System.err.println();
        }
        return answer;
    }

    private static Page page(Branches branches) {
        var size = size();
        return new Page(
                size.columns() > 0 ? size.columns() : USUAL_WIDTH,
                size.rows() > 0 ? size.rows() : USUAL_HEIGHT,
                paint(),
                branches);
    }

    private record Size(int rows, int columns) {
        static final Size UNKNOWN = new Size(0, 0);
    }

    /** The terminal's size, from {@code stty}, which answers much faster than a terminal library starts. */
    private static Size size() {
        try {
            var stty = new ProcessBuilder("stty", "size")
                    .redirectInput(ProcessBuilder.Redirect.INHERIT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            var size = new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
            stty.waitFor(1, TimeUnit.SECONDS);
            var numbers = size.split(" ", -1);
            return numbers.length == 2
                    ? new Size(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]))
                    : Size.UNKNOWN;
        } catch (IOException | NumberFormatException unknown) {
            return Size.UNKNOWN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Size.UNKNOWN;
        }
    }
}
