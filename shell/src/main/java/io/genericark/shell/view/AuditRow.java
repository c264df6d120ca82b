package io.genericark.shell.view;

import io.genericark.audit.AuditEntry;
import io.genericark.core.history.Operation;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that an administrator asked for.
 *
 * @param node the node that was asked; empty when that one does not answer now, or ran an earlier version
 * @param result DONE, REFUSED, NOT_PERMITTED or UNKNOWN
 * @param index the log index of the command; 0 when it did not reach the log of the cluster
 */
public record AuditRow(
        long atMillis, String by, String node, String request, String result, String answer, long index) {
    /** Entries with the same log index are one command only within this time: a later cluster of the same name reuses the indexes. */
    private static final long SAME_COMMAND_MILLIS = TimeUnit.HOURS.toMillis(1);

    private record Command(long index, long atMillis) {
        private boolean is(Operation operation) {
            return index == operation.id().index() && Math.abs(atMillis - operation.atMillis()) < SAME_COMMAND_MILLIS;
        }
    }

    private static AuditRow of(AuditEntry entry) {
        return new AuditRow(
                entry.atMillis(),
                entry.by(),
                entry.node(),
                entry.request(),
                entry.result().name(),
                entry.answer(),
                entry.index());
    }

    private static AuditRow of(Operation operation) {
        return new AuditRow(
                operation.atMillis(),
                operation.by(),
                "",
                operation.text(),
                AuditEntry.Result.DONE.name(),
                "",
                operation.id().index());
    }

    /**
     * What nodes were asked for, in order of time.
     *
     * @param entries what the nodes say that answer
     * @param operations the history of the cluster, which has the accepted requests to the other nodes, too
     */
    public static List<AuditRow> merged(Collection<AuditEntry> entries, Collection<Operation> operations) {
        Set<Command> known = entries.stream()
                .filter(entry -> entry.index() > 0)
                .map(entry -> new Command(entry.index(), entry.atMillis()))
                .collect(Collectors.toCollection(HashSet::new));
        return Stream.concat(
                        entries.stream().map(AuditRow::of),
                        operations.stream()
                                .filter(operation -> !operation.by().isEmpty())
                                .filter(operation -> known.stream().noneMatch(command -> command.is(operation)))
                                .map(AuditRow::of))
                .sorted(Comparator.comparingLong(AuditRow::atMillis).thenComparingLong(AuditRow::index))
                .toList();
    }
}
