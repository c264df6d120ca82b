package io.genericark.shell.command.resource;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.RestartCopy;
import io.genericark.core.command.Command.Switchover;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.replication.Standby;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.VipMoves;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import io.genericark.shell.view.RestartProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The replicas come first, because a database replicates to a later version or to higher limits, and not the other way. A lowered limit can
 * take effect on a replica only after it has on the primary. Its kit warns until then, and that replica is restarted a second time.
 */
@Command(
        name = "restart",
        description =
                "Restarts all copies of a replicated resource with one switchover, the replicas first. Stops at the"
                        + " first that does not come back. Asks first.")
public final class DataRestartCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Option(
            names = "--to",
            paramLabel = "NODE",
            completionCandidates = NodeNames.class,
            description = "target node; default: the best other node")
    private @Nullable NodeId target;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "10m",
            description = "how long to wait for each step; default: ${DEFAULT-VALUE}")
    private Duration timeout = Duration.ofMinutes(10);

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Override
    public Integer call() throws InterruptedException {
        var before = snapshot();
        var replicas = replicas(before);
        var primary = Objects.requireNonNull(before.state().placementOf(tag).owner());
        var move = new Switchover(
                tag, target == null ? BestTarget.of(before, tag) : target, "restart", KitOverride.NOTHING, true);
        requireOtherNode(before, move);
        if (planning.isPlan()) {
            var restarts = replicas.stream()
                    .map(node -> new Step(Step.Kind.DECIDED, Message.of("the replica of {} on {} restarts", tag, node)))
                    .toList();
            return plans().preview(before, restarts, List.of(move));
        }
        confirm(before, replicas, move);
        try {
            var again = new ArrayList<NodeId>();
            for (var node : replicas) {
                if (!restart(node).isEmpty()) {
                    again.add(node);
                }
            }
            // the kit of an asynchronous primary may keep it running through the switchover
            if (!again.isEmpty()
                    || before.state().replicationOf(tag).policy().mode() == ReplicationPolicy.Mode.ASYNCHRONOUS) {
                again.add(primary);
            }
            switchOver(primary, move);
            for (var node : secondRound(again)) {
                var warning = restart(node);
                if (!warning.isEmpty()) {
                    printErr("warning: {}", Message.unstructured(warning));
                }
            }
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    e.exit(),
                    Message.of(
                            "{}\nNo further copy was restarted. To start again: ark data restart {}",
                            e.message(),
                            tag));
        } catch (InterruptedException e) {
            printErr("stopped; the cluster finishes the present step. To start again: ark data restart {}", tag);
            throw e;
        }
        return submitter().done(Message.of("all copies of {} were restarted; the primary is on {}", tag, move.to()));
    }

    /** Fails unless each of them could be restarted now. */
    private List<NodeId> replicas(ClusterSnapshot snapshot) {
        Lookup.resource(snapshot, tag);
        Plans.requireQuorum(snapshot);
        var state = snapshot.state();
        var replicas = Objects.requireNonNull(state.resources().get(tag)).priorities().keySet().stream()
                .filter(node -> !node.equals(state.placementOf(tag).owner()))
                .toList();
        if (replicas.isEmpty()) {
            throw Exit.REFUSED.failure("{} has no replica to switch over to. Next: ark resource restart {}", tag, tag);
        }
        replicas.forEach(node -> Plans.requirePossible(snapshot, List.of(new RestartCopy(tag, node))));
        return replicas;
    }

    private void requireOtherNode(ClusterSnapshot snapshot, Switchover move) {
        if (Plans.steps(snapshot, List.of(move)).isEmpty()) {
            throw Exit.REFUSED.failure("{} is the primary of {}. Next: ark data restart {}", move.to(), tag, tag);
        }
    }

    private void confirm(ClusterSnapshot snapshot, List<NodeId> replicas, Switchover move) {
        var policy = snapshot.state().replicationOf(tag).policy();
        if (policy.among(new TreeSet<>(replicas.subList(1, replicas.size()))).areTooFew()) {
            printErr("warning: with replication=strict, writes to {} wait while a replica restarts", tag);
        }
        if (yes) {
            new VipMoves(ark()).check(snapshot, move);
            plans().warn(snapshot, List.of(move));
        } else {
            printErr("The replicas of {} restart one by one. Then the primary restarts by this switchover:", tag);
            plans().confirm(snapshot, move);
        }
    }

    /** Returns the warning of its kit, once the replica follows again. */
    private String restart(NodeId node) throws InterruptedException {
        printErr("restarting the replica on {}", node);
        CommandSubmitter.afterReview(ark())
                .quietly(
                        new RestartCopy(tag, node),
                        WaitOptions.atMost(timeout),
                        now -> RestartProgress.of(now.state(), tag, node));
        var restart = snapshot().state().replicationOf(tag).restart();
        return restart == null ? "" : restart.detail();
    }

    private void switchOver(NodeId primary, Switchover move) throws InterruptedException {
        var before = snapshot();
        if (!primary.equals(before.state().placementOf(tag).owner())) {
            throw Exit.FAILED.failure(RestartProgress.interrupted(tag));
        }
        printErr("switching over from {} to {}", primary, move.to());
        var submitter = CommandSubmitter.afterReview(ark());
        var moved = Hierarchies.wantedTop(before.state(), Hierarchies.of(before.state(), tag));
        submitter.quietly(
                move, WaitOptions.atMost(timeout), now -> Progress.switchedOver(before, now, moved, move.to()));
        submitter.await(
                WaitOptions.atMost(timeout), now -> RestartProgress.afterSwitchover(now.state(), tag, move.to()));
    }

    /** The replicas to restart again. One that has not connected comes first: its restart either brings it back, or says why not. */
    private List<NodeId> secondRound(List<NodeId> warned) {
        var standbys = snapshot().state().replicationOf(tag).report().standbys();
        return standbys.entrySet().stream()
                .filter(each -> !each.getValue().isConnected() || warned.contains(each.getKey()))
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(Standby::isConnected)))
                .map(Map.Entry::getKey)
                .toList();
    }
}
