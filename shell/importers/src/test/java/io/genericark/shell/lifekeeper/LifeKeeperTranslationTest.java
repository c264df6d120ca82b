package io.genericark.shell.lifekeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LifeKeeperTranslationTest {
    private static final String DISPLAY = """
            Resource Hierarchy Information

            Resource hierarchies for machine "db1":

            ROOT of RESOURCE HIERARCHY
            batch: id=nightly jobs app=gen type=app state=ISP
                 initialize=(AUTORES_ISP) automatic restore to IN-SERVICE by LifeKeeper
                 info=port=8080 it's on
                 reason=restore action has succeeded
                 depends on resources: ip-10.0.0.7,/data
                 Local priority = 1
                 SHARED equivalency with "batch" on "db2", priority = 10
                 FAILOVER ALLOWED

            ip-10.0.0.7: id=IP-10.0.0.7 app=comm type=ip state=ISP
                 info=db1 eth0 10.0.0.7 fffffc00
                 these resources are dependent: batch
                 Local priority = 1
                 SHARED equivalency with "ip-10.0.0.7" on "db2", priority = 10

            /data: id=/data app=gen type=filesys state=ISP
                 depends on resources: disk7
                 Local priority = 1
                 SHARED equivalency with "/data" on "db2", priority = 10

            ROOT of RESOURCE HIERARCHY
            spare: id=IP-10.0.0.8 app=comm type=ip state=OSU
                 info=db1 eth0 10.0.0.8 fffffc00
                 Local priority = 10
                 SHARED equivalency with "spare" on "db2", priority = 1
                 FAILOVER INHIBITED

            Communication Status Information
            The following LifeKeeper machines are known:
                 machine=db2 state=ALIVE
            """;

    @Test
    void addressesScriptsPrioritiesAndDependenciesBecomeCommands() throws UnreadableConfigurationException {
        assertThat(String.join("\n", LifeKeeperTranslation.of(DISPLAY).commands()))
                .isEqualTo("""
                resource create batch --kit batch \\
                  --extend db1:1,db2:10 \\
                  --id 'nightly jobs' \\
                  --param $'info=port=8080 it\\'s on' \\
                  --policy check-after-remove=off \\
                  --policy check-interval=120s \\
                  --policy check-timeout=22s \\
                  --policy unanswered=0 \\
                  --policy restore-timeout=1h \\
                  --policy remove-timeout=1h \\
                  --policy recover-timeout=1h
                resource create ip-10.0.0.7 --kit ip-address \\
                  --extend db1:1,db2:10 \\
                  --param ip=10.0.0.7/22 \\
                  --param db1/interface=eth0
                resource create spare --kit ip-address \\
                  --extend db2:1,db1:10 \\
                  --param ip=10.0.0.8/22 \\
                  --param db1/interface=eth0
                resource depend batch ip-10.0.0.7""");
    }

    @Test
    void everythingElseIsNamedWithItsLineAndWhatToType() throws UnreadableConfigurationException {
        assertThat(LifeKeeperTranslation.of(DISPLAY).remarks())
                .extracting(remark -> remark.line() + ": " + remark.text())
                .containsExactly(
                        "6: Copy the scripts of batch to scripts/batch/ as restore, remove, quickCheck and recover:"
                                + " docs/kits/adapters.md",
                        "6: Measure restore and remove of batch, and lower their timeouts: docs/guides/migrate.md#times",
                        "21: /data cannot be a tag here, and is named data",
                        "21: Add the device and the mount options of data, as findmnt /data shows them:"
                                + " docs/guides/filesystem.md",
                        "21: Add disk7, which data needs and the file does not list",
                        "27: spare is OSU on this machine, and stays out of service. If it runs on another one, import"
                                + " the display of that machine",
                        "31: FAILOVER INHIBITED",
                        "35: Check the flags and the shutdown strategy of db1, db2, which the file does not have:"
                                + " docs/guides/migrate.md#flags");
    }

    @Test
    void anApplicationIsNotStartedWithoutItsFileSystem() throws UnreadableConfigurationException {
        var translation = LifeKeeperTranslation.of(DISPLAY);

        assertThat(translation.incomplete()).containsExactly("""
                        resource create data --kit filesystem \\
                          --extend db1:1,db2:10 \\
                          --param directory=/data \\
                          --param device=...""", "resource depend batch data");
        assertThat(translation.held())
                .containsExactly(new Translation.Held(
                        List.of("batch"), List.of(3, 4), List.of("resource start batch --no-wait")));
    }

    @Test
    void aCompleteHierarchyIsStarted() throws UnreadableConfigurationException {
        assertThat(LifeKeeperTranslation.of(DISPLAY.replace(",/data", "")).commands())
                .endsWith("resource depend batch ip-10.0.0.7", "resource start batch --no-wait");
    }

    @Test
    void rootsThatShareAResourceKeepTheirTagsAndACommentNamesTheirService() throws UnreadableConfigurationException {
        var translation = LifeKeeperTranslation.of("""
                Resource hierarchies for machine "db1":
                web: id=web app=gen type=app state=ISP
                     depends on resources: db
                     Local priority = 1
                billing: id=billing app=gen type=app state=ISP
                     depends on resources: db
                     Local priority = 1
                db: id=db app=gen type=app state=ISP
                     Local priority = 1
                """);

        assertThat(translation.commands()).endsWith("resource start web --no-wait", "resource start billing --no-wait");
        assertThat(translation.remarks())
                .filteredOn(remark -> remark.text().contains("moves with"))
                .containsExactly(
                        new Remark(2, "web moves with billing, and status and alerts call the service billing"));
    }

    @Test
    void aWrappedListOfDependenciesHoldsItsResource() throws UnreadableConfigurationException {
        var translation = LifeKeeperTranslation.of(DISPLAY.replace(",/data", ",\n/data"));

        assertThat(translation.commands()).noneMatch(command -> command.startsWith("resource start"));
        assertThat(translation.steps())
                .contains(Step.review(11, "Check batch, because this line was not understood: /data"));
    }

    @Test
    void aSharedDiskAsksForFencingAndJoinsNoHierarchies() throws UnreadableConfigurationException {
        var translation = LifeKeeperTranslation.of("""
                Resource hierarchies for machine "db1":
                raw: id=raw app=gen type=app state=ISP
                     depends on resources: device7
                     Local priority = 1
                device7: id=36000-1 app=scsi type=device state=ISP
                     Local priority = 1
                The following LifeKeeper servers are known:
                     machine=db1 state=ALIVE
                """);

        assertThat(translation.commands()).singleElement().asString().startsWith("resource create raw");
        assertThat(translation.steps())
                .extracting(Step::text)
                .hasSize(3)
                .endsWith("Set up fencing, because nothing reserves the shared disk device7 of raw:"
                        + " docs/guides/fencing.md");
    }

    @Test
    void aFileSystemOnASharedDiskMayReserveIt() throws UnreadableConfigurationException {
        var disk = "disk7: id=36000-1 app=scsi type=device state=ISP\n\nCommunication";

        assertThat(LifeKeeperTranslation.of(DISPLAY.replace("Communication", disk))
                        .steps())
                .extracting(Step::text)
                .contains("Add --param reservation=true to data, or set up fencing, because nothing reserves its"
                        + " shared disk disk7: docs/guides/filesystem.md#reservations");
    }

    @Test
    void anAddressWithoutASubnetHasItsInterfaceOnAllNodes() throws UnreadableConfigurationException {
        var overlay = DISPLAY.replace("eth0 10.0.0.7 fffffc00", "ens5 10.0.0.7 ffffffff");

        assertThat(LifeKeeperTranslation.of(overlay).commands())
                .anyMatch(command -> command.endsWith("--param ip=10.0.0.7/32 \\\n  --param interface=ens5"));
    }

    @Test
    void aTagThatIsMadeUpTakesNoOtherResourcesName() throws UnreadableConfigurationException {
        var translation = LifeKeeperTranslation.of(DISPLAY.replace("spare", "data"));

        assertThat(translation.incomplete()).contains("resource depend batch data-2");
        assertThat(translation.commands()).anyMatch(command -> command.startsWith("resource create data --kit ip-"));
    }

    @Test
    void quotesOfAWordProcessorAndWindowsLineEndsAreRead() throws UnreadableConfigurationException {
        var copied = DISPLAY.replaceAll("\"([^\"]*)\"", "\u201c$1\u201d").replace("\n", "\r\n");

        assertThat(LifeKeeperTranslation.of(copied)).isEqualTo(LifeKeeperTranslation.of(DISPLAY));
    }

    @Test
    void coloursInTheLogOfATerminalAreIgnored() throws UnreadableConfigurationException {
        var logged = DISPLAY.replace("ISP", "\u001b[1;32mISP\u001b[0m");

        assertThat(LifeKeeperTranslation.of(logged)).isEqualTo(LifeKeeperTranslation.of(DISPLAY));
    }

    private static Translation applications(String... tags) throws UnreadableConfigurationException {
        return LifeKeeperTranslation.of(Stream.of(tags)
                .map(tag -> tag + ": id=job app=gen type=app state=ISP\nLocal priority = 1\n")
                .collect(Collectors.joining("", "Resource hierarchies for machine \"db1\":\n", "")));
    }

    private static List<String> kits(Translation translation) {
        return translation.commands().stream()
                .filter(command -> command.startsWith("resource create"))
                .map(command -> command.split(" ", -1)[4])
                .toList();
    }

    @Test
    void everyKitGetsAValidNameOfItsOwn() throws UnreadableConfigurationException {
        var translation = applications("受注", "出荷", "job", "web監視", "web", "WEB", "x".repeat(70));

        assertThat(kits(translation)).containsExactly("job-2", "job-3", "job", "web-2", "web", "WEB-3", "x".repeat(56));
        assertThat(translation.remarks())
                .extracting(Remark::text)
                .contains("受注 is taken or invalid as the name of a kit, so its kit is named job-2")
                .anyMatch(text -> text.startsWith("Copy the scripts of 受注 to scripts/job-2/ "));
    }

    @Test
    void noScriptsReplaceAShippedKit() throws IOException, UnreadableConfigurationException {
        var page = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."), "docs/reference/kits.md");
        var shipped = Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("## "))
                .map(line -> line.substring("## ".length()))
                .toArray(String[]::new);

        assertThat(kits(applications(shipped)))
                .as("add the new kit to Draft.SHIPPED_KITS")
                .hasSameSizeAs(shipped)
                .doesNotContain(shipped);
    }

    @Test
    void aMachineWithAnInvalidNameIsRenamedEverywhere() throws UnreadableConfigurationException {
        var translation = LifeKeeperTranslation.of(DISPLAY.replace("db1", "本番db2"));

        assertThat(String.join("\n", translation.commands()))
                .contains("--extend db2-2:1,db2:10", "--param db2-2/interface=eth0")
                .doesNotContain("本番");
        assertThat(translation.steps().getFirst().text()).startsWith("Install the node 本番db2 under the name db2-2");
    }

    @Test
    void flagsAndTheShutdownStrategyBecomePoliciesOrSteps() throws UnreadableConfigurationException {
        var translation = LifeKeeperTranslation.of(DISPLAY + """
                The following LifeKeeper flags are on:
                confirmso!db2
                !action!1!2!db1:filesys
                own_flag
                Shutdown Strategy
                The shutdown strategy is set to: do not switchover.
                """);

        assertThat(translation.commands())
                .filteredOn(command -> command.startsWith("resource create"))
                .hasSize(3)
                .allMatch(command -> command.endsWith("--policy failover=ask"));
        assertThat(translation.steps())
                .filteredOn(step -> step.line() > 35)
                .extracting(step -> step.line() + ": " + step.text().replaceFirst("[,:].*", ""))
                .containsExactly(
                        "37: If /etc/default/LifeKeeper changes CONFIRMSOTO or CONFIRMSODEF",
                        "39: Replace the flag own_flag if it is still needed",
                        "41: Plan for a failover when db1 shuts down",
                        "41: Check the flags and the shutdown strategy of db2");
    }

    @Test
    void aSwitchoverAtShutdownNeedsNoStep() throws UnreadableConfigurationException {
        var translation = LifeKeeperTranslation.of(DISPLAY + """
                The following LifeKeeper flags are on:
                shutdown_switchover
                The shutdown strategy is set to: switchover.
                """);

        assertThat(translation.commands())
                .isEqualTo(LifeKeeperTranslation.of(DISPLAY).commands());
        assertThat(translation.steps()).filteredOn(step -> step.line() > 35).hasSize(1);
    }

    @Test
    void aDisplayWithoutResourcesIsRefused() {
        assertThatThrownBy(() -> LifeKeeperTranslation.of("Resource hierarchies for machine \"db1\":\n"))
                .isInstanceOf(UnreadableConfigurationException.class)
                .hasMessage("it lists no resource of db1");
        assertThatThrownBy(() -> LifeKeeperTranslation.of("BACKUP TAG ID STATE PRIO PRIMARY\n"))
                .hasMessageContaining("it does not name the machine");
    }
}
