package io.genericark.shell.command.cluster;

import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Rejection;
import io.genericark.core.command.Settings;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.placement.Phase;
import io.genericark.core.state.Drain;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.KitLoading;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.SlowProgress;
import io.genericark.shell.command.common.StartProbe;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.syntax.ShownValues;
import io.genericark.shell.definition.Change;
import io.genericark.shell.definition.ChangePlan;
import io.genericark.shell.definition.ChangePlan.NewParameters;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.definition.ImpossibleChangeException;
import io.genericark.shell.definition.Kept;
import io.genericark.shell.definition.Surplus;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.render.ChangesText;
import io.genericark.shell.render.Folding;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Names;
import io.genericark.shell.view.Progress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SortedSet;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Finds, shows and makes the changes that bring a cluster to a definition.
 *
 * @param file what it is called
 * @param again the command that continues after an interruption
 * @param hasDelete whether the command has {@code --delete}
 */
record ChangePlans(Ark ark, String file, String again, boolean hasDelete) {
    private record Row(Change.Kind kind, String subject, String text) {}

    private record Document(List<Row> changes, List<Kept> kept, List<Step> steps, SortedSet<Tag> outdated) {}

    /** The changes; fails if the cluster would refuse one of them. */
    static ChangePlan find(
            Ark ark, ClusterSnapshot snapshot, Definition wanted, Surplus surplus, NewParameters parameters) {
        try (var progress = new SlowProgress(ark.console())) {
            return find(
                    snapshot,
                    wanted,
                    surplus,
                    parameters,
                    found -> progress.step(Message.of("planning: {} changes so far", found)));
        }
    }

    static ChangePlan find(
            ClusterSnapshot snapshot,
            Definition wanted,
            Surplus surplus,
            NewParameters parameters,
            IntConsumer progress) {
        Plans.requireQuorum(snapshot);
        try {
            var plan = ChangePlan.of(
                    snapshot.state(),
                    snapshot.report().node(),
                    wanted,
                    surplus,
                    parameters,
                    new ShownValues(),
                    progress);
            plan.changes().forEach(change -> Plans.requireHeard(snapshot, change.command()));
            return plan;
        } catch (ImpossibleChangeException e) {
            throw new CommandFailure(
                    e.kind() == Rejection.Kind.NOT_FOUND ? Exit.NOT_FOUND : Exit.REFUSED,
                    Message.of("{}\nNothing was done.", Message.of(e)));
        }
    }

    /** Warns of what the whole plan does to services; its parts are not reviewed one by one. */
    void warn(ClusterSnapshot snapshot, ChangePlan plan) {
        var commands = plan.changes().stream().map(Change::command).toList();
        var plans = new Plans(ark);
        plans.warn(snapshot, commands);
        plans.warnOfBystanders(snapshot, commands, changedResources(snapshot, plan));
    }

    /** The resources that the file names and changes, or whose new parameters are pending. A restart is named after its whole service. */
    private static List<Tag> changedResources(ClusterSnapshot snapshot, ChangePlan plan) {
        var changed = new HashSet<String>();
        plan.changes().stream()
                .filter(change -> change.kind() != Change.Kind.RESTART)
                .forEach(change -> changed.add(change.subject()));
        plan.changes().stream()
                .filter(change -> change.kind() == Change.Kind.DELETE)
                .forEach(change -> changed.remove(change.subject()));
        var state = snapshot.state();
        return state.resources().keySet().stream()
                .filter(tag -> changed.contains(tag.value())
                        || state.placementOf(tag).restoredWith().containsKey(tag))
                .toList();
    }

    String text(ClusterSnapshot snapshot, ChangePlan plan) {
        var folding = Folding.of(snapshot.state()).with(plan.created());
        return ChangesText.of(plan, file, hasDelete, folding, ark.page());
    }

    /** Prints the plan as the command's result. */
    int print(ClusterSnapshot snapshot, ChangePlan plan) {
        ark.print(
                () -> ark.banner(snapshot) + (plan.changes().isEmpty() ? unchanged() : "") + text(snapshot, plan),
                () -> Json.document("ark.cluster-plan/1", snapshot, "plan", document(plan)),
                () -> subjects(plan));
        return plan.changes().isEmpty() ? Exit.OK.code() : Exit.HAS_CHANGES.code();
    }

    private String unchanged() {
        return ark.translate("nothing to do: the cluster is as {} defines it", file) + "\n";
    }

    private static List<String> subjects(ChangePlan plan) {
        return plan.changes().stream().map(Change::subject).distinct().toList();
    }

    private static Document document(ChangePlan plan) {
        return new Document(
                plan.changes().stream()
                        .map(each -> new Row(each.kind(), each.subject(), each.text()))
                        .toList(),
                plan.kept(),
                plan.steps(),
                plan.outdated());
    }

