package io.genericark.shell.command.resource;

import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.status.CheckedNode;
import io.genericark.shell.render.FindingsText;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "preflight",
        description = "Checks what a restore needs: permissions, programs, files. Changes nothing.")
final class ResourcePreflightCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Mixin
    private CheckedNode node = new CheckedNode();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        var on = node.in(snapshot);
        var seen = node.inspect(ark(), snapshot, tag, Inspection.PREFLIGHT, "run a preflight");
        print(
                () -> tag + " on " + on + ": " + Inspections.textOfPreflight(seen)
                        + FindingsText.of(seen.findings(), page()),
                () -> Inspections.document(snapshot, on, seen),
                () -> List.of(seen.outcome()));
        return Inspections.exit(seen.outcome(), seen.findings()).code();
    }
}
