package io.genericark.core.history;

import java.util.List;

/**
 * What one command has changed in the history: the operations that are open after it, and those that it has ended.
 *
 * @param ended the operations that are over, and no command will change any more
 */
public record HistoryUpdate(OpenOperations open, List<Operation> ended) {
    public HistoryUpdate {
        ended = List.copyOf(ended);
    }
}
