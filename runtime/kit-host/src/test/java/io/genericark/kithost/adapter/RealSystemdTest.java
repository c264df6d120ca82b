package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ComparedFiles;
import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitDescriptor;
import io.genericark.api.MovePreparation;
import io.genericark.api.Ownership;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.StandbyCheck;
import io.genericark.kithost.child.Children;
import io.genericark.process.ProcessMarker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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

    /** A timer that was last due on New Year's Day, and whose stamp on this machine is older. */
    private RecoveryKit yearlyTimerWithAnOldStamp() throws Exception {
        units.install("sleeper.timer", "[Timer]", "OnCalendar=yearly", "Persistent=true", "AccuracySec=1us");
        systemd.run(
                "mkdir -p /var/lib/systemd/timers; touch -d 2020-06-01 /var/lib/systemd/timers/stamp-sleeper.timer");
        return machine.kit("systemd:sleeper.timer");
    }

    private ContractContext timerFrom(String lastOwner, Ownership.Cause cause) throws Exception {
        Optional<Instant> lost = Optional.of(Instant.now()).filter(_ -> cause == Ownership.Cause.FAILOVER);
        return resource("sleeper.timer")
                .owned(new Ownership(Optional.of("node-a"), Optional.of(lastOwner), lost, cause));
    }

    private ContractContext switchedOver(RecoveryKit kit) throws Exception {
        ((MovePreparation) kit)
                .prepareMove(resource("sleeper.timer")
                        .moving(new MovePreparation.Move(MovePreparation.Side.TARGET, "node-b")));
        ContractContext resource = timerFrom("node-b", Ownership.Cause.SWITCHOVER);
        kit.restore(resource);
        return resource;
    }

    @Test
    void aTimerDoesNotRepeatTheRunOfItsLastOwner() throws Exception {
        ContractContext resource = switchedOver(yearlyTimerWithAnOldStamp());

        assertThat(units.property("LastTriggerUSec", "sleeper.timer")).isIn("", "n/a");
        assertThat(units.mainPid("sleeper")).isZero();
        assertThat(resource.warnings()).isEmpty();
    }

    @Test
    void aTimerThatStaysOnItsNodeMakesUpForAMissedRun() throws Exception {
        yearlyTimerWithAnOldStamp().restore(timerFrom("node-a", Ownership.Cause.RESTART));

        await().atMost(Duration.ofMinutes(1)).until(() -> units.mainPid("sleeper") != 0);
    }

    /** With the default accuracy, the last owner may have had up to a minute left to start that run. */
    @Test
    void aTimerNamesARunThatWasDueDuringAMove() throws Exception {
        String due = systemd.run("date -u -d '5 seconds ago' '+%F %T UTC'").strip();
        units.install("sleeper.timer", "[Timer]", "OnCalendar=2199-01-01", "OnCalendar=" + due);

        assertThat(switchedOver(machine.kit("systemd:sleeper.timer")).warnings())
                .singleElement()
                .asString()
                .contains("the run of sleeper.service that was due at " + due, "systemctl start sleeper.service");
    }

    @Test
    void theWarningOfAFailoverNamesTheLastRunAndOutlastsTheNextOne() throws Exception {
        RecoveryKit kit = yearlyTimerWithAnOldStamp();
        ContractContext resource = timerFrom("node-b", Ownership.Cause.FAILOVER);
        kit.restore(resource);
        String warning = resource.warnings().getFirst();
        assertThat(warning)
                .startsWith(
                        "node-b may have skipped or interrupted the last runs of sleeper.service that were due until "
                                + systemd.run("date +%Y").strip() + "-01-01 00:00:00 UTC");

        units.start("sleeper.service");

        assertThat(kit.quickCheck(resource)).isEqualTo(Health.healthy(warning));
    }

    @Test
    void aTimerNamesAllRunsThatWereDueDuringAMove() throws Exception {
        List<String> due = systemd.run("for ago in 9 5; do date -u -d \"$ago seconds ago\" '+%F %T UTC'; done")
                .lines()
                .toList();
        units.install(
                "sleeper.timer",
                "[Timer]",
                "AccuracySec=1h",
                "OnCalendar=" + due.getLast(),
                "OnCalendar=" + due.getFirst());

        assertThat(switchedOver(machine.kit("systemd:sleeper.timer")).warnings())
                .singleElement()
                .asString()
                .contains("that were due from " + due.getFirst() + " until " + due.getLast());
    }

    @Test
    void aTimerThatRestartsOnItsNodeNamesTheRunThatItHasMissed() throws Exception {
        String due = systemd.run("date -u -d '5 seconds ago' '+%F %T UTC'").strip();
        units.install("sleeper.timer", "[Timer]", "AccuracySec=1h", "OnCalendar=2199-01-01", "OnCalendar=" + due);

        assertThat(restarted(machine.kit("systemd:sleeper.timer")).warnings())
                .singleElement()
                .asString()
                .contains("the run of sleeper.service that was due at " + due);
    }

    @Test
    void aTimerThatReturnsToItsNodeWarnsOnlyIfItWasNotStoppedInGoodOrder() throws Exception {
        RecoveryKit kit = yearlyTimerWithAnOldStamp();
        ContractContext orderly = restarted(kit);
        assertThat(orderly.warnings()).isEmpty();
        units.start("sleeper.service");
        Machine.release(orderly.letGoSteps().getLast());
        kit.remove(orderly);

        ContractContext resource = timerFrom("node-a", Ownership.Cause.RESTART);
        kit.restore(resource);

        assertThat(resource.warnings())
                .singleElement()
                .asString()
                .startsWith("node-a may have skipped or interrupted the last runs of sleeper.service");
    }

    private ContractContext restarted(RecoveryKit kit) throws Exception {
        kit.restore(resource("sleeper.timer"));
        kit.remove(resource("sleeper.timer"));
        ContractContext resource = timerFrom("node-a", Ownership.Cause.RESTART);
        kit.restore(resource);
        return resource;
    }

    @Test
    void aFailedRunIsAWarningAlthoughTheNextOneBeganBeforeTheCheck() throws Exception {
        RecoveryKit kit = yearlyTimerWithAnOldStamp();
        ContractContext resource = resource("sleeper.timer");
        kit.restore(resource);
        units.start("sleeper.service");
        assertThat(kit.quickCheck(resource)).isEqualTo(Health.healthy());

        breakResource();
        units.start("sleeper.service");
        systemd.run("journalctl --sync");

        Health failed =
                Health.healthy("a run of sleeper.service has failed. Next, on node-a: journalctl -u sleeper.service");
        assertThat(kit.quickCheck(resource)).isEqualTo(failed);
        assertThat(kit.quickCheck(resource)).isEqualTo(failed);
    }

    @Test
    void aTimerThatCountsFromARunOnAnotherMachineSaysThatItIsNeverDue() throws Exception {
        units.install("never.service", "[Service]", "ExecStart=/bin/true");
        units.install("never.timer", "[Timer]", "OnUnitActiveSec=1h");
        RecoveryKit kit = machine.kit("systemd:never.timer");
        ContractContext resource = resource("never.timer");

        kit.restore(resource);

        assertThat(resource.warnings()).singleElement().asString().startsWith("never.timer will never start its job");
    }

    @Test
    void aTimerWithoutACalendarIsAWarning() throws Exception {
        units.install("sleeper.timer", "[Timer]", "OnBootSec=1000d");

        assertThat(((Preflight) machine.kit("systemd:sleeper.timer")).preflight(resource("sleeper.timer")))
                .anySatisfy(finding -> {
                    assertThat(finding.severity()).isEqualTo(Preflight.Severity.WARNING);
                    assertThat(finding.next()).contains("OnCalendar=");
                });
    }

    @Test
    void aTimersJobIsCompared() throws Exception {
        assertThat(((ComparedFiles) yearlyTimerWithAnOldStamp()).comparedFiles(resource("sleeper.timer")))
                .contains("/etc/systemd/system/sleeper.timer", "/etc/systemd/system/sleeper.service", "/bin/sleep");
    }

    @Test
    void aSocketEndsTheInstancesOfItsConnections() throws Exception {
        units.install("each@.service", "[Service]", "ExecStart=/bin/sleep 1000");
        units.install("each.socket", "[Socket]", "ListenStream=/run/each.socket", "Accept=yes");
        RecoveryKit kit = machine.kit("systemd:each.socket");
        String instances = "systemctl list-units --no-legend --state=running 'each@*'";
        kit.restore(resource("each.socket"));
        units.connect("each.socket");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !systemd.run(instances).isBlank());

        kit.remove(resource("each.socket"));

        assertThat(systemd.run(instances)).isBlank();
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
