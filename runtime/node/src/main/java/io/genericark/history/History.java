package io.genericark.history;

import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.Operation;
import java.util.List;

/** What a node knows of the past, and the times of which it does not know everything. */
public record History(List<Operation> operations, List<HistoryGap> gaps) {
    public History {
        operations = List.copyOf(operations);
        gaps = List.copyOf(gaps);
    }
}