    /** Makes the changes in their order, and prints the result. Each one that others build on is waited for, whatever the options say. */
    int make(ClusterSnapshot snapshot, ChangePlan plan, WaitOptions wait) throws InterruptedException {
        new CommandSubmitter(ark)
                .requirePermitted(plan.changes().stream().map(Change::command).toList());
        var made = 0;
        var started = new ArrayList<Tag>();
        var madeWithCreation = new HashSet<Command>();
        try (var progress = new SlowProgress(ark.console())) {
            for (var change : plan.changes()) {
                progress.step(Message.of(
                        "applying: {} of {} changes", made, plan.changes().size()));
                probeStarts(plan.changes(), made);
                if (change.command() instanceof Command.CreateResource create) {
                    var policies = plan.policiesOf(create.resource().tag());
                    var all =
                            Stream.concat(Stream.of(create), policies.stream()).toList();
                    Settings.together(snapshot.state(), all).forEach(CommandSubmitter.afterReview(ark)::quietly);
                    madeWithCreation.addAll(policies);
                } else if (!madeWithCreation.contains(change.command())) {
                    submit(change.command(), wait);
                }
                if (change.command() instanceof Command.Restore(Tag tag, var _, var _)) {
                    started.add(tag);
                }
                made++;
            }
        } catch (CommandFailure e) {
            throw new CommandFailure(e.exit(), Message.of("{}\n{}", e.message(), progress(made, plan)));
        } catch (InterruptedException e) {
            ark.printErr(progress(made, plan));
            throw e;
        }
        var exit = wait.waits() ? await(started, wait) : Exit.OK;
        if (!plan.outdated().isEmpty()) {
            var first = plan.outdated().first();
            ark.printErr(
                    "note: {} will run with earlier parameters until the next restore. Next: ark resource set {} --now",
                    Names.of(plan.outdated()),
                    first);
        }
        ark.print(
                () -> plan.changes().isEmpty()
                        ? unchanged()
                        : ark.translate("the cluster is now as {} defines it", file) + "\n",
                () -> Json.document("ark.cluster-apply/1", snapshot, "plan", document(plan)),
                () -> subjects(plan));
        return exit.code();
    }

    /** Probes for all starts that follow each other at once, before the first of them. Their resources exist by then. */
    private void probeStarts(List<Change> changes, int next) {
        if (isStart(changes.get(next)) && (next == 0 || !isStart(changes.get(next - 1)))) {
            var starts = changes.subList(next, changes.size()).stream()
                    .takeWhile(ChangePlans::isStart)
                    .map(Change::command)
                    .toList();
            new StartProbe(ark).require(ark.node().bareSnapshot(), starts);
        }
    }

    private static boolean isStart(Change change) {
        return StartProbe.starts(change.command()) && !(change.command() instanceof Command.Depend);
    }

    private Message progress(int made, ChangePlan plan) {
        return Message.of(
                "{} of {} changes were made. Next, to make the others: {}",
                made,
                plan.changes().size(),
                again);
    }

    private void submit(Command command, WaitOptions wait) throws InterruptedException {
        var submitter = CommandSubmitter.afterReview(ark);
        if (command instanceof Command.PushKit push) {
            var helpers = push.files().stream().skip(1).map(PushedFile::path).toList();
            submitter.quietly(
                    new AdminRequest.PushKit(push.name(), helpers, push.to(), CommandSubmitter.SUBMIT_MILLIS), wait);
            new KitLoading(ark, wait).await(push.name(), push.to());
        } else if (command instanceof Command.Switchover move) {
            submitter.quietly(command, wait, snapshot -> Progress.toWholeService(snapshot, move.tag(), move.to()));
        } else if (command instanceof Command.Restore restore && restore.on() != null) {
            submitter.quietly(command, wait, snapshot -> Progress.toService(snapshot, restore.tag(), restore.on()));
        } else if (command instanceof Command.Restart restart) {
            submitter.quietly(command, wait, snapshot -> Progress.restarted(snapshot, restart, null));
        } else if (command instanceof Command.Remove(Tag tag, String _)) {
            submitter.quietly(command, wait, snapshot -> submitter.stopProgress(snapshot, tag));
        } else if (command instanceof Command.Undepend(Tag parent, Tag child)) {
            submitter.quietly(command, wait, snapshot -> released(snapshot, List.of(parent, child)));
        } else if (command instanceof Command.SetMode(NodeId node, NodeMode mode, Drain _)
                && mode == NodeMode.STANDBY) {
            submitter.quietly(command, wait, snapshot -> Progress.empty(snapshot, node));
        } else {
            submitter.quietly(command);
        }
    }

    /**
     * The progress of releasing the parts that were split off and are not wanted. They cannot be deleted before their owner
     * has released them.
     */
    private static Progress released(ClusterSnapshot snapshot, List<Tag> parts) {
        return parts.stream()
                .filter(tag -> !snapshot.isWanted(tag)
                        && snapshot.state().placementOf(tag).phase() == Phase.RELEASING)
                .findFirst()
                .map(tag -> Progress.outOfService(snapshot, tag))
                .orElse(new Progress.Done("done"));
    }

    /** Waits for resources that have all been started already. After one has failed, it still waits for the others. */
    private Exit await(List<Tag> started, WaitOptions wait) throws InterruptedException {
        var exit = Exit.OK;
        var running = new HashSet<Tag>(); // so that hundreds of them do not take a snapshot each
        for (var tag : started) {
            if (running.contains(tag)) {
                continue;
            }
            try {
                new CommandSubmitter(ark).await(wait, snapshot -> {
                    started.stream()
                            .filter(each -> Progress.toService(snapshot, each, null) instanceof Progress.Done)
                            .forEach(running::add);
                    return Progress.toService(snapshot, tag, null);
                });
            } catch (CommandFailure e) {
                ark.printErr("ark: {}", e.message());
                exit = e.exit();
            }
        }
        return exit;
    }
}
