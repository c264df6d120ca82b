package com.example.kit;

import io.genericark.api.ContractContext;
import io.genericark.api.RecoveryKit;
import io.genericark.api.RecoveryKitContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests that every kit must pass. Add your own below. */
class @CLASS@Test extends RecoveryKitContract {

    private final RecoveryKit kit = new @CLASS@();

    @TempDir
    private Path directory;

    @Override
    protected RecoveryKit kit() {
        return kit;
    }

    @Override
    protected ContractContext resource() throws Exception {
        return ContractContext.open(kit, "web", Map.of("file", file().toString()));
    }

    @Override
    protected Optional<ContractContext> secondResource() throws Exception {
        return Optional.of(ContractContext.open(kit, "web-2", Map.of("file", file() + "-2")));
    }

    @Override
    protected void breakResource() throws IOException {
        ProcessHandle service = ProcessHandle.of(Long.parseLong(Files.readString(file()))).orElseThrow();
        service.destroyForcibly();
        service.onExit().join();
    }

    private Path file() {
        return directory.resolve("web.pid");
    }
}
