package io.genericark.shell.command;

import io.genericark.build.Version;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.Exit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

@Command(name = "version", description = "Prints the version of this command and of Java.")
final class VersionCommand extends Subcommand implements Callable<Integer> {
    private record Versions(String ark, String java) {}

    @Override
    public Integer call() {
        var versions = new Versions(Version.TEXT, Runtime.version().toString());
        print(
                () -> "ark " + versions.ark() + " (Java " + versions.java() + ")\n",
                () -> Json.document("ark.version/1", versions),
                () -> List.of(versions.ark()));
        return Exit.OK.code();
    }
}
