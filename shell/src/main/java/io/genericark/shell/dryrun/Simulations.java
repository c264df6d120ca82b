package io.genericark.shell.dryrun;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command.GiveUp;
import io.genericark.core.command.Command.Suspect;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.Suspicion;
import io.genericark.shell.view.Names;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** What a failure would lead to: suspicions, decisions of the cluster, and actions of nodes. Pure. */
public final class Simulations {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private Simulations() {}

    /** The node is lost, with everything on it. */
    public static List<Step> lose(ClusterState state, NodeId lost, long atMillis) {
        var others = running(state, state.nodes().keySet());
        others.remove(lost);
        var dryRun = new DryRun(state, atMillis);
        release(dryRun, state, lost);
        split(dryRun, state, others, new TreeSet<>(List.of(lost)));
        return dryRun.carryOut().steps();
    }

    /** The resource fails on its owner, and local recovery does not fix it. */
    public static List<Step> fail(ClusterState state, Tag tag, long atMillis) {
        var placement = state.placementOf(tag);
        var owner = placement.owner();
        var dryRun = new DryRun(state, atMillis);
        if (owner == null || placement.phase() != Phase.PLACED) {
            return dryRun.note(
                            new Step(Step.Kind.DECIDED, Message.of("{} is not in service; nothing would happen", tag)))
                    .steps();
        }
        return dryRun.submit(new GiveUp(
                        owner, placement.incarnation(), placement.epoch(), tag, Action.RECOVER, "simulated failure"))
                .carryOut()
                .steps();
    }

    /** A network partition between two groups of nodes. */
    public static List<Step> partition(
            ClusterState state, SortedSet<NodeId> one, SortedSet<NodeId> other, long atMillis) {
        var dryRun = new DryRun(state, atMillis);
        var sides = List.of(running(state, one), running(state, other));
        var winner = sides.getFirst().size() >= state.majority() ? 0 : 1;
        for (var side : sides) {
            if (side.size() < state.majority()) {
                side.forEach(n -> release(dryRun, state, n));
            }
        }
        split(dryRun, state, sides.get(winner), new TreeSet<>(sides.get(1 - winner)));
        return dryRun.carryOut().steps();
    }

    private static SortedSet<NodeId> running(ClusterState state, SortedSet<NodeId> nodes) {
        var found = new TreeSet<NodeId>();
        for (var id : nodes) {
            var node = state.nodes().get(id);
            if (node != null && node.presence().mayAct()) {
                found.add(id);
            }
        }
        return found;
    }

    private static SortedSet<NodeId> running(ClusterState state, java.util.Set<NodeId> nodes) {
        return running(state, new TreeSet<>(nodes));
    }

    private static void release(DryRun dryRun, ClusterState state, NodeId node) {
        var held = Hierarchies.all(state).stream()
                .filter(h -> node.equals(state.placementOf(h.key()).owner()))
                .map(Hierarchy::name)
                .toList();
        dryRun.note(new Step(
                Step.Kind.LET_GO,
                Message.of(
                        "{} reaches no majority: its lease ends within {} ms, and it stops acting within {} ms more{}",
                        node,
                        state.timing().leaseMillis(),
                        state.timing().fenceMillis(),
                        held.isEmpty() ? "" : Message.of("; it releases {}", Names.of(held)))));
    }

    private static void split(DryRun dryRun, ClusterState state, SortedSet<NodeId> rest, SortedSet<NodeId> gone) {
        if (rest.size() < state.majority()) {
            dryRun.note(new Step(
                    Step.Kind.DECIDED,
                    Message.of(
                            "NO QUORUM: {} of {} voters left ({}), {} needed; nothing is decided, and nothing is placed",
                            rest.size(),
                            state.nodes().size(),
                            Names.of(rest),
                            state.majority())));
            return;
        }
        dryRun.note(new Step(
                Step.Kind.DECIDED,
                Message.of(
                        "after {} ms without acknowledgement, {} may suspect {}",
                        state.timing().promiseNanos() / NANOS_PER_MILLI,
                        Names.of(rest),
                        Names.of(gone))));
        for (var target : gone) {
            for (var author : rest) {
                suspect(dryRun, author, target);
            }
        }
    }

    private static void suspect(DryRun dryRun, NodeId author, NodeId target) {
        var from = dryRun.state().nodes().get(author);
        var to = dryRun.state().nodes().get(target);
        if (from == null || to == null || !to.presence().mayAct()) {
            return;
        }
        dryRun.submit(new Suspect(author, from.incarnation(), target, to.incarnation(), number(to, author)));
    }

    private static long number(ClusterNode target, NodeId author) {
        Suspicion last = target.suspicions().get(author);
        return last == null ? 1 : last.number() + 1;
    }
}
