package io.genericark.shell.command.cluster;

import io.genericark.core.Message;
import io.genericark.core.health.ReleaseProblems;
import io.genericark.core.health.ServiceProblems;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.dryrun.ClusterStop;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.render.Folding;
import io.genericark.shell.render.PlanText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "stop",
        description = {
            "Stops all services; asks first.",
            "ark keeps running. The services stay stopped until ark cluster start, also after a reboot."
        })
final class ClusterStopCommand extends Subcommand implements Callable<Integer> {
    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        var commands = ClusterStop.stop(snapshot.state());
        var stops = Plans.steps(snapshot, commands).stream()
                .filter(step -> step.kind() == Step.Kind.REMOVE)
                .toList();
        requireProtected(snapshot);
        if (planning.isPlan()) {
            return plans().printSteps(snapshot, Plans.steps(snapshot, commands));
        }
        if (!yes && !stops.isEmpty()) {
            printErr(PlanText.of(stops, Folding.of(snapshot.state()), page()).stripTrailing());
            plans().ask("Stop all services?");
        }

        return CommandSubmitter.afterReview(ark())
                .all(
                        commands,
                        Message.of("repeat the command; to undo it: ark cluster start"),
                        wait,
                        ClusterStopCommand::stopped);
    }

    /** Refuses the stop while a service is unprotected, because only its own node could stop such a service. */
    private static void requireProtected(ClusterSnapshot snapshot) {
        for (var hierarchy : Hierarchies.withPlacement(snapshot.state(), each -> each.phase() == Phase.UNPROTECTED)) {
            throw Exit.REFUSED.failure(
                    "{}\nNothing was done.",
                    ServiceProblems.unprotected(snapshot.view(), hierarchy.name())
                            .message());
        }
    }

    private static Progress stopped(ClusterSnapshot snapshot) {
        if (!ClusterStop.stop(snapshot.state()).isEmpty()) {
            return new Progress.Failed("another command has ended the stop. Next: ark history events");
        }
        var left = Hierarchies.all(snapshot.state()).stream()
                .flatMap(each -> left(snapshot, each).stream())
                .toList();
        return left.isEmpty()
                ? new Progress.Done("all services are stopped. To start them again: ark cluster start")
                : Progress.all(left);
    }

    /** The progress of stopping a hierarchy; empty when nothing of it can run any more. */
    private static Optional<Progress> left(ClusterSnapshot snapshot, Hierarchy hierarchy) {
        var state = snapshot.state();
        var name = hierarchy.name();
        var placement = state.placementOf(name);
        for (var blocked : ReleaseProblems.blocked(state, name)) {
            return Optional.of(new Progress.Failed(blocked.message()));
        }
        if (placement.phase() == Phase.UNPROTECTED) {
            return Optional.of(new Progress.Failed(
                    ServiceProblems.unprotected(snapshot.view(), name).message()));
        }
        if (placement.owner() != null) {
            return Optional.of(
                    new Progress.Going(Message.of("{} is being stopped on {}{}", name, placement.owner(), "")));
        }
        return Progress.unconfirmed(snapshot, name, hierarchy.members());
    }
}
