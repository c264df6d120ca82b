package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Lineage;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.StoreTiming;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One run in which a voter comes back from a backup, or exists twice. A {@link World} cannot show that, because it has one log and one
 * machine for each name. Here each voter has a log of its own, and the rest is simpler: one service, kits that work, exact clocks.
 */
final class ForkWorld {
    /** What is copied in a run. */
    enum Copy {
        /** Nothing is copied, so no node may report a divergence. */
        NOTHING,
        /** The store is restored from a backup. */
        STORE_RESTORED,
        /** One node sees a copy of the store from some time on. */
        STORE_DOUBLED,
        /** Two of three nodes are restored from backups. */
        DISKS_RESTORED,
        /** A clone of a node starts at another address. */
        CLONE_ELSEWHERE,
        /** A clone that has the same address, in another network, starts while its original runs alone. */
        CLONE_OF_SURVIVOR;

        boolean forksHistory() {
            return this == STORE_RESTORED || this == STORE_DOUBLED || this == DISKS_RESTORED;
        }
    }

    /** The safeguards that only these runs need, and the fault that shows their absence. */
    static final Map<Safeguard, Copy> SAFEGUARDS = Map.of(
            Safeguard.VOTE_NAMES_PROCESS, Copy.CLONE_OF_SURVIVOR,
            Safeguard.MOVED_NODE_WAITS, Copy.CLONE_ELSEWHERE,
            Safeguard.STORE_CONTINUES_HISTORY, Copy.STORE_RESTORED,
            Safeguard.DIVERGED_PEER_HAS_NO_VOTE, Copy.STORE_RESTORED,
            Safeguard.ONE_HISTORY_ACTS, Copy.STORE_DOUBLED);

    static final Timing TIMING = Timing.STORE;
    static final StoreTiming STORE_TIMING = new StoreTiming(500, 3_000);
    static final Tag SERVICE = new Tag("web");
    private static final long SECOND = World.SECOND;
    private static final long SETTLE_NANOS = 25 * SECOND;
    /** How long two nodes may act after a restore: a summary is sent every second; then a lease and its release time end. */
    private static final long GRACE_NANOS = SECOND + TIMING.promiseNanos() + SECOND;

    final Copy copy;
    final Set<Safeguard> safeguards;
    final Trace trace;
    final Chance chance;
    final Agenda agenda = new Agenda();
    final List<ForkMachine> machines = new ArrayList<>();
    private final ForkFaults faults;
    private long overlapSince = -1;
    private Lineage continued = Lineage.NONE;

    ForkWorld(Copy copy, long seed, Set<Safeguard> safeguards, Trace trace) {
        this.copy = copy;
        this.safeguards = safeguards;
        this.trace = trace;
        chance = new Chance(seed);
        faults = new ForkFaults(this, new Chance(~seed));
    }

    /** Runs to the end, or to the first {@link Violation}. */
    void run() {
        form();
        until(faults.schedule());
        faults.heal();
        until(agenda.now() + SETTLE_NANOS);
        checkSettled();
    }

    private void form() {
        var members = new TreeMap<NodeId, NodeRole>();
        List.of("n1", "n2", "n3")
                .subList(0, copy == Copy.DISKS_RESTORED ? 3 : 2)
                .forEach(name -> members.put(new NodeId(name), NodeRole.VOTER));
        var log = ForkLog.EMPTY.after(
                new Command.Form("forks", TIMING, members, 0, Feature.LINEAGE.level()), "operator", 0);
        if (members.size() == 2) {
            log = log.after(new Command.AddStore("store", STORE_TIMING), "operator", 0);
        }
        log = log.after(new Command.CreateResource(Resource.of(SERVICE, "kit", "id", new TreeMap<>())), "operator", 0)
                .after(new Command.Restore(SERVICE, null), "operator", 0);
        var store = new ForkStore(this);
        for (var id : members.keySet()) {
            machines.add(new ForkMachine(this, id, ForkMachine.Origin.ORIGINAL, log, store));
        }
        machines.forEach(ForkMachine::boot);
    }

    private void until(long endNanos) {
        while (agenda.next(endNanos, this::check)) {
            // the promises are checked before each event
        }
    }

    /** Whether datagrams and consensus pass between the two. What is sent to a name reaches the original, and peers ignore a clone. */
    boolean connects(ForkMachine one, ForkMachine other) {
        return one != other && one.isReachable() && other.isReachable();
    }

    private List<ForkMachine> acting() {
        return machines.stream().filter(ForkMachine::acts).toList();
    }

    private void check() {
        var acting = acting();
        checkOneActs(acting);
        if (copy == Copy.STORE_RESTORED) {
            checkOneHistoryContinues(acting);
        }
    }

    /**
     * Checks that two nodes act at once only briefly: no node can notice a restore at once. With two stores, only the
     * nodes' contact can end an overlap.
     */
    private void checkOneActs(List<ForkMachine> acting) {
        if (acting.size() < 2 || (copy == Copy.STORE_DOUBLED && !connects(acting.getFirst(), acting.getLast()))) {
            overlapSince = -1;
            return;
        }
        if (overlapSince < 0) {
            overlapSince = agenda.now();
        }
        if (!copy.forksHistory() || !faults.hasCopied() || agenda.now() - overlapSince > GRACE_NANOS) {
            throw new Violation("OneActs", agenda.now(), acting + " act since " + overlapSince / 1e9 + " s");
        }
    }

    /** A history under which the service has run for a while is never replaced by another one. */
    private void checkOneHistoryContinues(List<ForkMachine> acting) {
        for (var machine : acting) {
            if (machine.lineage().relationTo(continued).isDiverged()) {
                throw new Violation("OneHistoryContinues", agenda.now(), machine + " acts by a history that had lost");
            }
            if (faults.hasCopiedBefore(machine.actsSince()) && agenda.now() - machine.actsSince() > GRACE_NANOS) {
                continued = continued.orLonger(machine.lineageWhenStarted());
            }
        }
    }

    /** A machine has found that its history differs from a peer's or from the store's. */
    void diverged(ForkMachine machine) {
        if (!copy.forksHistory() || !faults.hasCopied()) {
            throw new Violation("NoFalseAlarm", agenda.now(), machine + " reports a divergence");
        }
    }

    /**
     * Checks that one node runs the service in the end. After a restore there may be no majority for any history; but then
     * the nodes must know why.
     */
    private void checkSettled() {
        var isExplained = copy.forksHistory() && machines.stream().anyMatch(ForkMachine::knowsOfDivergence);
        if (acting().size() != 1 && !(isExplained && acting().isEmpty())) {
            throw new Violation("Settles", agenda.now(), "the service runs on " + acting());
        }
    }
}
