package io.genericark.shell.dryrun;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Rejection;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.PartPause;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.rules.data.ReplicationForecast;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.PausedParts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What commands would lead to if every node does its part and every action succeeds, except a remove that is blocked. Works on a copy of the state
 * with the cluster's own state machine; changes nothing else. Not safe for threads; one use.
 */
public final class DryRun {
    /** The most passes of a dry run. No plan needs as many, because each pass places or releases at least one hierarchy. */
    private static final int MAX_PASSES = 100;

    private static final String BY = "rehearsal";

    private ClusterState state;
    /** The state before the commands that have yet to be carried out. */
    private ClusterState baseline;

    private final long startIndex;
    private final long atMillis;
    private final List<Step> steps = new ArrayList<>();
    private @Nullable Rejection refusal;

    public DryRun(ClusterState state, long atMillis) {
        this.state = state;
        baseline = state;
        startIndex = state.index();
        this.atMillis = atMillis;
    }

    /** The state reached so far. */
    public ClusterState state() {
        return state;
    }

    public List<Step> steps() {
        return List.copyOf(steps);
    }

    /** Why the last command submitted would change nothing; null when it would. */
    public @Nullable Rejection refusal() {
        return refusal;
    }

    /** Applies a command, and notes what the cluster decides. */
    public DryRun submit(Command command) {
        apply(command).forEach(e -> steps.add(new Step(Step.Kind.DECIDED, e.message())));
        return this;
    }

    /** Notes a step that does not come from a command. */
    public DryRun note(Step step) {
        steps.add(step);
        return this;
    }

    /**
     * Carries out what the state asks of every owner, until nothing is left to do. Notes only the steps of hierarchies that the commands have
     * changed: the others are on their way anyway.
     */
    public DryRun carryOut() {
        var changed = redirected();
        untilSettled(hierarchy -> {
            if (changed.contains(hierarchy.key()) || isChanged(hierarchy)) {
                changed.add(hierarchy.key());
                carryOut(hierarchy);
            }
        });
        prepare(0);
        // a changed hierarchy may wait for one of the others
        untilSettled(hierarchy -> {
            var noted = steps.size();
            carryOut(hierarchy);
            if (!changed.contains(hierarchy.key())) {
                steps.subList(noted, steps.size()).clear();
            }
        });
        baseline = state;
        return this;
    }

    private void untilSettled(Consumer<Hierarchy> action) {
        for (var pass = 0; pass < MAX_PASSES; pass++) {
            var before = state;
            Hierarchies.all(state).forEach(action);
            if (state.equals(before)) {
                return;
            }
        }
    }

    private boolean isChanged(Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.owner();
        return hierarchy.members().stream().anyMatch(tag -> {
            var before = baseline.resources().get(tag);
            return before == null
                    || before.wanted() != isWanted(tag)
                    || !asksTheSame(baseline.placementOf(tag), placement)
                    || (owner != null && !baseline.statusOf(tag, owner).equals(state.statusOf(tag, owner)));
        });
    }

    private static boolean asksTheSame(Placement one, Placement other) {
        return one.phase() == other.phase()
                && one.epoch() == other.epoch()
                && one.parts().equals(other.parts())
                && one.release().asked() == other.release().asked();
    }

    /** The hierarchies that were moving already, and now arrive at another node. */
    private Set<Tag> redirected() {
        var moving = new HashSet<>(baseline.placements().keySet());
        moving.removeIf(key -> baseline.placementOf(key).phase() != Phase.RELEASING
                && baseline.placementOf(key).preparing().isEmpty());
        if (!moving.isEmpty()) {
            var without = new DryRun(baseline, atMillis).finishMoves().state();
            var with = new DryRun(state, atMillis).finishMoves().state();
            moving.removeIf(key -> Objects.equals(
                    without.placementOf(key).owner(), with.placementOf(key).owner()));
        }
        return moving;
    }

    /** Whether a release stays blocked: a remove has failed, and none of the commands asks for another attempt. */
    private boolean staysBlocked(Placement placement) {
        var release = placement.release();
        return release.asked() <= startIndex
                && release.blocked().keySet().stream().anyMatch(release::isLeft);
    }

    /**
     * Carries out releases and the removal of a node, until every hierarchy has its final owner. Restores nothing and notes no action, which
     * makes it much cheaper than {@link #carryOut}.
     */
    public DryRun finishMoves() {
        prepare(0);
        finishReleases();
        var change = state.reconfiguration().nodes();
        var removing = change == null ? null : change.removing();
        var node = removing == null ? null : state.nodes().get(removing);
        if (node != null) {
            for (var voter : state.nodes().values()) {
                apply(new Command.ConfirmVoters(voter.id(), voter.incarnation(), state.votersVersion()));
            }
            apply(new Command.BeginLeave(node.id(), node.incarnation()));
            finishReleases();
            apply(new Command.Leave(node.id(), node.incarnation()));
            apply(new Command.RemoveVoter(node.id()));
            finishReleases();
        }
        return this;
    }

