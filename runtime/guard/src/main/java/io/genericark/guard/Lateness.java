package io.genericark.guard;

import io.genericark.release.Release.Took;
import java.util.List;
import java.util.Optional;

/** Notices about releases that took longer than other nodes wait for them. */
final class Lateness {
    private static final double RESERVE = 1.5;

    private Lateness() {}

    /**
     * One notice for each that was late.
     *
     * @param aheadMillis how long before the release the lease had ended; negative when the release began early
     */
    static List<Answer.Notice> of(List<Took> took, long aheadMillis) {
        return took.stream()
                .flatMap(each -> of(each, aheadMillis + each.millis()).stream())
                .toList();
    }

    private static Optional<Answer.Notice> of(Took took, long millis) {
        long late = millis - took.allowedMillis();
        if (late <= 0) {
            return Optional.empty();
        }
        long seconds = (long) Math.ceil(millis * RESERVE / 1_000);
        boolean processes = took.tag().isEmpty();
        var taken = Long.toString(millis);
        var allowed = Long.toString(took.allowedMillis());
        return Optional.of(new Answer.Notice(
                processes ? Answer.Notice.Kind.END_OF_PROCESSES_LATE : Answer.Notice.Kind.RELEASE_LATE,
                processes ? List.of(taken, allowed) : List.of(took.tag(), taken, allowed),
                "two nodes may have acted for " + late + " ms",
                processes
                        ? "see what kept this machine busy; if it stays so, allow more time:"
                                + " ark cluster set timing fence=" + seconds + "s"
                        : "ark resource set " + took.tag() + " --policy release=" + seconds + "s"));
    }
}
