package io.genericark.shell.command.node;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.ConfirmLost;
import io.genericark.core.command.Command.ConfirmReleased;
import io.genericark.core.command.Command.EndMode;
import io.genericark.core.command.Command.SetMode;
import io.genericark.core.machine.ReleaseConfirmations;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.OnOff;
import io.genericark.shell.render.NodeText;
import io.genericark.shell.render.StatusText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.Names;
import io.genericark.shell.view.NodeRow;
import io.genericark.shell.view.StatusView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "node",
        description = "Shows nodes, changes what they may run, and adds, replaces and removes them.",
        subcommands = {
            NodeDrainCommand.class,
            NodeFenceCommand.class,
            NodeAddCommand.class,
            NodeReplaceCommand.class,
            NodeRemoveCommand.class,
            NodeSetCommand.class
        })
public final class NodeCommand extends Subcommand {
    @Command(name = "list", description = "Lists the nodes.")
    int list() {
        var snapshot = snapshot();
        var status = StatusView.withoutProtection(snapshot);
        var console = ark().console();
        print(
                () -> banner(snapshot) + new StatusText(status, console.page()).nodes(),
                () -> Json.document("ark.nodes/1", snapshot, "nodes", status.nodes()),
                () -> status.nodes().stream().map(NodeRow::node).toList());
        return Exit.OK.code();
    }

    @Command(name = "show", description = "Shows everything known about a node.")
    int show(@Parameters(paramLabel = "NODE", completionCandidates = NodeNames.class) NodeId node) {
        var snapshot = snapshot();
        Lookup.node(snapshot, node);
        var row = StatusView.withoutProtection(snapshot).nodes().stream()
                .filter(n -> n.node().equals(node.value()))
                .findFirst()
                .orElseThrow();
        print(
                () -> banner(snapshot) + NodeText.of(snapshot, row, page()),
                () -> Json.document("ark.node/1", snapshot, "shown", row),
                () -> List.of(row.node()));
        return Exit.OK.code();
    }

    @Command(name = "resume", description = "Lets a drained node run services again.")
    int resume(@Parameters(paramLabel = "NODE", completionCandidates = NodeNames.class) NodeId node)
            throws InterruptedException {
        return end(ark(), node, NodeMode.STANDBY);
    }

    /** Ends one mode of the node, and leaves the other as it is. */
    static int end(Ark ark, NodeId node, NodeMode mode) throws InterruptedException {
        return new CommandSubmitter(ark).applied(new EndMode(node, mode));
    }

    @Command(
            name = "maintenance",
            description =
                    "on: resources on this node are not checked, recovered or moved. They keep running while ark is"
                            + " stopped or upgraded there, but unprotected: even if the machine dies, no other node takes"
                            + " them over. If the node fails while ark runs, they stop and wait for this node. off: back"
                            + " to normal; a drained node stays drained.")
    int maintenance(
            @Parameters(paramLabel = "NODE", completionCandidates = NodeNames.class) NodeId node,
            @Parameters(paramLabel = "on|off") OnOff onOff,
            @Option(
                            names = "--wait",
                            paramLabel = "TIME",
                            description =
                                    "on: wait until the others keep quorum without this node, also when several nodes"
                                            + " begin at once; switch over what needs ark to run; then wait until no kit action runs."
                                            + " off: wait until the node is back and protects its services."
                                            + " After this time the exit code is 6")
                    @Nullable
                    Duration wait,
            @Mixin PlanOptions planning)
            throws InterruptedException {
        if (planning.isPlan()) {
            return planMaintenance(node, onOff, wait != null);
        }
        if (wait != null) {
            ark().node().requireClient();
            var turn = new MaintenanceTurn(ark(), node, wait);
            return switch (onOff) {
                case ON -> turn.begin();
                case OFF -> turn.end();
            };
        }
        return switch (onOff) {
            case ON -> submitter().applied(new SetMode(node, NodeMode.MAINTENANCE));
            case OFF -> end(ark(), node, NodeMode.MAINTENANCE);
        };
    }

    private int planMaintenance(NodeId node, OnOff onOff, boolean prepares) {
        var snapshot = snapshot();
        var commands = new ArrayList<io.genericark.core.command.Command>();
        if (onOff == OnOff.OFF) {
            commands.add(new EndMode(node, NodeMode.MAINTENANCE));
        } else {
            if (prepares) {
                commands.addAll(new RestartPreparation(ark(), node).moves(snapshot.state()));
            }
            commands.add(new SetMode(node, NodeMode.MAINTENANCE));
        }
        return plans().preview(snapshot, commands);
    }

    @Command(
            name = "confirm-lost",
            description =
                    "Confirms that the machine is powered off, so its resources fail over immediately, also those that were"
                            + " left running in maintenance. Refused while another node still hears from it.")
    int confirmLost(
            @Parameters(paramLabel = "NODE", completionCandidates = NodeNames.class) NodeId node,
            @Mixin PlanOptions planning,
            @Option(names = "--yes", description = "do not ask") boolean yes) {
        var snapshot = snapshot();
        var command = new ConfirmLost(node, Lookup.node(snapshot, node).incarnation(), "an operator");
        return plans().vouched(
                        snapshot,
                        command,
                        planning,
                        yes,
                        "If " + node + " still runs, two nodes will run the same resources. Are you sure it is off?");
    }

    @Command(
            name = "released",
            description =
                    "Confirms that resources a node could not release no longer run there, so other nodes may start"
                            + " them. With TAG: only this resource. Asks first.")
    int released(
            @Parameters(paramLabel = "NODE", completionCandidates = NodeNames.class) NodeId node,
            @Parameters(paramLabel = "TAG", arity = "0..1", completionCandidates = TagNames.class) @Nullable Tag tag,
            @Mixin PlanOptions planning,
            @Option(names = "--yes", description = "do not ask") boolean yes) {
        var snapshot = snapshot();
        var known = Lookup.node(snapshot, node);
        var left = tag == null ? ReleaseConfirmations.left(snapshot.state(), known) : new TreeSet<>(Set.of(tag));
        var question = "If any part of " + (left.isEmpty() ? "it" : Names.of(left)) + " still runs on " + node
                + ", two nodes will run it at the same time. Are you sure it is stopped there?";
        return plans().vouched(snapshot, new ConfirmReleased(node, known.incarnation(), left), planning, yes, question);
    }
}
