package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.Activity;
import io.genericark.core.node.Effect;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.QuorumLoss;
import io.genericark.core.node.StepResult;
import io.genericark.core.node.machine.NodeMachine;
import io.genericark.core.resource.Action;
import io.genericark.core.state.Lineage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A machine in a {@link ForkWorld}: the real core, its own log, and the comparisons that the node makes around the core. */
final class ForkMachine {
    /** Where its state directory comes from. */
    enum Origin {
        ORIGINAL,
        /** A clone at another address, which notices that its address has changed. */
        CLONE_ELSEWHERE,
        /** A clone at the same address, which notices nothing. */
        CLONE_IN_PLACE
    }

    private static final long NEVER = Long.MAX_VALUE;

    final NodeId id;
    ForkLog log;
    ForkStore store;
    long seenWrites;
    long writesSeenByPeer;
    private final ForkWorld world;
    private final Origin origin;
    private final Map<NodeId, Lineage.Relation> diverged = new TreeMap<>();
    private @Nullable NodeView view;
    private boolean isDestroyed;
    /** Counts starts and crashes: what was meant for an earlier process is dropped. */
    private long life;

    private long wakeAt;
    private long isolatedUntil;
    private long guardedUntil;
    private long actsSince = NEVER;
    private Lineage lineageWhenStarted = Lineage.NONE;

    ForkMachine(ForkWorld world, NodeId id, Origin origin, ForkLog log, ForkStore store) {
        this.world = world;
        this.id = id;
        this.origin = origin;
        this.log = log;
        this.store = store;
    }

    // ---- faults ---------------------------------------------------------------------------------------------------

    /** Compares histories before it opens its log. Incarnations follow the clock. */
    void boot() {
        var waits = origin == Origin.CLONE_ELSEWHERE && world.safeguards.contains(Safeguard.MOVED_NODE_WAITS);
        if (view != null || isDestroyed || waits) {
            return;
        }
        life++;
        world.trace.add(now(), this, () -> "starts");
        take(NodeView.started(id, now() + 1, ForkWorld.TIMING, QuorumLoss.RELEASE, world.safeguards, now()));
        peers().forEach(peer -> peer.greet(this));
        greetAgainAndAgain();
        step(new NodeEvent.StateApplied(log.state()));
    }

    void crash() {
        world.trace.add(now(), this, () -> "loses its power");
        life++;
        view = null;
        actsSince = NEVER;
        writesSeenByPeer = 0;
        diverged.clear();
    }

    void destroy() {
        crash();
        isDestroyed = true;
    }

    void restoreDisk(ForkLog backup) {
        crash();
        log = backup;
        world.agenda.in(world.chance.millis(100, 3_000), this::boot);
    }

    /** Cuts this machine off from the other machines, but not from the store. */
    void isolate(long forNanos) {
        world.trace.add(now(), this, () -> "is isolated for " + forNanos / 1_000_000 + " ms");
        isolatedUntil = Math.max(isolatedUntil, now() + forNanos);
    }

    void heal() {
        isolatedUntil = 0;
        boot();
    }

    // ---- what it is -----------------------------------------------------------------------------------------------

    boolean isReachable() {
        return view != null && origin == Origin.ORIGINAL && now() >= isolatedUntil;
    }

    boolean acts() {
        return actsSince != NEVER && now() < guardedUntil + ForkWorld.TIMING.fenceNanos();
    }

    long actsSince() {
        return actsSince;
    }

    Lineage lineage() {
        return log.state().lineage();
    }

    Lineage lineageWhenStarted() {
        return lineageWhenStarted;
    }

    long firstIncarnation() {
        return Objects.requireNonNull(view).store().firstIncarnation();
    }

    boolean knowsOfDivergence() {
        return !diverged.isEmpty();
    }

    private long now() {
        return world.agenda.now();
    }

    private List<ForkMachine> peers() {
        return world.machines.stream()
                .filter(other -> world.connects(this, other))
                .toList();
    }

    // ---- histories and the log ------------------------------------------------------------------------------------

    private void greetAgainAndAgain() {
        peers().forEach(this::greet);
        peers().stream().filter(this::sharesLogWith).forEach(peer -> follow(peer.log));
        later(World.SECOND, this::greetAgainAndAgain);
    }

    private void greet(ForkMachine peer) {
        var own = Objects.requireNonNull(view);
        var relation = peer.lineage().relationTo(lineage());
        if (relation.isDiverged()) {
            world.diverged(peer);
            peer.diverged.put(id, relation);
        }
        var known = peer.diverged.get(id);
        peer.writesSeenByPeer = known == null ? seenWrites : 0;
        if (known != null) {
            peer.step(new NodeEvent.HistoryDiverges(
                    id,
                    own.activity() == Activity.HOLDING && own.lease().runs(now()),
                    known == Lineage.Relation.DIVERGED_OTHER_PREFERRED));
        }
    }

