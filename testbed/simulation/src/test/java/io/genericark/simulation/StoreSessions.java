package io.genericark.simulation;

import io.genericark.core.NodeId;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.StoreState;
import io.genericark.core.node.lease.SlowStore;
import io.genericark.core.state.StoreVote;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The nodes' access to a store that loses nothing, as the node's {@code StoreSession} and {@code StoreProbe} do it: one request at a time,
 * and a write at intervals while the vote rests. The time that a node needs for the vote depends on both.
 */
final class StoreSessions {
    private static final long PROBE_NANOS = 60 * World.SECOND;
    private static final long RETRY_NANOS = 10 * World.SECOND;

    /** How long the requests of one node take; each differs from that by up to the share {@code jitter}. */
    record Pace(long readNanos, long writeNanos, double jitter) {
        static final Pace QUICK = new Pace(30_000_000, 30_000_000, 0.5);
    }

    private final World world;
    private final Chance chance;
    private final Map<NodeId, Session> sessions = new TreeMap<>();

    StoreSessions(World world, Chance chance) {
        this.world = world;
        this.chance = chance;
        world.log.newest().voters().forEach(id -> sessions.put(id, new Session(world.machine(id))));
        sessions.values().forEach(session -> world.agenda.in(chance.millis(0, 1_000), session::tick));
    }

    /** Whether the machine's current process has a session; false for one that has started since. */
    boolean has(Machine machine) {
        return sessions.containsKey(machine.id) && of(machine).process == machine.process();
    }

    Session of(Machine machine) {
        return Objects.requireNonNull(sessions.get(machine.id));
    }

    /** The session of one node process, which ends with that process. */
    final class Session {
        Pace pace = Pace.QUICK;

        private final Machine machine;
        private final NodeProcess process;
        private final String id =
                Objects.requireNonNull(world.log.newest().store()).id();
        private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        private long probedAt = world.agenda.now() - chance.nanos(0, PROBE_NANOS);
        private boolean isReading;
        private boolean isWriting;
        private boolean isProbing;

        private Session(Machine machine) {
            this.machine = machine;
            process = Objects.requireNonNull(machine.process());
        }

        /** Reads for the core; dropped while the last read is under way. */
        void read() {
            if (!isReading) {
                isReading = true;
                queue(() -> readThen(() -> finish(() -> isReading = false)));
            }
        }

        /** Writes for the core; dropped while the last write is under way. */
        void write(StoreVote vote) {
            if (!isWriting) {
                isWriting = true;
                var over = seen().vote();
                queue(() -> writeThen(over, vote, () -> finish(() -> isWriting = false)));
            }
        }

        /** Probes the store, as a node does at its interval or in a rehearsal. */
        void probe() {
            if (isProbing) {
                return;
            }
            isProbing = true;
            Runnable end = () -> {
                isProbing = false;
                probedAt = world.agenda.now();
            };
            queue(() -> readThen(() -> finish(() -> {
                var vote = seen().vote();
                if (vote.of() == null) {
                    queue(() -> writeThen(vote, vote, () -> finish(end)));
                } else {
                    end.run();
                }
            })));
        }

        private void tick() {
            if (machine.process() != process) {
                return;
            }
            if (world.agenda.now() - probedAt >= (SlowStore.isInDoubt(process.view()) ? RETRY_NANOS : PROBE_NANOS)) {
                probe();
            } else if (!isProbing && sessions.values().stream().anyMatch(this::hasSeenMore)) {
                isProbing = true;
                queue(() -> readThen(() -> finish(() -> isProbing = false)));
            }
            world.agenda.in(World.SECOND, this::tick);
        }

        private boolean hasSeenMore(Session peer) {
            return peer.machine.isUp() && peer.seen().writes() > seen().writes();
        }

        private StoreState.Observation seen() {
            return Objects.requireNonNull(process.view().store().seen());
        }

        private void readThen(Runnable next) {
            var asked = machine.clock.read(world.agenda.now());
            request(pace.readNanos(), () -> world.store.readNow(id, asked), _ -> next.run());
        }

        /** Repeated after a refusal, as long as the object has the vote that the writer knew. */
        private void writeThen(StoreVote over, StoreVote vote, Runnable next) {
            if (!seen().vote().equals(over)) {
                next.run();
                return;
            }
            request(pace.writeNanos(), world.store.send(machine, process, id, vote, seen().writes()), answer -> {
                if (answer instanceof NodeEvent.StoreWritten) {
                    next.run();
                } else {
                    readThen(() -> writeThen(over, vote, next));
                }
            });
        }

        /** A request that was sent arrives, even if its node has died. */
        private void request(long nanos, Supplier<NodeEvent> arrive, Consumer<NodeEvent> next) {
            var took = (long) (nanos * (1 + pace.jitter() * (2 * chance.fraction() - 1)));
            var there = chance.nanos(0, took);
            world.agenda.in(there, () -> {
                var answer = arrive.get();
                world.agenda.in(took - there, () -> {
                    if (machine.process() == process) {
                        if (!(answer instanceof NodeEvent.StoreWriteRefused)) {
                            process.interrupt(answer);
                        }
                        next.accept(answer);
                    }
                });
            });
        }

        private void queue(Runnable task) {
            tasks.add(task);
            if (tasks.size() == 1) {
                task.run();
            }
        }

        private void finish(Runnable afterwards) {
            afterwards.run();
            tasks.remove();
            if (!tasks.isEmpty()) {
                tasks.element().run();
            }
        }
    }
}
