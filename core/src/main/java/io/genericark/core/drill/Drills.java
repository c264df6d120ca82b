package io.genericark.core.drill;

import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All drills that the cluster remembers.
 *
 * @param lastId of the newest request; 0 before the first
 * @param running null when none runs
 * @param finished the latest ones, oldest first; the history has all
 * @param failures by resource, the drill that an operator has to look at; until one passes, or the failures of the resource are cleared
 */
public record Drills(
        long lastId,
        List<Drill> scheduled,
        @Nullable DrillRun running,
        List<Drill> finished,
        SortedMap<Tag, Drill> failures) {
    /** The limit on scheduled drills, and on the finished drills that are kept. */
    public static final int MOST = 10;

    public static final Drills NONE = new Drills(0, List.of(), null, List.of(), new TreeMap<>());

    private static final String ACTOR = "drill ";

    public Drills {
        scheduled = List.copyOf(scheduled);
        finished = List.copyOf(finished);
        failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
    }

    /** Stands where the name of an administrator would, for what this drill does. No user has such a name. */
    public static String actor(long id) {
        return ACTOR + id;
    }

    public static boolean isActor(String by) {
        return by.startsWith(ACTOR);
    }

    /** The drills that have not ended. */
    public Stream<Drill> open() {
        return Stream.concat(Stream.ofNullable(running).map(DrillRun::drill), scheduled.stream());
    }

    /** All drills, in the order of their requests. */
    public List<Drill> all() {
        return Stream.of(failures.values().stream(), finished.stream(), open())
                .flatMap(drills -> drills)
                .distinct()
                .sorted(Comparator.comparingLong(Drill::id))
                .toList();
    }

    public Optional<Drill> find(long id) {
        return all().stream().filter(drill -> drill.id() == id).findFirst();
    }

    public Drills requested(Drill drill) {
        var all = Stream.concat(scheduled.stream(), Stream.of(drill)).toList();
        return new Drills(drill.id(), all, running, finished, failures);
    }

    public Drills with(DrillRun run) {
        return new Drills(lastId, scheduledBut(run.drill()), run, finished, failures);
    }

    /** Records the end of a drill. No operator watches a scheduled drill, so it counts as a failure also if it was refused or aborted. */
    public Drills ended(Drill drill) {
        var tag = drill.plan().tag();
        var open = switch (drill.result()) {
            case PASSED -> SortedMaps.without(failures, tag);
            case FAILED -> SortedMaps.with(failures, tag, drill);
            case REFUSED, ABORTED -> drill.plan().isScheduled() ? SortedMaps.with(failures, tag, drill) : failures;
            case SCHEDULED, RUNNING, CANCELLED -> failures;
        };
        var latest = Stream.concat(finished.stream(), Stream.of(drill))
                .skip(Math.max(0, finished.size() + 1 - MOST))
                .toList();
        var other = running == null || running.drill().id() == drill.id() ? null : running;
        return new Drills(lastId, scheduledBut(drill), other, latest, open);
    }

    public Drills forgettingFailures(Predicate<Tag> which) {
        var left = new TreeMap<>(failures);
        left.keySet().removeIf(which);
        return new Drills(lastId, scheduled, running, finished, left);
    }

    private List<Drill> scheduledBut(Drill drill) {
        return scheduled.stream().filter(each -> each.id() != drill.id()).toList();
    }
}
