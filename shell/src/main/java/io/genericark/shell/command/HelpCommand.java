package io.genericark.shell.command;

import io.genericark.core.Message;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "help", description = "Lists all commands, or shows help for one.")
final class HelpCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "COMMAND", arity = "0..*")
    private List<String> path = new ArrayList<>();

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        var command = Objects.requireNonNull(spec).root().commandLine();
        var ofShell = path.size() == 1 ? ShellCommand.of(path.getFirst()) : Optional.<ShellCommand>empty();
        if (ofShell.isPresent()) {
            ark().console().out().print(ofShell.get().help());
            ark().console().out().flush();
            return Exit.OK.code();
        }
        for (var name : path) {
            var next = command.getSubcommands().get(name);
            if (next == null) {
                throw new CommandFailure(
                        Exit.NOT_FOUND,
                        Message.of(
                                "there is no command '{}' in {}. Next: ark help",
                                name,
                                command.getCommandSpec().qualifiedName()));
            }
            command = next;
        }
        command.usage(ark().console().out());
        ark().console().out().flush();
        return Exit.OK.code();
    }
}
