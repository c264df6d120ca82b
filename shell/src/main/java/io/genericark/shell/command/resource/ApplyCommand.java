package io.genericark.shell.command.resource;

import io.genericark.core.command.Command.Switchover;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.VipMoves;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.dryrun.SwitchoverPlan;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.Progress;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "apply",
        description = "Applies a saved switchover plan without prompting, unless the plan has changed since.")
public final class ApplyCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "PLAN-ID", description = "as printed by ark switchover --plan")
    private String id = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "recorded with the event")
    private String reason = "";

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        var command = SwitchoverPlan.commandOf(snapshot.state(), id, "")
                .orElseThrow(() -> Exit.NOT_FOUND.failure(
                        "{} is not a plan of this cluster. Next: ark switchover TAG --to NODE --plan", id));
        if (!Plans.of(snapshot, command).id().equals(id)) {
            throw Exit.REFUSED.failure(
                    "plan {} is out of date: it was carried out, or the cluster has changed. Nothing was done. Next:"
                            + " ark switchover {} --to {} --plan",
                    id,
                    command.tag(),
                    command.to());
        }
        new VipMoves(ark()).check(snapshot, command);
        plans().warn(snapshot, List.of(command));
        return submitter()
                .service(
                        new Switchover(command.tag(), command.to(), reason, command.overlook()),
                        wait,
                        now -> Progress.switchedOver(snapshot, now, command.tag(), command.to()));
    }
}
