package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.PREFLIGHT;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.Preflight;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shipped kit for a command line, in a real kit-host. */
@Tag("long")
class CommandKitTest {
    @TempDir
    static Path directory;

    private static HostUnderTest host;

    private final String tag = "test-" + UUID.randomUUID();

    @BeforeAll
    static void start() throws IOException {
        new ScriptFiles(directory).file("command.js", Files.readString(SampleKits.DIRECTORY.resolve("command.js")));
        host = new HostUnderTest(directory);
    }

    @AfterAll
    static void end() {
        host.close();
    }

    private FromHost.Finished run(KitAction action, Map<String, String> parameters) {
        return host.run("command", action, tag, parameters, 1, 90_000);
    }

    private void succeed(KitAction action, Map<String, String> parameters) {
        var finished = run(action, parameters);
        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.OK);
    }

    @Test
    void theProgramReplacesTheShellAndGetsItsVariablesAndItsSignal() {
        var parameters = Map.of(
                "command",
                        "perl -e '$| = 1; $SIG{QUIT} = sub { print qq(quit\\n); exit }; print qq(@ARGV\\n); sleep 600' \"$A\" 2>&1",
                "environment", "A=\"one; two\"",
                "stop-signal", "QUIT");
        succeed(RESTORE, parameters);
        await().atMost(Duration.ofMinutes(1)).until(() -> !host.printedBy(tag).isEmpty());
        assertThat(host.processesOf(tag)).hasSize(1);

        succeed(REMOVE, parameters);

        assertThat(host.printedBy(tag)).containsExactly("one; two", "quit");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {"echo a; exit 3", "true && exit 3", "A=3 sh -c 'exit $A'", "exit 3", "true | sh -c 'exit 3'"})
    void aLineThatNeedsItsShellKeepsIt(String line) {
        await().atMost(Duration.ofMinutes(
                        1)) // on a starved machine, the line may outlast the second that a start waits
                .untilAsserted(() -> assertThat(
                                run(RESTORE, Map.of("command", line)).reason())
                        .contains("exited with code 3"));
    }

    @ParameterizedTest
    @CsvSource({
        "sleep 600, /, OK",
        "cd /nowhere && ./server, /, OK",
        "no-such-program --port 1, /, ERROR",
        "exec /nowhere/server, /, ABSENT",
        "sleep 600, /nowhere, ABSENT",
        "sleep \"600, /, ERROR"
    })
    void aStandbyFindsWhatIsMissing(String line, String working, Preflight.Severity severity) {
        assertThat(run(PREFLIGHT, Map.of("command", line, "directory", working)).findings())
                .extracting(Preflight.Finding::severity)
                .containsExactly(severity);
    }
}