    private void finishReleases() {
        for (var pass = 0; pass < MAX_PASSES; pass++) {
            var released = new ArrayList<Command>();
            state.placements().forEach((key, placement) -> {
                var owner = placement.owner();
                if (owner != null && placement.phase() == Phase.RELEASING && !staysBlocked(placement)) {
                    released.add(new Command.Released(owner, placement.incarnation(), placement.epoch(), key));
                }
            });
            if (released.isEmpty()) {
                return;
            }
            apply(new Command.Batch(released));
        }
    }

    private void carryOut(Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.owner();
        if (owner == null || !state.isCurrent(owner, placement.incarnation()) || staysBlocked(placement)) {
            return;
        }
        var order = hierarchy.restoreOrder();
        if (placement.phase() == Phase.RELEASING) {
            order.reversed().stream().filter(t -> mayRun(t, owner)).forEach(t -> addStep(Step.Kind.REMOVE, owner, t));
            submit(new Command.Released(owner, placement.incarnation(), placement.epoch(), hierarchy.key()));
            return;
        }
        for (var tag : order.reversed()) {
            if (isIn(tag, owner) && !PausedParts.isToRun(state, tag)) {
                report(placement, owner, tag, ResourceState.OSU);
            }
        }
        placement.parts().pauses().forEach((tag, pause) -> {
            if (pause.stage() == PartPause.Stage.RESTART) {
                apply(new Command.ResumePart(owner, placement.incarnation(), placement.epoch(), tag, pause.since()));
            }
        });
        for (var tag : order) {
            if (!isIn(tag, owner) && PausedParts.isToRun(state, tag)) {
                report(placement, owner, tag, ResourceState.ISP);
            }
        }
    }

    private void report(Placement placement, NodeId owner, Tag tag, ResourceState reached) {
        addStep(reached.inService() ? Step.Kind.RESTORE : Step.Kind.REMOVE, owner, tag);
        var events = apply(new Command.Report(owner, placement.incarnation(), placement.epoch(), tag, reached, ""));
        // the first event only repeats the report
        events.stream().skip(1).forEach(e -> steps.add(new Step(Step.Kind.DECIDED, e.message())));
    }

    private void addStep(Step.Kind kind, NodeId owner, Tag tag) {
        steps.add(new Step(kind, Message.of(kind == Step.Kind.RESTORE ? "{} starts {}" : "{} stops {}", owner, tag)));
    }

    private List<ClusterEvent> apply(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, BY, atMillis));
        refusal = applied.refusal();
        if (refusal != null) {
            return applied.events();
        }
        state = applied.state();
        var events = new ArrayList<>(applied.events());
        events.addAll(elect());
        events.addAll(prepare(startIndex));
        refusal = null;
        return events;
    }

    /** Confirms the planned moves that have begun after this log index, and tries those again that pause. */
    private List<ClusterEvent> prepare(long after) {
        var reports = new ArrayList<Command>();
        Hierarchies.forEachWithMove(state, (key, placement) -> {
            var move = placement.move();
            var owner = placement.owner();
            if (move != null && owner != null && move.since() > after) {
                move.awaited()
                        .forEach((node, incarnation) -> reports.add(
                                new Command.MovePrepared(node, incarnation, key, move.since(), Message.of(""))));
                if (move.isPaused()) {
                    reports.add(new Command.MoveTimeOver(owner, placement.incarnation(), key, move.since()));
                }
            }
        });
        return reports.isEmpty() ? List.of() : apply(new Command.Batch(reports));
    }

    /** Answers the elections that have begun, and then lets the standbys follow their new primary. */
    private List<ClusterEvent> elect() {
        var decided = new ArrayList<ClusterEvent>();
        for (var round = 0; round < 2; round++) {
            for (var report : ReplicationForecast.reports(state)) {
                var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(report, BY, atMillis));
                state = applied.state();
                if (report instanceof Command.ReportPosition) {
                    decided.addAll(applied.events());
                }
            }
        }
        return decided;
    }

    private boolean isIn(Tag tag, NodeId owner) {
        return state.statusOf(tag, owner).state().inService();
    }

    /** Whether a resource may run on its owner, and so gets a remove. That includes a failed one, because parts of it may still run. */
    private boolean mayRun(Tag tag, NodeId owner) {
        return state.statusOf(tag, owner).state() != ResourceState.OSU;
    }

    private boolean isWanted(Tag tag) {
        return Objects.requireNonNull(state.resources().get(tag)).wanted();
    }
}
