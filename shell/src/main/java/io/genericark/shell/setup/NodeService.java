package io.genericark.shell.setup;

import io.genericark.process.Services;
import java.util.Optional;

/** The service that runs the node of an installed machine. */
public interface NodeService {
    /** The real service of this machine, under Windows or systemd. Not for tests. */
    static NodeService ofMachine() {
        return Services.ofMachine().<NodeService>map(WindowsService::new).orElse(SystemdService.OF_MACHINE);
    }

    boolean isInstalled();

    /** Starts it, now and at every boot. Returns why that failed. Blocks. */
    Optional<String> start() throws InterruptedException;

    /** The command with which an operator starts the service. */
    String startCommand();

    /** How an operator finds out why it did not start. */
    String logCommand();
}
