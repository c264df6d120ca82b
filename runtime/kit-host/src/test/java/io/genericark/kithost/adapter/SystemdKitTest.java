package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.genericark.api.Ability;
import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.MovePreparation;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.RecoveryKitContract;
import io.genericark.api.StandbyCheck;
import io.genericark.kithost.calls.StateCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A unit as a kit, with a stand-in for systemd that runs real processes. {@link RealSystemdTest} repeats all of it with systemd. */
@Tag("ci")
class SystemdKitTest extends RecoveryKitContract {

    Machine machine;
    private Units units;

    @BeforeEach
    void installUnits(@TempDir Path directory) throws Exception {
        machine = new Machine(directory);
        units = unitsOf(machine);
        units.install("sleeper.service", "[Service]", "ExecStart=/bin/sleep 1000");
    }

    /** Who manages the units of this machine. */
    Units unitsOf(Machine of) throws Exception {
        return StandInUnits.of(of);
    }

    @AfterEach
    void endAllUnits() throws Exception {
        units.removeAll();
    }

    @Override
    protected RecoveryKit kit() throws Exception {
        return machine.kit("systemd:sleeper");
    }

    @Override
    protected ContractContext resource() throws Exception {
        return resource("sleeper");
    }

    ContractContext resource(String unit) throws Exception {
        return ContractContext.open(machine.kit("systemd:" + unit), "job", Map.of());
    }

    @Override
    protected void breakResource() throws Exception {
        units.kill("sleeper");
        await().atMost(Duration.ofMinutes(1)).until(() -> units.mainPid("sleeper") == 0);
    }

    @Test
    void aFailedUnitIsFailedWithItsResult() throws Exception {
        kit().restore(resource());
        breakResource();

        assertThat(kit().quickCheck(resource())).isEqualTo(Health.failed("sleeper is failed (failed, result signal)"));
    }

    @Test
    void aUnitThatIsMissingOrMaskedIsNotStartedAndSaysWhatToDo() throws Exception {
        units.mask("hidden.service");

        assertNotStarted("absent", "this machine has no such unit", "install it on node-a");
        assertNotStarted("hidden", "the unit is masked", "systemctl unmask hidden");
    }

