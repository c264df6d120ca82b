package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Silence;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.resource.Action;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One machine: its clock, what runs on it, and the data that survives a crash. */
final class Machine {
    /** Whether anything on it can run. */
    private enum Power {
        OFF,
        ON,
        /** Everything on it is stopped; its clock keeps running. */
        STALLED,
        /** The machine and its clock are stopped. */
        FROZEN
    }

    /** How a machine can notice that it was frozen. */
    enum Sign {
        /** The wall clock is ahead. */
        JUMP,
        /** The machine cannot notice the pause: its wall clock stopped as well. */
        NONE
    }

    final World world;
    final NodeId id;
    final RunningResources acting;
    Clock clock;
    Guard guard;
    final FormerGuard formerGuard;
    final FailedReleases remains;
    final TrueStates trueStates;
    KitHost kitHost;
    final KitFiles kits;

    /** The resources whose restore fails on this machine. */
    final Set<Tag> unstartable = new TreeSet<>();

    /** The resources that start on this machine, and then do not work. */
    final Set<Tag> unhealthy = new TreeSet<>();

    /** Whether every request of this machine to shut another one down is refused. */
    boolean mayNotFence;
    /** What the disk probe has last saved, and when. */
    Map<NodeId, Silence> savedSigns = Map.of();

    long savedMillis;

    private Power power = Power.OFF;
    private boolean isDestroyed;
    private @Nullable NodeProcess process;
    private Sign sign = Sign.JUMP;
    private long frozenAt;
    private long unseenNanos;
    private long resumedAt;
    private long resumedIncarnation;
    private long durableIncarnation;
    private long durableIndex;
    private long appliesSlowlyUntil;
    private long lastAnswerAt;
    private long offIncarnation;
    private List<Runnable> whenItRuns = new ArrayList<>();

    Machine(World world, NodeId id) {
        this.world = world;
        this.id = id;
        acting = new RunningResources(world);
        clock = newClock();
        guard = new Guard(this);
        formerGuard = new FormerGuard(this);
        remains = new FailedReleases(this);
        trueStates = new TrueStates(this);
        kitHost = new KitHost(this);
        kits = new KitFiles(this);
    }

    private Clock newClock() {
        var drift = world.plan.driftPpm();
        var rate =
                world.chance.happens(0.5) ? world.chance.nanos(-drift, drift + 1) : drift * (world.chance.below(3) - 1);
        return new Clock(world.agenda.now(), world.chance.millis(0, 1_000_000), rate);
    }

    boolean isOff() {
        return power == Power.OFF;
    }

    boolean runs() {
        return power == Power.ON;
    }

    /** Whether the machine's services run. What cannot be frozen is the subject of {@link FrozenBriefly}. */
    boolean serves() {
        return runs() && !guard.isFrozen();
    }

    /** A time service sets the wall clock forward; the machine was not paused. */
    void setClockForward(long nanos) {
        if (runs()) {
            world.trace.add(world.agenda.now(), id, () -> "its wall clock is set forward by " + nanos / 1e9 + " s");
            world.disturbances.machine(this);
            guard.clockJumped(nanos);
            if (process != null) {
                process.interrupt(new NodeEvent.ClockJumped(nanos));
            }
        }
    }

    /** Whether the machine's node process runs. */
    boolean isUp() {
        return power == Power.ON && process != null && !process.isPaused();
    }

    /** True when something acts here that the cluster does not keep for this machine as unprotected. */
    boolean needsLease() {
        var state = world.log.newest();
        return acting.all().keySet().stream()
                .anyMatch(tag -> !state.placementOf(tag).isUnprotectedOn(id));
    }

    @Nullable
    NodeProcess process() {
        return process;
    }

    /** The last incarnation before it was last powered off; everything of that one and earlier ones has ended. */
    long offIncarnation() {
        return offIncarnation;
    }

    long lastIncarnation() {
        return durableIncarnation;
    }

    // ---- power ----------------------------------------------------------------------------------------------------

    /** Crashes the machine for good: it never boots again, not even at the end of an earlier power failure. */
    void destroy() {
        crash();
        isDestroyed = true;
    }

    void boot() {
        if (power == Power.OFF && !isDestroyed) {
            power = Power.ON;
            clock = newClock();
            guard = new Guard(this);
            kitHost = new KitHost(this);
            startNode();
        }
    }

    void crash() {
        world.trace.add(world.agenda.now(), id, () -> "loses its power");
        power = Power.OFF;
        offIncarnation = durableIncarnation;
        process = null;
        acting.endAll();
        remains.endAll();
        formerGuard.end();
        whenItRuns.clear();
        guard = new Guard(this);
        kitHost = new KitHost(this);
    }

    /** Removes what it had applied after this index. Its incarnations still grow, because they follow the clock and not the disk. */
    void loseDisk(long lastIndex) {
        durableIndex = Math.min(durableIndex, lastIndex);
    }

    void stall(long forNanos) {
        standStill(Power.STALLED, forNanos);
    }

    void freeze(long forNanos) {
        freeze(forNanos, Sign.JUMP);
    }

    void freeze(long forNanos, Sign itsSign) {
        if (power == Power.ON) {
            clock.stop(world.agenda.now());
            frozenAt = world.agenda.now();
            sign = itsSign;
        }
        standStill(Power.FROZEN, forNanos);
    }

