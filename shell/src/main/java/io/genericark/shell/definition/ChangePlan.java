package io.genericark.shell.definition;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Settings;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.dryrun.Step;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * The commands that bring a cluster in line with a definition. They run in order, and can be started again at any point: a new plan has the rest.
 *
 * @param steps what the nodes would do
 * @param outdated resources that will run with earlier parameters until their next restore
 */
public record ChangePlan(List<Change> changes, List<Kept> kept, List<Step> steps, SortedSet<Tag> outdated) {
    public ChangePlan {
        changes = List.copyOf(changes);
        kept = List.copyOf(kept);
        steps = List.copyOf(steps);
        outdated = Collections.unmodifiableSortedSet(new TreeSet<>(outdated));
    }

    /** When changed parameters of running resources take effect. */
    public enum NewParameters {
        AT_NEXT_RESTORE,
        /** Changed parameters apply at once: their resources are restarted, with what needs them. */
        NOW
    }

    /**
     * Finds the way.
     *
     * @param here the node that submits the commands
     * @param progress gets the number of changes after each one
     * @throws ImpossibleChangeException when the cluster would refuse one of the commands
     */
    public static ChangePlan of(
            ClusterState state,
            NodeId here,
            Definition wanted,
            Surplus surplus,
            NewParameters parameters,
            Wording wording,
            IntConsumer progress) {
        var dryRun = new DryRunChanges(state, progress);
        var definitions = new DefinitionChanges(dryRun, here, wanted, surplus, wording);
        var services = new ServiceChanges(dryRun, wanted, surplus);
        var placement = new PlacementChanges(dryRun, wanted, surplus, wording);
        definitions.pushKits();
        definitions.fencing();
        placement.sites();
        services.endMaintenance();
        definitions.createResources();
        definitions.changeResources();
        var doomed = definitions.doomed();
        services.splitAndStop(doomed);
        definitions.deleteResources(doomed);
        placement.policies();
        services.leaveNodes();
        services.joinHierarchies();
        placement.names();
        placement.colocations();
        services.standBy();
        services.start();
        services.beginMaintenance();
        definitions.unpushKits();
        if (parameters == NewParameters.NOW) {
            services.restart();
        }
        return dryRun.plan();
    }

    /** The resources that the changes create. */
    public List<Tag> created() {
        return changes.stream()
                .flatMap(change -> change.command() instanceof Command.CreateResource create
                        ? Stream.of(create.resource().tag())
                        : Stream.empty())
                .toList();
    }

    /** The commands among the changes that give this new resource its replication and its failover policy. They belong to its creation. */
    public List<Command> policiesOf(Tag created) {
        return changes.stream()
                .map(Change::command)
                .filter(command -> switch (Settings.unconditional(command)) {
                    case Command.SetReplication set -> set.tag().equals(created);
                    case Command.SetFailover set -> set.tag().equals(created);
                    default -> false;
                })
                .toList();
    }

    /** True when something is taken out of service, if only for a moment, or deleted. */
    public boolean interrupts() {
        return steps.stream().anyMatch(step -> step.kind() == Step.Kind.REMOVE)
                || changes.stream().anyMatch(change -> change.kind() == Change.Kind.DELETE);
    }
}
