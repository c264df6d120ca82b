package io.genericark.shell.command;

import io.genericark.shell.command.common.Subcommand;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The part of the grammar that one line needs. Picocli takes longer to read a command's annotations than most commands take to run. */
record PartialGrammar(List<Class<?>> commands) {
    void addAll(CommandLine root) {
        commands.forEach(root::addSubcommand);
    }

    /** Adds the names and descriptions of the commands that are missing, which is enough to list them or to complete the first word. */
    void addNames(CommandLine root) {
        for (var command : commands) {
            var name = annotation(command).name();
            if (!root.getSubcommands().containsKey(name)) {
                var spec = CommandSpec.create().name(name);
                spec.usageMessage().description(annotation(command).description());
                root.addSubcommand(spec);
            }
        }
    }

    /**
     * Adds the command that the words name, or else all. A subcommand comes without its siblings, which only the advice after a
     * usage error may need.
     */
    void addNamed(CommandLine root, List<String> words) {
        var line = EverydayCommands.fromName(words);
        // the file after an @ may hold the rest of the name
        var name = line.stream().limit(3).anyMatch(word -> word.startsWith("@")) ? List.<String>of() : line;
        var command = command(name, 0);
        if (name.size() == 1 && EverydayCommands.HELP_OPTIONS.contains(name.getFirst())) {
            addNames(root);
        } else if (command.isEmpty()) {
            addAll(root);
        } else if (command.get() == HelpCommand.class) {
            addHelp(root, name);
        } else {
            add(root, command.get(), name);
        }
    }

    private void addHelp(CommandLine root, List<String> line) {
        if (line.size() > 1 && line.get(1).startsWith("-")) {
            addAll(root);
            return;
        }
        root.addSubcommand(HelpCommand.class);
        command(line, 1)
                .filter(subject -> subject != HelpCommand.class)
                .ifPresent(subject -> add(root, subject, line.subList(1, line.size())));
        addNames(root);
    }

    private Optional<Class<?>> command(List<String> words, int index) {
        return index < words.size() ? named(words.get(index), commands.stream()) : Optional.empty();
    }

    private static void add(CommandLine root, Class<?> group, List<String> words) {
        var members = Stream.<AnnotatedElement>concat(
                Stream.of(annotation(group).subcommands()), Stream.of(group.getDeclaredMethods()));
        var member = words.size() < 2 || passesOptionsOn(group)
                ? Optional.<AnnotatedElement>empty()
                : named(words.get(1), members);
        if (member.isEmpty()) {
            root.addSubcommand(group);
        } else {
            root.addSubcommand(new CommandLine(bareSpec(group).name(words.getFirst()), root.getFactory())
                    .addSubcommand(member.get()));
        }
    }

    private static boolean passesOptionsOn(Class<?> group) {
        return Stream.of(group.getDeclaredFields())
                .flatMap(field -> Stream.ofNullable(field.getAnnotation(Option.class)))
                .anyMatch(option -> option.scope() == ScopeType.INHERIT);
    }

    private static CommandSpec bareSpec(Class<?> group) {
        try {
            return group.asSubclass(Subcommand.class)
                    .getConstructor()
                    .newInstance()
                    .bareSpec();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + group, e);
        }
    }

    private static <T extends AnnotatedElement> Optional<T> named(String name, Stream<T> candidates) {
        return candidates
                .filter(each -> each.isAnnotationPresent(Command.class)
                        && annotation(each).name().equals(name))
                .findFirst();
    }

    private static Command annotation(AnnotatedElement command) {
        return Objects.requireNonNull(command.getAnnotation(Command.class));
    }
}
