package io.genericark.shell.command.node;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command.SetAddress;
import io.genericark.core.command.Command.SetSite;
import io.genericark.core.state.NodeAddress;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.session.Exit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "set",
        description = {
            "Tells all nodes where a node is reached from now on. Stop ark there and change its ark.nodes first.",
            "Or names the site of a node, for the policy failover=site; an empty name removes it."
        },
        footer = {"", "Examples: ark node set node-c address=10.0.0.9", "          ark node set node-c site=tokyo"})
final class NodeSetCommand extends Subcommand implements Callable<Integer> {
    private static final String ADDRESS = "address=";
    private static final String CONSENSUS = "consensus=";
    private static final String SITE = "site=";

    @Parameters(index = "0", paramLabel = "NODE", completionCandidates = NodeNames.class)
    private NodeId node = new NodeId("unnamed");

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "NAME=VALUE",
            description = "address=HOST[:PORT], with a comma between several communication paths; consensus=HOST:PORT;"
                    + " site=NAME")
    private List<String> words = List.of();

    @Override
    public Integer call() {
        var paths = List.<String>of();
        var consensus = "";
        var site = Optional.<String>empty();
        for (var word : words) {
            if (word.startsWith(ADDRESS)) {
                paths = List.of(word.substring(ADDRESS.length()).split(",", -1));
            } else if (word.startsWith(CONSENSUS)) {
                consensus = word.substring(CONSENSUS.length());
            } else if (word.startsWith(SITE)) {
                site = Optional.of(word.substring(SITE.length()));
            } else {
                throw Exit.USAGE.failure(
                        "there is no setting '{}' of a node; nothing was changed. Next: ark node set {}"
                                + " address=ADDRESS, or site=NAME",
                        word,
                        node);
            }
        }
        var commands = new ArrayList<io.genericark.core.command.Command>();
        if (!paths.isEmpty() || !consensus.isEmpty() || site.isEmpty()) {
            commands.add(new SetAddress(node, new NodeAddress(consensus, paths), new TreeMap<>()));
        }
        site.ifPresent(name -> commands.add(new SetSite(node, name)));
        return submitter().each(commands);
    }
}
