package io.genericark.history;

import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.Operation;

/** One line of a history file. */
sealed interface HistoryEntry {
    /** The log index of the command with which this entry was written; never less than that of the previous line. */
    long index();

    /** An operation that is over. */
    record Ended(long index, Operation operation) implements HistoryEntry {}

    /** Operations that this node does not know. */
    record Missing(long index, HistoryGap gap) implements HistoryEntry {}
}
