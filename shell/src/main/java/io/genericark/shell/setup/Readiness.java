package io.genericark.shell.setup;

import io.genericark.core.Diagnostic;
import io.genericark.core.Severity;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.setup.NodePlan.Origin;
import io.genericark.shell.setup.StoreCheck.Expected;
import java.util.ArrayList;
import java.util.List;

/** Looks for everything that would keep a planned node from working. */
public final class Readiness {
    private Readiness() {}

    /** Errors and warnings. Blocks, but not for ever. */
    public static List<Diagnostic> problems(NodePlan plan) throws InterruptedException {
        var problems = new ArrayList<>(SettingsCheck.problems(plan.cluster(), plan.self()));
        if (plan.origin() != Origin.GIVEN) {
            problems.removeIf(problem -> problem.severity() != Severity.ERROR); // the first node has shown them
        }
        if (problems.stream().noneMatch(problem -> problem.severity() == Severity.ERROR)) {
            StoreCheck.problem(
                            plan.cluster(),
                            plan.place(),
                            plan.origin() == Origin.GIVEN ? Expected.NOTHING : Expected.ANY)
                    .ifPresent(problems::add);
            problems.addAll(MachineCheck.ports(plan.self()));
            MachineCheck.clock().or(MachineCheck::clockAtBoot).ifPresent(problems::add);
            MachineCheck.restrictions(plan.self()).stream()
                    .filter(found -> found.severity() != Severity.INFO)
                    .forEach(problems::add);
            if (plan.self().role() != NodeRole.WITNESS) {
                MachineCheck.controlGroups().ifPresent(problems::add);
            }
        }
        return problems;
    }
}
