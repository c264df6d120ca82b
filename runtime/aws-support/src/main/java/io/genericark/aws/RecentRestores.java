package io.genericark.aws;

import io.genericark.api.KitContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The restores and recovers that have succeeded lately. A check that contradicts one may have got an old answer, even after a newer one.
 * In memory only. Thread-safe.
 */
final class RecentRestores {
    /** How long AWS may show an old state, by its own advice. After that, something else must be undoing the writes. */
    private static final Duration LONGEST_LAG = Duration.ofMinutes(5);

    private record Start(long epoch, long nanos, boolean confirmed) {}

    private final Map<String, Start> byTag = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    RecentRestores(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Records a restore. A repetition under the same epoch does not extend the time; once that is over, it starts again
     * only if a check has seen the resource in service.
     */
    void add(KitContext ctx) {
        byTag.merge(
                ctx.tag(),
                new Start(ctx.epoch(), nanos.getAsLong(), false),
                (first, again) ->
                        first.epoch() == again.epoch() && (isRecent(first) || !first.confirmed()) ? first : again);
    }

    void confirm(KitContext ctx) {
        byTag.computeIfPresent(ctx.tag(), (_, start) -> new Start(start.epoch(), start.nanos(), true));
    }

    void remove(KitContext ctx) {
        byTag.remove(ctx.tag());
    }

    /** Whether AWS may not show a recent restore yet. True only on the owner in a cluster, where a failed check has consequences. */
    boolean mayLag(KitContext ctx) {
        Start start = byTag.get(ctx.tag());
        return start != null
                && start.epoch() == ctx.epoch()
                && ctx.ownership().owner().equals(Optional.of(ctx.node()))
                && isRecent(start);
    }

    private boolean isRecent(Start start) {
        return nanos.getAsLong() - start.nanos() < LONGEST_LAG.toNanos();
    }
}
