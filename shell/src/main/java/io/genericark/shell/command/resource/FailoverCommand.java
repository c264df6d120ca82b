package io.genericark.shell.command.resource;

import io.genericark.core.Tag;
import io.genericark.core.command.Command.AnswerFailover;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.view.Progress;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "failover",
        description =
                "Answers whether a service with the policy failover=ask may fail over; ark status shows the questions.")
public final class FailoverCommand extends Subcommand {
    @Command(name = "approve", description = "Lets the service of a resource fail over to the best node.")
    int approve(
            @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class) Tag tag,
            @Mixin PlanOptions planning,
            @Mixin WaitOptions wait)
            throws InterruptedException {
        var approve = new AnswerFailover(tag, FailoverAnswer.APPROVE);
        if (planning.isPlan()) {
            return plans().preview(snapshot(), List.of(approve));
        }
        return submitter().service(approve, wait, snapshot -> Progress.toWholeService(snapshot, tag, null));
    }

    @Command(
            name = "reject",
            description = "Keeps it out of service until its own node can take it again, or until you restore it.")
    int reject(@Parameters(paramLabel = "TAG", completionCandidates = TagNames.class) Tag tag) {
        return submitter().now(new AnswerFailover(tag, FailoverAnswer.REJECT));
    }
}
