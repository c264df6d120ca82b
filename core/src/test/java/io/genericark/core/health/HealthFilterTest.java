package io.genericark.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Tag;
import io.genericark.core.state.HealthVerdict;
import io.genericark.core.state.HealthVerdict.Grade;
import io.genericark.core.state.NodeHealth;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HealthFilterTest {
    private static final long SECOND = 1_000_000_000;
    private static final HealthVerdict FULL = HealthVerdict.sick("disk", "full");

    private final HealthFilter filter = new HealthFilter(300 * SECOND, Safeguard.ALL);
    private NodeHealth committed = NodeHealth.NONE;
    private long now;

    /** Each second the check finds this, and what the filter reports is committed. */
    private Grade after(int seconds, @Nullable HealthVerdict result) {
        for (var i = 0; i < seconds; i++) {
            if (result == null) {
                filter.foundNothing("disk");
            } else {
                filter.found("disk", result);
            }
            tick();
        }
        return committed.grade();
    }

    private void tick() {
        now += SECOND;
        filter.change(committed, now).ifPresent(next -> committed = committed.reported(next, committed.version() + 1));
    }

    @Test
    void aNodeIsSickAfterTwoResultsAndHealthyAfterTheHoldTime() {
        assertThat(after(1, FULL)).isEqualTo(Grade.HEALTHY);
        assertThat(after(1, FULL)).isEqualTo(Grade.SICK);
        assertThat(after(55, HealthVerdict.HEALTHY)).isEqualTo(Grade.SICK);
        assertThat(after(300, HealthVerdict.HEALTHY)).isEqualTo(Grade.RECOVERING);
        assertThat(after(10, HealthVerdict.HEALTHY)).isEqualTo(Grade.HEALTHY);
    }

    @Test
    void aCheckThatFlapsForADayIsReportedAFewTimes() {
        for (var i = 0; i < 24 * 6; i++) {
            after(10, FULL);
            after(590, HealthVerdict.HEALTHY);
        }
        assertThat(committed.version()).isLessThan(15);
        assertThat(committed.grade()).isEqualTo(Grade.SICK);
    }

    @Test
    void aSicknessThatAnotherNodeSharesEndsSoonAndIsNoRelapse() {
        for (var i = 0; i < 10; i++) {
            after(5, FULL);
            filter.sickElsewhere(Set.of("disk"));
            after(5, FULL);
            filter.sickElsewhere(Set.of());
            assertThat(after(65, HealthVerdict.HEALTHY)).isEqualTo(Grade.HEALTHY);
        }
        filter.sickElsewhere(Set.of("another check"));
        after(5, FULL);
        assertThat(after(355, HealthVerdict.HEALTHY)).isEqualTo(Grade.RECOVERING);
        assertThat(after(10, HealthVerdict.HEALTHY)).isEqualTo(Grade.HEALTHY);
    }

    @Test
    void aSicknessThatHasMovedAServiceIsTheNodesOwn() {
        filter.sickElsewhere(Set.of("disk"));
        for (var seconds : new int[] {360, 720}) {
            after(5, FULL);
            committed = committed.withTried(new Tag("web"), new TreeMap<>(Map.of(new NodeId("b"), 1L)));
            assertThat(after(seconds - 5, HealthVerdict.HEALTHY)).isEqualTo(Grade.RECOVERING);
            assertThat(after(10, HealthVerdict.HEALTHY)).isEqualTo(Grade.HEALTHY);
        }
    }

    @Test
    void otherWordsForTheSameSicknessAreNotReported() {
        after(2, FULL);
        after(1_000, HealthVerdict.sick("disk", "even fuller"));
        assertThat(committed.verdict()).isEqualTo(FULL);
    }

    @Test
    void aSilentCheckNeitherDrivesServicesAwayNorBringsThemBack() {
        assertThat(after(1_000, null)).isEqualTo(Grade.HEALTHY);
        after(2, FULL);
        assertThat(after(10_000, null)).isEqualTo(Grade.RECOVERING);
    }

    @Test
    void theVerdictOfARemovedCheckEnds() {
        committed = committed.reported(FULL, 7);
        filter.checks(Set.of("another one, which is silent"));
        for (var i = 0; i < 400; i++) {
            tick();
        }
        assertThat(committed.grade()).isEqualTo(Grade.HEALTHY);
    }

    @Test
    void anAnnouncementFollowsItsEvent() {
        assertThat(after(2, new HealthVerdict(Grade.ANNOUNCED, "disk", "swap", 1)))
                .isEqualTo(Grade.ANNOUNCED);
        after(70, new HealthVerdict(Grade.ANNOUNCED, "disk", "swap", 2));
        assertThat(committed.verdict().leaveMillis()).isEqualTo(2);
        assertThat(after(70, HealthVerdict.HEALTHY)).isEqualTo(Grade.HEALTHY);
    }
}
