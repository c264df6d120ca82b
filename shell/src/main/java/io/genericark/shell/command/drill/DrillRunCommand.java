package io.genericark.shell.command.drill;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.StartDrill;
import io.genericark.core.drill.Drill;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.health.DrillProblems;
import io.genericark.core.machine.DrillChecks;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.ProgressLine;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.FutureTime;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.DrillView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "run",
        description = {
            "Injects faults into a service, measures each outage, and moves the service back; shows the plan and asks first.",
            "The cluster runs the drill, so it goes on without this command. Exit code 1 unless it passes, 5 if it is refused."
        })
final class DrillRunCommand extends Subcommand implements Callable<Integer> {
    private static final long CHECK_EVERY_MILLIS = 200;
    private static final Duration USUAL_LENGTH = Duration.ofMinutes(30);

    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Option(
            names = "--case",
            paramLabel = "CASE",
            split = ",",
            completionCandidates = DrillSyntax.CaseNames.class,
            description =
                    "switchover (the default), failed-check, kill-service, kill-node, cut-heartbeats or cut-store")
    private List<String> cases = new ArrayList<>();

    @Option(
            names = "--to",
            paramLabel = "NODE",
            completionCandidates = NodeNames.class,
            description = "target of the switchover; default: the best other node")
    private @Nullable NodeId to;

    @Option(
            names = "--probe",
            paramLabel = "ADDRESS",
            description = "measure as a client does, at HOST:PORT or an HTTP URL")
    private @Nullable String address;

    @Option(
            names = "--probe-command",
            paramLabel = "LINE",
            description = "measure with a shell command; exit code 0 is an answer")
    private @Nullable String command;

    @Option(
            names = "--probe-from",
            paramLabel = "NODE",
            completionCandidates = NodeNames.class,
            description = "the node that measures; default: the one least likely to get the service")
    private @Nullable NodeId from;

    @Option(
            names = "--at",
            paramLabel = "WHEN",
            description = "run it later: 02:00, 2027-01-31T02:00+09:00 or +30m; without an offset, in your time zone")
    private @Nullable String at;

