package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply.Examination;
import io.genericark.admin.AdminRequest.Scope;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.health.ClusterProblems;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.render.DoctorText;
import io.genericark.shell.render.StatusText;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.setup.MachineCheck;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.PreflightIssue;
import io.genericark.shell.view.ProblemRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "doctor",
        description = {
            "Checks what a restore needs on a node: permissions, access to AWS, the clock, programs, files.",
            "Changes nothing. Without --node, also shows what the other nodes found in their last check (ark.preflight.interval).",
            "Exit code 1 if a restore would fail somewhere, 3 if there are warnings or unknown results."
        })
public final class DoctorCommand extends Subcommand implements Callable<Integer> {
    /** @param on the node of the examinations */
    private record Examined(
            NodeId node,
            NodeId on,
            List<Examination> examinations,
            List<PreflightIssue> elsewhere,
            List<ProblemRow> machine) {}

    @Option(names = "--aws", description = "check only resources whose kits use AWS")
    private boolean aws;

    @Mixin
    private CheckedNode node = new CheckedNode();

    @Override
    public Integer call() throws InterruptedException {
        var fresh = examine(snapshot());
        var examinations = fresh.orElse(List.of());
        var snapshot = snapshot();
        var on = node.in(snapshot);
        var machine = aws ? List.<ProblemRow>of() : machine(snapshot, on);
        var earlier = PreflightIssue.of(snapshot).stream()
                .filter(issue -> issue.node().equals(on) ? fresh.isEmpty() : !node.isGiven())
                .toList();
        var page = page();
        print(
                () -> fresh.map(found -> DoctorText.of(on, found, page)).orElse("")
                        + earlier.stream()
                                .map(issue -> StatusText.problem(issue.toProblem(), page))
                                .collect(Collectors.joining())
                        + machine.stream()
                                .map(row -> StatusText.note(row, page))
                                .collect(Collectors.joining()),
                () -> Json.document(
                        "ark.doctor/1", new Examined(snapshot.report().node(), on, examinations, earlier, machine)),
                () -> examinations.stream().map(e -> e.tag().value()).toList());
        var exit = exit(examinations, earlier);
        return (exit == Exit.OK && fresh.isEmpty() ? Exit.DEGRADED : exit).code();
    }

    /** Empty if another node cannot be checked now. */
    private Optional<List<Examination>> examine(ClusterSnapshot snapshot) throws InterruptedException {
        var isLocal = node.isLocal(snapshot);
        try {
            return Optional.of(
                    node.examine(ark(), snapshot, aws ? Scope.AWS : Scope.ALL).examinations());
        } catch (CommandFailure e) {
            if (isLocal || e.exit() == Exit.INTERRUPTED) {
                throw e;
            }
            tell(
                    "warning: {} was not checked now, so only its last results are shown: {}",
                    node.in(snapshot),
                    e.message());
            return Optional.empty();
        }
    }

    /** What could be better about the machines. It keeps no restore from working, so it does not affect the exit code. */
    private List<ProblemRow> machine(ClusterSnapshot snapshot, NodeId on) throws InterruptedException {
        var here = snapshot.report().node();
        var local = new ArrayList<Diagnostic>();
        if (on.equals(here)) {
            MachineCheck.clock().or(MachineCheck::clockAtBoot).ifPresent(local::add);
            local.addAll(MachineCheck.restrictions(here));
        }
        return Stream.concat(
                        ClusterProblems.notes(snapshot.view(), snapshot.knowledge()).stream()
                                .map(ProblemRow::of),
                        local.stream().map(found -> ProblemRow.of(here.value(), found.on(here))))
                .filter(row -> !node.isGiven() || row.subject().equals(on.value()))
                .toList();
    }

    private static Exit exit(List<Examination> examinations, List<PreflightIssue> elsewhere) {
        var worst = elsewhere.isEmpty() ? Exit.OK : Exit.DEGRADED;
        if (elsewhere.stream().anyMatch(PreflightIssue::isError)) {
            return Exit.FAILED;
        }
        for (var examination : examinations) {
            var exit = Inspections.exit(examination.outcome(), examination.findings());
            if (exit == Exit.FAILED) {
                return exit;
            }
            worst = exit == Exit.OK ? worst : exit;
        }
        return worst;
    }
}
