package io.genericark.shell.command.resource;

import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.status.CheckedNode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "check", description = "Checks a resource now, by quickCheck or deepCheck. Changes nothing.")
final class ResourceCheckCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Option(names = "--deep", description = "run the slower, thorough check, if the kit has one")
    private boolean deep;

    @Mixin
    private CheckedNode node = new CheckedNode();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        var on = node.in(snapshot);
        Lookup.resource(snapshot, tag);
        var owner = snapshot.state().placementOf(tag).owner();
        if (owner == null) {
            printErr("note: {} is out of service", tag);
        } else if (!on.equals(owner)) {
            printErr(
                    "note: checking on {}, but {} is on {}. To check it there: ark resource check {} --node {}",
                    on,
                    tag,
                    owner,
                    tag,
                    owner);
        }
        var seen = node.inspect(ark(), snapshot, tag, deep ? Inspection.DEEP_CHECK : Inspection.QUICK_CHECK);
        var language = ark().console().language();
        print(
                () -> language.text("{} on {}", tag, on) + ": " + Inspections.text(seen, language),
                () -> Inspections.document(snapshot, on, seen),
                () -> List.of(seen.outcome()));
        return Inspections.exit(seen.outcome()).code();
    }
}
