package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.process.CommandRun;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts of the packages, moved into a directory with stand-ins for {@code ark} and {@code systemctl}. This process is the node. */
@Tag("ci")
class PackageScriptsTest {
    private static final Path PACKAGES = Path.of(Objects.requireNonNull(System.getProperty("ark.root")), "packages");

    /** Prints the beginning of a quorum document. */
    private static final String ANSWER =
            "echo '{\"format\":\"ark.quorum/1\",\"cluster\":\"shop\",\"node\":\"node-a\",\"quorum\":\"%1$s\",\"voting\":{\"quorum\":\"%1$s\"}}'";

    private static final String YES = ANSWER.formatted("yes");
    private static final String NO = ANSWER.formatted("no") + "; exit 3";
    private static final String MAINTENANCE = "node maintenance node-a on";
    private static final String STOP = "stop ark.service";

    private static final String START = "start ark.service";
    private static final String END = "node maintenance node-a off";
    private static final String VALID = "echo '{\"format\":\"ark.config-check/1\"}'";
    private static final String NOTES = "var/lib/ark/upgrade";
    private static final String ALL_STOP = "they stop all services of the cluster until it is back";

    private final Path root;

    /** What {@code ark node maintenance NODE on --wait TIME} does. It may write another mode into the file {@code mode}. */
    private String turn = ":";

    /** What each {@code ark node maintenance} does first. */
    private String launch = ":";

    /** What {@code ark config check} does. */
    private String check = VALID;

    PackageScriptsTest(@TempDir Path root) {
        this.root = root;
    }

    @BeforeEach
    void install() throws IOException, InterruptedException {
        for (var name : List.of(
                "functions",
                "before-upgrade",
                "after-upgrade",
                "before-restart",
                "after-restart",
                "before-removal",
                "restart")) {
            write("opt/ark/systemd/" + name, moved(Files.readString(PACKAGES.resolve("systemd/" + name))));
        }
        write("opt/ark/systemd/pre", moved(printedBy("rpm/make-pre")));
        write("opt/ark/systemd/preinst", moved(printedBy("deb/make-preinst")));
        write("version", "0.7.0+1a2b3c4");
        write("upgrade", "");
        write("export", "");
        Files.createDirectories(root.resolve("run/systemd/system"));
        write("calls", "");
        write("mode", "online");
        write("job", "restart");
        write("bin/sleep", "#!/bin/sh\n");
        systemctlFailsAt("nothing");
    }

    private static String printedBy(String program) throws IOException, InterruptedException {
        return CommandRun.of(List.of(PACKAGES.resolve(program).toString()), Duration.ofMinutes(1))
                .out();
    }

    private String moved(String script) {
        return script.replaceAll("/opt/ark/|/var/lib/ark/|/run/systemd/", root + "$0");
    }

