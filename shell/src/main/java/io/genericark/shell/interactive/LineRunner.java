package io.genericark.shell.interactive;

import io.genericark.core.Message;
import io.genericark.messages.Language;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.command.ShellCommand;
import io.genericark.shell.line.ScriptLines;
import io.genericark.shell.line.Words;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntBiFunction;

/** Runs command lines of a script or of the shell. For one thread. */
public final class LineRunner {
    private static final Duration WATCH_EVERY = Duration.ofSeconds(2);
    /** The suffix with which a script continues after a failed command, as in a shell script. */
    private static final String ANYWAY = "|| true";

    private static final int LONGEST_ECHO = 1_000;
    /** Exit codes of commands that did what they were asked for, and found something. */
    private static final Set<Integer> FINDINGS = Set.of(Exit.DEGRADED.code(), Exit.HAS_CHANGES.code());

    private final Console console;
    private final Map<String, String> environment;
    private final Consumer<List<String>> pager;
    private final ToIntBiFunction<Console, List<String>> commands;

    /** Creates a runner that has no pager: {@code | less} prints everything. */
    public LineRunner(Console console, Map<String, String> environment) {
        this(console, environment, (to, words) -> ArkCommandLine.execute(to, environment, words));
    }

    /** @param commands runs the words of one command on a console, and returns the exit code */
    public LineRunner(
            Console console, Map<String, String> environment, ToIntBiFunction<Console, List<String>> commands) {
        this(console, environment, lines -> lines.forEach(console.out()::println), commands);
    }

    LineRunner(Console console, Map<String, String> environment, Consumer<List<String>> pager) {
        this(console, environment, pager, (to, words) -> ArkCommandLine.execute(to, environment, words));
    }

    private LineRunner(
            Console console,
            Map<String, String> environment,
            Consumer<List<String>> pager,
            ToIntBiFunction<Console, List<String>> commands) {
        this.commands = commands;
        this.pager = pager;
        this.console = console;
        this.environment = environment;
    }

    /** Runs the commands in order. Stops at the first exit code other than 0, and returns it; a line that ends in {@code || true} has none. */
    public int script(BufferedReader lines) throws IOException {
        return script(lines, IntUnaryOperator.identity());
    }

    /** @param exitCode gives the exit code of a line from the one that its command returned */
    public int script(BufferedReader lines, IntUnaryOperator exitCode) throws IOException {
        var script = new ScriptLines(lines);
        for (var line = script.next(); line.isPresent(); line = script.next()) {
            var code = exitCode.applyAsInt(run(line.get().text()));
            if (code != Exit.OK.code()) {
                printStopped(line.get(), code);
                return code;
            }
        }
        return Exit.OK.code();
    }

    /** Says that the commands after this one do not run. */
    void printStopped(ScriptLines.ScriptLine line, int code) {
        var whole = line.text().strip().replaceAll("\\p{Cntrl}", " ");
        var text = whole.length() > LONGEST_ECHO ? whole.substring(0, LONGEST_ECHO) + "..." : whole;
        printErr("ark: stopped at line {} (exit code {}): {}", line.number(), code, text);
        if (FINDINGS.contains(code)) {
            printErr("Next: to continue whatever it finds, write: {} {}", text, ANYWAY);
        }
    }

    private void printErr(String template, Object... values) {
        console.printErr(Language.of(environment).text(template, values));
    }

    /** Runs one command, as {@link ScriptLines} returns it; an empty one does nothing. */
    public int run(String line) {
        if (line.isBlank()) {
            return Exit.OK.code();
        }
        var text = line.strip();
        if (text.endsWith(ANYWAY)) {
            var code = run(text.substring(0, text.length() - ANYWAY.length()));
            return code == Exit.INTERRUPTED.code() ? code : Exit.OK.code();
        }
        List<List<String>> parts;
        List<Filter> filters;
        Optional<Redirection> redirection;
        try {
            Words.requireWithinLimit(line);
            redirection = Redirection.of(text);
            parts = Pipes.split(
                    Words.of(Pipes.spaced(redirection.map(Redirection::command).orElse(line))));
            filters = parts.stream().skip(1).map(Filter::of).toList();
        } catch (IllegalArgumentException e) {
            printErr("ark: {}", Message.of(e));
            return Exit.USAGE.code();
        }
        var command = parts.getFirst();
        if (!command.getFirst().equals(ShellCommand.WATCH.word())) {
            return redirection.isPresent() ? write(command, filters, redirection.get()) : execute(command, filters);
        }
        if (redirection.isPresent() || filters.contains(new Filter.Less())) {
            printErr("ark: watch redraws the screen, so it works with neither '>' nor '| less'");
            return Exit.USAGE.code();
        }
        return watch(command.subList(1, command.size()), filters);
    }

    /** The part of a line that belongs to the grammar. */
    static List<String> command(List<String> words) {
        var own = Words.withoutProgram(words);
        return !own.isEmpty() && own.getFirst().equals(ShellCommand.WATCH.word()) ? own.subList(1, own.size()) : own;
    }

    private int watch(List<String> command, List<Filter> filters) {
        if (command.isEmpty()) {
            printErr("ark: watch needs a command, for example: watch status");
            return Exit.USAGE.code();
        }
        try {
            while (true) {
                // goes out together with the new text
                console.out().print(console.page().clear());
                if (filters.isEmpty()) {
                    execute(command, console.live());
                } else {
                    execute(command, filters);
                }
                if (console.out().checkError()) {
                    return Exit.OK.code();
                }
                console.time().pause(WATCH_EVERY.toMillis());
                if (console.page().clear().isEmpty()) {
                    console.out().println();
                }
            }
        } catch (InterruptedException ctrlC) {
            return Exit.OK.code();
        }
    }

    private int execute(List<String> command, List<Filter> filters) {
        if (filters.isEmpty()) {
            return execute(command, console);
        }
        var output = filtered(command, filters);
        if (filters.getLast() instanceof Filter.Less) {
            pager.accept(output.lines());
        } else {
            output.lines().forEach(console.out()::println);
        }
        console.out().flush();
        return output.code();
    }

    /** Runs a command with its output redirected. If it fails without output, the file stays as it is: it may be the last good export. */
    private int write(List<String> command, List<Filter> filters, Redirection redirection) {
        var output = filtered(command, filters);
        try {
            if (output.code() == Exit.OK.code() || !output.lines().isEmpty()) {
                redirection.write(output.lines());
            }
            return output.code();
        } catch (IOException e) {
            printErr(
                    "ark: the command has run, but its output cannot be written to {}. Next: check that the directory exists,"
                            + " that you may write there, and that it has space",
                    redirection.file());
            return Exit.FAILED.code();
        }
    }

    private record Output(int code, List<String> lines) {}

    private Output filtered(List<String> command, List<Filter> filters) {
        var text = new StringWriter();
        var code = execute(command, console.withOut(new PrintWriter(text)));
        var lines = text.toString().lines().toList();
        for (var filter : filters) {
            lines = filter.apply(lines);
        }
        return new Output(code, lines);
    }

    private int execute(List<String> command, Console to) {
        return commands.applyAsInt(to, command);
    }
}
