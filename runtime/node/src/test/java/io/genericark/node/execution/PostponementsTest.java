package io.genericark.node.execution;

import static io.genericark.node.execution.Postponements.LONGEST_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.ActionResult.Outcome;
import io.genericark.core.resource.Action;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostponementsTest {
    private final Postponements postponements = new Postponements();

    @ParameterizedTest
    @CsvSource({"RESTORE, NOT_STARTED", "REMOVE, TIMED_OUT"})
    void anActionIsPostponedOnlyForAWhile(Action action, Outcome atLast) {
        assertThat(after(action, 1, Outcome.POSTPONED, 0)).isEqualTo(Outcome.POSTPONED);
        assertThat(after(action, 1, Outcome.POSTPONED, LONGEST_NANOS - 1)).isEqualTo(Outcome.POSTPONED);
        assertThat(after(action, 1, Outcome.POSTPONED, LONGEST_NANOS)).isEqualTo(atLast);
    }

    @Test
    void theTimeBeginsAgainAfterAnAnswerAndInAnotherEpoch() {
        after(Action.RESTORE, 1, Outcome.POSTPONED, 0);
        assertThat(after(Action.RESTORE, 2, Outcome.POSTPONED, LONGEST_NANOS)).isEqualTo(Outcome.POSTPONED);
        assertThat(after(Action.RESTORE, 2, Outcome.OK, LONGEST_NANOS)).isEqualTo(Outcome.OK);
        assertThat(after(Action.RESTORE, 2, Outcome.POSTPONED, 2 * LONGEST_NANOS))
                .isEqualTo(Outcome.POSTPONED);
    }

    @Test
    void aCheckThatNeverStartedShowsAsInconclusive() {
        assertThat(after(Action.QUICK_CHECK, 1, Outcome.POSTPONED, 0)).isEqualTo(Outcome.TIMED_OUT);
    }

    private Outcome after(Action action, long epoch, Outcome outcome, long now) {
        var order = new ActionOrder(1, new Tag("web"), "", "kit", action, new TreeMap<>(), epoch, 1, 1_000, 0);
        return postponements
                .limit(order, ActionResult.of(outcome, "loading"), now)
                .outcome();
    }
}