    private void write(String name, String content) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        assertThat(Files.writeString(file, content).toFile().setExecutable(true))
                .isTrue();
    }

    private void systemctlFailsAt(String verb) throws IOException {
        write("bin/systemctl", """
                #!/bin/sh
                case $1 in
                  %s) echo 'Connection timed out' >&2; exit 1 ;;
                  list-units) echo 'ark.service loaded active running Generic ARK node' ;;
                  list-jobs) echo "7 ark.service $(cat job) running" ;;
                  show) case $2 in
                      *=MainPID) echo %d ;;
                      *=ExecStart) echo '{ path=ark ; argv[]=ark agent --config etc/ark/mine.conf ; ignore_errors=no }' ;;
                      *=Environment) echo '"SITE=far away" ARK_JVM_ARGS=-Xms9g' ;;
                    esac ;;
                  stop) echo "$*" >>calls; echo stop >job; opt/ark/systemd/before-restart "$2" ;;
                  # systemd passes on none of the caller's files, and after-upgrade has its lock on 9.
                  start) echo "$*" >>calls; opt/ark/systemd/after-restart "$2" >>journal 2>&1 9<&- ;;
                  *) echo "$*" >>calls ;;
                esac
                """.formatted(verb, ProcessHandle.current().pid()));
    }

    /** @param quorum what {@code ark cluster quorum} does */
    private CommandRun run(String script, String quorum) throws IOException, InterruptedException {
        write("opt/ark/ark", """
                #!/bin/sh
                case "$1 $2" in
                  'cluster quorum') %s ;;
                  'config check') %s ;;
                  'version -o') printf '{"format":"ark.version/1","ark":"%%s","java":"25"}\\n' "$(cat version)" ;;
                  'status --socket') printf '{"store":"","upgrade":"%%s","fencing":""}\\n' "$(cat upgrade)"; exit 3 ;;
                  'cluster export') cat export ;;
                  'node show') printf '{"mode":"%%s"}' "$(cat mode)" ;;
                  'node maintenance') %s; echo "$*" >>calls; [ "$4 $5" != 'on --wait' ] || { %s; } ;;
                  *) echo "$*" >>calls ;;
                esac
                """.formatted(quorum, check, launch, turn));
        // A shell cannot trap a signal that was ignored when it started, as HUP is under nohup.
        var command = new ProcessBuilder("env", "--default-signal=HUP", "sh", "-c", "opt/ark/systemd/" + script)
                .directory(root.toFile());
        command.environment().put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
        command.environment().put("MAINPID", "1");
        command.environment().put("DPKG_MAINTSCRIPT_PACKAGE", "generic-ark");
        command.environment().remove("TZ"); // so that only this JVM, which stands for the node, has it
        var socket = root.resolve("ark.sock");
        try (var node = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            node.bind(UnixDomainSocketAddress.of(socket));
            return CommandRun.of(command, Duration.ofMinutes(1));
        } finally {
            Files.delete(socket);
        }
    }

    private String calls() throws IOException {
        return Files.readString(root.resolve("calls"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"before-upgrade", "pre 2"})
    void aNodeWithQuorumStopsInMaintenance(String script) throws Exception {
        assertThat(run(script, YES).succeeded()).isTrue();
        assertThat(calls()).containsSubsequence(MAINTENANCE + " --wait 15m", STOP);
    }

    @Test
    void aNodeThatSaysItHasNoQuorumIsStopped() throws Exception {
        assertThat(run("before-upgrade", NO).succeeded()).isTrue();
        assertThat(calls()).isEqualTo(STOP + "\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"exit 124", "exit 8", "exit 0", "kill -9 $$", "echo Terminating due to OutOfMemoryError; exit 3"
            })
    void withoutAnAnswerTheUpgradeFailsAndTheNodeKeepsRunning(String quorum) throws Exception {
        var run = run("before-upgrade", quorum);
        assertThat(calls()).isEmpty();
        assertThat(run.exitCode()).hasValue(1);
        assertThat(run.err()).contains("does not answer", "Next: ");
    }

    @Test
    void anEarlierNoDoesNotCountOnceTheNodeIsSilent() throws Exception {
        assertThat(run("before-upgrade", "[ ! -e asked ] || exit 124; : >asked; " + NO)
                        .exitCode())
                .hasValue(1);
        assertThat(calls()).isEmpty();
    }

    /** dpkg runs after-upgrade after a refusal. If that failed too, apt would install nothing until someone repairs the package. */
    @Test
    void anUpgradeThatIsRefusedWithoutJavaLeavesNothingToFinish() throws Exception {
        launch = "echo 'no Java 25 found' >&2; exit 1";

        var refusal = run("before-upgrade", YES);

        assertThat(refusal.exitCode()).hasValue(1);
        assertThat(refusal.err()).contains("systemctl stop ark.service").doesNotContain("stays in maintenance");
        assertThat(run("after-upgrade", YES).succeeded()).isTrue();
    }

    @Test
    void aMaintenanceThatCannotBeEndedIsNotForgotten() throws Exception {
        turn = "echo maintenance >mode";
        assertThat(run("before-upgrade", YES).succeeded()).isTrue();
        launch = "exit 1";

        assertThat(run("after-upgrade", YES).err()).contains("stays in maintenance");
        assertThat(root.resolve("var/lib/ark/upgrade/ark.service")).hasContent("node-a online");
    }

    @Test
    void theRpmStopsNothingAtItsFirstInstallationNorWithoutAnAnswer() throws Exception {
        assertThat(run("pre 2", "exit 124").exitCode()).hasValue(1);
        assertThat(run("pre 1", YES).succeeded()).isTrue();
        assertThat(calls()).isEmpty();
    }

    /** Runs the scripts as dpkg does, up to the point where it unpacks the new files or has gone back. */
    private CommandRun upgradeWithDpkg() throws IOException, InterruptedException {
        assertThat(run("before-upgrade", YES).succeeded()).isTrue();
        var preinst = run("preinst upgrade 0.7.0", YES);
        if (!preinst.succeeded()) {
            assertThat(run("after-upgrade", YES).succeeded()).isTrue();
        }
        return preinst;
    }

    /** The .rpm changes nothing. The .deb leaves the node running and out of maintenance. */
    private void assertRefused(String... words) throws IOException, InterruptedException {
        var rpm = run("pre 2", YES);
        assertThat(rpm.exitCode()).hasValue(1);
        assertThat(rpm.err()).contains(words);
        assertThat(calls()).isEmpty();

        var deb = upgradeWithDpkg();
        assertThat(deb.exitCode()).hasValue(1);
        assertThat(deb.err()).contains(words);
        assertThat(calls()).containsOnlyOnce(STOP).containsSubsequence(MAINTENANCE, STOP, START, END);
        assertThat(root.resolve(NOTES)).isEmptyDirectory();
    }

    /** Both packages leave the node stopped in maintenance. */
    private void assertAccepted() throws IOException, InterruptedException {
        assertThat(run("pre 2", YES).err()).isEmpty();
        assertThat(calls()).endsWith(STOP + "\n");
        run("after-upgrade", YES);

        assertThat(upgradeWithDpkg().succeeded()).isTrue();
        assertThat(calls()).endsWith(STOP + "\n");
        assertThat(root.resolve(NOTES + "/ark.service")).hasContent("node-a online");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6.9+1a2b3c4", "0.0.1-SNAPSHOT"})
    void aRunningNodeOfAnOlderVersionIsRefusedWithBothWaysForward(String version) throws Exception {
        write("version", version);

        assertRefused("upgrade all nodes to 0.7.0", "ark cluster finish-upgrade", "Or stop ark on all nodes");
    }

    @Test
    void aStoppedNodeOfAnOlderVersionIsUpgraded() throws Exception {
        write("version", "0.6.9");
        write("bin/systemctl", "#!/bin/sh\n");

        assertThat(run("pre 2", YES).succeeded()).isTrue();
        assertThat(upgradeWithDpkg().succeeded()).isTrue();
    }

    @Test
    void aClusterWhoseLastUpgradeIsUnfinishedIsRefused() throws Exception {
        write("upgrade", "it is not finished. Next: ark cluster finish-upgrade");

        assertRefused("Next: ark cluster finish-upgrade", "whose upgrade to 0.7.0 is finished");
    }

    /** So that a corrected package can be installed in the middle of a rolling upgrade. */
    @ParameterizedTest
    @ValueSource(strings = {"0.8.0", "0.10.0", "1.0.0"})
    void aLaterVersionIsReplacedEvenIfItsUpgradeIsUnfinished(String version) throws Exception {
        write("version", version);
        write("upgrade", "it is not finished");

        assertAccepted();
    }

    @Test
    void memberResourcesAreRefusedByName() throws Exception {
        write("export", """
                resource create pg --kit postgresql \\
                  --param mode=streaming \\
                  --param role=primary
                resource create web --kit nginx
                resource create db-a --kit mariadb \\
                  --param mode=replication
                """);

        assertRefused("member resources of a database: pg db-a.", "convert them on 0.7.0 first");
    }

    @Test
    void aConvertedDatabaseAndOneOnASharedDiskAreAccepted() throws Exception {
        write("export", """
                resource create pg --kit postgresql \\
                  --param mode=streaming \\
                  --param role=primary \\
                  --policy replication=synchronous
                resource create db --kit mariadb \\
                  --param mode=shared-disk
                resource create mine --kit mine \\
                  --param mode=replication
                """);

        assertAccepted();
    }

    @ParameterizedTest
    @ValueSource(strings = {"etc/ark/mine.conf", "etc/ark/alerts.conf", "var/lib/ark/scripts/web/kit.conf"})
    void aSemicolonAfterAListOrAnObjectIsRefusedWithItsLines(String file) throws Exception {
        write(file, "a = [\"#\"];\nb = 1\nc { d = \"\"\"x\ny\"\"\" } ; # two\n");

        assertRefused(file + ":1 ", file + ":4.");
    }

    @Test
    void textInSingleOrTypographicQuotesIsRefusedWithItsLines() throws Exception {
        write("etc/ark/mine.conf", "a = '/srv'\nb = \"'c'\" # d: 'e'\nf = the shop's “blue” side\ng = [h, “i”]\n");

        assertRefused("as in etc/ark/mine.conf:1 etc/ark/mine.conf:4.");
    }

    @Test
    void aSemicolonInATextOrACommentIsAccepted() throws Exception {
        write("etc/ark/mine.conf", """
                a = "\\"];" # [];
                b = ${a}; // {};
                c = \"""[1];
                "};"
                \"""
                """);

        assertAccepted();
    }

    @ParameterizedTest
    @ValueSource(strings = {"before-upgrade", "before-removal"})
    void silenceOfSystemdDoesNotMeanThatNothingRuns(String script) throws Exception {
        systemctlFailsAt("list-units");
        assertThat(run(script, YES).exitCode()).hasValue(1);
    }

    @Test
    void aRestartAsksAgainBeforeItGivesUpTheMaintenance() throws Exception {
        assertThat(run("before-restart ark.service", "exit 124").err()).contains("does not answer");
        assertThat(calls()).isEmpty();

        assertThat(run("before-restart ark.service", "[ -e asked ] || { : >asked; exit 124; }; " + YES)
                        .succeeded())
                .isTrue();
        assertThat(calls()).contains(MAINTENANCE);
    }

    @Test
    void aRestartOutOfTurnSaysWhatStopsAndLeavesTheOwnServicesRunning() throws Exception {
        turn = "exit 6";

        var run = run("before-restart ark.service", YES);

        assertThat(run.err())
                .contains(ALL_STOP, "/opt/ark/systemd/restart", "only the services on node-a keep running");
        assertThat(calls()).containsSubsequence(MAINTENANCE + " --wait 2m", MAINTENANCE + " --socket");
        assertThat(root.resolve("var/lib/ark/upgrade/ark.service")).hasContent("node-a online");
    }

    @Test
    void aDrainedNodeOutOfTurnKeepsWhatItStillRuns() throws Exception {
        write("mode", "standby");
        turn = "exit 6";

        assertThat(run("before-restart ark.service", YES).err()).contains(ALL_STOP, "keep running");
        assertThat(calls()).containsSubsequence(MAINTENANCE + " --wait 2m", MAINTENANCE + " --socket");
    }

    @Test
    void theMaintenanceOfADrainedNodeEndsAfterItsRestart() throws Exception {
        write("mode", "standby");

        run("restart", YES);

        assertThat(calls()).containsSubsequence(MAINTENANCE, STOP, START, "node maintenance node-a off");
    }

    @Test
    void aRestartInTurnWithABusyServiceDoesNotSayThatAllServicesStop() throws Exception {
        turn = "echo maintenance >mode; exit 6";

        assertThat(run("before-restart ark.service", YES).err())
                .contains("still being started or recovered")
                .doesNotContain(ALL_STOP);
    }

    @Test
    void theScriptRestartTakesItsTurnAndEndsItsMaintenance() throws Exception {
        assertThat(run("restart 30s", YES).succeeded()).isTrue();

        assertThat(calls())
                .containsSubsequence(MAINTENANCE + " --wait 30s", STOP, START, "node maintenance node-a off");
        assertThat(root.resolve("var/lib/ark/upgrade")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {VALID + "; exit 1", "exit 4", "echo Terminating due to OutOfMemoryError; exit 3"})
    void theScriptRestartStopsNothingUnlessTheConfigurationIsValid(String answer) throws Exception {
        check = answer;

        var run = run("restart", YES);

        assertThat(calls()).isEmpty();
        assertThat(run.exitCode()).hasValue(1);
        assertThat(run.err()).contains("nothing was restarted", "etc/ark/mine.conf");
    }

    @Test
    void theConfigurationIsCheckedAsTheUnitWouldReadItAndMayHaveWarnings() throws Exception {
        check = "echo \"$3, $SITE, ${ARK_JVM_ARGS:-}\" >checked; " + VALID + "; exit 3";

        assertThat(run("restart", YES).succeeded()).isTrue();

        assertThat(root.resolve("checked"))
                .content()
                .startsWith("etc/ark/mine.conf, far away, ")
                .doesNotContain("9g");
    }

    @Test
    void theCheckGetsTheVariablesOfTheRunningNode() throws Exception {
        check = "echo \"$TZ\" >checked; " + check;

        assertThat(run("restart", YES).succeeded()).isTrue();

        assertThat(root.resolve("checked")).hasContent(System.getenv("TZ"));
    }

    @Test
    void afterAFailedRestartAnyStartEndsTheMaintenance() throws Exception {
        turn = "echo maintenance >mode";
        systemctlFailsAt("start");
        assertThat(run("restart", YES).err()).contains("then: systemctl start ark.service");
        assertThat(calls()).doesNotContain(END);

        run("after-restart ark.service", YES);

        assertThat(calls()).contains(END);
        assertThat(root.resolve(NOTES)).isEmptyDirectory();
    }

    @Test
    void aMaintenanceThatAPersonBeganOutlastsARestartAndAFailedOne() throws Exception {
        write("mode", "maintenance");
        assertThat(run("restart", YES).succeeded()).isTrue();
        systemctlFailsAt("start");
        run("restart", YES);
        run("after-restart ark.service", YES);

        assertThat(calls()).contains(STOP).doesNotContain(END);
        assertThat(root.resolve(NOTES)).isEmptyDirectory();
    }

    @Test
    void aWitnessEndsOnlyItsOwnMaintenance() throws Exception {
        write(NOTES + "/ark.service", "node-a online\n");
        write(NOTES + "/ark@office.service", "node-w online\n");

        run("after-restart ark@office.service", YES);

        assertThat(calls()).contains("node maintenance node-w off").doesNotContain(END);
        assertThat(PACKAGES.resolve("systemd/ark@.service"))
                .content()
                .containsPattern("ExecStartPost=.*after-restart %n");
    }

    @Test
    void whoeverWaitsForAnUpgradeSeesTheEndOfItsMaintenance() throws Exception {
        write(NOTES + "/ark.service", "node-a online\n");
        launch = "echo a warning";

        assertThat(run("after-upgrade", YES).out()).contains("a warning");
        assertThat(calls()).containsOnlyOnce(END);
    }

    @Test
    void aNodeThatGetsQuorumLongAfterItsStartStillEndsTheMaintenance() throws Exception {
        write(NOTES + "/ark.service", "node-a online\n");
        launch = "[ $6 != 4m ] || exit 6";

        run("after-restart ark.service", YES);

        TestCluster.eventually()
                .untilAsserted(() -> assertThat(root.resolve(NOTES)).isEmptyDirectory());
        assertThat(calls()).contains(END);
    }

    @Test
    void theScriptRestartRefusesWithoutItsTurn() throws Exception {
        turn = "exit 6";

        var run = run("restart", YES);

        assertThat(run.exitCode()).hasValue(1);
        assertThat(run.err()).contains("keeps running. Next: repeat the restart");
        assertThat(calls()).doesNotContain(STOP, "restart", MAINTENANCE + " --socket");
        assertThat(root.resolve("var/lib/ark/upgrade")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart", "before-upgrade", "pre 2"})
    void anInterruptionLeavesNoMaintenanceBehindAndNothingThatWouldEndALaterOne(String script) throws Exception {
        turn = "kill -HUP $PPID";

        var run = run(script, YES);

        assertThat(root.resolve(NOTES)).isEmptyDirectory();
        assertThat(calls()).contains(END).doesNotContain(STOP);
        assertThat(run.exitCode()).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restart --help", "restart ark.service", "restart 1m 2m"})
    void theScriptRestartDoesNothingWithWrongArguments(String script) throws Exception {
        assertThat(run(script, NO).exitCode()).hasValue(2);
        assertThat(calls()).isEmpty();
    }

    /** needrestart evaluates the file as Perl, and defers each unit that matches a key whose value is false. */
    @Test
    void needrestartDefersTheNodeAndTheWitnessesOnly() throws Exception {
        Prerequisites.requireProgram("perl", "perl-base");
        var deferred = """
                our %nrconf; do shift or $@ and die $@;
                for $unit (@ARGV) { print "$unit " if grep { $unit =~ $_ && !$nrconf{override_rc}{$_} } keys %{$nrconf{override_rc}} }
                """;
        var file = PACKAGES.resolve("systemd/needrestart.conf").toAbsolutePath().toString();

        var run = CommandRun.of(
                List.of(
                        "perl",
                        "-e",
                        deferred,
                        file,
                        "ark.service",
                        "ark@office.service",
                        "ark-ui.service",
                        "spark.service"),
                Duration.ofMinutes(1));

        assertThat(run.out().strip()).isEqualTo("ark.service ark@office.service");
    }
}
