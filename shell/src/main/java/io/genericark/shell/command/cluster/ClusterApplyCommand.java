package io.genericark.shell.command.cluster;

import io.genericark.core.Message;
import io.genericark.shell.command.common.NodeParameters;
import io.genericark.shell.command.common.ParameterWarnings;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.SlowProgress;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.definition.ChangePlan;
import io.genericark.shell.definition.ChangePlan.NewParameters;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.definition.Surplus;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.text.WrittenCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "apply",
        description = {
            "Brings the cluster to a definition: a file of commands as ark cluster export prints them. Shows the changes,"
                    + " and asks before anything is stopped, moved or deleted.",
            "Resources that the file lacks stay, and are named. The others get exactly its policies and nodes. After an interruption, repeat the command."
        })
final class ClusterApplyCommand extends Subcommand implements Callable<Integer> {
    private final DefinitionFile.Grammar grammar;

    @Parameters(paramLabel = "FILE", description = "the definition")
    private Path file = Path.of("");

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--delete", description = "delete what the file lacks, so that the cluster is exactly as defined")
    private boolean delete;

    @Option(
            names = "--now",
            description = "restart running resources whose parameters change; default: at their next restore")
    private boolean now;

    @Option(names = "--yes", description = "do not ask")
    private boolean yes;

    @Option(names = "--force", description = "start resources even if they already run on another node")
    private boolean force;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    ClusterApplyCommand(DefinitionFile.Grammar grammar) {
        this.grammar = grammar;
    }

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        var kits = InMemoryKits.of(ark().node(), snapshot.state().resources());
        var warnings = new ArrayList<Message>();
        Definition wanted;
        try (var progress = new SlowProgress(ark().console())) {
            wanted = DefinitionFile.read(file, snapshot, kits, grammar, warnings::add, progress::step)
                    .among(snapshot.state().nodes().keySet());
        }
        warnings.forEach(this::printErr);
        warnOfParameters(wanted, kits);
        var changes = find(snapshot, wanted);
        var plans = new ChangePlans(ark(), file.toString(), again(), true);
        if (planning.isPlan()) {
            plans.warn(snapshot, changes);
            return plans.print(snapshot, changes);
        }
        var text = plans.text(snapshot, changes).stripTrailing();
        if (!text.isEmpty()) {
            printErr(text);
        }
        plans.warn(snapshot, changes);
        if (changes.interrupts() && !yes) {
            plans().ask("Continue?");
            requireUnchanged(changes, wanted);
        }
        return plans.make(snapshot, changes, wait);
    }

    private void warnOfParameters(Definition wanted, InMemoryKits kits) {
        wanted.resources()
                .forEach((tag, resource) -> kits.answered(resource.kit())
                        .ifPresent(kit -> new ParameterWarnings(kit, tag)
                                .ofAll(NodeParameters.of(resource))
                                .forEach(this::printErr)));
        var fencing = wanted.fencing();
        if (fencing != null) {
            kits.answered(fencing.kit())
                    .ifPresent(kit -> new ParameterWarnings(kit, "fencing")
                            .ofAll(NodeParameters.of(fencing))
                            .forEach(this::printErr));
        }
    }

    private ChangePlan find(ClusterSnapshot snapshot, Definition wanted) {
        return ChangePlans.find(
                ark(),
                snapshot,
                wanted,
                delete ? Surplus.DELETE : Surplus.KEEP,
                now ? NewParameters.NOW : NewParameters.AT_NEXT_RESTORE);
    }

    /**
     * Fails if the plan is no longer the one shown: another operator may have changed something meanwhile, and the plan
     * would undo it unseen.
     */
    private void requireUnchanged(ChangePlan shown, Definition wanted) {
        if (!find(snapshot(), wanted).changes().equals(shown.changes())) {
            throw Exit.REFUSED.failure(
                    "the cluster has changed since this plan was made. Nothing was done. Next: {}", again());
        }
    }

    private String again() {
        var command = new WrittenCommand("ark", "cluster", "apply", file.toString());
        if (delete) {
            command.word("--delete");
        }
        if (now) {
            command.word("--now");
        }
        if (force) {
            command.word("--force");
        }
        return command.toString();
    }
}
