package io.genericark.shell.ui;

import io.genericark.shell.session.Time;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that takes long to get. Asking never waits: it returns the last one, and has a new one fetched when that is old. Thread-safe. */
final class Refreshed<T> {
    private final Time time;
    private final long everyMillis;
    private @Nullable T value;
    private long dueMillis = Long.MIN_VALUE;
    private boolean isFetching;

    Refreshed(Time time, Duration every) {
        this.time = time;
        everyMillis = every.toMillis();
    }

    /** The last fetched value, which is empty until the first fetch has ended. Starts a fetch in the background if one is due. */
    synchronized Optional<T> get(Supplier<T> fetch) {
        var now = time.nowMillis();
        if (!isFetching && (now >= dueMillis || now < dueMillis - everyMillis)) { // the clock may have been set back
            isFetching = true;
            Thread.ofVirtual().name("refresh").start(() -> refresh(fetch));
        }
        return Optional.ofNullable(value);
    }

    private void refresh(Supplier<T> fetch) {
        T fetched = null;
        try {
            fetched = fetch.get();
        } finally {
            keep(fetched);
        }
    }

    private synchronized void keep(@Nullable T fetched) {
        value = fetched;
        dueMillis = time.nowMillis() + everyMillis;
        isFetching = false;
    }
}
