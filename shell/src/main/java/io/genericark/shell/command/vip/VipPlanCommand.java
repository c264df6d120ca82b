package io.genericark.shell.command.vip;

import io.genericark.aws.vip.plan.Plan;
import io.genericark.aws.vip.plan.PlanFinding;
import io.genericark.aws.vip.plan.PlanText;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.Exit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "plan",
        description = {
            "Shows what moving the VIPs of a resource or a snapshot would change, in order and with reasons. Changes nothing.",
            "Exit code 10 if there are changes, 1 if the VIPs cannot be routed there."
        })
final class VipPlanCommand extends Subcommand implements Callable<Integer> {
    private record Change(
            int stage, String region, String account, String operation, String target, String change, String why) {
        static Change of(VipChange change) {
            var step = change.step();
            return new Change(
                    change.stage(),
                    change.place().region(),
                    change.place().account(),
                    change.operation(),
                    step.target(),
                    step.change(),
                    step.why());
        }
    }

    private record Planned(String to, List<Change> changes, List<PlanFinding> findings) {
        static Planned of(String to, Plan plan) {
            return new Planned(to, plan.changes().stream().map(Change::of).toList(), plan.findings());
        }
    }

    @Mixin
    private VipOptions options = new VipOptions();

    @Override
    public Integer call() {
        var rehearsal = options.rehearsal(ark());
        var plan = rehearsal.plan();
        print(
                () -> PlanText.of(plan, rehearsal.snapshot().topology()),
                () -> Json.document(
                        "ark.vip-plan/1", Planned.of(rehearsal.owner().value(), plan)),
                () -> plan.changes().stream().map(c -> c.step().target()).toList());
        if (plan.findings().stream().anyMatch(PlanFinding::isObstacle)) {
            return Exit.FAILED.code();
        }
        return plan.changes().isEmpty() ? Exit.OK.code() : Exit.HAS_CHANGES.code();
    }
}
