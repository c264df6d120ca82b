package io.genericark.history;

import io.genericark.core.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The order in which operations are shown: by their start, unless the log shows that a clock was wrong. Pure. */
final class HistoryOrder {
    private static final long TOLERANCE_MILLIS = 60_000;
    private static final Comparator<Operation> BY_START =
            Comparator.comparingLong(Operation::atMillis).thenComparing(Operation::id);

    private HistoryOrder() {}

    /**
     * Sorts each stretch in which the clocks agree with the log. The ids alone give no order, because a new log repeats them.
     *
     * @param operations in the order in which they ended
     */
    static List<Operation> sorted(List<Operation> operations) {
        var sorted = new ArrayList<>(operations);
        var from = 0;
        Operation latest = null;
        for (var i = 0; i < operations.size(); i++) {
            var next = operations.get(i);
            if (latest != null && goesBack(latest, next)) {
                sorted.subList(from, i).sort(BY_START);
                from = i;
                latest = next;
            } else if (latest == null || next.atMillis() > latest.atMillis()) {
                latest = next;
            }
        }
        sorted.subList(from, sorted.size()).sort(BY_START);
        return List.copyOf(sorted);
    }

    /** Whether an operation that began later in the log has ended, by the clocks, long before the other began. */
    private static boolean goesBack(Operation earlier, Operation later) {
        return later.id().compareTo(earlier.id()) > 0 && later.endMillis() < earlier.atMillis() - TOLERANCE_MILLIS;
    }
}
