package io.genericark.reference;

import io.genericark.demo.DemoMain;
import io.genericark.node.AgentMain;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.line.Words;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Time;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Every command of the {@code ark} launcher: those of the shell, {@code agent} and {@code demo}. Parses; runs nothing. */
final class Grammar {
    private final CommandLine shell;
    private final List<CommandLine> programs = List.of(AgentMain.commandLine(), DemoMain.commandLine());

    Grammar() {
        var nowhere = new PrintWriter(Writer.nullWriter());
        shell = ArkCommandLine.create(Console.plain(nowhere, nowhere, Time.SYSTEM), Map.of());
    }

    CommandSpec root() {
        return shell.getCommandSpec();
    }

    /** The commands directly below {@code ark}, in the order of the help. */
    List<CommandSpec> topLevel() {
        return Stream.concat(shell.getSubcommands().values().stream(), programs.stream())
                .map(CommandLine::getCommandSpec)
                .toList();
    }

    /** All commands below {@code ark}, each before its subcommands. */
    List<CommandSpec> all() {
        return topLevel().stream().flatMap(Grammar::withSubcommands).toList();
    }

    private static Stream<CommandSpec> withSubcommands(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream().flatMap(below -> withSubcommands(below.getCommandSpec())));
    }

    /** A command's name as it is typed, such as {@code ark node drain}. */
    static String name(CommandSpec command) {
        return command.parent() == null ? "ark " + command.name() : command.qualifiedName();
    }

    /**
     * The name of the command that a line runs. A redirection and a comment may follow it.
     *
     * @throws CommandLine.ParameterException if {@code ark} would reject the line
     */
    String parse(String line) {
        var words = Words.of(line.split(" +[#>] ", 2)[0]);
        var program = programs.stream()
                .filter(each -> each.getCommandName().equals(words.getFirst()))
                .findFirst();
        var arguments = words.stream().skip(program.isPresent() ? 1 : 0).toArray(String[]::new);
        return name(program.orElse(shell)
                .parseArgs(arguments)
                .asCommandLineList()
                .getLast()
                .getCommandSpec());
    }
}
