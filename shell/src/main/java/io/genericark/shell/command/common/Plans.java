package io.genericark.shell.command.common;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Rejection;
import io.genericark.core.forecast.LossForecast;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.dryrun.Bystander;
import io.genericark.shell.dryrun.DryRun;
import io.genericark.shell.dryrun.Impact;
import io.genericark.shell.dryrun.ProtectionChanges;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.dryrun.SwitchoverPlan;
import io.genericark.shell.render.Folding;
import io.genericark.shell.render.PlanText;
import io.genericark.shell.render.StatusText;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.DeclinedException;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.ProblemRow;
import io.genericark.shell.view.QuorumView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Shows the effects of commands, and asks before they interrupt service. A plan that cannot happen is a {@link CommandFailure}. */
public record Plans(Ark ark) {
    /** The steps that a command leads to; none if nothing has to change. */
    static List<Step> steps(ClusterSnapshot snapshot, Command command) {
        return steps(snapshot, List.of(command));
    }

    /** The steps that the cluster would take for commands that belong together. Fails if it would refuse one of them. */
    public static List<Step> steps(ClusterSnapshot snapshot, List<Command> commands) {
        return stepsInStages(snapshot, List.of(commands));
    }

    /** The steps of commands that are submitted in stages, each when the nodes have carried out the one before. */
    public static List<Step> stepsInStages(ClusterSnapshot snapshot, List<List<Command>> stages) {
        requireQuorum(snapshot);
        var dryRun = new DryRun(snapshot.state(), snapshot.nowMillis());
        stages.forEach(commands -> carryOut(snapshot, dryRun, commands));
        return dryRun.steps();
    }

    private static void carryOut(ClusterSnapshot snapshot, DryRun dryRun, List<Command> commands) {
        var changes = 0;
        for (var command : commands) {
            var refusal = dryRun.submit(command).refusal();
            if (refusal == null) {
                requireHeard(snapshot, command);
                changes++;
            } else if (refusal.kind() != Rejection.Kind.STALE) {
                throw new CommandFailure(
                        refusal.kind() == Rejection.Kind.NOT_FOUND ? Exit.NOT_FOUND : Exit.REFUSED, refusal.message());
            }
        }
        if (changes > 0) {
            dryRun.carryOut();
        }
    }

    /** Fails if the cluster would refuse any of these commands, so that none of them is submitted. */
    public static void requirePossible(ClusterSnapshot snapshot, List<? extends Command> commands) {
        steps(snapshot, List.copyOf(commands));
    }

    /**
     * The last step before a command is submitted: warns of each {@link Impact} and {@link Bystander} that has not been shown yet, and
     * asks at a terminal if one is severe. A script goes on after the warning.
     *
     * @throws CommandFailure if the answer is no, or the {@link StartProbe} refuses
     */
    void review(ClusterSnapshot snapshot, List<Command> commands) {
        new StartProbe(ark).require(snapshot, commands);
        var impacts = Impact.of(snapshot.state(), commands, snapshot.nowMillis()).stream()
                .filter(impact -> impact.kind() != Impact.Kind.MOVES || !ark.hasYes())
                .filter(ark::isNew)
                .toList();
        printErr(snapshot, impacts);
        var bystanders = bystanders(snapshot, commands).stream()
                .filter(each -> impacts.stream().noneMatch(impact -> impact.tells(each)))
                .toList();
        var stopsOthers = warnOf(bystanders).stream().anyMatch(each -> each.fate() != Bystander.Fate.MOVED);
        if ((stopsOthers || impacts.stream().anyMatch(Impact::isSevere))
                && !ark.hasYes()
                && ark.console().canAsk()
                && !ark.console().confirms("Continue?")) {
            throw Exit.FAILED.failure("nothing was done");
        }
    }

    /** Warns of the {@link Impact} of these commands, for a caller that shows itself what moves, and asks itself. */
    public void warn(ClusterSnapshot snapshot, List<Command> commands) {
        warnOf(snapshot, Impact.of(snapshot.state(), commands, snapshot.nowMillis()));
        warnOfProtection(snapshot, commands);
        warnOfBystanders(snapshot, commands);
    }

    /** Names the running resources that these commands take out of service in addition to those on the command line. */
    public void warnOfBystanders(ClusterSnapshot snapshot, List<Command> commands) {
        warnOf(bystanders(snapshot, commands));
    }

