package io.genericark.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RepetitionTest {
    private static final long MINUTE = 60_000;

    private final TreeMap<String, Repetition> repetitions = new TreeMap<>();
    private final List<Operation> kept = new ArrayList<>();

    private void lost(String node, long atMillis) {
        ended(OperationKind.NODE_LOST, node, atMillis, 0);
    }

    /** An operation that took this long at most, and perhaps no time. */
    private void ended(OperationKind kind, String node, long atMillis, long millis) {
        var operation = new Operation(
                new OperationId(atMillis, 1),
                kind,
                node,
                new TreeSet<>(),
                Route.on(new NodeId(node)),
                "",
                atMillis,
                millis,
                atMillis + millis,
                OperationResult.DONE,
                1,
                Steps.NONE,
                PartialOutage.NONE);
        kept.addAll(Repetition.deduplicate(repetitions, List.of(operation), atMillis + millis));
    }

    @Test
    void theFirstOnesAreKeptSinglyAndTheOthersAreCounted() {
        for (var minute = 1; minute <= 500; minute++) {
            lost("a", minute * MINUTE);
        }
        assertThat(kept).hasSize(Repetition.SINGLY).allMatch(operation -> operation.times() == 1);
        assertThat(repetitions.values())
                .flatExtracting(Repetition::counted)
                .singleElement()
                .satisfies(sum -> {
                    assertThat(sum.times()).isEqualTo(500 - Repetition.SINGLY);
                    assertThat(sum.atMillis()).isEqualTo((Repetition.SINGLY + 1) * MINUTE);
                    assertThat(sum.endMillis()).isEqualTo(500 * MINUTE);
                    assertThat(sum.text()).isEqualTo("a was lost, 480 times");
                });
    }

    @Test
    void afterAnHourWithoutAnotherOneTheSumIsKeptAndCountingStartsAgain() {
        for (var minute = 1; minute <= 30; minute++) {
            lost("a", minute * MINUTE);
        }
        lost("a", 91 * MINUTE);
        assertThat(kept)
                .extracting(Operation::times)
                .hasSize(Repetition.SINGLY + 2)
                .endsWith(1, 10, 1);
        assertThat(repetitions.values()).containsExactly(new Repetition(1, 91 * MINUTE, List.of()));
    }

    @Test
    void aGatewayThatFailsAgainAndAgainProvesNoOutage() {
        for (var minute = 1; minute <= 500; minute++) {
            ended(OperationKind.UNREACHABLE, "a", minute * MINUTE, MINUTE / 2);
        }
        assertThat(repetitions.values())
                .flatExtracting(Repetition::counted)
                .singleElement()
                .satisfies(sum -> assertThat(sum.atMillis() + sum.uncertainMillis())
                        .as("the time from which the service was surely down")
                        .isEqualTo(sum.endMillis()));
    }

    @Test
    void whatHappensToOthersIsKept() {
        for (var minute = 1; minute <= 500; minute++) {
            lost("a", minute * MINUTE);
        }
        lost("b", 500 * MINUTE);
        assertThat(kept).last().extracting(Operation::subject).isEqualTo("b");
    }
}
