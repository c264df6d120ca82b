package io.genericark.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationId;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.history.PartialOutage;
import io.genericark.core.history.Route;
import io.genericark.core.history.Steps;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HistoryOrderTest {
    private static final long MONTH = 30 * 24 * 60;

    @Test
    void aClockThatIsAheadOrBehindDoesNotReorder() {
        assertThat(order(at(1, 10, 10), at(2, MONTH, MONTH), at(3, 12, 12), at(4, -MONTH, -MONTH), at(5, 14, 14)))
                .containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void aLongOperationAndOneThatIsDatedBackAreShownWhereTheyBegan() {
        assertThat(order(at(2, 20, 20), at(3, 15, 21), at(1, 10, 90))).containsExactly(1L, 3L, 2L);
    }

    @Test
    void aNewLogFollowsTheOldOne() {
        assertThat(order(at(900, 10, 10), at(1, 20, 20))).containsExactly(900L, 1L);
    }

    private static List<Long> order(Operation... ended) {
        return HistoryOrder.sorted(List.of(ended)).stream()
                .map(operation -> operation.id().index())
                .toList();
    }

    private static Operation at(long index, long startMinute, long endMinute) {
        return new Operation(
                new OperationId(index, 1),
                OperationKind.CHANGE,
                "web",
                new TreeSet<>(),
                new Route(null, null, null, new TreeSet<NodeId>()),
                "root",
                (MONTH + startMinute) * 60_000,
                0,
                (MONTH + endMinute) * 60_000,
                OperationResult.DONE,
                1,
                new Steps(List.of(), 0),
                PartialOutage.NONE);
    }
}