    private boolean sharesLogWith(ForkMachine peer) {
        return !world.safeguards.contains(Safeguard.DIVERGED_PEER_HAS_NO_VOTE)
                || !(diverged.containsKey(peer.id) || peer.diverged.containsKey(id));
    }

    private void follow(ForkLog leader) {
        if (leader.isLongerThan(log)) {
            log = log.following(leader);
            var state = log.state();
            later(0, () -> step(new NodeEvent.StateApplied(state)));
        }
    }

    /** Commits with the peers that it reaches, or else with the store; first it gets the longest log among them. */
    private void commit(Command command) {
        var voters = peers().stream().filter(this::sharesLogWith).toList();
        if (voters.isEmpty() && !(log.state().store() != null && store.follows(this))) {
            return;
        }
        voters.forEach(peer -> follow(peer.log));
        if (voters.isEmpty()) {
            follow(store.log());
        }
        var next = log.after(command, id.value(), now());
        world.trace.add(now(), this, () -> "commits #" + next.state().index() + " with " + voters + ": " + command);
        if (voters.isEmpty()) {
            step(store.append(this, next));
        }
        follow(next);
        voters.forEach(peer -> peer.follow(next));
    }

    // ---- the core and its effects ---------------------------------------------------------------------------------

    private void later(long nanos, Runnable what) {
        var mine = life;
        world.agenda.in(nanos, () -> {
            if (mine == life) {
                what.run();
            }
        });
    }

    private void answer(long millis, Supplier<NodeEvent> event) {
        later(world.chance.millis(1, millis), () -> step(event.get()));
    }

    private void step(NodeEvent event) {
        take(NodeMachine.step(Objects.requireNonNull(view), event, now()));
    }

    private void take(StepResult next) {
        view = next.view();
        next.effects().forEach(this::perform);
        var at = Math.max(next.wakeAtNanos(), now() + 1);
        if (at != wakeAt) {
            wakeAt = at;
            later(at - now(), () -> {
                if (at == wakeAt) {
                    step(new NodeEvent.TimerFired());
                }
            });
        }
    }

    private void send(NodeId to, NodeEvent datagram) {
        peers().stream().filter(peer -> peer.id.equals(to)).forEach(peer -> peer.answer(5, () -> datagram));
    }

    private void perform(Effect effect) {
        var asked = now();
        switch (effect) {
            case Effect.SendHeartbeat e ->
                send(e.to(), new NodeEvent.HeartbeatReceived(id, e.incarnation(), e.round(), e.hearing()));
            case Effect.SendAck e ->
                send(e.to(), new NodeEvent.AckReceived(id, e.toIncarnation(), e.round(), e.votersVersion()));
            case Effect.SendNack e ->
                send(e.to(), new NodeEvent.NackReceived(id, e.toIncarnation(), e.round(), e.reason()));
            case Effect.Propose e -> later(world.chance.millis(1, 40), () -> commit(e.command()));
            case Effect.ExtendLease e -> guardedUntil = e.untilNanos();
            case Effect.Release e -> {
                actsSince = NEVER;
                answer(100, () -> new NodeEvent.ReleaseFinished(e.number(), ActionResult.OK));
            }
            case Effect.StartAction e -> {
                start(e.order().action());
                answer(100, () -> new NodeEvent.ActionFinished(e.order().actionId(), ActionResult.OK));
            }
            case Effect.TakeIncarnation e ->
                answer(5, () -> new NodeEvent.IncarnationTaken(Math.max(e.atLeast(), now())));
            case Effect.ReadStore e -> answer(30, () -> store.read(this, e.store(), asked));
            case Effect.WriteStore e -> answer(30, () -> store.write(this, e, asked));
            case Effect.Note e -> world.trace.add(now(), this, e::text);
            case Effect.CancelAction e -> {} // it ends soon by itself
            default -> throw new IllegalStateException("nothing in these runs leads to " + effect);
        }
    }

    private void start(Action action) {
        world.trace.add(now(), this, action::word);
        if (action == Action.RESTORE) {
            actsSince = now();
            lineageWhenStarted = lineage();
        } else if (action == Action.REMOVE) {
            actsSince = NEVER;
        }
    }

    @Override
    public String toString() {
        return origin == Origin.ORIGINAL ? id.value() : "the clone of " + id;
    }
}
