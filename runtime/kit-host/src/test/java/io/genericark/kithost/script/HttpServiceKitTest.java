package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.FreePort;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kithost.SupervisedKit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sample for any HTTP service keeps the contract, with a server that Python brings along. */
@Tag("long")
class HttpServiceKitTest extends SampleKitContract {

    private static SupervisedKit supervised;

    @BeforeAll
    static void startHost(@TempDir Path directory) throws IOException {
        supervised = new SupervisedKit(load("http-service", Python.SYSTEM), directory);
    }

    @AfterAll
    static void endHost() {
        supervised.close();
    }

    HttpServiceKitTest() {
        super(supervised, Python.SYSTEM);
    }

    @Override
    Map<String, String> parameters(Path directory, int port) {
        return Map.of(
                "command",
                "exec python3 -m http.server --bind 127.0.0.1 " + port,
                "directory",
                directory.toString(),
                "log",
                directory.resolve("service.log").toString(),
                "url",
                "http://127.0.0.1:" + port + "/");
    }

    @Test
    void aCommandThatEndsFailsTheStartWithItsLastLine() throws Exception {
        var resource = resourceWith("command", "echo starting; echo no such file >&2; exit 1");

        assertThatThrownBy(() -> kit().restore(resource)).hasMessageContaining("it printed last: no such file");
    }

    @Test
    void itGetsItsSignalAndIsKilledAfterItsGrace(@TempDir Path directory) throws Exception {
        var given = new HashMap<>(parameters(directory, FreePort.next()));
        given.putAll(Map.of("stop-signal", "QUIT", "grace", "2s"));
        given.compute(
                "command",
                (_, server) -> "trap 'echo QUIT >>signals' QUIT; trap 'echo TERM >>signals' TERM; (" + server
                        + ") & while :; do sleep 0.1; done");
        kit().restore(ContractContext.open(kit(), resource().tag(), given));

        kit().remove(ContractContext.open(kit(), resource().tag(), given));

        assertThat(directory.resolve("signals")).hasContent("QUIT");
    }
}
