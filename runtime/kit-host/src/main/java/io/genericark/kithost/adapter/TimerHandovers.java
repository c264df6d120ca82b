package io.genericark.kithost.adapter;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.Ownership;
import io.genericark.api.Preflight;
import io.genericark.kithost.child.ChildResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Takes timers over from their last owner. Only that node knows which runs it has made, so another one never makes up for a run. It names
 * the runs that may be missing instead. Thread-safe; blocks as {@code systemctl} does.
 */
final class TimerHandovers {

    private static final Path STAMPS = Path.of("/var/lib/systemd/timers");
    private static final String LAST_TRIGGER = "LastTriggerUSec";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** By timer, a time at which its owner still ran it, in a move that waits for the job. */
    private final Map<String, Instant> preparedAt = new ConcurrentHashMap<>();

    static boolean isTimer(String unit) {
        return unit.endsWith(".timer");
    }

    /** Called on the target of a planned move. A move that does not wait may interrupt a run, however long ago that was due. */
    void prepare(String timer, KitContext ctx) {
        if (ctx.isMoveForced() || ctx.isMoveUrgent()) {
            preparedAt.remove(timer);
        } else {
            preparedAt.put(timer, Instant.now());
        }
    }

    /**
     * Deletes this machine's record of the last run, unless this node was the last owner. With {@code Persistent=true}, systemd would
     * otherwise repeat at once what the other nodes have run since then.
     */
    static void beforeStart(Systemctl systemctl, String timer) throws KitException {
        if (wasLastOwner(systemctl.run().ctx()) || !schedule(systemctl, timer).isPersistent()) {
            return;
        }
        ChildResult result = systemctl.call("clean", List.of("--what=state", "--", timer));
        try {
            if (!result.succeeded()) { // systemd has that verb since version 243, and Red Hat 8 has 239
                Files.deleteIfExists(STAMPS.resolve("stamp-" + timer));
            }
        } catch (IOException e) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    timer + " would repeat a run",
                    "its old time stamp cannot be deleted: " + e,
                    "remove Persistent= from the timer",
                    e);
        }
    }

    /**
     * Notes that this node has made all runs until then. A timer that the guard or a power cut has ended leaves no such note.
     *
     * @param notes the directory for it
     */
    static void noteStop(Path notes, String timer, Instant at, KitContext ctx) {
        try {
            Files.createDirectories(notes);
            Files.setLastModifiedTime(Files.write(notes.resolve(timer), new byte[0]), FileTime.from(at));
        } catch (IOException e) {
            ctx.log().warn("cannot note the stop of {}, so its next start will warn of missing runs: {}", timer, e);
        }
    }

    /** Reads and deletes what {@link #noteStop} has written. */
    private static Optional<Instant> takeStop(Path notes, String timer, KitContext ctx) {
        try {
            Instant at = Files.getLastModifiedTime(notes.resolve(timer)).toInstant();
            Files.delete(notes.resolve(timer));
            return Optional.of(at);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            ctx.log().warn("cannot tell when {} has stopped: {}", timer, e);
            return Optional.empty();
        }
    }

    /** The warning that runs may be missing between the last owner's timer and this one, which has just started. */
    Optional<String> afterStart(Systemctl systemctl, String timer, String job, Path notes) throws KitException {
        KitContext ctx = systemctl.run().ctx();
        Optional<Instant> prepared = Optional.ofNullable(preparedAt.remove(timer))
                .filter(_ -> ctx.ownership().cause() == Ownership.Cause.SWITCHOVER);
        Optional<Instant> stoppedHere = takeStop(notes, timer, ctx);
        Optional<String> lastOwner = ctx.ownership().lastOwner();
        if (lastOwner.isEmpty()) {
            return Optional.empty();
        }
        Optional<Instant> since = wasLastOwner(ctx) ? stoppedHere : prepared.or(ctx::lastOwnerStopped);
        var runs = new DueRuns(systemctl, schedule(systemctl, timer), Instant.now());
        if (wasLastOwner(ctx) && since.isPresent() && runs.schedule().isPersistent()) {
            return Optional.empty(); // systemd makes up for them
        }
        return doubt(runs, timer, job, lastOwner.get(), since)
                .map(doubt -> doubt + ". Next, if the job's log on " + lastOwner.get()
                        + " shows that a run is missing, on " + ctx.node() + ": systemctl start " + job);
    }

    /**
     * Which runs may be missing; empty if none is.
     *
     * @param since until when the last owner is known to have started and finished the runs
     */
    private static Optional<String> doubt(
            DueRuns runs, String timer, String job, String lastOwner, Optional<Instant> since) throws KitException {
        String doubt = lastOwner + " may have skipped or interrupted ";
        if (since.isEmpty()) {
            return Optional.of(doubt + "the last runs of " + job + " that were due until " + TIME.format(runs.last()));
        }
        TimerSchedule schedule = runs.schedule();
        if (schedule.isMonotonic() || schedule.calendars().isEmpty()) {
            return Optional.of(
                    "the interval of " + timer + " has begun anew, so a run of " + job + " may be early or late");
        }
        return runs.since(since.get().minus(schedule.delay()))
                .map(due -> due.first().equals(due.last())
                        ? doubt + "the run of " + job + " that was due at " + TIME.format(due.first())
                        : doubt + "the runs of " + job + " that were due from " + TIME.format(due.first()) + " until "
                                + TIME.format(due.last()));
    }

    /**
     * Warns of a timer that has no next run, and has had none on this machine. {@code OnUnitActiveSec=} alone works on the node where the
     * job was once started by hand, and on no other.
     */
    static Optional<String> neverDue(Systemctl systemctl, UnitState timer) throws KitException {
        if (!isTimer(timer.id()) || !timer.sub().equals("elapsed")) {
            return Optional.empty();
        }
        String last = systemctl.properties(timer.id(), LAST_TRIGGER).getOrDefault(LAST_TRIGGER, "");
        return Set.of("", "n/a").contains(last)
                        && schedule(systemctl, timer.id()).isMonotonic()
                ? Optional.of(timer.id() + " will never start its job on "
                        + systemctl.run().ctx().node()
                        + ": it counts from a run on this machine. Next: give it OnCalendar= times on all nodes")
                : Optional.empty();
    }

    /** Warns of a schedule that no other node can continue. */
    static Optional<Preflight.Finding> preflight(Systemctl systemctl, String timer) throws KitException {
        return schedule(systemctl, timer).isMonotonic()
                ? Optional.of(new Preflight.Finding(
                        Preflight.Severity.WARNING,
                        "a move may start the job of " + timer + " early or late",
                        "the timer counts from a boot, a start or a run on its own machine",
                        "give it only OnCalendar= times"))
                : Optional.empty();
    }

    private static boolean wasLastOwner(KitContext ctx) {
        return ctx.ownership().lastOwner().equals(Optional.of(ctx.node()));
    }

    private static TimerSchedule schedule(Systemctl systemctl, String timer) throws KitException {
        return TimerSchedule.read(systemctl.shown(timer, TimerSchedule.PROPERTIES));
    }
}
