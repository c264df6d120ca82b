package io.genericark.timing;

import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long this node waits until a majority answers its heartbeats. A refusal is an answer, too, so a delay is measured in full even
 * when it has cost the lease. Thread-safe; never blocks. Times are milliseconds of the clock of leases.
 */
public final class DelayMeter {
    private static final int OPEN_ROUNDS = 128;

    private record Round(long sentMillis, Set<String> answers) {}

    private final TreeMap<Long, Round> open = new TreeMap<>();
    private long heartbeatMillis;
    private int answersNeeded;
    private long lastNumber;
    private @Nullable Round lastSent;
    private @Nullable Round lastAnswered;
    private Delays measured = Delays.NONE;

    /**
     * Updates how many answers a round needs. A store does not count: it answers no heartbeats. While a planned stop leaves
     * no majority of the nodes, nothing is measured.
     */
    public synchronized void follow(ClusterState state) {
        var staying = state.nodes().values().stream()
                .filter(node -> node.presence() == MembershipState.JOINED || node.presence() == MembershipState.LOST)
                .count();
        var majority = state.nodes().size() / 2 + 1;
        var needed = staying >= majority ? majority - 1 : 0;
        var heartbeat = state.promisedTiming().heartbeatMillis();
        if (needed != answersNeeded || heartbeat != heartbeatMillis) {
            open.clear();
            lastSent = null;
            lastAnswered = null;
        }
        answersNeeded = needed;
        heartbeatMillis = heartbeat;
    }

    /** A heartbeat round goes to a peer; repeatable. */
    public synchronized void sent(long number, long now) {
        if (number == lastNumber || answersNeeded == 0) {
            return;
        }
        if (number < lastNumber) {
            open.clear(); // a new incarnation counts from the start
        }
        var pause = lastSent == null ? 0 : now - lastSent.sentMillis() - heartbeatMillis;
        if (pause <= Delays.OUTAGE_MILLIS) {
            measured = measured.plus(new Delays(0, 0, 0, 0, pause, 0, 0));
        }
        lastNumber = number;
        lastSent = new Round(now, new HashSet<>());
        open.put(number, lastSent);
        if (open.size() > OPEN_ROUNDS) {
            open.pollFirstEntry();
        }
    }

    /** A peer has answered a round; repeatable. */
    public synchronized void answered(String peer, long number, long now, long wallMillis) {
        var round = open.get(number);
        if (round == null || !round.answers().add(peer) || round.answers().size() < answersNeeded) {
            return;
        }
        open.headMap(number, true).clear();
        if (lastAnswered != null) {
            var delay = now - lastAnswered.sentMillis() - heartbeatMillis;
            var covered = round.sentMillis() - lastAnswered.sentMillis();
            measured = measured.plus(
                    delay > Delays.OUTAGE_MILLIS
                            ? new Delays(0, 0, 0, 0, 0, 0, 1)
                            : new Delays(covered, delay, wallMillis, now - round.sentMillis(), 0, 0, 0));
        }
        lastAnswered = round;
    }

    public synchronized void guardWasLate(long millis) {
        if (millis <= Delays.OUTAGE_MILLIS) {
            measured = measured.plus(new Delays(0, 0, 0, 0, 0, millis, 0));
        }
    }

    /** What was measured since the last call. */
    public synchronized Delays take() {
        var taken = measured;
        measured = Delays.NONE;
        return taken;
    }
}
