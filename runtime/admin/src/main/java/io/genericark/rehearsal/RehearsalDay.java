package io.genericark.rehearsal;

import io.genericark.core.Tag;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The rehearsals of one node on one day. A resource counts as failing or worse if it was so in any of them.
 *
 * @param date in the node's time zone, as {@code 2026-12-31}
 */
public record RehearsalDay(String date, SortedSet<Tag> failing, SortedSet<Tag> worse) {
    public RehearsalDay {
        failing = Collections.unmodifiableSortedSet(new TreeSet<>(failing));
        worse = Collections.unmodifiableSortedSet(new TreeSet<>(worse));
    }

    static RehearsalDay on(String date) {
        return new RehearsalDay(date, new TreeSet<>(), new TreeSet<>());
    }

    RehearsalDay with(RehearsedResource result) {
        var nowFailing = new TreeSet<>(failing);
        var nowWorse = new TreeSet<>(worse);
        if (result.wouldFail()) {
            nowFailing.add(result.tag());
        }
        if (!result.worse().isEmpty()) {
            nowWorse.add(result.tag());
        }
        return new RehearsalDay(date, nowFailing, nowWorse);
    }
}
