package io.genericark.aws;

import io.genericark.aws.calls.CallFile;
import io.genericark.aws.calls.ReadBack;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Measures, for the record of a drill, how long the writes of one action take to show in its reads. Thread-safe. */
final class ReadBacks {
    private static final long NOT_READ = -1;

    private final Map<String, ReadBack> unshown = new ConcurrentHashMap<>();

    void written(Change change) {
        unshown.put(key(change), new ReadBack(System.currentTimeMillis(), NOT_READ, false));
    }

    /** A write has shown when the plan that follows from a complete read no longer has it. */
    void read(Reconciliation<?> plan) {
        if (unshown.isEmpty()) {
            return;
        }
        long now = System.currentTimeMillis();
        Set<String> missing = plan.changes().stream().map(ReadBacks::key).collect(Collectors.toSet());
        unshown.forEach((key, write) -> {
            long millis = Math.max(0, now - write.writtenMillis());
            if (missing.contains(key)) {
                unshown.put(key, new ReadBack(write.writtenMillis(), millis, false));
            } else if (plan.unread().isEmpty()) {
                unshown.remove(key);
                record(new ReadBack(write.writtenMillis(), millis, true));
            }
        });
    }

    /** Records the writes that the action's last read did not show. */
    void end() {
        unshown.values().stream().filter(write -> write.millis() != NOT_READ).forEach(ReadBacks::record);
        unshown.clear();
    }

    private static void record(ReadBack seen) {
        CallFile.ofThisProcess().ifPresent(file -> file.append(seen));
    }

    private static String key(Change change) {
        return change.step().target() + "\n" + change.step().change();
    }
}
