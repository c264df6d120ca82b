package io.genericark.kithost.adapter;

import io.genericark.api.KitException;
import io.genericark.kithost.child.ChildResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers that runs of a job have failed or may be missing. Such a warning outlasts the next run, because a job that runs every minute
 * would otherwise end it before it becomes an alert. Thread-safe; blocks as {@code systemctl} does.
 */
final class JobWarnings {

    /** Twice the time after which a problem becomes an alert. */
    private static final Duration SHORTEST = Duration.ofMinutes(2);

    /** So that a job that seldom runs does not keep a doubt for weeks. */
    private static final Duration LONGEST_DOUBT = Duration.ofHours(1);

    private static final String LAST_START = "InactiveExitTimestampMonotonic";

    /** What systemd logs when a unit fails: SD_MESSAGE_UNIT_FAILURE_RESULT of sd-messages.h. */
    private static final String FAILURE_MESSAGE = "d9b373ed55a64feb8242e02dbe79a49c";

    /**
     * A warning that runs may be missing.
     *
     * @param lastStart when the job had last started on this machine, as systemd prints it
     */
    record Doubt(String text, String lastStart, Instant since) {

        boolean isOver(String presentStart, Instant now) {
            return now.isAfter(since.plus(presentStart.equals(lastStart) ? LONGEST_DOUBT : SHORTEST));
        }
    }

    /** The last check of a job. */
    private record Check(String lastStart, Instant at, Instant warnsUntil) {}

    private final Map<String, Doubt> doubts = new ConcurrentHashMap<>();
    private final Map<String, Check> checks = new ConcurrentHashMap<>();

    /** Forgets what was before this node took the job over. */
    void forget(String job) {
        doubts.remove(job);
        checks.remove(job);
    }

    void addDoubt(Systemctl systemctl, String job, String text) throws KitException {
        doubts.put(job, new Doubt(text, lastStart(systemctl, job), Instant.now()));
    }

    /** The present warnings. Another node would hardly run a failed job better, so none of them fails a check. */
    List<String> of(Systemctl systemctl, UnitState job) throws KitException {
        Instant now = Instant.now();
        String start = lastStart(systemctl, job.id());
        List<String> warnings = new ArrayList<>();
        if (hasFailedRecently(systemctl, job, start, now)) {
            warnings.add(UnitJobs.failure(systemctl, job));
        }
        Doubt doubt = doubts.get(job.id());
        if (doubt != null && !doubt.isOver(start, now)) {
            warnings.add(doubt.text());
        }
        return warnings;
    }

    private boolean hasFailedRecently(Systemctl systemctl, UnitState job, String start, Instant now)
            throws KitException {
        Check last = checks.getOrDefault(job.id(), new Check(start, now, Instant.MIN));
        boolean hasFailed =
                job.isFailed() || (!start.equals(last.lastStart()) && hasLoggedFailure(systemctl, job, last.at()));
        Instant until = hasFailed ? now.plus(SHORTEST) : last.warnsUntil();
        checks.put(job.id(), new Check(start, now, until));
        return now.isBefore(until);
    }

    /** A start resets the unit's result, so only the journal knows of a failure between two checks. */
    private static boolean hasLoggedFailure(Systemctl systemctl, UnitState job, Instant since) throws KitException {
        ChildResult found = systemctl
                .run()
                .run(
                        List.of(
                                systemctl.sibling("journalctl"),
                                "--quiet",
                                "--boot",
                                "--output=cat",
                                String.format(
                                        Locale.ROOT,
                                        "--since=@%d.%06d",
                                        since.getEpochSecond(),
                                        since.getNano() / 1000),
                                "_PID=1",
                                "UNIT=" + job.id(),
                                "MESSAGE_ID=" + FAILURE_MESSAGE),
                        Map.of());
        if (!found.succeeded()) {
            systemctl.run().ctx().log().warn("cannot read the journal of {}{}", job.id(), Systemctl.said(found));
        }
        return found.succeeded() && !found.out().isBlank();
    }

    private static String lastStart(Systemctl systemctl, String job) throws KitException {
        return systemctl.properties(job, LAST_START).getOrDefault(LAST_START, "");
    }
}
