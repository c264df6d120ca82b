package com.example.kit;

import io.genericark.api.ContractContext;
import io.genericark.api.RecoveryKit;
import io.genericark.api.RecoveryKitContract;
import java.util.Map;
import java.util.Optional;

/** Runs the tests that every kit must pass. Add your own below. */
class @CLASS@Test extends RecoveryKitContract {

    private final RecoveryKit kit = new @CLASS@();

    @Override
    protected RecoveryKit kit() {
        return kit;
    }

    @Override
    protected ContractContext resource() throws Exception {
        return ContractContext.open(kit, "web", Map.of());
    }

    @Override
    protected Optional<ContractContext> secondResource() throws Exception {
        return Optional.of(ContractContext.open(kit, "web-2", Map.of()));
    }

    @Override
    protected void breakResource() throws Exception {
        killDaemonProcesses();
    }
}
