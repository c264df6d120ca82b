package io.genericark.core.replica;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.replication.Acknowledgers;
import io.genericark.core.replication.Position;
import io.genericark.core.replication.PrimaryReport;
import io.genericark.core.replication.Replication;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.replication.Standby;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Turns the checks of one primary, during one term, into the reports that the log needs. Most checks need none. */
final class PrimaryWatch {
    /** How long a primary that is new or was restarted waits for its standbys. */
    private static final long CONNECT_NANOS = 10_000_000_000L;

    /** Lag alone is reported at most this often. */
    private static final long LAG_NANOS = 10_000_000_000L;

    /** After this long without a check of the primary, what the log says about its standbys is no longer believed. */
    private static final long STALE_NANOS = 30_000_000_000L;

    /** A replay that has work and does not advance for this long is stalled. */
    private static final long STALL_NANOS = 30_000_000_000L;

    /** Since when each standby with a backlog has applied nothing. */
    private final Map<NodeId, Long> waitingSinceNanos = new TreeMap<>();

    private long beganNanos;
    private long checkedNanos;
    private long reportedNanos;
    private PrimaryReport last;
    private @Nullable Candidate candidate;

    /** A position that becomes the floor when enough acknowledgers have reached it. Sooner, it could prevent a failover. */
    private record Candidate(Position floor, Acknowledgers told, Acknowledgers kept) {}

    /** @param floor see {@link Command.ReportReplication} */
    record PendingReport(PrimaryReport report, @Nullable Position floor) {}

    PrimaryWatch(Replication replication, long now) {
        beganNanos = now;
        checkedNanos = now;
        reportedNanos = now;
        last = replication.report();
    }

    /**
     * Records a check of the primary, and returns the report that the log needs, if any.
     *
     * @param asked the state with which it began
     * @param standbys the other nodes of the resource
     */
    Optional<PendingReport> checked(Replication asked, Set<NodeId> standbys, PrimaryReport seen, long now) {
        var all = new TreeMap<NodeId, Standby>();
        standbys.forEach(node -> all.put(node, observeStandby(node, seen, now)));
        last = seen.with(all);
        checkedNanos = now;
        var floor = advanceFloor(asked);
        if (floor == null && !needsReport(asked, now)) {
            return Optional.empty();
        }
        reportedNanos = now;
        return Optional.of(new PendingReport(last, floor));
    }

    /**
     * Records that a check has failed or was interrupted, and returns the report that the log needs, if any. The primary may still accept
     * writes.
     */
    Optional<PendingReport> failed(Replication asked, long now) {
        candidate = null;
        beganNanos = now;
        var unknown = asked.report().withUnknownStandbys();
        var isBlind = now - checkedNanos >= STALE_NANOS && asked.policy().mode() == ReplicationPolicy.Mode.ASYNCHRONOUS;
        return isBlind && !unknown.equals(asked.report())
                ? Optional.of(new PendingReport(unknown, null))
                : Optional.empty();
    }

    /** Whether something is expected to change within moments. */
    boolean isUnsettled() {
        return candidate != null
                || last.standbys().values().stream().anyMatch(s -> s.link() == Standby.Link.CONNECTING);
    }

    private Standby observeStandby(NodeId node, PrimaryReport seen, long now) {
        var current = seen.standby(node);
        var before = last.standby(node);
        if (!current.hasBacklog() || current.applied() != before.applied()) {
            waitingSinceNanos.remove(node);
        }
        if (current.isConnected()) {
            var isStalled =
                    current.hasBacklog() && now - waitingSinceNanos.computeIfAbsent(node, _ -> now) >= STALL_NANOS;
            return new Standby(
                    current.link(),
                    current.offset(),
                    current.applied(),
                    isStalled ? Standby.Replay.STALLED : Standby.Replay.NORMAL);
        }
        var isExpected = before.link() != Standby.Link.DISCONNECTED && now - beganNanos < CONNECT_NANOS;
        return new Standby(isExpected ? Standby.Link.CONNECTING : Standby.Link.DISCONNECTED, before.offset());
    }

    private @Nullable Position advanceFloor(Replication asked) {
        var told = asked.acknowledgers();
        var kept = last.acknowledgers().or(told);
        var logged = asked.floor();
        var isLogged = logged != null
                && logged.identity().equals(last.position().identity())
                && logged.epoch() == last.position().epoch()
                && kept.or(asked.witnesses()).equals(kept);
        if (isLogged) {
            candidate = null;
            return null;
        }
        if (candidate == null
                || !candidate.told().equals(told)
                || !candidate.kept().equals(kept)) {
            candidate = new Candidate(last.position(), told, kept);
        }
        var floor = candidate.floor();
        var reached = kept.nodes().stream()
                .map(last::standby)
                .filter(standby -> standby.isConnected() && standby.offset() >= floor.offset())
                .count();
        return reached >= kept.count() || !asked.isIdentified() ? floor : null;
    }

    private boolean needsReport(Replication asked, long now) {
        var logged = asked.report();
        var after = asked.reported(last, asked.version(), 1);
        return !asked.isReported()
                || !logged.acknowledgers().equals(last.acknowledgers())
                || !logged.standbys().keySet().equals(last.standbys().keySet())
                || last.standbys().keySet().stream()
                        .anyMatch(node -> logged.standby(node).link()
                                        != last.standby(node).link()
                                || asked.isWithinLimit(node) != after.isWithinLimit(node)
                                || asked.hasFloor(node) != after.hasFloor(node)
                                || logged.standby(node).stalled()
                                        != last.standby(node).stalled()
                                || (now - reportedNanos >= LAG_NANOS && lagDiffers(logged, node)));
    }

    private boolean lagDiffers(PrimaryReport logged, NodeId node) {
        return differ(logged.lag(node), last.lag(node)) || differ(logged.replayLag(node), last.replayLag(node));
    }

    /** Whether two values differ by more than a quarter. */
    private static boolean differ(OptionalLong one, OptionalLong other) {
        var a = one.orElse(-1);
        var b = other.orElse(-1);
        return Math.abs(a - b) > Math.max(a, b) / 4;
    }
}
