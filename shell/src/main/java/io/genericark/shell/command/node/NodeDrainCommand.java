package io.genericark.shell.command.node;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.SetMode;
import io.genericark.core.health.HealthProblems;
import io.genericark.core.health.Problem;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.VipMoves;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "drain",
        description = {
            "Moves all services off a node, and keeps them off until ark node resume; asks first.",
            "Refuses if a service would have no node, and waits until all run elsewhere."
        })
final class NodeDrainCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "NODE", completionCandidates = NodeNames.class)
    private NodeId node = Placeholders.NODE;

    @Option(
            names = "--force",
            description =
                    "stop what cannot move, go on even if clients would lose a VIP, and wait only until the node is empty")
    private boolean force;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        var command = new SetMode(node, NodeMode.STANDBY, force ? Drain.FORCED : Drain.SAFE);
        return force ? empty(snapshot, command) : drain(snapshot, command);
    }

    private int empty(ClusterSnapshot snapshot, SetMode command) throws InterruptedException {
        var writes = new VipMoves(ark()).checkStandby(snapshot, node, Plans.afterMoves(snapshot, command));
        if (planning.isPlan()) {
            return plans().preview(snapshot, List.of(command));
        }
        if (!yes) {
            plans().confirm(snapshot, command, writes);
        }
        return submitter().service(command, wait, now -> Progress.empty(now, node));
    }

    private int drain(ClusterSnapshot snapshot, SetMode command) throws InterruptedException {
        Lookup.node(snapshot, node);
        var services = Hierarchies.all(snapshot.state()).stream()
                .filter(hierarchy -> node.equals(
                                snapshot.state().placementOf(hierarchy.key()).owner())
                        && snapshot.state().anyWanted(hierarchy))
                .map(Hierarchy::name)
                .toList();
        Plans.requirePossible(snapshot, List.of(command));
        var after = Plans.afterMoves(snapshot, command);
        services.forEach(tag -> requireSuccessor(snapshot, after, tag));
        plans().requireHarmless(snapshot, List.of(command));
        var writes = new VipMoves(ark()).checkLeaving(snapshot, node, after);
        if (planning.isPlan()) {
            return plans().preview(snapshot, List.of(command));
        }
        if (!yes) {
            plans().confirm(snapshot, command, writes);
        }
        return submitter().service(command, wait, now -> Progress.drained(now, node, services));
    }

    /** Refuses the drain if the resource would not move. A node that has just died counts as lost only when a majority has noticed it. */
    private void requireSuccessor(ClusterSnapshot snapshot, ClusterState after, Tag tag) {
        var why = HealthProblems.notDrained(after, Hierarchies.of(after, tag)).map(Problem::why);
        if (why.isPresent()) {
            throw Exit.REFUSED.failure(
                    "{} would not move from {}, so nothing was done: {}. Next: ark why {}; to go ahead anyway: ark node drain {} --force",
                    tag,
                    node,
                    why.get(),
                    tag,
                    node);
        }
        var next = after.placementOf(tag).owner();
        if (next == null || next.equals(node) || !snapshot.isHeard(next)) {
            throw Exit.REFUSED.failure(
                    "{} would not move from {} to a running node, so nothing was done. Next: ark why {}; to go ahead"
                            + " anyway: ark node drain {} --force",
                    tag,
                    node,
                    tag,
                    node);
        }
    }
}
