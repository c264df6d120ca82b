package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitDescriptor;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.StandbyCheck;
import io.genericark.kithost.child.Children;
import io.genericark.process.ProcessMarker;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the tests of the systemd kit with systemd itself, and adds what the stand-in for it cannot do. */
@Tag("long")
class RealSystemdTest extends SystemdKitTest {

    private static SystemdMachine systemd;

    @SuppressWarnings("NullAway.Init") // set before each test
    private SystemdUnits units;

    @BeforeAll
    static void bootMachine() throws Exception {
        systemd = SystemdMachine.boot();
    }

    @AfterAll
    static void endMachine() throws Exception {
        if (systemd != null) {
            systemd.close();
        }
    }

    @Override
    Units unitsOf(Machine of) throws Exception {
        units = new SystemdUnits(systemd, of);
        return units;
    }

    @Test
    void aUnitOutlastsTheNodeAtAShutdownUnlessTheNodeRemovesIt() throws Exception {
        RecoveryKit kit = orderedKitDuringAShutdown(resource("sleeper"));

        kit.remove(resource("sleeper"));

        assertThat(units.mainPid("sleeper")).isZero();
        assertThat(units.property("ActiveState", "ark")).isEqualTo("deactivating");
        systemd.run("touch /run/handed-over");
    }

    @Test
    void theReleaseStepDoesNotWaitForTheNodeEither() throws Exception {
        ContractContext resource = resource("sleeper");
        var _ = orderedKitDuringAShutdown(resource);

        // the step runs inside the machine, which has its drop-ins at the usual place
        String step = ReleaseScript.resource("unit.sh");
        systemd.run("systemctl=systemctl unit=sleeper drop_ins=/run/systemd/system sh -c \"$1\"", step);

        assertThat(units.property("Job", "sleeper")).isEmpty();
        assertThat(units.property("ActiveState", "ark")).isEqualTo("deactivating");
        systemd.run("touch /run/handed-over");
    }

    /** Both units get a stop job in one transaction, and the node's stop takes until the test ends it. */
    private RecoveryKit orderedKitDuringAShutdown(ContractContext resource) throws Exception {
        systemd.run("rm -f /run/handed-over");
        units.install(
                "ark.service",
                "[Service]",
                "ExecStart=/bin/sleep 1000",
                "TimeoutStopSec=600",
                "ExecStop=/bin/sh -c \"until [ -e /run/handed-over ]; do sleep 0.1; done\"");
        units.install("down.target", "[Unit]", "Conflicts=ark.service sleeper.service");
        units.start("ark.service");
        RecoveryKit kit = SystemdKit.of(
                "sleeper",
                machine.settings(),
                new Children(
                        machine.directory().resolve("output"),
                        new ProcessMarker("ARK_RUN", machine.directory().toString())),
                new UnitHistory(),
                new UnitOrder(Optional.of(systemd.root().resolve("run/systemd/system"))),
                new DiskGuards(machine.directory(), machine.settings().state()));
        kit.restore(resource);

        systemd.run("systemctl start --no-block down.target");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> units.property("ActiveState", "ark").equals("deactivating"));
        assertThat(units.property("ActiveState", "sleeper")).isEqualTo("active");
        return kit;
    }

    /** systemd has given up; the administrator then fixes the cause. */
    @Test
    void aServiceThatReachedItsStartLimitNamesItAndStartsOnceItsCauseIsFixed() throws Exception {
        units.install(
                "shop.service",
                "[Unit]",
                "StartLimitIntervalSec=600",
                "StartLimitBurst=3",
                "[Service]",
                "ExecStartPre=/usr/bin/test -f /etc/shop.conf",
                "ExecStart=/bin/sleep 1000",
                "Restart=on-failure");
        RecoveryKit kit = machine.kit("systemd:shop");
        assertThatThrownBy(() -> kit.restore(resource("shop")))
                .hasMessageContainingAll("shop did not start", "result exit-code", "systemctl status shop");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> units.property("ActiveState", "shop").equals("failed"));
        assertThat(kit.quickCheck(resource("shop")))
                .isInstanceOfSatisfying(
                        Health.Failed.class,
                        failed -> assertThat(failed.reason())
                                .contains("systemd has given up: its start limit is 3 starts in 10min"));

        systemd.run("touch /etc/shop.conf");
        kit.restore(resource("shop"));

        assertThat(kit.quickCheck(resource("shop"))).isEqualTo(Health.healthy());
    }

    @Test
    void aServiceThatReportsWhenItIsReadyIsNotInServiceBefore() throws Exception {
        units.install(
                "ready.service",
                "[Service]",
                "Type=notify",
                "NotifyAccess=all",
                "ExecStart=/bin/sh -c \"sleep 1; touch /run/served; systemd-notify --ready; exec sleep 1000\"");
        units.install("silent.service", "[Service]", "Type=notify", "ExecStart=/bin/sleep 1000", "TimeoutStartSec=1");

        machine.kit("systemd:ready").restore(resource("ready"));
        assertThat(systemd.run("ls /run/served")).contains("served");

        assertThatThrownBy(() -> machine.kit("systemd:silent").restore(resource("silent")))
                .hasMessageContaining("it is failed (failed, result timeout)");
    }

    /** Each of its commands for stopping has the unit's timeout for itself, and then the processes have it. */
    @Test
    void aRemoveWaitsAsLongAsSystemdNeedsToStopTheUnit() throws Exception {
        units.install(
                "stubborn.service",
                "[Service]",
                "ExecStart=/bin/sh -c \"trap '' TERM; while :; do sleep 1; done\"",
                "ExecStop=/bin/sleep 1000",
                "TimeoutStopSec=1");

        KitDescriptor described =
                machine.adapters().describe("systemd:stubborn").descriptor();
        assertThat(described.timeouts().remove()).isEqualTo(Duration.ofSeconds(12));

        RecoveryKit kit = machine.kit("systemd:stubborn");
        kit.restore(resource("stubborn"));
        kit.remove(resource("stubborn").within(described.timeouts().remove()));
        assertThat(units.mainPid("stubborn")).isZero();
    }

    @Test
    void aTimerThatStartsTheUnitOnAStandbyIsNamed() throws Exception {
        units.install("sleeper.timer", "[Timer]", "OnActiveSec=1us", "AccuracySec=1us");
        units.start("sleeper.timer");
        await().atMost(Duration.ofMinutes(1)).until(() -> units.mainPid("sleeper") != 0);

        assertThat(((StandbyCheck) kit()).standbyCheck(resource()))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(Preflight.Severity.ERROR);
                    assertThat(finding.next())
                            .isEqualTo("systemctl disable --now sleeper.timer; systemctl stop sleeper.service");
                });
    }

    @Test
    void aServiceOfAnInitScriptIsFailedWhenItsProcessesHaveEnded() throws Exception {
        units.installInitScript(
                "batch",
                "#!/bin/sh",
                "### BEGIN INIT INFO",
                "# Provides: batch",
                "# Default-Start: 2 3 4 5",
                "# Default-Stop: 0 1 6",
                "### END INIT INFO",
                "case $1 in",
                "start) sleep 1000 & ;;",
                "stop) pkill -x sleep ;;",
                "esac");
        assertIsRecoveredAfterItsProcessesHaveEnded("batch");
    }
}
