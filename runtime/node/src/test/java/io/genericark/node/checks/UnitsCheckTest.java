package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.state.ClusterState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsCheckTest {
    /** A cluster whose resource {@code web} has the kit {@code systemd:web}. */
    private final ClusterState state =
            new CheckedCluster(0, Duration.ZERO, List.of(CheckedCluster.A, CheckedCluster.B)).state();

    private String result(List<String> units, UnitsCheck.Systemd systemd) throws InterruptedException {
        try {
            var verdict = new UnitsCheck(units, systemd, CheckedCluster.B, () -> state).run();
            return (verdict.state().name().toLowerCase(Locale.ROOT) + " " + verdict.reason()).strip();
        } catch (NoVerdictException e) {
            return "unknown " + e.getMessage() + ". Next: " + e.next();
        }
    }

    private static UnitsCheck.Systemd systemd(String machine, String... units) {
        return words -> words.contains("--property=SystemState") ? machine + "\n" : String.join("\n", units);
    }

    private static String shown(String names, String load, String active, String sub, String job) {
        return "Names=%s\nLoadState=%s\nActiveState=%s\nSubState=%s\nJob=%s\n".formatted(names, load, active, sub, job);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            running  | loaded    | active       | running      | '' | healthy
            running  | loaded    | reloading    | reload       | 7  | healthy
            running  | not-found | active       | running      | '' | healthy
            degraded | loaded    | failed       | failed       | '' | sick the unit log.service is in the state failed/failed
            running  | loaded    | inactive     | dead         | '' | sick the unit log.service is in the state inactive/dead
            running  | masked    | inactive     | dead         | '' | sick the unit log.service
            running  | loaded    | activating   | auto-restart | '' | sick the unit log.service
            starting | loaded    | failed       | failed       | '' | sick the unit log.service
            running  | loaded    | activating   | start        | 7  | unknown the unit log.service is in the state activating/start. Next: systemctl status log.service
            running  | loaded    | deactivating | stop-sigterm | '' | unknown the unit log.service
            running  | loaded    | inactive     | dead         | 7  | unknown the unit log.service
            starting | loaded    | inactive     | dead         | '' | unknown this machine is booting
            stopping | loaded    | failed       | failed       | '' | unknown this machine is shutting down
            starting | not-found | inactive     | dead         | '' | unknown this machine has no unit log.service. Next: install it, or correct
            """)
    void eachStateHasItsVerdict(String machine, String load, String active, String sub, String job, String expected)
            throws InterruptedException {
        assertThat(result(List.of("log.service"), systemd(machine, shown("log.service", load, active, sub, job))))
                .startsWith(expected);
    }

    @Test
    void aMisspelledUnitHidesNoFailedOne() throws InterruptedException {
        var systemd = systemd(
                "degraded",
                shown("lgo.service", "not-found", "inactive", "dead", ""),
                shown("time.service", "loaded", "failed", "failed", ""));

        assertThat(result(List.of("lgo.service", "time.service"), systemd)).startsWith("sick the unit time.service");
    }

    @Test
    void theUnitOfAResourceMakesNoStandbySickUnderAnyOfItsNames() throws InterruptedException {
        var systemd = systemd("running", shown("httpd.service web.service", "loaded", "inactive", "dead", ""));

        assertThat(result(List.of("httpd.service"), systemd))
                .startsWith("unknown the resource web runs the unit httpd.service on one node only. Next: remove it");
    }

    @Test
    void withoutSystemdThereIsNoVerdict() throws InterruptedException {
        var units = List.of("log.service");

        assertThat(result(units, _ -> {
                    throw new IOException("System has not been booted with systemd");
                }))
                .startsWith("unknown systemctl cannot show the units: System has not been booted")
                .contains("remove ark.health.units");
        assertThat(result(units, _ -> "")).startsWith("unknown systemctl cannot show the units");
    }
}
