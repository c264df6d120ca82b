package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Ownership;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A real kit-host calls an agent as Pacemaker does: with the parameters that were given, and with the time for each call. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OcfCallsTest {
    private static final String KIT = "ocf:test:ledger";
    private static final long PATIENCE_MILLIS = 90_000;

    /** The policy for an agent with a start of 100 s, a stop of 80 s and a monitor of 70 s. */
    private static final ActionTimeouts POLICY =
            new ActionTimeouts(seconds(170), seconds(80), seconds(70), seconds(250));

    /** Keeps the files of a resource in a directory of its name. There, a file {@code ACTION.sh} is run before that action. */
    private static final String AGENT = """
            #!/bin/bash
            [ "$1" != meta-data ] || exec cat "$0.xml"
            mkdir -p "$0.d/$OCF_RESOURCE_INSTANCE" && cd "$0.d/$OCF_RESOURCE_INSTANCE" || exit 1
            echo "$1 $OCF_RESKEY_CRM_meta_timeout" >> calls
            env | sed -n '/^OCF_RESKEY_CRM_/d; s/^OCF_RESKEY_//p' > "parameters.$1"
            [ ! -e "$1.sh" ] || . "./$1.sh"
            case $1 in
              start) touch running ;;
              stop) rm -f running ;;
              monitor) [ -e running ] || exit 7 ;;
            esac
            """;

    private static final String META_DATA = """
            <resource-agent name="ledger">
            <parameters>
            <parameter name="book" required="1"><content type="string"/></parameter>
            <parameter name="port"><content type="integer" default="5150"/></parameter>
            <parameter name="grace"><content type="integer" default="10"/></parameter>
            <parameter name="audit"><content type="boolean" default="no"/></parameter>
            <parameter name="note"><content type="string"/></parameter>
            <parameter name="log-level"><content type="string"/></parameter>
            </parameters>
            <actions>
            <action name="start" timeout="100s"/>
            <action name="stop" timeout="110s"/>
            <action name="monitor" timeout="120s" interval="10s"/>
            </actions>
            </resource-agent>
            """;

    private Path agents;
    private HostUnderTest host;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        agents = Files.createDirectories(directory.resolve("ocf/resource.d/test"));
        install("ledger", "");
        host = HostUnderTest.withAgents(directory, directory.resolve("ocf"));
        host.ready();
    }

    @AfterAll
    void stop() {
        host.close();
    }

    @Test
    void anAgentGetsAValueThatEqualsItsDefaultAndNoOtherDefault() throws Exception {
        succeeds(restore("equal", Map.of("book", "main", "port", "5150", "note", "", "check-level", "10")));
        release("equal");

        for (var action : List.of("start", "monitor", "stop")) {
            assertThat(parameters("equal", action)).containsExactlyInAnyOrder("book=main", "port=5150", "note=");
        }
    }

    @Test
    void anAgentGetsWhatItsMetaDataDoesNotAllow() throws Exception {
        succeeds(restore("odd", Map.of("journal", "main", "grace", "10s", "audit", "Yes", "OCF_RESKEY_1", "disk")));
        release("odd");

        for (var action : List.of("start", "stop")) {
            assertThat(parameters("odd", action))
                    .containsExactlyInAnyOrder("journal=main", "grace=10s", "audit=Yes", "1=disk");
        }
    }

    @Test
    void aNameThatNoShellCanExportDoesNotBreakTheRelease() throws Exception {
        succeeds(restore("dash", Map.of("book", "main", "log-level", "3")));
        assertThat(parameters("dash", "start")).containsExactlyInAnyOrder("book=main", "log-level=3");

        release("dash");

        assertThat(files("dash").resolve("running")).doesNotExist();
    }

    /** It would keep the agent out of its control group. */
    @Test
    void suchANameIsLeftOutUnlessTheAgentDeclaresIt() throws Exception {
        succeeds(restore("stray", Map.of("book", "main", "allow-migrate", "true")));

        assertThat(parameters("stray", "start")).containsExactly("book=main");
    }

    @Test
    void theKitsOwnParametersAreStillChecked() {
        var finished = restore("own", Map.of("book", "main", "check-level", "deep"));

        assertThat(finished.outcome()).isEqualTo(Outcome.NOT_STARTED);
        assertThat(finished.reason()).contains("parameter check-level: 'deep' cannot be read");
        assertThat(files("own")).doesNotExist();
    }

    @Test
    void carelessDeclarationsDoNotMakeAnAgentUnusable() throws Exception {
        install("careless", "<parameter name='port'/><parameter name='db.name'/><parameter name='check-level'/>");

        succeeds(host.run("ocf:test:careless", KitAction.RESTORE, "c", Map.of("book", "main"), 1, PATIENCE_MILLIS));
    }

    @Test
    void eachCallIsToldItsWholeTimeout() throws IOException {
        succeeds(inCluster(KitAction.RESTORE, "told", Map.of()));
        assertThat(calls("told"))
                .satisfiesExactly(
                        start -> isToldAtLeast(start, "start", 100_000),
                        monitor -> assertThat(monitor).isEqualTo("monitor 70000"));

        succeeds(inCluster(KitAction.RECOVER, "told", Map.of()));
        assertThat(calls("told").subList(2, 5))
                .satisfiesExactly(
                        stop -> assertThat(stop).isEqualTo("stop 80000"),
                        start -> isToldAtLeast(start, "start", 100_000),
                        monitor -> assertThat(monitor).isEqualTo("monitor 70000"));

        assertThat(inCluster(KitAction.QUICK_CHECK, "told", Map.of()).outcome()).isEqualTo(Outcome.HEALTHY);
        succeeds(inCluster(KitAction.REMOVE, "told", Map.of()));
        assertThat(calls("told").subList(5, 7)).containsExactly("monitor 70000", "stop 80000");
    }

    @Test
    void aRestoreTimeoutForTheStartAloneShortensNoCall() throws IOException {
        var policy = new ActionTimeouts(seconds(60), seconds(80), seconds(70), seconds(140));

        succeeds(host.run(
                KIT,
                KitAction.RESTORE,
                "earlier",
                "",
                Map.of(),
                HostUnderTest.facts(Ownership.UNKNOWN, policy),
                60_000));

        assertThat(calls("earlier")).containsExactly("start 60000", "monitor 70000");
    }

    @Test
    void theMonitorAfterAStartIsRepeatedUntilItSucceeds() throws IOException {
        before("warm", "monitor", "[ $(grep -c monitor calls) -ge 3 ] || exit 7");

        succeeds(inCluster(KitAction.RESTORE, "warm", Map.of("start-delay", "1h")));

        assertThat(calls("warm").subList(1, calls("warm").size()))
                .containsExactly("monitor 70000", "monitor 70000", "monitor 70000");
        assertThat(parameters("warm", "start")).isEmpty();
    }

    @Test
    void aMonitorThatFailsAfterTheDelayFailsTheRestore() throws IOException {
        before("cold", "monitor", "exit 1");

        var finished = inCluster(KitAction.RESTORE, "cold", Map.of("start-delay", "300ms"));

        assertThat(finished.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(finished.reason()).contains("start succeeded, but monitor does not confirm it");
        assertThat(calls("cold")).filteredOn(call -> call.startsWith("monitor")).hasSizeBetween(1, 2);
    }

    @Test
    void aMonitorThatHangsDuringTheDelayLeavesTimeForTheNext() throws IOException {
        before("hung", "monitor", "[ $(grep -c monitor calls) -ge 2 ] || exec sleep 600");
        var policy = new ActionTimeouts(seconds(90), seconds(80), Duration.ofMillis(1_500), seconds(170));

        succeeds(host.run(
                KIT,
                KitAction.RESTORE,
                "hung",
                "",
                Map.of("start-delay", "1h"),
                HostUnderTest.facts(Ownership.UNKNOWN, policy),
                PATIENCE_MILLIS));
    }

    /** The check that follows a remove has no epoch. */
    @Test
    void aCheckOfAStoppedResourceIsAProbeWithItsOwnTimeout() throws IOException {
        before("stopped", "monitor", "echo $OCF_RESKEY_CRM_meta_interval > interval");

        var finished = host.run(KIT, KitAction.QUICK_CHECK, "stopped", Map.of(), 0, 130_000);

        assertThat(finished.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(calls("stopped")).containsExactly("monitor 130000");
        assertThat(files("stopped").resolve("interval")).hasContent("0");
    }

    private static void isToldAtLeast(String call, String action, long millis) {
        assertThat(call).startsWith(action + " ");
        assertThat(Long.parseLong(call.substring(action.length() + 1))).isGreaterThanOrEqualTo(millis);
    }

    private FromHost.Finished inCluster(KitAction action, String tag, Map<String, String> parameters) {
        var timeout = switch (action) {
            case RESTORE -> POLICY.restore();
            case REMOVE -> POLICY.remove();
            case RECOVER -> POLICY.recover();
            default -> POLICY.quickCheck();
        };
        return host.run(
                KIT, action, tag, "", parameters, HostUnderTest.facts(Ownership.UNKNOWN, POLICY), timeout.toMillis());
    }

    private static Duration seconds(long seconds) {
        return Duration.ofSeconds(seconds);
    }

    private void before(String tag, String action, String commands) throws IOException {
        Files.writeString(Files.createDirectories(files(tag)).resolve(action + ".sh"), commands + "\n");
    }

    /** Each action of the agent, with the timeout that it was told. */
    private List<String> calls(String tag) throws IOException {
        return Files.readAllLines(files(tag).resolve("calls"));
    }

    private void install(String name, String moreParameters) throws IOException {
        Files.writeString(
                agents.resolve(name + ".xml"), META_DATA.replace("</parameters>", moreParameters + "</parameters>"));
        Files.setPosixFilePermissions(
                Files.writeString(agents.resolve(name), AGENT), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private FromHost.Finished restore(String tag, Map<String, String> parameters) {
        return host.run(KIT, KitAction.RESTORE, tag, parameters, 1, PATIENCE_MILLIS);
    }

    private static void succeeds(FromHost.Finished finished) {
        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.OK);
    }

    /** Runs the resource's release step as the guard does. */
    private void release(String tag) throws IOException, InterruptedException {
        var step = new ProcessBuilder(host.releaseSteps(tag).getFirst())
                .redirectErrorStream(true)
                .start();
        var said = step.inputReader().lines().toList();
        assertThat(step.waitFor()).as("%s", said).isZero();
    }

    private Path files(String tag) {
        return agents.resolve("ledger.d").resolve(tag);
    }

    private List<String> parameters(String tag, String action) throws IOException {
        return Files.readAllLines(files(tag).resolve("parameters." + action));
    }
}