    /** The total time of its pauses that it could not notice. */
    long unseenNanos() {
        return unseenNanos;
    }

    private void standStill(Power how, long forNanos) {
        if (power == Power.ON) {
            world.trace.add(world.agenda.now(), id, () -> "is " + how);
            power = how;
            world.disturbances.machine(this);
            world.agenda.in(forNanos, this::resume);
        }
    }

    void resume() {
        if (power != Power.STALLED && power != Power.FROZEN) {
            return;
        }
        var frozen = power == Power.FROZEN;
        var aged = frozen && sign == Sign.JUMP ? world.agenda.now() - frozenAt : 0;
        if (frozen) {
            clock.resume(world.agenda.now());
            unseenNanos += sign == Sign.NONE ? world.agenda.now() - frozenAt : 0;
        }
        power = Power.ON;
        if (frozen && sign == Sign.NONE) {
            resumedAt = world.agenda.now();
            resumedIncarnation =
                    process == null ? durableIncarnation : process.view().incarnation();
        }
        world.changes++;
        world.trace.add(world.agenda.now(), id, () -> "runs again");
        guard.clockJumped(aged);
        guard.awake();
        var waiting = whenItRuns;
        whenItRuns = new ArrayList<>();
        if (process != null && aged > 0) {
            process.interrupt(new NodeEvent.ClockJumped(aged));
        }
        waiting.forEach(this::whenItRuns);
        if (process != null) {
            process.catchUp();
        }
        if (frozen && sign == Sign.NONE) {
            world.invariants.forEach(i -> i.resumed(world, this));
        }
    }

    /**
     * Whether the cluster has declared this machine lost while nothing on it can know that yet. No other node acts then if
     * it is shut down first.
     */
    boolean actsUnaware() {
        return world.fencing != FencingMode.BEFORE
                && unseenNanos > 0
                && world.agenda.now()
                        < resumedAt
                                + Math.max(ActsUnderLease.longest(world), world.store.longest())
                                + Guard.slowestNanos(this)
                && !world.log.newest().isCurrent(id, resumedIncarnation);
    }

    void whenItRuns(Runnable what) {
        if (power == Power.ON) {
            what.run();
        } else if (power != Power.OFF) {
            whenItRuns.add(what);
        }
    }

    // ---- the node process -----------------------------------------------------------------------------------------

    void startNode() {
        if (power == Power.ON && process == null) {
            durableIncarnation++;
            process = new NodeProcess(this, durableIncarnation);
            process.start(durableIndex);
            kits.report();
        }
    }

    /** Ends the node process, by {@code kill -9} or a clean stop: the guard sees its pipe close. */
    void endNode(String why) {
        if (process != null) {
            world.trace.add(world.agenda.now(), id, () -> "node process ends: " + why);
            var incarnation = process.view().incarnation();
            process = null;
            world.disturbances.machine(this);
            guard.pipeClosed(incarnation);
            if (guard.leftRunningFrom() == Guard.NOTHING) {
                formerGuard.begin();
            }
        }
    }

    void takeIncarnation(long atLeast) {
        var asking = process;
        world.agenda.in(
                world.chance.mostlyShort(1, 50),
                () -> whenItRuns(() -> {
                    if (asking != null && asking == process) {
                        durableIncarnation = Math.max(durableIncarnation + 1, atLeast);
                        deliver(new NodeEvent.IncarnationTaken(durableIncarnation));
                    }
                }));
    }

    void start(ActionOrder order) {
        if (order.action() != Action.PREPARE_MOVE) { // it has no epoch, and changes nothing
            world.invariants.forEach(i -> i.ordered(world, this, order));
        }
        kitHost.start(order);
    }

    void apply(ClusterState newest) {
        if (process != null && newest.index() > process.view().cluster().index()) {
            durableIndex = newest.index();
            deliver(new NodeEvent.StateApplied(newest));
        }
    }

    void applySlowly(long forNanos) {
        appliesSlowlyUntil = Math.max(appliesSlowlyUntil, world.agenda.now() + forNanos);
    }

    void applyAgain() {
        appliesSlowlyUntil = 0;
    }

    boolean appliesSlowly() {
        return world.agenda.now() < appliesSlowlyUntil;
    }

    void deliver(NodeEvent event) {
        if (process != null) {
            process.receive(event);
        }
    }

    /** Delivers an answer of another process on this machine to the current node process. */
    void deliverSoon(NodeEvent event) {
        deliverAt(world.agenda.now() + world.chance.mostlyShort(0, 5), event);
    }

    /** Delivers an answer of the guard. All of them come through one pipe, in order. */
    void answerSoon(NodeEvent event) {
        lastAnswerAt = Math.max(lastAnswerAt, world.agenda.now() + world.chance.mostlyShort(0, 5));
        deliverAt(lastAnswerAt, event);
    }

    private void deliverAt(long nanos, NodeEvent event) {
        var addressee = process;
        world.agenda.at(
                nanos,
                () -> whenItRuns(() -> {
                    if (addressee != null && addressee == process) {
                        addressee.receive(event);
                    }
                }));
    }

    @Override
    public String toString() {
        return id.value();
    }
}
