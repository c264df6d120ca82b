package io.genericark.shell.definition;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Rejection;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.rehearsal.Rehearsal;
import io.genericark.shell.rehearsal.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Collects changes. Each is tried on a copy of the state, with everything that nodes do about it, before the next one is chosen. */
final class RehearsedChanges {
    private final Rehearsal rehearsal;
    private final int underWay;
    private final List<Change> changes = new ArrayList<>();
    private final List<Kept> kept = new ArrayList<>();

    RehearsedChanges(ClusterState state) {
        rehearsal = new Rehearsal(state, 0).carryOut();
        underWay = rehearsal.steps().size();
    }

    /** The cluster after all changes so far. */
    ClusterState state() {
        return rehearsal.state();
    }

    /** Adds a change, unless the cluster is so already. */
    void add(Change.Kind kind, Object subject, String text, Command command) {
        var refusal = rehearsal.submit(command).refusal();
        if (refusal == null) {
            changes.add(new Change(kind, subject.toString(), text, command));
            rehearsal.carryOut();
        } else if (refusal.kind() != Rejection.Kind.STALE) {
            throw new ImpossibleChangeException(refusal.kind(), subject + ": " + text + ": " + refusal.text());
        }
    }

    void keep(Object subject, String text) {
        kept.add(new Kept(subject.toString(), text));
    }

    ChangePlan plan() {
        var steps = rehearsal.steps().stream()
                .skip(underWay)
                .filter(step -> step.kind() != Step.Kind.DECIDED)
                .toList();
        var outdated = new TreeSet<Tag>();
        state().placements()
                .values()
                .forEach(p -> outdated.addAll(p.restoredWith().keySet()));
        return new ChangePlan(changes, kept, steps, outdated);
    }
}
