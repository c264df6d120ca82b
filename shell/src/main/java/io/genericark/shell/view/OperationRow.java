package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import java.util.List;
import java.util.Objects;

/**
 * An operation in a list.
 *
 * @param text what was done, and the result
 * @param from the node that had the hierarchy before; empty when none had it
 * @param to the node that has it, or gets it next; empty when none does
 * @param by the administrator who asked for it; empty when none did
 * @param tookMillis from its cause to its end, or until now
 * @param tookAtLeastMillis less than that if it is not known exactly when an outage began, or if a move was prepared for long
 * @param times more than 1 for the sum of operations that were repeated again and again
 * @param failedParts the resources that have failed, the earliest first
 * @param cause what has failed, and why; empty when nothing has
 */
public record OperationRow(
        String id,
        String kind,
        String subject,
        Message text,
        List<String> tags,
        String from,
        String to,
        String by,
        long atMillis,
        long tookMillis,
        long tookAtLeastMillis,
        String result,
        int times,
        List<String> failedParts,
        Message cause) {
    public OperationRow {
        tags = List.copyOf(tags);
        failedParts = List.copyOf(failedParts);
    }

    /** What was done, the result, and what has failed. */
    public Message textWithCause() {
        return cause.isEmpty() ? text : Message.joined(List.of(text, cause));
    }

    /** Whether the operation is still in progress. */
    public boolean isOpen() {
        return OperationResult.valueOf(result).isOpen();
    }

    /** The least time that it can have taken. That of a planned move is known, even though its outage may be shorter. */
    public long shortestMillis() {
        return OperationKind.valueOf(kind).isPlanned() ? tookMillis : tookAtLeastMillis;
    }

    /** The latest time at which it may have begun. */
    public long latestStartMillis() {
        return atMillis + tookMillis - tookAtLeastMillis;
    }

    public static OperationRow of(Operation operation, long nowMillis) {
        var end = operation.result().isOpen() ? nowMillis : operation.endMillis();
        return new OperationRow(
                operation.id().toString(),
                operation.kind().name(),
                operation.subject(),
                operation.message(),
                operation.tags().stream().map(Tag::value).toList(),
                Objects.toString(operation.route().from(), ""),
                Objects.toString(operation.route().to(), ""),
                operation.by(),
                operation.atMillis(),
                Math.max(0, end - operation.atMillis()),
                Math.max(0, end - operation.atMillis() - operation.uncertainMillis()),
                operation.result().name(),
                operation.times(),
                operation.failures().parts().stream().map(Tag::value).toList(),
                operation.cause());
    }
}
