package io.genericark.shell.command.node;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command.AddNode;
import io.genericark.core.state.NodeAddress;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.view.NodeChangeView;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "add",
        description =
                "Adds a node while services run, and waits until it has joined. Start ark on it with the cluster key,"
                        + " and with itself and at least one node of the cluster in ark.nodes.",
        footer = {
            "",
            "Example: ark node add node-d 10.0.0.4",
            "For a node that is being removed, 'ark node add NAME' lets it stay."
        })
final class NodeAddCommand extends Subcommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "its ark.node.name")
    private NodeId node = new NodeId("unnamed");

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "ADDRESS",
            description = "its address on each communication path, HOST or HOST:PORT; default port: as on this node")
    private List<String> paths = List.of();

    @Option(
            names = "--consensus",
            paramLabel = "HOST:PORT",
            description = "where its consensus listens; default: the first address, with the port of this node")
    private String consensus = "";

    @Option(names = "--witness", description = "it only votes, and runs no resources")
    private boolean witness;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        var role = witness ? NodeRole.WITNESS : NodeRole.VOTER;
        return submitter()
                .service(
                        new AddNode(node, role, new NodeAddress(consensus, paths), new TreeMap<>(), null),
                        wait,
                        snapshot -> NodeChangeView.added(snapshot, node));
    }
}
