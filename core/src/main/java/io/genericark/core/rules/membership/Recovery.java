package io.genericark.core.rules.membership;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.replication.Acknowledgers;
import io.genericark.core.replication.Election;
import io.genericark.core.replication.Position;
import io.genericark.core.replication.PrimaryReport;
import io.genericark.core.replication.Replication;
import io.genericark.core.resource.DataCopy;
import io.genericark.core.resource.DataState;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.services.PreflightCommands;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Fencing;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.Reconfiguration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The state with which one surviving node begins a new log, after an operator has confirmed that all other nodes are gone.
 *
 * <p>The definition stays whole: resources remain extended to the nodes that are gone, so that a node that is added under one of these names
 * is a standby again. The survivor may have missed the last decisions, so it trusts neither its epoch nor what it knows about copies of data.
 *
 * <p>With its own epoch, it could hand out one that a node that is gone has used already, and kits could not tell the two owners apart.
 * With its own view of the copies, it could start a service on data that lacks acknowledged writes; so an operator has to choose the copy.
 */
public final class Recovery {
    /**
     * The least amount by which the epoch rises. It covers a clock that is far behind, as on a machine that has just been booted without a
     * time server.
     */
    private static final long LEAST_EPOCH_STEP = 10_000;

    private Recovery() {}

    /**
     * Builds the first snapshot of the new log from the state that the survivor holds.
     *
     * @param index greater than any in the survivor's log
     * @param replicated resources whose kit replicates data, also if no copy is known yet
     */
    public static ClusterState of(
            ClusterState held, NodeId survivor, Set<Tag> replicated, String by, long index, long atMillis) {
        var tx = new ClusterTransaction(held, index, atMillis, Safeguard.ALL);
        var why = Message.of(MessageId.CLUSTER_RECOVERED, survivor);
        tx.askedBy = by;
        tx.addEvent(Severity.WARNING, held.cluster(), why);
        // A cluster gives less than one epoch per second, so this exceeds those that the survivor has missed.
        tx.epoch = Math.max(held.epoch() + LEAST_EPOCH_STEP, atMillis / 1_000);
        freePlacements(tx, survivor, why);
        keepOnly(tx, survivor, why);
        held.resources().values().stream()
                .filter(resource -> !held.replicationOf(resource.tag()).isOn())
                .filter(resource ->
                        replicated.contains(resource.tag()) || held.data().containsKey(resource.tag()))
                .forEach(resource -> distrustCopies(tx, resource, why));
        tx.replication = tx.replication.mapped(replication -> unproven(replication, tx.epoch));
        var drill = tx.drills.running();
        if (drill != null) {
            tx.drills = tx.drills.ended(drill.drill().ended(DrillResult.ABORTED, why, atMillis));
        }
        return tx.state();
    }

    private static void freePlacements(ClusterTransaction tx, NodeId survivor, Message why) {
        tx.placements = tx.placements.mapped(placement -> {
            var next = survivor.equals(placement.owner())
                    ? placement
                    : placement.out(why, tx.atMillis).withoutFailures();
            for (var node : next.release().awaited().keySet()) {
                next = next.withRelease(next.release().released(node));
            }
            return next;
        });
    }

    private static void keepOnly(ClusterTransaction tx, NodeId survivor, Message why) {
        for (var id : tx.before.nodes().keySet()) {
            tx.forgetStatuses(id);
            PreflightCommands.forget(tx, id);
            tx.node(tx.node(survivor).withoutSuspicionsOf(id));
            if (!id.equals(survivor)) {
                tx.nodes.remove(id);
                tx.kits = tx.kits.without(id);
            }
        }
        tx.node(tx.node(survivor).with(MembershipState.LEFT, why, tx.atMillis).withProblems(List.of()));
        tx.store = null;
        tx.reconfiguration = tx.reconfiguration.stopped() ? Reconfiguration.NONE.withStop() : Reconfiguration.NONE;
        if (tx.fencing != null) {
            tx.fencing = new Fencing(tx.fencing.settings(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        }
        VoterChanges.nextVersion(tx);
    }

    /** Marks every copy as outdated, because any may lack acknowledged writes. What is known to be worse stays as it is. */
    private static void distrustCopies(ClusterTransaction tx, Resource resource, Message why) {
        var known = tx.before.dataOf(resource.tag());
        var changed = new TreeMap<NodeId, DataCopy>();
        Stream.concat(resource.priorities().keySet().stream(), known.copies().keySet().stream())
                .filter(node -> !known.copies().containsKey(node) || known.isCurrentOn(node))
                .forEach(node -> changed.put(
                        node,
                        new DataCopy(
                                DataState.OUTDATED,
                                why.text() + ", which does not know whether this copy is current",
                                "")));
        tx.data = tx.data.with(resource.tag(), known.with(changed, tx.index, tx.atMillis));
    }

    /**
     * Raises the floor to the new epoch, which no copy has reached, and forgets the standbys. So only an operator can choose the next
     * primary.
     */
    private static Replication unproven(Replication replication, long epoch) {
        var floor = replication.floor();
        var report = replication.report();
        return replication
                .withElection((Election) null)
                .withGuarantee(
                        floor != null && replication.isIdentified()
                                ? new Position(floor.identity(), epoch, floor.offset())
                                : floor,
                        Acknowledgers.NONE)
                .reported(
                        new PrimaryReport(report.position(), report.unit(), report.acknowledgers(), new TreeMap<>()),
                        replication.version(),
                        replication.reportedMillis());
    }
}