    /** The same for a command that takes the names from elsewhere. */
    public void warnOfBystanders(ClusterSnapshot snapshot, List<Command> commands, Collection<Tag> named) {
        warnOf(Bystander.of(snapshot.state(), named, commands, snapshot.nowMillis()));
    }

    /** A command that names no resource is about all those of a node or the cluster, and so has none. */
    private List<Bystander> bystanders(ClusterSnapshot snapshot, List<Command> commands) {
        var named = ark.namedTags();
        return named.isEmpty() ? List.of() : Bystander.of(snapshot.state(), named, commands, snapshot.nowMillis());
    }

    /** Warns of those that have not been shown yet, and returns them. */
    private List<Bystander> warnOf(List<Bystander> bystanders) {
        var unseen = bystanders.stream().filter(ark::isNew).toList();
        Bystander.messages(unseen).forEach(message -> ark.printErr("warning: {}", message));
        return unseen;
    }

    /** Warns of what the loss of a node does to services, as {@link #warn} does for commands. */
    public void warnOfLoss(ClusterSnapshot snapshot, NodeId lost) {
        var before =
                new DryRun(snapshot.state(), snapshot.nowMillis()).finishMoves().state();
        if (before.nodes().containsKey(lost)) {
            var after = LossForecast.after(before, lost);
            warnOf(snapshot, Impact.between(before, after));
            lines(snapshot, ProtectionChanges.between(before, after)).forEach(ark::printErr);
        }
    }

    /** Says which services these commands leave without protection, and which changed parameters they apply. */
    private void warnOfProtection(ClusterSnapshot snapshot, List<Command> commands) {
        lines(snapshot, ProtectionChanges.of(snapshot.state(), commands, snapshot.nowMillis()))
                .forEach(ark::printErr);
    }

    /** The warnings and notes of a plan, with one line for all that are alike. */
    public static List<Message> lines(ClusterSnapshot snapshot, ProtectionChanges changes) {
        var folding = Folding.of(snapshot.state());
        return Stream.concat(
                        folding.messages(changes.warnings()).stream().map(each -> Message.of("warning: {}", each)),
                        folding.messages(changes.notes()).stream().map(each -> Message.of("note: {}", each)))
                .toList();
    }

    /** Fails if the commands would end a service; otherwise warns of their impact. */
    public void requireHarmless(ClusterSnapshot snapshot, List<Command> commands) {
        requireQuorum(snapshot);
        var impacts = Impact.of(snapshot.state(), commands, snapshot.nowMillis());
        var ended =
                messages(snapshot, impacts.stream().filter(Impact::endsService).toList());
        if (!ended.isEmpty()) {
            var lines = new Message(String.join("\n", Collections.nCopies(ended.size(), "{}")), ended);
            throw Exit.REFUSED.failure("{}\nNothing was done.", lines);
        }
        warnOf(snapshot, impacts);
    }

    private void warnOf(ClusterSnapshot snapshot, List<Impact> impacts) {
        printErr(
                snapshot,
                impacts.stream()
                        .filter(ark::isNew)
                        .filter(impact -> impact.kind() != Impact.Kind.MOVES)
                        .toList());
    }

    private void printErr(ClusterSnapshot snapshot, List<Impact> impacts) {
        messages(snapshot, impacts).forEach(message -> ark.printErr("warning: {}", message));
    }

    private static List<Message> messages(ClusterSnapshot snapshot, List<Impact> impacts) {
        return Folding.of(snapshot.state())
                .messages(impacts.stream().map(Impact::message).toList());
    }

    /** Fails without quorum: the cluster then decides nothing, and this node does not know its current state. */
    public static void requireQuorum(ClusterSnapshot snapshot) {
        if (!snapshot.hasQuorum()) {
            throw Exit.REFUSED.failure(
                    "{} Nothing was done. Next: ark cluster quorum",
                    QuorumView.of(snapshot).warning());
        }
    }

    /** Refuses a switchover to a node that is silent. One that has just died counts as lost only when a majority has noticed it. */
    public static void requireHeard(ClusterSnapshot snapshot, Command command) {
        if (command instanceof Command.Switchover move
                && snapshot.peer(move.to()).filter(p -> p.pathsUp() == 0).isPresent()) {
            throw Exit.REFUSED.failure(
                    "{} does not answer {} and may be down; nothing was done. Next: ark why {}; if it runs,"
                            + " repeat the command with --yes",
                    move.to(),
                    snapshot.report().node(),
                    move.to());
        }
    }

