package io.genericark.shell;

import io.genericark.admin.AdminRequest;
import io.genericark.admin.CommandRunner;
import io.genericark.admin.CommandRunner.Caller;
import io.genericark.admin.ProtectionCache;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.command.EverydayCommands;
import io.genericark.shell.interactive.LoginShellCompleter;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.Time;
import java.util.OptionalInt;

/** Runs the {@link EverydayCommands} and Tab completion inside a node. */
public final class NodeCommandRunner implements CommandRunner {
    @Override
    public OptionalInt run(AdminRequest.Run command, Caller caller, ProtectionCache verdicts) {
        var words = command.words();
        var run = new TentativeRun(command, caller, verdicts, Time.SYSTEM);
        if (LoginShellCompleter.isAskedBy(words) && LoginShellCompleter.needsOnlyNode(words.getLast())) {
            return run.run((node, console) -> {
                LoginShellCompleter.candidates(console, node, words.getLast()).forEach(console.out()::println);
                return Exit.OK.code();
            });
        }
        return EverydayCommands.include(words)
                ? run.run((node, console) -> ArkCommandLine.executeIfEveryday(node, console, words))
                : OptionalInt.empty();
    }
}
