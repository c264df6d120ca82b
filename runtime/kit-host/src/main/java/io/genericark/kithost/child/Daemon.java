package io.genericark.kithost.child;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A child that an action has started and does not wait for. */
record Daemon(Process process, Children.Command command, Output output) {
    private static final long BETWEEN_CHECKS_MILLIS = 2;
    /** After the name in {@code /proc/PID/stat}: state, parent, process group, session. */
    private static final int SESSION = 3;

    /** It enters its control group before it starts a session. The timeout of the action interrupts the wait. */
    void awaitSession() throws InterruptedException {
        while (process.isAlive() && !leadsSession()) {
            Thread.sleep(BETWEEN_CHECKS_MILLIS);
        }
    }

    private boolean leadsSession() {
        String pid = Long.toString(process.pid());
        try {
            String stat = Files.readString(Path.of("/proc", pid, "stat"), StandardCharsets.ISO_8859_1);
            return stat.substring(stat.lastIndexOf(')') + 2)
                    .split(" ", -1)[SESSION]
                    .equals(pid);
        } catch (IOException ended) {
            return false;
        }
    }

    /** What it has printed so far. Output that may contain secrets is not kept afterwards. */
    String printed() {
        var secrets = command.secretEnvironment().values();
        String text = Output.tail(output.out(), secrets) + "\n" + Output.tail(output.err(), secrets);
        if (!secrets.isEmpty()) {
            output.forget();
        }
        return text;
    }
}