    /** The state when these commands are applied and nothing else has happened. */
    public static ClusterState after(ClusterSnapshot snapshot, List<Command> commands) {
        var dryRun = new DryRun(snapshot.state(), snapshot.nowMillis());
        commands.forEach(dryRun::submit);
        return dryRun.state();
    }

    /** The state when this command is applied, and every hierarchy has its final owner. */
    public static ClusterState afterMoves(ClusterSnapshot snapshot, Command command) {
        return new DryRun(snapshot.state(), snapshot.nowMillis())
                .submit(command)
                .finishMoves()
                .state();
    }

    public static SwitchoverPlan of(ClusterSnapshot snapshot, Command.Switchover command) {
        return SwitchoverPlan.of(snapshot.state(), command, steps(snapshot, command));
    }

    private record PrintedPlan(
            String id, List<Step> steps, List<VipMoves.Write> writes, List<ProblemRow> differences) {}

    /** Prints the plan as the command's result. */
    public int print(ClusterSnapshot snapshot, Command.Switchover command) {
        var plan = of(snapshot, command);
        var writes = new VipMoves(ark).check(snapshot, command);
        warnOfProtection(snapshot, List.of(command));
        warnOfBystanders(snapshot, List.of(command));
        new DiskHolders(ark).warn(snapshot, List.of(command));
        return print(
                snapshot,
                command,
                new PrintedPlan(plan.id(), plan.steps(), writes, differences(snapshot, List.of(command))),
                Message.of("To carry out exactly this plan: ark switchover --from-plan {}", plan.id()));
    }

    /**
     * Prints the plan of a scheduled switchover as if it were due now. The plan has no id, because {@code ark switchover
     * --from-plan} moves at once.
     */
    public int print(ClusterSnapshot snapshot, Command.ScheduleSwitchover command) {
        var commands = new ArrayList<Command>(List.of(command));
        var scheduled = after(snapshot, commands).policies().switchovers().get(command.tag());
        if (scheduled != null) {
            var self = snapshot.report();
            commands.add(
                    new Command.SwitchoverDue(self.node(), self.incarnation(), command.tag(), scheduled.since(), 0));
        }
        var steps = steps(snapshot, commands);
        warnOfProtection(snapshot, commands);
        warnOfBystanders(snapshot, commands);
        return print(
                snapshot,
                command,
                new PrintedPlan("", steps, new VipMoves(ark).check(snapshot, command), differences(snapshot, commands)),
                Message.of("This is what would happen if it were due now. To schedule it, leave out --plan"));
    }

    private int print(ClusterSnapshot snapshot, Command command, PrintedPlan plan, Message next) {
        var isEmpty = plan.steps().isEmpty();
        ark.print(
                () -> ark.banner(snapshot)
                        + (isEmpty
                                ? unchanged(snapshot, command)
                                : stepsText(snapshot, plan.steps())
                                        + new VipMoves(ark).text(plan.writes())
                                        + text(snapshot, plan.differences())),
                () -> Json.document("ark.plan/1", plan),
                () -> plan.id().isEmpty() ? List.of() : List.of(plan.id()));
        if (!isEmpty && ark.format() == Format.TABLE) {
            ark.printErr(next);
        }
        return isEmpty ? Exit.OK.code() : Exit.HAS_CHANGES.code();
    }

    /** Prints the steps of these commands as the result, with their warnings, and returns the exit code of {@code --plan}. */
    public int printSteps(ClusterSnapshot snapshot, List<Command> commands, List<Step> steps) {
        warn(snapshot, commands);
        return printSteps(snapshot, steps);
    }

    /** Prints steps without warnings, for a caller that has warned already, or that stops all services. */
    public int printSteps(ClusterSnapshot snapshot, List<Step> steps) {
        ark.print(
                () -> steps.isEmpty()
                        ? ark.translate("nothing to do: {}", Message.of("nothing has to change")) + "\n"
                        : stepsText(snapshot, steps),
                () -> Json.document("ark.plan/1", new PrintedPlan("", steps, List.of(), List.of())),
                List::of);
        return steps.isEmpty() ? Exit.OK.code() : Exit.HAS_CHANGES.code();
    }

    /** Shows the steps of these commands with their warnings and {@linkplain #ask asks}, whatever they do. */
    public void confirmSteps(ClusterSnapshot snapshot, List<Command> commands, List<Step> steps) {
        ark.console().printErr(stepsText(snapshot, steps).stripTrailing());
        warn(snapshot, commands);
        ask("Continue?");
    }

