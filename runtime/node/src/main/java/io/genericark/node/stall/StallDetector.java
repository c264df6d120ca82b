package io.genericark.node.stall;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.node.HealthReport;
import io.genericark.core.node.LogHealth;
import io.genericark.heartbeat.Datagram.Progress;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The newest {@link Progress} of each node, and for how long this node's log has not advanced. No I/O and no clock; thread-safe. */
final class StallDetector {
    private record Heard(Progress progress, long atNanos) {}

    private final Map<String, Heard> newest = new TreeMap<>();
    private long applied = -1;
    private OptionalLong stuckSince = OptionalLong.empty();

    /** Records a node's progress report. Returns false, and ignores it, if it is not newer than the last one from that node. */
    synchronized boolean hear(Progress progress, long now) {
        var last = newest.get(progress.from());
        if (last != null && !isNewer(progress, last.progress())) {
            return false;
        }
        newest.put(progress.from(), new Heard(progress, now));
        return true;
    }

    private static boolean isNewer(Progress progress, Progress than) {
        return progress.incarnation() > than.incarnation()
                || (progress.incarnation() == than.incarnation() && progress.number() > than.number());
    }

    /**
     * For how long this node has applied nothing although there is something to apply. A log that nobody writes to is not stuck.
     *
     * @param backlog entries that this node knows to be committed and has not yet applied
     */
    synchronized long logStuckNanos(long appliedIndex, long backlog, long now) {
        var isBehind = backlog > 0 || valid(now).anyMatch(peer -> peer.appliedIndex() > appliedIndex);
        if (!isBehind) {
            stuckSince = OptionalLong.empty();
        } else if (stuckSince.isEmpty() || appliedIndex != applied) {
            stuckSince = OptionalLong.of(now);
        }
        applied = appliedIndex;
        return now - stuckSince.orElse(now);
    }

    static LogHealth health(Progress progress) {
        return LogHealth.after(
                TimeUnit.MILLISECONDS.toNanos(Math.max(progress.diskStuckMillis(), progress.logStuckMillis())),
                progress.hasLeader() ? LogHealth.WORKING : LogHealth.NO_LEADER);
    }

    /** One problem for each stalled node. */
    synchronized List<Diagnostic> problems(long now) {
        return valid(now)
                .filter(progress -> health(progress).isStalled())
                .map(StallDetector::problem)
                .toList();
    }

    /** Whether this node reports the problems to the log, where they become events and alerts: the first working one by name does. */
    synchronized boolean isReporter(String self, long now) {
        return valid(now)
                .filter(progress -> health(progress) == LogHealth.WORKING)
                .findFirst()
                .filter(first -> first.from().equals(self))
                .isPresent();
    }

    private Stream<Progress> valid(long now) {
        return newest.values().stream()
                .filter(heard -> now - heard.atNanos() <= HealthReport.VALID_NANOS)
                .map(Heard::progress);
    }

    /** Describes a stalled node. The text seldom changes, because each change is a command in the log. */
    private static Diagnostic problem(Progress progress) {
        var node = progress.from();
        var limit = TimeUnit.NANOSECONDS.toSeconds(LogHealth.LONG_AFTER_NANOS);
        var isLong = health(progress) == LogHealth.STALLED_LONG;
        var seconds = isLong ? limit : TimeUnit.NANOSECONDS.toSeconds(LogHealth.STALLED_AFTER_NANOS);
        return TimeUnit.MILLISECONDS.toNanos(progress.diskStuckMillis()) >= LogHealth.STALLED_AFTER_NANOS
                ? Diagnostic.error(
                        Message.of(MessageId.STATE_DISK_HANGS, node),
                        isLong
                                ? Message.of(
                                        "a write has been waiting for more than {} s, so the other nodes take over its"
                                                + " services if they can",
                                        seconds)
                                : Message.of(
                                        "a write has been waiting for more than {} s; after {} s the other nodes take over"
                                                + " its services if they can",
                                        seconds,
                                        limit),
                        Message.of("repair the disk of {}, or power that machine off", node))
                : Diagnostic.error(
                        Message.of(MessageId.LOG_STALLED, node),
                        isLong
                                ? Message.of(
                                        "it has been behind for more than {} s, so the other nodes take over its services"
                                                + " if they can",
                                        seconds)
                                : Message.of(
                                        "it has been behind for more than {} s; after {} s the other nodes take over its"
                                                + " services if they can",
                                        seconds,
                                        limit),
                        Message.of("check the disk of {}, and that the other nodes reach its consensus port", node));
    }
}
