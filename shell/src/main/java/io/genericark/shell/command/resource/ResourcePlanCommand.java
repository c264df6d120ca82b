package io.genericark.shell.command.resource;

import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.status.CheckedNode;
import io.genericark.shell.session.Exit;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "plan", description = "Shows what a restore would change. Changes nothing.")
final class ResourcePlanCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Mixin
    private CheckedNode node = new CheckedNode();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        var on = node.in(snapshot);
        var seen = node.inspect(ark(), snapshot, tag, Inspection.PLAN, "plan");
        print(
                () -> tag + " on " + on + ": " + Inspections.text(seen)
                        + (seen.outcome().equals("OK") && seen.lines().isEmpty() ? "nothing would change\n" : ""),
                () -> Inspections.document(snapshot, on, seen),
                seen::lines);
        if (!seen.outcome().equals("OK")) {
            return Exit.FAILED.code();
        }
        return (seen.lines().isEmpty() ? Exit.OK : Exit.HAS_CHANGES).code();
    }
}
