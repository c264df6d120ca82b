package io.genericark.shell.command;

import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "completion",
        description = "Prints a script that lets Tab complete commands, resources, nodes and kits in your login shell.",
        footer = {
            "",
            "  bash, in ~/.bashrc:     source <(ark completion bash)",
            "  zsh, in ~/.zshrc:       source <(ark completion zsh)",
            "  fish, in config.fish:   ark completion fish | source"
        })
final class CompletionCommand extends Subcommand implements Callable<Integer> {
    private enum LoginShell {
        BASH,
        ZSH,
        FISH
    }

    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish")
    private LoginShell shell = LoginShell.BASH;

    @Override
    public Integer call() throws IOException {
        var name = "completion." + shell.name().toLowerCase(Locale.ROOT);
        try (var script = Objects.requireNonNull(CompletionCommand.class.getResourceAsStream(name), name)) {
            ark().console().out().print(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        }
        ark().console().out().flush();
        return Exit.OK.code();
    }
}