    /** If the command takes something out of service, shows the plan and {@linkplain #ask asks}. */
    public void confirm(ClusterSnapshot snapshot, Command command) {
        confirm(snapshot, List.of(command));
    }

    /** If commands that belong together take something out of service, shows the plan and asks for confirmation. */
    public void confirm(ClusterSnapshot snapshot, List<Command> commands) {
        var steps = steps(snapshot, commands);
        var moves = new VipMoves(ark);
        var writes = new ArrayList<VipMoves.Write>();
        for (var command : commands) {
            if (command instanceof Command.Switchover move) {
                writes.addAll(moves.check(snapshot, move));
            }
        }
        confirm(snapshot, commands, steps, writes);
    }

    /** If the command takes something out of service, shows the plan and asks. The caller has already checked its writes in AWS. */
    public void confirm(ClusterSnapshot snapshot, Command command, List<VipMoves.Write> writes) {
        confirm(snapshot, List.of(command), steps(snapshot, command), writes);
    }

    /** If these steps of the commands take something out of service, shows them and asks. */
    public void confirm(ClusterSnapshot snapshot, List<Command> commands, List<Step> steps) {
        confirm(snapshot, commands, steps, List.of());
    }

    private void confirm(
            ClusterSnapshot snapshot, List<Command> commands, List<Step> steps, List<VipMoves.Write> writes) {
        if (steps.stream().anyMatch(s -> s.kind() == Step.Kind.REMOVE)) {
            ark.printErr((stepsText(snapshot, steps)
                            + new VipMoves(ark).text(writes)
                            + text(snapshot, differences(snapshot, commands)))
                    .stripTrailing());
            warn(snapshot, commands);
            new DiskHolders(ark).warn(snapshot, commands);
            ask("Continue?");
        }
    }

    /** How the files differ on the nodes to which these commands move a service. */
    private static List<ProblemRow> differences(ClusterSnapshot snapshot, List<Command> commands) {
        var before = snapshot.state();
        var dryRun = new DryRun(before, snapshot.nowMillis());
        commands.forEach(dryRun::submit);
        var after = dryRun.finishMoves().state();
        var rows = new ArrayList<ProblemRow>();
        for (var hierarchy : Hierarchies.all(after)) {
            var target = after.placementOf(hierarchy.key()).owner();
            if (target != null
                    && !target.equals(before.placementOf(hierarchy.key()).owner())) {
                rows.addAll(ProblemRow.differences(before, target, hierarchy.members()));
            }
        }
        return rows;
    }

    private String stepsText(ClusterSnapshot snapshot, List<Step> steps) {
        return PlanText.of(steps, Folding.of(snapshot.state()), ark.page());
    }

    private String text(ClusterSnapshot snapshot, List<ProblemRow> differences) {
        return StatusText.notes(differences, Folding.of(snapshot.state()), ark.page());
    }

    /** Submits a command that only an operator can vouch for. Asks first, unless it changes nothing. Returns the exit code. */
    public int vouched(ClusterSnapshot snapshot, Command command, PlanOptions options, boolean yes, String question) {
        if (options.isPlan()) {
            return preview(snapshot, List.of(command));
        }
        if (!yes && !(ark.console().canAsk() && steps(snapshot, command).isEmpty())) {
            warn(snapshot, List.of(command));
            ask(question);
        }
        return new CommandSubmitter(ark).now(command);
    }

    /** Prints what commands would do, with their warnings, and returns the exit code of {@code --plan}. */
    public int preview(ClusterSnapshot snapshot, List<Command> commands) {
        return preview(snapshot, List.of(), commands);
    }

    /** @param first steps that the cluster's own decisions do not show */
    public int preview(ClusterSnapshot snapshot, List<Step> first, List<Command> commands) {
        var steps = new ArrayList<>(first);
        steps.addAll(steps(snapshot, commands));
        warn(snapshot, commands);
        new DiskHolders(ark).warn(snapshot, commands);
        return printSteps(snapshot, steps);
    }

    /** Ends the command unless the answer is yes. */
    public void ask(String question) {
        if (!ark.console().confirms(question)) {
            throw new DeclinedException();
        }
    }

    private String unchanged(ClusterSnapshot snapshot, Command command) {
        var refusal = Objects.requireNonNullElse(
                new DryRun(snapshot.state(), snapshot.nowMillis())
                        .submit(command)
                        .refusal(),
                new Rejection(Rejection.Kind.STALE, Message.of("nothing has to change")));
        return ark.translate("nothing to do: {}", refusal.message()) + "\n";
    }
}
