package io.genericark.aws;

import io.genericark.api.KitContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * The restores and recovers that have succeeded, but that no check has seen in service since. A check that contradicts one may have got an old
 * answer. In memory only. Thread-safe.
 */
final class UnconfirmedRestores {
    /** AWS advises to expect old answers for some minutes. After that, something else undoes the writes. */
    private static final Duration LONGEST_LAG = Duration.ofMinutes(5);

    private record Start(long epoch, long nanos) {}

    private final Map<String, Start> byTag = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    UnconfirmedRestores(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** A repetition under the same epoch does not extend the time. */
    void add(KitContext ctx) {
        byTag.merge(
                ctx.tag(),
                new Start(ctx.epoch(), nanos.getAsLong()),
                (first, again) -> first.epoch() == again.epoch() ? first : again);
    }

    void remove(KitContext ctx) {
        byTag.remove(ctx.tag());
    }

    /** Only on the owner in a cluster, where a failed check has consequences. */
    boolean mayLag(KitContext ctx) {
        Start start = byTag.get(ctx.tag());
        return start != null
                && start.epoch() == ctx.epoch()
                && ctx.ownership().owner().equals(Optional.of(ctx.node()))
                && nanos.getAsLong() - start.nanos() < LONGEST_LAG.toNanos();
    }
}