    @Option(
            names = "--window",
            paramLabel = "TIME",
            description = "with --at: no case begins later than this after it; default: 1h")
    private @Nullable Duration window;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "how long the service may take to come back; default: 2m")
    private Duration timeout = Duration.ofMinutes(2);

    @Option(names = "--force", description = "run it although nodes report warnings about their machines")
    private boolean force;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Option(names = "--no-wait", description = "return as soon as the cluster has accepted the command")
    private boolean noWait;

    @Override
    public Integer call() throws InterruptedException {
        var typed = plan();
        var snapshot = ark().node().bareSnapshot();
        var plan = typed.withTag(Lookup.top(snapshot, tag));
        var state = snapshot.state();
        var start = new StartDrill(plan, state.drills().lastId());
        Plans.requirePossible(snapshot, List.of(start));
        requireNoSwitchoverDue(snapshot, plan);
        var degradation = DrillProblems.degradation(state, plan.warnings());
        if (degradation.isPresent() && !plan.isScheduled()) {
            throw Exit.REFUSED.failure(degradation.get());
        }
        var resolved = DrillChecks.resolved(state, plan);
        var text = DrillCommand.text(ark()).plan(state, resolved);
        if (planning.isPlan()) {
            DrillCommand.print(
                    ark(), snapshot, DrillView.of(Drill.requested(0, resolved, "", new TreeSet<>())), () -> text);
            return Exit.HAS_CHANGES.code();
        }
        printErr(text.stripTrailing());
        if (plan.isScheduled()) {
            printErr(FutureTime.confirmation(
                    plan.atMillis(), Instant.ofEpochMilli(nowMillis()).atZone(zone())));
        }
        if (!yes) {
            plans().ask("Continue?");
        }
        if (noWait || plan.isScheduled()) {
            return CommandSubmitter.afterReview(ark()).now(start);
        }
        CommandSubmitter.afterReview(ark()).quietly(start);
        try {
            return watch(start.seen());
        } catch (InterruptedException e) {
            printErr("stopped waiting; the drill continues. Next: ark drill report, or: ark drill cancel");
            throw e;
        }
    }

    /** Refuses a drill during which a scheduled switchover is due: that would abort the drill, possibly while the service is moving. */
    private static void requireNoSwitchoverDue(ClusterSnapshot snapshot, DrillPlan plan) {
        var from = plan.isScheduled() ? plan.atMillis() : snapshot.nowMillis();
        var until = from + plan.windowMillis() + USUAL_LENGTH.toMillis();
        var state = snapshot.state();
        var members = Hierarchies.of(state, plan.tag()).members();
        state.policies().switchovers().forEach((moved, due) -> {
            if (members.contains(moved) && due.waits() && due.atMillis() >= from && due.atMillis() <= until) {
                throw Exit.REFUSED.failure(
                        "{} will move to {} at {}, which would abort the drill. Next: choose another time, or: ark switchover {} --cancel",
                        moved,
                        due.to(),
                        due.time(),
                        moved);
            }
        });
    }

    private DrillPlan plan() {
        if (window != null && at == null) {
            throw Exit.USAGE.failure("--window needs --at");
        }
        var now = Instant.ofEpochMilli(nowMillis()).atZone(zone());
        var plan = new DrillPlan(
                tag,
                cases.isEmpty()
                        ? List.of(DrillCase.SWITCHOVER)
                        : cases.stream().map(DrillSyntax::kind).toList(),
                to,
                DrillSyntax.probe(address, command),
                from,
                timeout.toMillis(),
                at == null ? 0 : FutureTime.parse(at, now).toInstant().toEpochMilli(),
                at == null
                        ? 0
                        : Objects.requireNonNullElse(window, Duration.ofHours(1))
                                .toMillis(),
                force ? DrillPlan.NodeWarnings.IGNORE : DrillPlan.NodeWarnings.REFUSE);
        if (to != null && !plan.cases().contains(DrillCase.SWITCHOVER)) {
            throw Exit.USAGE.failure("--to needs the case switchover; after a fault, the cluster chooses the node");
        }
        plan.problem().ifPresent(problem -> {
            throw Exit.USAGE.failure(problem);
        });
        return plan;
    }

    /**
     * Follows the drill to its end. It may kill the node that this command talks to, so that node may be away for as long
     * as a step may take.
     */
    private int watch(long after) throws InterruptedException {
        var time = ark().console().time();
        var line = new ProgressLine(ark().console());
        var began = time.nowMillis();
        var informed = began;
        while (true) {
            var snapshot = snapshotIfReachable();
            var drill = snapshot.stream()
                    .flatMap(each -> each.state().drills().all().stream())
                    .filter(each -> each.id() > after)
                    .findFirst();
            if (drill.isPresent() && drill.get().result() != DrillResult.RUNNING) {
                line.end();
                return report(snapshot.orElseThrow(), drill.get());
            }
            var run = snapshot.filter(ClusterSnapshot::hasQuorum)
                    .map(each -> each.state().drills().running());
            if (run.isPresent()) {
                informed = time.nowMillis();
                line.show(progress(snapshot.orElseThrow().state(), run.get()), informed - began);
            } else if (time.nowMillis() - informed > timeout.toMillis()) {
                line.end();
                throw Exit.WAITED_TOO_LONG.failure(
                        "this node does not know how the drill stands. Next, on another node: ark drill report");
            }
            time.pause(CHECK_EVERY_MILLIS);
        }
    }

    private Optional<ClusterSnapshot> snapshotIfReachable() {
        try {
            return Optional.of(ark().node().bareSnapshot());
        } catch (CommandFailure e) {
            if (e.exit() != Exit.UNREACHABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Message progress(ClusterState state, DrillRun run) {
        var stage = switch (run.stage()) {
            case WAITING -> Message.of("waiting until all nodes are ready");
            case INJECTING -> Message.of("waiting until the fault shows");
            case RECOVERING ->
                Message.of(
                        DrillChecks.outage(state, run).isEmpty()
                                ? "measuring the outage"
                                : "waiting until the service is back");
        };
        return Message.of("drill {}, {}: {}", run.drill().id(), run.step().word(), stage);
    }

    private int report(ClusterSnapshot snapshot, Drill drill) {
        var view = DrillView.of(drill);
        DrillCommand.print(
                ark(),
                snapshot,
                view,
                () -> DrillCommand.text(ark()).report(snapshot.state().cluster(), view));
        var exit = switch (drill.result()) {
            case PASSED -> Exit.OK;
            case REFUSED -> Exit.REFUSED;
            case SCHEDULED, RUNNING, FAILED, ABORTED, CANCELLED -> Exit.FAILED;
        };
        return exit.code();
    }
}
