package io.genericark.shell.command.node;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command.AddNode;
import io.genericark.core.state.NodeAddress;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.view.NodeChangeView;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "replace",
        description =
                "Replaces a node by a new one, in the order that is safe: a dead node is removed first, a running one stops"
                        + " when the new one has joined. Start ark agent on the new node as for 'ark node add'.",
        footer = {"", "Example: ark node replace node-c node-d 10.0.0.4"})
final class NodeReplaceCommand extends Subcommand implements Callable<Integer> {
    @Parameters(
            index = "0",
            paramLabel = "OLD",
            completionCandidates = NodeNames.class,
            description = "leaves for good")
    private NodeId old = new NodeId("unnamed");

    @Parameters(index = "1", paramLabel = "NEW", description = "ark.node.name of the new node")
    private NodeId node = new NodeId("unnamed");

    @Parameters(
            index = "2..*",
            arity = "1..*",
            paramLabel = "ADDRESS",
            description = "address of the new node on each communication path, HOST or HOST:PORT")
    private List<String> paths = List.of();

    @Option(
            names = "--consensus",
            paramLabel = "HOST:PORT",
            description = "where its consensus listens; default: the first address, with the port of this node")
    private String consensus = "";

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = ark().node().snapshot();
        var address = new NodeAddress(consensus, paths);
        return new CommandSubmitter(ark())
                .service(
                        new AddNode(node, Lookup.node(snapshot, old).role(), address, new TreeMap<>(), old),
                        wait,
                        later -> NodeChangeView.added(later, node));
    }
}
