package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.DataCopy;
import io.genericark.core.state.ClusterState;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A disk that one resource replicates synchronously, as DRBD does, over a link that breaks by itself. Its promise: no owner ever lacks an
 * acknowledged write. A writer that loses a peer holds its writes back until the log has accepted that the other copies are outdated, and then
 * acknowledges them, whether or not it still has a lease.
 */
final class ReplicatedDisk implements Invariant {
    static final Set<Safeguard> SAFEGUARDS = Set.of(
            Safeguard.OUTDATED_COPY_GETS_NOTHING,
            Safeguard.OUTDATED_BY_OWNER,
            Safeguard.DATA_REPORT_NAMES_VERSION,
            Safeguard.DEPEND_NEEDS_CURRENT_COPY);

    /** Separates its random stream from all others, so that each seed without such a disk keeps its meaning. */
    private static final long STREAM = 0x64726264;

    private static final Tag DISK = new Tag("a0");

    private final World world;
    private final Chance chance;

    /** The nodes that lack an acknowledged write. */
    private final SortedSet<NodeId> behind = new TreeSet<>();

    /** The peers that get the writes of the present writer. */
    private final SortedSet<NodeId> connected = new TreeSet<>();

    /** The cut to which each request belongs. The keys are compared by identity, because equal requests may belong to different cuts. */
    private final IdentityHashMap<Command, Cut> requests = new IdentityHashMap<>();

    private boolean linked = true;

    /** The epoch under which the present writer owns the disk. */
    private long epoch;

    /** The number of times that the writer had to hold writes back, and the last one that was cleared. */
    private long cuts;

    private long cleared;

    private record Cut(NodeId writer, long epoch, long number) {}

    ReplicatedDisk(World world) {
        this.world = world;
        chance = new Chance(world.plan.seed() ^ STREAM);
    }

    static boolean isIn(long seed) {
        return new Chance(~seed ^ STREAM).happens(0.15);
    }

    void start() {
        world.invariants.add(this);
        tick();
    }

    private void tick() {
        world.agenda.in(chance.millis(50, 400), () -> {
            linked = world.isCalm() || linked != chance.happens(0.15);
            var placement = world.log.newest().placementOf(DISK);
            var owner = placement.owner();
            if (owner != null
                    && world.machine(owner).runs()
                    && world.machine(owner).acting.has(DISK)) {
                write(owner, placement);
            }
            tick();
        });
    }

    private void write(NodeId writer, Placement placement) {
        var others = others(writer, _ -> true);
        var reachable = others(writer, machine -> linked && machine.runs());
        if (epoch != placement.epoch()) {
            epoch = placement.epoch();
            cleared = cuts;
            connected.clear();
            connected.addAll(others);
        }
        if (connected.retainAll(reachable)) {
            outdate(new Cut(writer, epoch, ++cuts));
        }
        if (world.isCalm() || chance.happens(0.5)) {
            connected.addAll(reachable);
            behind.removeAll(reachable);
        }
        if (cleared == cuts) {
            acknowledge(writer, connected);
        }
        report(writer, placement);
    }

    private SortedSet<NodeId> others(NodeId writer, Predicate<Machine> which) {
        return world.machines().stream()
                .filter(machine -> !machine.id.equals(writer) && which.test(machine))
                .map(machine -> machine.id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The handler: asks until its writer has gone on. Any of its requests may be the one that is accepted. */
    private void outdate(Cut cut) {
        world.agenda.in(chance.mostlyShort(5, world.isCalm() ? 10 : 3_000), () -> {
            if (world.machine(cut.writer()).runs()) {
                var request = new Command.OutdateData(DISK, cut.writer());
                requests.put(request, cut);
                world.log.propose(cut.writer(), request);
            }
            world.agenda.in(World.SECOND, () -> {
                var isOwner = world.log.newest().placementOf(DISK).epoch() == cut.epoch();
                if (isOwner && cut.number() == cuts && cleared < cuts) {
                    outdate(cut);
                }
            });
        });
    }

    @Override
    public void accepted(Command command) {
        var cut = requests.remove(command);
        if (cut != null && world.machine(cut.writer()).runs()) {
            var isStillWriter = cut.epoch() == epoch;
            acknowledge(cut.writer(), isStillWriter ? connected : Set.of());
            cleared = isStillWriter ? Math.max(cleared, cut.number()) : cleared;
        }
    }

    private void acknowledge(NodeId writer, Set<NodeId> replicas) {
        behind.addAll(others(writer, machine -> !replicas.contains(machine.id)));
        requireAllWrites(world.log.newest());
    }

    private void report(NodeId writer, Placement placement) {
        var known = world.log.newest().dataOf(DISK);
        var copies = new TreeMap<NodeId, DataCopy>();
        copies.put(writer, DataCopy.CURRENT);
        connected.stream().filter(peer -> !behind.contains(peer)).forEach(peer -> copies.put(peer, DataCopy.CURRENT));
        if (known.differsFrom(copies)) {
            var report = new Command.ReportData(
                    writer, placement.incarnation(), placement.epoch(), DISK, known.version(), copies);
            world.agenda.in(
                    chance.mostlyShort(1, world.isCalm() ? 10 : 3_000), () -> world.log.propose(writer, report));
        }
    }

    @Override
    public void committed(World world, ClusterState before, ClusterState after) {
        if (!after.resources().containsKey(DISK)) {
            behind.clear(); // a new resource of this name gets new disks
        }
        requireAllWrites(after);
    }

    private void requireAllWrites(ClusterState state) {
        var placement = state.placementOf(DISK);
        if (placement.phase() == Phase.PLACED && behind.contains(Objects.requireNonNull(placement.owner()))) {
            throw new Violation(this, world, placement.owner() + " owns " + DISK + " but lacks acknowledged writes");
        }
    }
}
