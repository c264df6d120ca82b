package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the output of {@code systemctl show} means. */
class UnitStateTest {

    @Test
    void aUnitThatReloadsItsConfigurationRuns() {
        UnitState reloading = UnitState.read("Id=web.service\nActiveState=reloading\nSubState=reload\n");

        assertThat(reloading.isActive()).isTrue();
        assertThat(reloading.isChanging()).isFalse();
    }

    /** Service states of systemd 252 and of 254. */
    @ParameterizedTest
    @CsvSource({
        "activating, auto-restart, true",
        "activating, auto-restart-queued, true",
        "activating, start-pre, false",
        "active, running, false"
    })
    void aServiceThatSystemdIsAboutToStartAgainHasEndedByItself(String active, String sub, boolean restarting) {
        UnitState state = UnitState.read("ActiveState=" + active + "\nSubState=" + sub + "\nNRestarts=3\n");

        assertThat(state.isRestarting()).isEqualTo(restarting);
        assertThat(state.restarts().count()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"1min 30s, PT1M30S", "1.500s, PT1.5S", "2h 5ms, PT2H0.005S", "infinity, ", "2month, "})
    void aTimeoutIsReadAsSystemdWritesIt(String text, Duration limit) {
        assertThat(UnitTimeouts.read("TimeoutStartUSec=" + text).start()).isEqualTo(Optional.ofNullable(limit));
        assertThat(UnitTimeouts.read("TimeoutUSec=" + text).stop()).isEqualTo(Optional.ofNullable(limit));
    }

    @Test
    void eachCommandForStoppingHasTheTimeoutForItself() {
        String shown = """
                TimeoutStartUSec=30s
                TimeoutStopUSec=5s
                ExecStop={ path=/bin/a ; argv[]=/bin/a ; ignore_errors=no }
                ExecStop={ path=/bin/b ; argv[]=/bin/b ; ignore_errors=no }
                """;

        assertThat(UnitTimeouts.read(shown).stop()).contains(Duration.ofSeconds(15));
        assertThat(UnitTimeouts.read(shown).start()).contains(Duration.ofSeconds(30));
    }
}
