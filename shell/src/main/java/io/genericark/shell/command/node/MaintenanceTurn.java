package io.genericark.shell.command.node;

import io.genericark.admin.DisruptionBudget;
import io.genericark.admin.DisruptionBudget.Later;
import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command.EndMode;
import io.genericark.core.command.Command.SetMode;
import io.genericark.core.rules.services.UnprotectedServices;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.ProgressLine;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import io.genericark.shell.view.QuorumView;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Maintenance of one node at a time, for upgrades that begin on several nodes at once. The state decides, so that a lost connection or a
 * repeated command does no harm.
 */
final class MaintenanceTurn {
    private static final long CHECK_EVERY_MILLIS = 500;

    private final Ark ark;
    private final CommandSubmitter submitter;
    private final RestartPreparation preparation;
    private final NodeId node;
    private final Duration longest;
    private final long began;
    /** Whether another node was first, after both had found that it is their turn. */
    private boolean overtaken;

    MaintenanceTurn(Ark ark, NodeId node, Duration longest) {
        this.ark = ark;
        this.submitter = new CommandSubmitter(ark);
        this.preparation = new RestartPreparation(ark, node);
        this.node = node;
        this.longest = longest;
        this.began = ark.console().time().nowMillis();
    }

    /**
     * Begins the maintenance when the others keep quorum without the node, and returns when {@code ark} can be stopped there. Of two that
     * begin together, the log decides which is first.
     */
    int begin() throws InterruptedException {
        while (true) {
            var snapshot = await(this::missing);
            var before = Lookup.node(snapshot, node);
            preparation.moveWhatNeedsArk(snapshot, timeLeft());
            try {
                return submitter.service(new SetMode(node, NodeMode.MAINTENANCE), timeLeft(), this::isFirst);
            } catch (CommandFailure failure) {
                if (!overtaken) {
                    throw failure;
                }
                overtaken = false;
                withdraw(before);
            }
        }
    }

    /** Options that wait for the remaining time, but at least as long as the node needs to apply a command. */
    private WaitOptions timeLeft() {
        var left = longest.toMillis() - (ark.console().time().nowMillis() - began);
        return WaitOptions.atMost(Duration.ofMillis(Math.max(left, CommandSubmitter.SUBMIT_MILLIS)));
    }

    private Progress isFirst(ClusterSnapshot snapshot) {
        if (!Lookup.node(snapshot, node).hasMaintenance()) {
            return new Progress.Going(Message.of("{} is not in maintenance yet", node));
        }
        var missing = missing(snapshot);
        overtaken = missing.isPresent() || preparation.hasMoreToMove(snapshot.state());
        if (overtaken) {
            return new Progress.Failed(missing.map(Later::why).orElse(Message.of("")));
        }
        var running = preparation.runningAction(snapshot);
        if (running.isPresent()) {
            return new Progress.Going(running.get());
        }
        return new Progress.Done(
                snapshot.state().kits().canLeaveRunning(node)
                        ? Message.of(
                                "{} is in maintenance: its services keep running while ark is stopped there, but"
                                        + " unprotected. Next, there: systemctl stop ark",
                                node)
                        : Message.of(
                                "{} is in maintenance, but Windows stops its services with ark. To move them first: ark node drain {} --force",
                                node,
                                node));
    }

    private void withdraw(ClusterNode before) {
        var snapshot = ark.node().snapshot();
        if (!before.hasMaintenance() && Lookup.node(snapshot, node).hasMaintenance()) {
            submitter.quietly(new EndMode(node, NodeMode.MAINTENANCE));
        }
    }

    /** Ends the maintenance when the node is back and protects its services again. Warns of those that did not keep running. */
    int end() throws InterruptedException {
        var back = await(this::away);
        var exit = NodeCommand.end(ark, node, NodeMode.MAINTENANCE);
        new InterruptedServices(ark, node).warn(back, ark.console().time().nowMillis() - began);
        return exit;
    }

    private Optional<Later> missing(ClusterSnapshot snapshot) {
        if (!snapshot.hasQuorum()) {
            return withoutQuorum(snapshot);
        }
        return switch (new DisruptionBudget(snapshot.state(), snapshot.report()).of(node)) {
            case DisruptionBudget.Now _ -> Optional.empty();
            case Later later -> Optional.of(later);
            case DisruptionBudget.Never(String why, String next) ->
                throw new CommandFailure(
                        Exit.REFUSED,
                        Message.of(
                                "{}. Nothing was done. Next: {}",
                                Message.unstructured(why),
                                Message.unstructured(next)));
        };
    }

    private Optional<Later> away(ClusterSnapshot snapshot) {
        var known = Lookup.node(snapshot, node);
        if (!snapshot.hasQuorum()) {
            return withoutQuorum(snapshot);
        }
        if (known.presence() != MembershipState.JOINED || !known.suspectedBy().isEmpty()) {
            return Optional.of(new Later(Message.of("{} is not back yet", node), "ark node show " + node));
        }
        return UnprotectedServices.on(snapshot.state(), node).isEmpty()
                ? Optional.empty()
                : Optional.of(new Later(Message.of("{} has not taken its services over yet", node), "ark status"));
    }

    private static Optional<Later> withoutQuorum(ClusterSnapshot snapshot) {
        return Optional.of(new Later(QuorumView.of(snapshot).warning(), "ark cluster quorum"));
    }

    /** Returns the first snapshot without an obstacle. */
    private ClusterSnapshot await(Function<ClusterSnapshot, Optional<Later>> obstacle) throws InterruptedException {
        var line = new ProgressLine(ark.console());
        while (true) {
            var snapshot = ark.node().snapshot();
            Lookup.node(snapshot, node);
            var found = obstacle.apply(snapshot);
            if (found.isEmpty()) {
                line.end();
                return snapshot;
            }
            var waited = ark.console().time().nowMillis() - began;
            if (waited >= longest.toMillis()) {
                line.end();
                throw new CommandFailure(
                        Exit.WAITED_TOO_LONG,
                        Message.of(
                                "nothing was changed within {}: {}. Next: {}",
                                DurationText.text(waited),
                                found.get().why(),
                                Message.unstructured(found.get().next())));
            }
            line.show(Message.of("waiting: {}", found.get().why()), waited);
            ark.console().time().pause(CHECK_EVERY_MILLIS);
        }
    }
}
