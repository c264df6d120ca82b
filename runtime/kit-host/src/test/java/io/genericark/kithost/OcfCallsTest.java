package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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
            %s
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
        succeeds(restore("odd", Map.of("journal", "main", "grace", "10s", "audit", "Yes")));
        release("odd");

        for (var action : List.of("start", "stop")) {
            assertThat(parameters("odd", action)).containsExactlyInAnyOrder("journal=main", "grace=10s", "audit=Yes");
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

    private void install(String name, String moreParameters) throws IOException {
        Files.writeString(agents.resolve(name + ".xml"), META_DATA.formatted(moreParameters));
        Files.setPosixFilePermissions(
                Files.writeString(agents.resolve(name), AGENT), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private FromHost.Finished restore(String tag, Map<String, String> parameters) {
        return host.run(KIT, KitAction.RESTORE, tag, parameters, 1, PATIENCE_MILLIS);
    }

    private static void succeeds(FromHost.Finished finished) {
        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.OK);
    }

    /** As the guard does. */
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
