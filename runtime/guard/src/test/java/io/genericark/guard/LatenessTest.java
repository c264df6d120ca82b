package io.genericark.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.release.Release.Took;
import java.util.List;
import org.junit.jupiter.api.Test;

class LatenessTest {
    @Test
    void aReleaseWithinWhatIsDeclaredIsNothingToTell() {
        assertThat(Lateness.of(List.of(new Took("db", 3_000, 3_000), new Took("", 400, 500)), 0))
                .isEmpty();
    }

    @Test
    void aLongerOneIsNamedWithTheTimeInWhichTwoNodesMayHaveActedAndWithWhatToDeclare() {
        assertThat(Lateness.of(List.of(new Took("db", 3_900, 3_000), new Took("vip", 90, 500)), 100))
                .containsExactly(new Answer.Notice(
                        Answer.Notice.Kind.RELEASE_LATE,
                        List.of("db", "4000", "3000"),
                        "two nodes may have acted for 1000 ms",
                        "ark resource set db --policy release=6s"));
    }

    @Test
    void aReleaseThatBeganBeforeTheLeaseWasOverHadMoreTime() {
        assertThat(Lateness.of(List.of(new Took("db", 1_500, 500)), -1_000)).isEmpty();
    }

    @Test
    void nobodyWaitsForTheProcessesOfANodeThatRunsNoResource() {
        var processes = new Took("", 700, 500);
        var steps = new Took("db", 700, 500);
        var untold = HeldResources.nothing();
        var standby = untold.with(new Order.Owns(false)).with(new Order.FenceMillis(500));

        assertThat(standby.awaited(List.of(processes, steps))).containsExactly(steps);
        assertThat(untold.awaited(List.of(processes))).containsExactly(processes);
        assertThat(standby.with(new Order.Owns(true)).awaited(List.of(processes)))
                .containsExactly(processes);
    }

    @Test
    void processesThatEndLateAreNoMatterOfOneResource() {
        assertThat(Lateness.of(List.of(new Took("", 700, 500)), 0))
                .singleElement()
                .satisfies(notice -> assertThat(notice.what())
                        .isEqualTo("the end of all processes took 700 ms, and 500 ms are allowed for it"))
                .satisfies(notice -> assertThat(notice.next()).endsWith("ark cluster set timing fence=2s"));
    }
}
