package io.genericark.shell.command.resource;

import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.render.StatusText;
import io.genericark.shell.view.ResourceRow;
import io.genericark.shell.view.StatusView;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

@Command(name = "list", description = "Lists the resources, parents before their children.")
final class ResourceListCommand extends Subcommand implements Callable<Integer> {
    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        var status = StatusView.of(snapshot.withChecks(ark().node().checksElsewhere(snapshot)));
        print(
                () -> banner(snapshot) + new StatusText(status, page()).resources(),
                () -> Json.document("ark.resources/1", snapshot, "resources", status.resources()),
                () -> status.resources().stream().map(ResourceRow::tag).toList());
        return 0;
    }
}