    private void assertNotStarted(String unit, String... words) throws Exception {
        ContractContext resource = resource(unit);
        assertThatThrownBy(() -> machine.kit("systemd:" + unit).restore(resource))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.NOT_STARTED))
                .hasMessageContainingAll(words);
        assertThat(resource.letGoSteps()).isEmpty();
    }

    @Test
    void aUnitThatIsNotThereCanBeRemoved() throws Exception {
        machine.kit("systemd:absent").remove(resource("absent"));
    }

    @Test
    void aUnitThatCannotBeStartedHereIsKnownBeforeATakeover() throws Exception {
        units.mask("hidden.service");

        assertThat(preflight("sleeper").severity()).isEqualTo(Preflight.Severity.OK);
        assertThat(preflight("hidden"))
                .isEqualTo(new Preflight.Finding(
                        Preflight.Severity.ERROR,
                        "hidden cannot be started",
                        "the unit is masked",
                        "run `systemctl unmask hidden` on node-a"));
    }

    @Test
    void theUnitsAndTheUserThatAUnitNeedsAreKnownBeforeATakeover() throws Exception {
        units.mask("hidden.service");
        units.install(
                "needy.service",
                "[Unit]",
                "Requires=hidden.service",
                "[Service]",
                "User=absent",
                "Group=absent",
                "ExecStart=/bin/sleep 9");

        assertThat(((Preflight) machine.kit("systemd:needy")).preflight(resource("needy")))
                .filteredOn(found -> found.severity() == Preflight.Severity.ERROR)
                .extracting(Preflight.Finding::what)
                .containsExactly(
                        "needy.service needs hidden.service",
                        "needy.service runs as user absent",
                        "needy.service runs with the group absent");
    }

    private Preflight.Finding preflight(String unit) throws Exception {
        return ((Preflight) machine.kit("systemd:" + unit))
                .preflight(resource(unit))
                .getFirst();
    }

    @Test
    void aTemplateIsRefusedWithTheNameOfAnInstance() {
        assertThatThrownBy(() -> machine.kit("systemd:web@.service"))
                .hasMessageContainingAll("web@.service is a template", "such as systemd:web@main");
    }

    @Test
    void aUnitThatAlsoStartsAtBootIsInServiceWithAWarning() throws Exception {
        installSleeperForBoot();
        units.enable("sleeper.service");
        ContractContext resource = resource();

        kit().restore(resource);

        assertThat(resource.warnings())
                .singleElement()
                .satisfies(text -> assertThat(text)
                        .contains("systemd starts sleeper.service at boot", "systemctl disable sleeper.service"));
        assertThat(warning("sleeper")).contains("at boot");
        units.disable("sleeper.service");
        assertThat(warning("sleeper")).isEmpty();
    }

    private void installSleeperForBoot() throws Exception {
        units.install(
                "sleeper.service", "[Service]", "ExecStart=/bin/sleep 1000", "[Install]", "WantedBy=multi-user.target");
    }

    private void installSocket() throws Exception {
        units.install(
                "sleeper.socket",
                "[Socket]",
                "ListenStream=/run/sleeper.socket",
                "[Install]",
                "WantedBy=sockets.target");
    }

    @Test
    void aSocketThatWouldStartTheUnitAfterABootIsAWarning() throws Exception {
        installSocket();
        units.start("sleeper.socket");
        kit().restore(resource());
        assertThat(warning("sleeper")).as("it stops with the unit").isEmpty();

        units.enable("sleeper.socket");

        assertThat(warning("sleeper"))
                .contains("sleeper.socket starts sleeper.service on demand", "systemctl disable sleeper.socket");
    }

    @Test
    void aSocketOnAStandbyIsAWarningAndAUnitThatItHasStartedAnError() throws Exception {
        installSocket();
        units.start("sleeper.socket");
        StandbyCheck kit = (StandbyCheck) kit();
        assertThat(kit.standbyCheck(resource()))
                .containsExactly(new Preflight.Finding(
                        Preflight.Severity.WARNING,
                        "sleeper.socket starts sleeper.service on demand",
                        "",
                        "systemctl disable --now sleeper.socket"));

        units.start("sleeper.service");

        assertThat(kit.standbyCheck(resource())).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Preflight.Severity.ERROR);
            assertThat(finding.next())
                    .isEqualTo("systemctl disable --now sleeper.socket; systemctl stop sleeper.service");
        });
    }

    @Test
    void aUnitIsOutAlthoughAClientWaitsAtItsSocket() throws Exception {
        installSocket();
        units.start("sleeper.socket");
        ContractContext resource = resource();
        kit().restore(resource);
        units.connect("sleeper.socket");

        kit().remove(resource);
        assertThat(kit().quickCheck(resource)).isInstanceOf(Health.Failed.class);

        units.start("sleeper.socket");
        kit().restore(resource);
        Machine.release(resource.letGoSteps().getLast());
        assertThat(kit().quickCheck(resource)).isInstanceOf(Health.Failed.class);
    }

    /** A timer, a path or a socket that never starts {@code sleeper.service} during a test. */
    private RecoveryKit trigger(String type) throws Exception {
        switch (type) {
            case "timer" -> units.install("sleeper.timer", "[Timer]", "OnCalendar=2199-01-01");
            case "path" -> units.install("sleeper.path", "[Path]", "PathExists=/run/never");
            default -> installSocket();
        }
        return machine.kit("systemd:sleeper." + type);
    }

    @ParameterizedTest
    @ValueSource(strings = {"timer", "path", "socket"})
    void whatAUnitHasTriggeredEndsWithItAndWithItsReleaseStep(String type) throws Exception {
        RecoveryKit kit = trigger(type);
        ContractContext resource = resource("sleeper." + type);

        kit.restore(resource);
        units.start("sleeper.service");
        kit.remove(resource.within(Duration.ofSeconds(60)));
        assertThat(units.mainPid("sleeper")).isZero();

        kit.restore(resource);
        units.start("sleeper.service");
        Machine.release(resource.letGoSteps().getLast());
        assertThat(units.mainPid("sleeper")).isZero();
    }

    @Test
    void aRemoveLetsAJobFinishWhileItsTimeoutAllows() throws Exception {
        RecoveryKit kit = trigger("timer");
        units.install(
                "sleeper.service",
                "[Service]",
                "ExecStart=/bin/sh -c \"until [ -e %s ]; do sleep 0.1; done\""
                        .formatted(machine.directory().resolve("done")));
        ContractContext resource = resource("sleeper.timer").within(Duration.ofMinutes(10));
        kit.restore(resource);
        units.start("sleeper.service");

        FutureTask<Boolean> remove = new FutureTask<>(() -> {
            kit.remove(resource);
            return true;
        });
        Thread.ofPlatform().start(remove);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> String.join("\n", resource.logLines()).contains("waiting for the job sleeper.service"));
        assertThat(units.property("ActiveState", "sleeper.timer")).isEqualTo("inactive");
        assertThat(units.mainPid("sleeper")).isNotZero();
        units.create(machine.directory().resolve("done"));

        assertThat(remove.get()).isTrue();
        assertThat(resource.warnings()).isEmpty();
    }

    @Test
    void aMoveIsRefusedWhileTheJobRunsUnlessItMustNotWait() throws Exception {
        RecoveryKit kit = trigger("timer");
        MovePreparation preparation = (MovePreparation) kit;
        kit.restore(resource("sleeper.timer"));
        preparation.prepareMove(leaving());
        units.start("sleeper.service");

        assertThatThrownBy(() -> preparation.prepareMove(leaving().within(Duration.ofSeconds(8))))
                .hasMessageContainingAll("the job sleeper.service is still running", "ark resource stop job");
        preparation.prepareMove(leaving().forced());
        preparation.prepareMove(leaving().urgent());

        assertThat(kit.abilities()).contains(Ability.PREPARE_MOVE);
        assertThat(units.mainPid("sleeper")).isNotZero();
    }

    private ContractContext leaving() throws Exception {
        return resource("sleeper.timer").moving(new MovePreparation.Move(MovePreparation.Side.OWNER, "node-b"));
    }

    @Test
    void aJobThatIsMissingIsKnownBeforeATakeover() throws Exception {
        RecoveryKit kit = trigger("timer");
        units.uninstall("sleeper.service");

        assertThat(preflight("sleeper.timer").severity()).isEqualTo(Preflight.Severity.ERROR);
        assertThat(preflight("sleeper.timer").what()).isEqualTo("sleeper.service cannot be started");
        assertThatThrownBy(() -> kit.restore(resource("sleeper.timer"))).hasMessageContaining("no such unit");
    }

    @Test
    void aJobThatRunsOnAStandbyIsAnError() throws Exception {
        StandbyCheck kit = (StandbyCheck) trigger("timer");
        units.start("sleeper.service");

        assertThat(kit.standbyCheck(resource("sleeper.timer")))
                .extracting(Preflight.Finding::severity, Preflight.Finding::next)
                .containsExactly(tuple(Preflight.Severity.ERROR, "systemctl stop sleeper.service"));
    }

    @Test
    void aFailedJobIsAWarningOfItsTimer() throws Exception {
        trigger("timer").restore(resource("sleeper.timer"));
        units.start("sleeper.service");
        assertThat(warning("sleeper.timer")).isEmpty();

        breakResource();

        assertThat(warning("sleeper.timer")).startsWith("a run of sleeper.service has failed");
    }

    @Test
    void aRemoveWarnsOfTheJobThatItInterrupts() throws Exception {
        RecoveryKit kit = trigger("timer");
        kit.restore(resource("sleeper.timer"));
        units.start("sleeper.service");
        ContractContext resource = resource("sleeper.timer").within(Duration.ofSeconds(60));

        kit.remove(resource);

        assertThat(resource.warnings())
                .singleElement()
                .asString()
                .startsWith("the job sleeper.service was stopped before it had finished");
    }

    @Test
    void aRemoveWarnsOfAFailedRunThatNoCheckHasSeen() throws Exception {
        RecoveryKit kit = trigger("timer");
        kit.restore(resource("sleeper.timer"));
        units.start("sleeper.service");
        breakResource();
        ContractContext resource = resource("sleeper.timer");

        kit.remove(resource);

        assertThat(resource.warnings()).singleElement().asString().startsWith("a run of sleeper.service has failed");
    }

    @Test
    void aStandbyHasAUnitNeitherRunningNorEnabled() throws Exception {
        StandbyCheck kit = (StandbyCheck) kit();
        assertThat(kit.standbyCheck(resource())).isEmpty();

        units.start("sleeper.service");
        assertThat(kit.standbyCheck(resource())).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Preflight.Severity.ERROR);
            assertThat(finding.what()).startsWith("sleeper.service is active (running, pid ");
            assertThat(finding.next()).isEqualTo("systemctl stop sleeper.service");
        });

        kit().remove(resource());
        installSleeperForBoot();
        units.enable("sleeper.service");
        assertThat(kit.standbyCheck(resource()))
                .containsExactly(new Preflight.Finding(
                        Preflight.Severity.WARNING,
                        "systemd starts sleeper.service at boot",
                        "",
                        "systemctl disable sleeper.service"));
    }

    /** What Debian's package makes: a wrapper that is enabled, and an instance that a generator lets it start. */
    private void installPostgresql(String program) throws Exception {
        units.install(
                "postgresql.service",
                "[Unit]",
                "Wants=postgresql@15-main.service",
                "[Service]",
                "Type=oneshot",
                "ExecStart=/bin/true",
                "RemainAfterExit=yes",
                "[Install]",
                "WantedBy=multi-user.target");
        units.install(
                "postgresql@15-main.service",
                "[Unit]",
                "PartOf=postgresql.service",
                "[Service]",
                "ExecStart=" + program);
        units.enable("postgresql.service");
    }

    @Test
    void aUnitThatAGeneratorStartsIsInServiceWithTheRemedyOfThatGenerator() throws Exception {
        installPostgresql("/bin/sleep 1000");
        machine.kit("systemd:postgresql@15-main").restore(resource("postgresql@15-main"));
        units.mountDataAtBoot();
        machine.kit("systemd:srv-data.mount").restore(resource("srv-data.mount"));

        assertThat(warning("postgresql@15-main"))
                .contains("at boot through postgresql.service", "/etc/postgresql/15/main/start.conf");
        assertThat(warning("srv-data.mount")).contains("add noauto to its line in /etc/fstab");
    }

    @Test
    void aWrapperNamesWhatToProtectInstead() throws Exception {
        installPostgresql("/bin/sleep 1000");
        ContractContext resource = resource("postgresql");

        machine.kit("systemd:postgresql").restore(resource);

        assertThat(resource.warnings().getFirst())
                .contains("postgresql.service runs no process itself", "protect postgresql@15-main.service instead");
    }

    @Test
    void aWrapperIsOutWhenItsPartsHaveEnded() throws Exception {
        installPostgresql("/bin/sh -c \"trap 'sleep 1; exit 0' TERM; while :; do sleep 0.1; done\"");
        RecoveryKit kit = machine.kit("systemd:postgresql");
        ContractContext resource = resource("postgresql");

        kit.restore(resource);
        long database = units.mainPid("postgresql@15-main");
        kit.remove(resource);
        assertThat(units.isAlive(database)).isFalse();

        kit.restore(resource);
        database = units.mainPid("postgresql@15-main");
        Machine.release(resource.letGoSteps().getLast());
        assertThat(units.isAlive(database)).isFalse();
    }

    @Test
    void theReleaseOfAUnitThatWasUninstalledIsDone() throws Exception {
        ContractContext resource = resource();
        kit().restore(resource);
        kit().remove(resource);
        units.uninstall("sleeper.service");

        Machine.release(resource.letGoSteps().getFirst());
    }

    /** What a check says besides that the unit is in service; empty when nothing. */
    String warning(String unit) throws Exception {
        Health seen = machine.kit("systemd:" + unit).quickCheck(resource(unit));
        assertThat(seen).isInstanceOf(Health.Healthy.class);
        return seen instanceof Health.Healthy(var warning) ? warning.orElse("") : "";
    }

    @Test
    void aUnitThatEndsByItselfIsInServiceOnlyIfItRemains() throws Exception {
        units.install("once.service", "[Service]", "Type=oneshot", "ExecStart=/bin/true");
        units.install("stays.service", "[Service]", "Type=oneshot", "ExecStart=/bin/true", "RemainAfterExit=yes");
        units.install("fails.service", "[Service]", "Type=oneshot", "ExecStart=/bin/false");

        assertThatThrownBy(() -> machine.kit("systemd:once").restore(resource("once")))
                .hasMessageContaining("RemainAfterExit=yes");
        assertThatThrownBy(() -> machine.kit("systemd:fails").restore(resource("fails")))
                .hasMessageContaining("it is failed (failed, result exit-code)");
        machine.kit("systemd:stays").restore(resource("stays"));
        assertThat(machine.kit("systemd:stays").quickCheck(resource("stays"))).isEqualTo(Health.healthy());
        machine.kit("systemd:stays").remove(resource("stays"));
        assertThat(machine.kit("systemd:stays").quickCheck(resource("stays"))).isInstanceOf(Health.Failed.class);
    }

    @Test
    void aUnitWhoseConditionIsNotMetIsNotInService() throws Exception {
        Path needed = machine.directory().resolve("app.conf");
        units.install(
                "app.service", "[Unit]", "ConditionPathExists=" + needed, "[Service]", "ExecStart=/bin/sleep 1000");

        assertThatThrownBy(() -> machine.kit("systemd:app").restore(resource("app")))
                .hasMessageContaining("see `systemctl status app`: a condition in the unit file may not be met");

        units.create(needed);
        machine.kit("systemd:app").restore(resource("app"));
    }

    @Test
    void aUnitWithoutAMainProcessIsFailedWhenItsProcessesHaveEnded() throws Exception {
        units.install(
                "legacy.service",
                "[Service]",
                "Type=forking",
                "ExecStart=/bin/sh -c \"sleep 1000 &\"",
                "GuessMainPID=no",
                "RemainAfterExit=yes");
        assertIsRecoveredAfterItsProcessesHaveEnded("legacy");
    }

    void assertIsRecoveredAfterItsProcessesHaveEnded(String unit) throws Exception {
        RecoveryKit kit = machine.kit("systemd:" + unit);
        kit.restore(resource(unit));
        assertThat(kit.quickCheck(resource(unit))).isEqualTo(Health.healthy());
        units.kill(unit);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> units.property("SubState", unit).equals("exited"));

        for (int checks = 0; checks < 2; checks++) {
            assertThat(kit.quickCheck(resource(unit)))
                    .isEqualTo(Health.failed(unit + " is active (exited): its processes have ended"));
        }
        kit.recover(resource(unit));

        assertThat(units.property("SubState", unit)).isEqualTo("running");
        assertThat(kit.quickCheck(resource(unit))).isEqualTo(Health.healthy());
    }

    @Test
    void aUnitOnItsWayIsUnknown() throws Exception {
        units.install("slow.service", "[Service]", "Type=oneshot", "ExecStart=/bin/sleep 1000", "RemainAfterExit=yes");
        RecoveryKit kit = machine.kit("systemd:slow");
        assertThatThrownBy(() -> kit.restore(resource("slow").within(Duration.ofSeconds(2))))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.INDETERMINATE));

        assertThat(kit.quickCheck(resource("slow")))
                .isInstanceOfSatisfying(
                        Health.Unknown.class,
                        unknown -> assertThat(unknown.reason()).startsWith("slow is activating (start"));
        kit.remove(resource("slow"));
    }

    @Test
    void aUnitThatFailedTooOftenStartsAsSoonAsItsCauseIsFixed() throws Exception {
        Path cause = machine.directory().resolve("shop.conf");
        units.install(
                "shop.service",
                "[Unit]",
                "StartLimitBurst=2",
                "StartLimitIntervalSec=600",
                "[Service]",
                "Type=oneshot",
                "ExecStart=/usr/bin/test -f " + cause,
                "RemainAfterExit=yes");
        RecoveryKit kit = machine.kit("systemd:shop");
        for (int tries = 0; tries < 3; tries++) {
            assertThatThrownBy(() -> kit.restore(resource("shop"))).hasMessageContaining("result exit-code");
        }
        units.create(cause);

        kit.restore(resource("shop"));

        assertThat(kit.quickCheck(resource("shop"))).isEqualTo(Health.healthy());
        kit.remove(resource("shop"));
    }

    @Test
    void aUnitThatSystemdHasGivenUpNamesItsStartLimit() throws Exception {
        units.install(
                "broken.service",
                "[Unit]",
                "StartLimitBurst=2",
                "[Service]",
                "Type=oneshot",
                "ExecStart=/bin/false",
                "Restart=on-failure");
        RecoveryKit kit = machine.kit("systemd:broken");
        assertThatThrownBy(() -> kit.restore(resource("broken"))).hasMessageContaining("broken did not start");

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(kit.quickCheck(resource("broken")))
                        .isInstanceOfSatisfying(
                                Health.Failed.class,
                                failed -> assertThat(failed.reason())
                                        .contains("its start limit is 2 starts in 10s (StartLimitBurst")));
    }

    /** Kills the unit's process and waits until systemd has started another. */
    private long crash(String unit) throws Exception {
        long before = units.mainPid(unit);
        units.kill(unit);
        await().atMost(Duration.ofMinutes(1)).until(() -> !List.of(0L, before).contains(units.mainPid(unit)));
        return units.mainPid(unit);
    }

    @Test
    void aCrashIsAFailureAlthoughSystemdHasRestartedTheUnit() throws Exception {
        units.install(
                "shaky.service",
                "[Unit]",
                "StartLimitIntervalSec=0",
                "[Service]",
                "ExecStart=/bin/sleep 1000",
                "Restart=always");
        RecoveryKit kit = machine.kit("systemd:shaky");
        kit.restore(resource("shaky"));
        assertThat(kit.quickCheck(resource("shaky"))).isEqualTo(Health.healthy());

        long restarted = crash("shaky");
        assertThat(kit.quickCheck(resource("shaky")))
                .isInstanceOfSatisfying(
                        Health.Failed.class,
                        failed -> assertThat(failed.reason()).contains("it exited unexpectedly"));
        kit.recover(resource("shaky"));
        assertThat(units.mainPid("shaky")).as("no second interruption").isEqualTo(restarted);
        assertThat(kit.quickCheck(resource("shaky"))).isEqualTo(Health.healthy());

        crash("shaky");
        assertThat(kit.quickCheck(resource("shaky"))).isInstanceOf(Health.Failed.class);
        assertThat(kit.quickCheck(resource("shaky"))).as("once for each crash").isEqualTo(Health.healthy());
    }

    @Test
    void anEarlierRestartBySystemdIsNoRepairOfAHang() throws Exception {
        units.install("shaky.service", "[Service]", "ExecStart=/bin/sleep 1000", "Restart=always");
        RecoveryKit kit = machine.kit("systemd:shaky");
        kit.restore(resource("shaky"));
        long restarted = crash("shaky");
        assertThat(kit.quickCheck(resource("shaky"))).isInstanceOf(Health.Failed.class);
        assertThat(kit.quickCheck(resource("shaky"))).isEqualTo(Health.healthy());

        kit.recover(resource("shaky"));

        assertThat(units.mainPid("shaky")).isPositive().isNotEqualTo(restarted);
    }

    @Test
    void onlyAServiceWithProcessesAndWithoutAWatchdogMissesHangs() throws Exception {
        units.install("watched.service", "[Service]", "ExecStart=/bin/sleep 1000", "WatchdogSec=1000");
        units.install("once.service", "[Service]", "Type=oneshot", "RemainAfterExit=yes", "ExecStart=/bin/true");

        for (String unit : List.of("sleeper", "watched", "once")) {
            RecoveryKit kit = machine.kit("systemd:" + unit);
            kit.restore(resource(unit));

            assertThat(((StateCheck) kit).missesHangs()).as(unit).isEqualTo(unit.equals("sleeper"));
        }
    }

    @Test
    void aUnitThatWaitsForItsRestartIsFailedAndRecoveredAtOnce() throws Exception {
        units.install("shaky.service", "[Service]", "ExecStart=/bin/sleep 1000", "Restart=always", "RestartSec=1000");
        RecoveryKit kit = machine.kit("systemd:shaky");
        kit.restore(resource("shaky"));
        units.kill("shaky");
        await().atMost(Duration.ofMinutes(1)).until(() -> units.mainPid("shaky") == 0);

        assertThat(kit.quickCheck(resource("shaky")))
                .isInstanceOfSatisfying(
                        Health.Failed.class,
                        failed -> assertThat(failed.reason()).startsWith("shaky is activating (auto-restart, result"));
        kit.recover(resource("shaky"));

        assertThat(kit.quickCheck(resource("shaky"))).isEqualTo(Health.healthy());
    }

    @Test
    void theUnitsOwnTimeoutsAreThoseOfTheKit() throws Exception {
        units.install(
                "db.service",
                "[Service]",
                "ExecStart=/bin/sleep 1000",
                "TimeoutStartSec=infinity",
                "TimeoutStopSec=3600");

        KitDescriptor usual = machine.adapters().describe("systemd:sleeper").descriptor();
        KitDescriptor slow = machine.adapters().describe("systemd:db").descriptor();

        assertThat(usual.timeouts().restore()).isEqualTo(Duration.ofSeconds(100));
        assertThat(usual.summary()).isEqualTo("the systemd unit sleeper");
        assertThat(slow.timeouts().restore()).isEqualTo(Duration.ofSeconds(3610));
        assertThat(slow.timeouts().remove()).isEqualTo(Duration.ofSeconds(3610));
        assertThat(slow.summary()).contains("no time limit for its start (TimeoutStartSec), so restore gets 1 h");
    }

    @Test
    void theReleaseStepEndsAUnitThatRestartsItselfAndIgnoresSigterm() throws Exception {
        units.install(
                "stubborn.service",
                "[Service]",
                "ExecStart=/bin/sh -c \"trap '' TERM; while :; do sleep 1; done\"",
                "Restart=always",
                "TimeoutStopSec=60");
        ContractContext resource = resource("stubborn");
        machine.kit("systemd:stubborn").restore(resource);
        long pid = units.mainPid("stubborn");

        Machine.release(resource.letGoSteps().getFirst());

        assertThat(units.isAlive(pid)).isFalse();
        assertThat(machine.kit("systemd:stubborn").quickCheck(resource)).isInstanceOf(Health.Failed.class);
    }

    @Test
    void withoutSystemdNothingIsStartedAndItIsSaidWhy() throws Exception {
        ContractContext resource = resource();
        RecoveryKit kit = kit();
        Files.move(machine.directory().resolve("systemctl"), machine.directory().resolve("elsewhere"));
        try {
            assertThatThrownBy(() -> kit.restore(resource))
                    .isInstanceOfSatisfying(
                            KitException.class,
                            e -> assertThat(e.kind())
                                    .as("without systemd nothing is left to remove")
                                    .isEqualTo(
                                            Files.exists(Systemctl.BOOTED)
                                                    ? KitException.Kind.DENIED
                                                    : KitException.Kind.NOT_STARTED))
                    .hasMessageContaining("systemd does not answer");
            assertThat(machine.adapters().families()).isEmpty();
        } finally {
            Files.move(
                    machine.directory().resolve("elsewhere"),
                    machine.directory().resolve("systemctl"));
        }
    }
}
