package io.genericark.shell.view;

import io.genericark.core.drill.Drills;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import java.util.List;

/**
 * The times in which operations kept a service from its clients.
 *
 * @param surelyUnplanned less than {@code unplanned} if it is not known exactly when an outage began
 * @param partial when a failed part was down, and the rest ran
 */
record Downtime(Periods unplanned, Periods surelyUnplanned, Periods planned, Periods partial) {
    private static final Downtime NONE = new Downtime(Periods.NONE, Periods.NONE, Periods.NONE, Periods.NONE);

    /** Whether an operation has downtime. An operator's stop has none, and a start only if it fails. */
    static boolean isCausedBy(Operation operation) {
        return isOutage(operation)
                || operation.kind().isPlanned()
                || operation.partial().exists()
                || (operation.kind() == OperationKind.RESTORE
                        && operation.failures().sinceMillis().isPresent());
    }

    /** A restore that no operator asked for follows a time without any node. */
    private static boolean isOutage(Operation operation) {
        return operation.kind().isFailure()
                || operation.kind() == OperationKind.UNREACHABLE
                || (operation.kind() == OperationKind.RESTORE && operation.by().isEmpty());
    }

    static Downtime of(List<Operation> interruptions, long nowMillis) {
        return interruptions.stream().map(each -> of(each, nowMillis)).reduce(NONE, Downtime::plus);
    }

    /** The preparation of a move is no downtime. Planned work becomes an outage with its first failure, unless it is a drill. */
    private static Downtime of(Operation operation, long nowMillis) {
        var over = operation.result().isOpen() ? nowMillis : operation.endMillis();
        var end = operation.partial().exists()
                ? Math.min(over, operation.partial().sinceMillis())
                : over;
        var partial = Periods.between(end, over);
        var atMost = Periods.between(operation.atMillis(), end);
        var latestStart = operation.atMillis() + operation.uncertainMillis();
        var atLeast = Periods.between(latestStart, end);
        if (Drills.isActor(operation.by())) {
            return new Downtime(Periods.NONE, Periods.NONE, operation.kind().isPlanned() ? atLeast : atMost, partial);
        }
        if (isOutage(operation)) {
            return new Downtime(atMost, atLeast, Periods.NONE, partial);
        }
        var failed = Math.min(end, operation.failures().sinceMillis().orElse(end));
        var outage = Periods.between(failed, end);
        return new Downtime(
                outage,
                outage,
                operation.kind().isPlanned() ? Periods.between(latestStart, failed) : Periods.NONE,
                partial);
    }

    private Downtime plus(Downtime other) {
        return new Downtime(
                unplanned.plus(other.unplanned),
                surelyUnplanned.plus(other.surelyUnplanned),
                planned.plus(other.planned),
                partial.plus(other.partial));
    }

    /** All of it, with the upper bound of each outage. */
    Periods all() {
        return unplanned.plus(planned).plus(partial);
    }
}
