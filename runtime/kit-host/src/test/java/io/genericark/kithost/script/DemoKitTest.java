package io.genericark.kithost.script;

import io.genericark.kitclient.protocol.Python;
import io.genericark.kithost.SupervisedKit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The sample in JavaScript keeps the contract. */
@Tag("long")
class DemoKitTest extends SampleKitContract {

    private static SupervisedKit supervised;

    @BeforeAll
    static void startHost(@TempDir Path directory) throws IOException {
        supervised = new SupervisedKit(load("demo", Python.SYSTEM), directory);
    }

    @AfterAll
    static void endHost() {
        supervised.close();
    }

    DemoKitTest() {
        super(supervised, Python.SYSTEM);
    }

    @Override
    Map<String, String> parameters(Path directory, int port) {
        return Map.of("port", Integer.toString(port), "run-dir", directory.toString());
    }
}
