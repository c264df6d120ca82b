package io.genericark.shell.command;

import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.syntax.Alias;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Replaces an {@link Alias} in every line that picocli parses. Only a request for its help is told the new spelling. */
record AliasExpansion(Ark ark) implements IParameterPreprocessor {
    @Override
    public boolean preprocess(Stack<String> args, CommandSpec root, @Nullable ArgSpec none, Map<String, Object> info) {
        var words = expanded(root, List.copyOf(args).reversed());
        args.clear();
        args.addAll(words.reversed());
        return false;
    }

    private List<String> expanded(CommandSpec root, List<String> line) {
        var names = Alias.withoutOptions(line);
        var isHelpCommand = names.indexOf("help") == 0;
        var found = Alias.in(isHelpCommand ? names.subList(1, names.size()) : line);
        if (found.isEmpty()) {
            return line;
        }
        var alias = found.get();
        if (isHelpCommand || line.contains("--help") || line.contains("-h")) {
            return help(alias, names.subList(alias.released().size() + (isHelpCommand ? 1 : 0), names.size()));
        }
        var missing = alias.missingIn(line);
        if (missing.isPresent()) {
            throw new MissingParameterException(
                    Objects.requireNonNull(root.subcommands().get(alias.shown().getFirst())),
                    PositionalParamSpec.builder().paramLabel(missing.get()).build(),
                    missing.get());
        }
        return Alias.respell(line);
    }

    /** @param rest may name a subcommand */
    private List<String> help(Alias alias, List<String> rest) {
        ark.printErr("ark {} is now: ark {}", String.join(" ", alias.released()), String.join(" ", alias.shown()));
        var words = new ArrayList<>(alias.command());
        words.addAll(rest);
        words.add("--help");
        return words;
    }
}
