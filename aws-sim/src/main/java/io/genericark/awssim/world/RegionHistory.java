package io.genericark.awssim.world;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

/** Earlier states of a region, as far back as its routers and readers may still use them. Guarded by the world's lock. */
final class RegionHistory {

    /** A region as it was until then. */
    private record Moment(Instant until, Region region) {}

    private final Deque<Moment> moments = new ArrayDeque<>();

    /** Stores the state until now, and drops states that ended before {@code horizon}. */
    void remember(Region before, Instant now, Instant horizon) {
        moments.addLast(new Moment(now, before));
        while (!moments.isEmpty() && !moments.getFirst().until().isAfter(horizon)) {
            moments.removeFirst();
        }
    }

    /** The state of the region at that time; {@code current} if it has not changed since. */
    Region at(Instant then, Region current) {
        return moments.stream()
                .filter(it -> it.until().isAfter(then))
                .map(Moment::region)
                .findFirst()
                .orElse(current);
    }
}
