package io.genericark.shell.command.resource;

import io.genericark.admin.AdminReply.Inspected;
import io.genericark.admin.AdminRequest.Inspect;
import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.session.Exit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "check",
        description = "Checks a resource now, by quickCheck or deepCheck, on the node that answers. Changes nothing.")
final class ResourceCheckCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Option(names = "--deep", description = "run the slower, thorough check, if the kit has one")
    private boolean deep;

    @Override
    public Integer call() {
        var snapshot = ark().node().snapshot();
        Lookup.resource(snapshot, tag);
        var here = snapshot.report().node();
        var owner = snapshot.state().placementOf(tag).owner();
        if (!here.equals(owner)) {
            ark().tell(Message.of(
                    "checked on {}, but it is {}; to ask another node, use --socket",
                    here,
                    owner == null ? "out of service" : Message.of("on {}", owner)));
        }
        var seen = ark().node().inspect(new Inspect(tag, deep ? Inspection.DEEP_CHECK : Inspection.QUICK_CHECK));
        ark().print(
                        () -> tag + " on " + here + ": " + Inspections.text(seen),
                        () -> Json.document("ark.inspection/1", snapshot, "inspection", seen),
                        () -> List.of(seen.outcome()));
        return exit(seen).code();
    }

    private static Exit exit(Inspected seen) {
        return switch (seen.outcome()) {
            case "HEALTHY" -> Exit.OK;
            case "UNKNOWN", "UNANSWERED", "DRIFTED" -> Exit.DEGRADED;
            default -> Exit.FAILED;
        };
    }
}
