package io.genericark.node.execution;

import io.genericark.core.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Recent notices of the guard, for {@code NodeProblems}: each is shown for an hour. Thread-safe. */
final class GuardNotices {
    private static final long SHOWN_NANOS = 3_600_000_000_000L;

    private final LongSupplier bootNanos;
    private final Map<Diagnostic, Long> heard = new ConcurrentHashMap<>();

    GuardNotices(LongSupplier bootNanos) {
        this.bootNanos = bootNanos;
    }

    void add(Diagnostic notice) {
        heard.put(notice, bootNanos.getAsLong());
    }

    List<Diagnostic> problems() {
        long now = bootNanos.getAsLong();
        heard.values().removeIf(at -> now - at >= SHOWN_NANOS);
        return heard.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
