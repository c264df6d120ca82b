package io.genericark.simulation;

import static io.genericark.simulation.ReplicatedDatabase.TAG;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.replication.Replication;
import io.genericark.core.state.ClusterState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What goes wrong with a {@link ReplicatedDatabase}: links break, standbys lag, servers fail, and copies are lost or swapped for another
 * database. Faults prefer the moments at which the log's promise changes, and old reports arrive again just then.
 */
final class DatabaseFaults {
    private final World world;
    private final ReplicatedDatabase database;
    private final Chance chance;
    private final boolean damages;

    private final SortedMap<NodeId, Long> cutUntil = new TreeMap<>();
    private final SortedMap<NodeId, Long> stalledUntil = new TreeMap<>();
    private final SortedMap<NodeId, Long> failsUntil = new TreeMap<>();
    private final SortedMap<NodeId, Command> lastAnswers = new TreeMap<>();
    private final List<Command.ReportReplication> floors = new ArrayList<>();

    /** Nodes whose copy was lost or swapped since they last answered an election. */
    final SortedSet<NodeId> damaged = new TreeSet<>();

    boolean wasDamaged;

    DatabaseFaults(World world, ReplicatedDatabase database, Chance chance) {
        this.world = world;
        this.database = database;
        this.chance = chance;
        damages = chance.happens(0.3);
    }

    boolean isCut(NodeId node) {
        return isUntil(cutUntil, node);
    }

    /** Whether a node receives nothing, although its link is up. */
    boolean isStalled(NodeId node) {
        return isUntil(stalledUntil, node);
    }

    /** Whether no primary can run there. */
    boolean fails(NodeId node) {
        return isUntil(failsUntil, node);
    }

    private boolean isUntil(SortedMap<NodeId, Long> until, NodeId node) {
        return !world.isCalm() && world.agenda.now() < until.getOrDefault(node, 0L);
    }

    private long after(long lowMillis, long highMillis) {
        return world.agenda.now() + chance.millis(lowMillis, highMillis);
    }

    private NodeId anyNode() {
        return chance.pick(List.copyOf(world.machines())).id;
    }

    void tick() {
        if (chance.happens(0.02)) {
            var until = after(200, 10_000);
            cutUntil.put(anyNode(), until);
        } else if (chance.happens(0.1)) {
            stalledUntil.put(anyNode(), after(200, 4_000));
        } else if (chance.happens(0.003)) {
            damage(anyNode());
        } else if (chance.happens(0.005)) {
            hitPrimary();
        }
    }

    private Replication logged() {
        return world.log.newest().replicationOf(TAG);
    }

    /** Whether the database's kit has a quickCheck. Without one, nothing would notice that the primary has failed. */
    private boolean isChecked() {
        var resource = world.log.newest().resources().get(TAG);
        return resource != null && resource.kit().equals(KitHost.PLAIN);
    }

    private void damage(NodeId node) {
        if (!damages || !logged().isIdentified() || !isChecked()) {
            return;
        }
        var isSwapped = chance.happens(0.3);
        world.trace.add(world.agenda.now(), node, () -> isSwapped ? "gets another database" : "loses its database");
        breakServer(node);
        var foreign = Collections.nCopies(isSwapped ? 2_000 : 0, new DatabaseCopy.Write(1_000_000, 0));
        database.copyOn(node).replace(isSwapped ? "foreign" : "", foreign);
        damaged.add(node);
        wasDamaged = true;
    }

    private void breakServer(NodeId node) {
        world.strikes++;
        database.copyOn(node).stop();
        if (world.machine(node).acting.has(TAG)) {
            world.machine(node).acting.set(TAG, RunningResources.Condition.BROKEN);
        }
    }

    private void hitPrimary() {
        var primary = logged().primary();
        if (primary == null || world.isCalm() || !world.machine(primary).runs()) {
            return;
        }
        if (chance.happens(0.5) && isChecked()) {
            failsUntil.put(primary, after(5_000, 15_000));
            breakServer(primary);
        } else {
            world.strikes++;
            world.crash(world.machine(primary));
        }
        if (chance.happens(0.6)) {
            damage(anyNode());
        }
    }

    void proposed(Command command) {
        if (command instanceof Command.ReportPosition answer) {
            lastAnswers.put(answer.node(), answer);
        } else if (command instanceof Command.ReportReplication report && report.floor() != null) {
            floors.add(report);
        }
    }

    void committed(ClusterState before, ClusterState after) {
        var was = before.replicationOf(TAG);
        var now = after.replicationOf(TAG);
        if (world.isCalm()) {
            return;
        }
        if (was.election() == null && now.election() != null) {
            if (chance.happens(0.3)) {
                lastAnswers.forEach(this::soon);
            }
            after.placements().forEach((other, placement) -> {
                if (placement.owner() != null && chance.happens(0.5)) {
                    soon(Objects.requireNonNull(placement.owner()), new Command.Depend(other, TAG));
                }
            });
        }
        var hasChanged = now.term() != was.term() || !now.acknowledgers().equals(was.acknowledgers());
        if (hasChanged && chance.happens(0.25)) {
            world.machines().forEach(machine -> stalledUntil.put(machine.id, after(0, 4_000)));
            world.agenda.in(chance.mostlyShort(150, 3_000), this::hitPrimary);
            if (!floors.isEmpty()) {
                soon(floors.getLast().node(), floors.getLast());
                soon(floors.getLast().node(), floors.getLast());
            }
        }
    }

    private void soon(NodeId from, Command command) {
        world.agenda.in(1, () -> world.log.propose(from, command));
    }
}
