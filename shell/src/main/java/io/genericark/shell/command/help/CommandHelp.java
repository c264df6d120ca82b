package io.genericark.shell.command.help;

import io.genericark.messages.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What the grammar says about one command, in one language and without layout. Pure. */
public record CommandHelp(CommandSpec command, Language language) {
    private static final Pattern BETWEEN_SENTENCES = Pattern.compile("(?<=\\.)\\s+(?=[A-Z]|off:)|(?<=。)");

    /** An argument or option, and what it means. */
    record Argument(String label, String meaning) {}

    /** How to write the command, with its arguments and the options that it needs. */
    public String synopsis() {
        var custom = command.usageMessage().customSynopsis();
        if (custom.length > 0) {
            return custom[0];
        }
        var words = new ArrayList<>(List.of(command.qualifiedName()));
        command.positionalParameters()
                .forEach(
                        each -> words.add(each.arity().min() == 0 ? "[" + each.paramLabel() + "]" : each.paramLabel()));
        command.options().stream().filter(OptionSpec::required).forEach(each -> words.add(label(each)));
        return String.join(" ", words);
    }

    /** The synopsis with a place for what else may follow. */
    String usage() {
        if (!command.subcommands().isEmpty()) {
            return synopsis() + (command.userObject() instanceof Callable ? " [COMMAND]" : " COMMAND");
        }
        return synopsis()
                + (command.options().stream().allMatch(each -> each.inherited() || each.required())
                        ? ""
                        : " [OPTIONS]");
    }

    /** The command's description as one paragraph. */
    String description() {
        var lines = language.text(String.join("\n", command.usageMessage().description()));
        return lines.replaceAll("(?<=[。、])\n", "").replace('\n', ' ');
    }

    /** The first sentence of the command's description. */
    public String summary() {
        return BETWEEN_SENTENCES.split(description(), 2)[0];
    }

    /** Lines that keep their layout; may be empty. */
    String notes() {
        return language.text(String.join("\n", command.usageMessage().footer())).replaceFirst("^\n", "");
    }

    /** The command's parameters and options, without the options that every command inherits. */
    List<Argument> arguments() {
        return Stream.<ArgSpec>concat(command.positionalParameters().stream(), command.options().stream())
                .filter(each -> !each.inherited())
                .map(each -> new Argument(label(each), meaning(each)))
                .filter(each -> !each.meaning().isEmpty())
                .toList();
    }

    public String meaning(ArgSpec argument) {
        return Stream.of(argument.description())
                .map(line -> language.text(line))
                .collect(Collectors.joining(" "));
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
        }
        var names = String.join(", ", option.names());
        if (option.arity().max() == 0) {
            return names;
        }
        return names + " " + (option.arity().min() == 0 ? "[" + option.paramLabel() + "]" : option.paramLabel());
    }

    CommandHelp of(CommandSpec other) {
        return new CommandHelp(other, language);
    }
}
