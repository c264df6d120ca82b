package io.genericark.shell.command.cluster;

import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.Exit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "cluster",
        description = "Stops, starts, backs up and configures the whole cluster, and shows its quorum.",
        subcommands = {
            QuorumCommand.class,
            ClusterStopCommand.class,
            ClusterStartCommand.class,
            ClusterMaintenanceCommand.class,
            ClusterExportCommand.class,
            ClusterApplyCommand.class,
            ClusterBackupCommand.class,
            ClusterRestoreCommand.class,
            ClusterRecoverCommand.class,
            ClusterSetCommand.class,
            StoreCommand.class,
            ClusterUpgradeCommand.class,
            ClusterKeyCommand.class
        })
public final class ClusterCommand extends Subcommand {

    @Command(
            name = "form",
            description =
                    "Forms a new cluster when the nodes that knew the old one are gone for good; asks first. The first"
                            + " cluster needs no command: it forms when all its nodes are up.")
    int form(
            @Option(
                            names = "--new",
                            required = true,
                            description = "accept that all resources and settings of the old cluster are lost")
                    boolean fresh,
            @Option(names = "--yes", description = "do not ask") boolean yes) {
        var question =
                "A new cluster starts empty: you must create all resources again. Nodes that still have the state of"
                        + " the old cluster do not join it. Form a new cluster?";
        if (!yes) {
            plans().ask(question);
        }
        var done = ark().node().formCluster();
        print(
                () -> translate(done.text()) + "\n",
                () -> Json.document("ark.cluster-form/1", new Formed(done.text())),
                () -> List.of("cluster"));
        return Exit.OK.code();
    }

    private record Formed(String text) {}
}
