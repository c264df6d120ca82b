package io.genericark.shell.command.cluster;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Monitoring;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.syntax.OnOff;
import io.genericark.shell.view.Names;
import io.genericark.shell.view.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import picocli.CommandLine.Parameters;

@picocli.CommandLine.Command(
        name = "maintenance",
        description = {
            "Begins or ends the maintenance of all resources.",
            "In maintenance, nothing is checked, recovered or moved. If a node stops or fails, its services stop and wait for it."
        })
final class ClusterMaintenanceCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "on|off")
    private OnOff onOff = OnOff.OFF;

    /** Sets maintenance on the resources, not on the nodes: nodes in maintenance keep each other from restarting, and start nothing. */
    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        var wanted = onOff == OnOff.ON ? Monitoring.MAINTENANCE : Monitoring.ON;
        var commands = new ArrayList<Command>();
        var already = new ArrayList<Tag>();
        for (var resource : snapshot.state().resources().values()) {
            if (resource.monitoring() == wanted) {
                already.add(resource.tag());
            } else {
                commands.add(new Command.SetMonitoring(resource.tag(), wanted));
            }
        }
        var done = onOff == OnOff.ON
                ? "all resources are in maintenance. To end it: ark cluster maintenance off"
                : "all resources are monitored";
        if (commands.isEmpty()) {
            return submitter().unchanged(already.isEmpty() ? "there are no resources" : done);
        }
        if (onOff == OnOff.ON && !already.isEmpty()) {
            printErr("note: in maintenance already: {}. ark cluster maintenance off ends that, too", Names.of(already));
        }
        var wait = WaitOptions.atMost(Duration.ofMillis(CommandSubmitter.SUBMIT_MILLIS));
        return submitter().all(commands, Message.of("repeat the command"), wait, _ -> new Progress.Done(done));
    }
}
