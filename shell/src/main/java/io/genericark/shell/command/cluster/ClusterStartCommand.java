package io.genericark.shell.command.cluster;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.dryrun.ClusterStop;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import io.genericark.text.WrittenCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "start",
        description = {
            "Starts the services that ark cluster stop has stopped, each on the node that it had.",
            "Nodes stay drained or in maintenance, unless all are drained."
        })
final class ClusterStartCommand extends Subcommand implements Callable<Integer> {
    @Option(
            names = "--except",
            paramLabel = "NODE",
            split = ",",
            completionCandidates = NodeNames.class,
            description = "keep services off these nodes, by draining them")
    private List<NodeId> except = new ArrayList<>();

    @Option(names = "--force", description = "start resources even if they already run on another node")
    private boolean force;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        except.forEach(node -> Lookup.node(snapshot, node));
        var state = snapshot.state();
        var commands = ClusterStop.start(state, except);
        if (commands.isEmpty()) {
            return submitter()
                    .unchanged(
                            "the cluster is not stopped. To start a resource that was stopped: ark resource start TAG");
        }
        state.nodes().values().stream()
                .filter(node -> node.role() == NodeRole.VOTER
                        && node.presence() != MembershipState.JOINED
                        && !except.contains(node.id()))
                .forEach(node -> printErr("warning: {} does not run, so no service starts there", node.id()));

        var services = ClusterStop.services(state, Hierarchies.all(state));
        return submitter().all(commands, Message.dynamic(again()), wait, now -> started(now, services));
    }

    private String again() {
        var again = new WrittenCommand("ark", "cluster", "start");
        except.forEach(node -> again.option("--except", node.value()));
        if (force) {
            again.word("--force");
        }
        return again.toString();
    }

    private static Progress started(ClusterSnapshot snapshot, List<Tag> services) {
        return services.isEmpty()
                ? new Progress.Done("the cluster is started; there is no service to start")
                : Progress.all(services.stream()
                        .map(tag -> Progress.toService(snapshot, tag, null))
                        .toList());
    }
}
