package io.genericark.shell.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A set of times. What lies in several of its periods counts once. Immutable. */
final class Periods {
    static final Periods NONE = new Periods(List.of());

    /** In order, not empty, and apart from each other. */
    private final List<Period> periods;

    /** The time from one instant until before another; empty if that one is not later. */
    record Period(long fromMillis, long untilMillis) {}

    private Periods(List<Period> periods) {
        this.periods = periods;
    }

    static Periods between(long fromMillis, long untilMillis) {
        return of(Stream.of(new Period(fromMillis, untilMillis)));
    }

    static Periods of(Stream<Period> any) {
        var merged = new ArrayList<Period>();
        any.filter(each -> each.fromMillis < each.untilMillis)
                .sorted(Comparator.comparingLong(Period::fromMillis))
                .forEachOrdered(next -> {
                    if (merged.isEmpty() || merged.getLast().untilMillis < next.fromMillis) {
                        merged.add(next);
                    } else {
                        var last = merged.removeLast();
                        merged.add(new Period(last.fromMillis, Math.max(last.untilMillis, next.untilMillis)));
                    }
                });
        return new Periods(merged);
    }

    Periods plus(Periods other) {
        return of(Stream.concat(periods.stream(), other.periods.stream()));
    }

    Periods within(Periods other) {
        return of(periods.stream()
                .flatMap(own -> other.periods.stream()
                        .map(each -> new Period(
                                Math.max(own.fromMillis, each.fromMillis),
                                Math.min(own.untilMillis, each.untilMillis)))));
    }

    Periods without(Periods other) {
        var rest = new ArrayList<Period>();
        var from = Long.MIN_VALUE;
        for (var each : other.periods) {
            rest.add(new Period(from, each.fromMillis));
            from = each.untilMillis;
        }
        rest.add(new Period(from, Long.MAX_VALUE));
        return within(of(rest.stream()));
    }

    long millis() {
        return periods.stream()
                .mapToLong(each -> each.untilMillis - each.fromMillis)
                .sum();
    }
}
