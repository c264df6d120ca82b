package io.genericark.shell.command.resource;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.CancelSwitchover;
import io.genericark.core.command.Command.ScheduleSwitchover;
import io.genericark.core.command.Command.Switchover;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.rules.scheduler.BlockedReleases;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.VipMoves;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.completion.TargetNames;
import io.genericark.shell.command.syntax.FutureTime;
import io.genericark.shell.dryrun.SwitchoverPlan;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.Progress;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "switchover",
        customSynopsis = "ark switchover TAG [NODE]",
        description = "Moves a service to another node; shows the plan and asks first.")
public final class SwitchoverCommand extends Subcommand implements Callable<Integer> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NODE",
            completionCandidates = TargetNames.class,
            description = "target node; default: the best other node")
    private @Nullable NodeId target;

    @Option(
            names = "--to",
            paramLabel = "NODE",
            completionCandidates = TargetNames.class,
            description = "the same, as an option")
    private @Nullable NodeId named;

    @Option(
            names = "--force",
            description =
                    "move it without preparing, even if the node is sick, its kits are missing or differ there, or clients would lose its VIP")
    private boolean force;

    @Option(names = "--plan", description = "only show what would happen; exit code 10 if anything would change")
    private boolean plan;

    @Option(
            names = "--from-plan",
            paramLabel = "PLAN-ID",
            description = "instead of TAG: do what --plan printed, without asking, unless the plan has changed since")
    private @Nullable String planId;

    @Option(names = "--reason", paramLabel = "TEXT", description = "recorded with the event")
    private String reason = "";

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "move it later: 02:00, 2027-01-31T02:00+09:00 or +30m; without an offset, in your time zone")
    private @Nullable String at;

    @Option(
            names = "--cancel",
            description = "cancel the switchover that is scheduled, still being prepared, or blocked by a failed stop")
    private boolean cancel;

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        if (planId != null) {
            allowOnly("--from-plan", "--from-plan", "--reason", "--yes", "--no-wait", "--timeout");
            return carryOut(planId);
        }
        if (!spec().commandLine().getParseResult().hasMatchedPositional(0)) {
            throw new MissingParameterException(
                    spec().commandLine(), spec().positionalParameters().getFirst(), "TAG");
        }
        if (cancel) {
            return cancel();
        }
        var overlook = force ? KitOverride.KITS : KitOverride.NOTHING;
        if (at != null) {
            return schedule(at, overlook);
        }

        var to = target();
        var command = new Switchover(tag, to, reason, overlook);
        var before = ark().node().snapshot();
        if (plan) {
            return new Plans(ark()).print(before, new Switchover(tag, to, "", command.overlook()));
        }
        if (yes) {
            new VipMoves(ark()).check(before, command);
        } else {
            new Plans(ark()).confirm(before, command);
        }
        return new CommandSubmitter(ark()).service(command, wait, now -> Progress.switchedOver(before, now, tag, to));
    }

    private int carryOut(String id) throws InterruptedException {
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        var command = SwitchoverPlan.commandOf(snapshot.state(), id, "")
                .orElseThrow(() -> Exit.NOT_FOUND.failure(
                        "{} is not a plan of this cluster. Next: ark switchover TAG --to NODE --plan", id));
        if (!Plans.of(snapshot, command).id().equals(id)) {
            throw Exit.REFUSED.failure(
                    "plan {} is out of date: it was carried out, or the cluster has changed. Nothing was done. Next:"
                            + " ark switchover {} --to {} --plan",
                    id,
                    command.tag(),
                    command.to());
        }
        new VipMoves(ark()).check(snapshot, command);
        plans().warn(snapshot, List.of(command));
        return submitter()
                .service(
                        new Switchover(command.tag(), command.to(), reason, command.overlook()),
                        wait,
                        now -> Progress.switchedOver(snapshot, now, command.tag(), command.to()));
    }

    private int cancel() throws InterruptedException {
        if (target != null || named != null || at != null || plan || force || !reason.isEmpty()) {
            throw new CommandFailure(
                    Exit.USAGE,
                    Message.of(
                            "--cancel takes no node, --at, --plan, --force or --reason. Next: ark switchover {}"
                                    + " --cancel",
                            tag));
        }
        var command = new CancelSwitchover(tag);
        var state = ark().node().bareSnapshot().state();
        var returns = state.knows(tag) && BlockedReleases.canBeCalledOff(state, Hierarchies.of(state, tag));
        return returns
                ? submitter().service(command, wait, now -> Progress.toWholeService(now, tag, null))
                : submitter().now(command);
    }

    /** Schedules a switchover without asking: nothing is interrupted yet, and the answer says how to cancel. */
    private int schedule(String text, KitOverride overlook) {
        var now = Instant.ofEpochMilli(nowMillis()).atZone(zone());
        var time = FutureTime.parse(text, now);
        var to = target();
        var command = new ScheduleSwitchover(
                tag, to, time.toInstant().toEpochMilli(), FutureTime.text(time), reason, overlook);
        var snapshot = ark().node().snapshot();
        if (plan) {
            return new Plans(ark()).print(snapshot, command);
        }
        new VipMoves(ark()).check(snapshot, command);
        var exit = submitter().now(command);
        printErr(FutureTime.confirmation(time.toInstant().toEpochMilli(), now));
        return exit;
    }

    private NodeId target() {
        if (target != null && named != null && !target.equals(named)) {
            throw new CommandFailure(
                    Exit.USAGE,
                    Message.of("the target is given twice: {} and {}. Next: name one of them", target, named));
        }
        var given = target == null ? named : target;
        return given == null ? BestTarget.of(ark().node().snapshot(), tag) : given;
    }
}
