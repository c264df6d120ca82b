package io.genericark.simulation;

import java.io.IOException;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Gives this JVM and its children only the CPU time that the rest of the build leaves: other tests have deadlines. */
public final class IdlePriority implements BeforeEachCallback {
    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        var pid = Long.toString(ProcessHandle.current().pid());
        var chrt = new ProcessBuilder("chrt", "--idle", "--all-tasks", "--pid", "0", pid)
                .redirectErrorStream(true)
                .start();
        var output = chrt.inputReader().readAllAsString();
        if (chrt.waitFor() != 0) { // for example, a thread has ended meanwhile
            System.out.println("some threads keep their priority: " + output.strip());
        }
    }
}
