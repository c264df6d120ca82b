package io.genericark.shell.command.node;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.SetMode;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Found;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Unset;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.rehearsal.Rehearsal;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "drain",
        description = "Like standby, but refuses if a service would have no node, and waits until all run elsewhere.")
final class NodeDrainCommand implements Callable<Integer> {
    private final Ark ark;

    @Parameters(paramLabel = "NODE", completionCandidates = NodeNames.class)
    private NodeId node = Unset.NODE;

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    NodeDrainCommand(Ark ark) {
        this.ark = ark;
    }

    @Override
    public Integer call() throws InterruptedException {
        var look = ark.node().look();
        Found.node(look, node);
        var command = new SetMode(node, NodeMode.STANDBY);
        var services = Hierarchies.all(look.state()).stream()
                .filter(hierarchy ->
                        node.equals(look.state().placementOf(hierarchy.key()).owner())
                                && look.state().anyWanted(hierarchy))
                .map(hierarchy -> Hierarchies.wantedName(look.state(), hierarchy))
                .toList();
        Plans.requirePossible(look, List.of(command));
        var after = new Rehearsal(look.state(), look.nowMillis())
                .submit(command)
                .carryOut()
                .state();
        services.forEach(
                tag -> requireSuccessor(look, tag, after.placementOf(tag).owner()));
        if (!yes) {
            var refused = new Plans(ark).confirm(look, command);
            if (refused.isPresent()) {
                return refused.get().code();
            }
        }
        return new CommandSubmitter(ark).service(command, wait, now -> Progress.drained(now, node, services));
    }

    /** A node that has just died counts as lost only when a majority has noticed it. */
    private void requireSuccessor(ClusterSnapshot look, Tag tag, @Nullable NodeId next) {
        if (next == null || next.equals(node) || !look.isHeard(next)) {
            throw new CommandFailure(
                    Exit.REFUSED,
                    Message.of(
                            "{} would not move from {} to a running node, so nothing was done. Next: ark why {}; to go ahead"
                                    + " anyway: ark node standby {}",
                            tag,
                            node,
                            tag,
                            node));
        }
    }
}
