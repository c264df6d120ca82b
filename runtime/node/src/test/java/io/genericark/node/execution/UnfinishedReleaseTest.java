package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.Tag;
import io.genericark.guard.ReleaseOutcome;
import io.genericark.release.FailedRelease;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnfinishedReleaseTest {
    private static final FailedRelease STEP = new FailedRelease("dns", "exit 5");
    private static final FailedRelease PROCESS =
            new FailedRelease(FailedRelease.OF_THE_NODE, "process 7 (dd) does not end");

    private final UnfinishedRelease release = new UnfinishedRelease();

    @Test
    void whatBelongsToResourcesIsToldByTheJoinAndNoProblemOfTheMachine() {
        assertThat(release.ended(new ReleaseOutcome.Left(List.of(STEP, STEP))))
                .isEqualTo(Map.of(new Tag("dns"), "exit 5; exit 5"));
        assertThat(release.problems()).isEmpty();
    }

    @Test
    void whatBelongsToNoResourceIsAProblemUntilItHasEnded() {
        assertThat(release.ended(new ReleaseOutcome.Left(List.of(STEP, PROCESS))))
                .isEmpty();
        assertThat(release.problems())
                .extracting(Diagnostic::why)
                .containsExactly("dns: exit 5; process 7 (dd) does not end");
        assertThat(release.ended(new ReleaseOutcome.Done())).isEmpty();
        assertThat(release.problems()).isEmpty();
    }
}
