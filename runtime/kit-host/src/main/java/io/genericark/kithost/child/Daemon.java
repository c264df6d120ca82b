package io.genericark.kithost.child;

import io.genericark.process.Processes;

/** A child that an action has started and does not wait for. */
record Daemon(Process process, Children.Command command, Output output) {
    private static final long BETWEEN_CHECKS_MILLIS = 2;
    /** Waits until the daemon is in its groups. The timeout of the action interrupts the wait. */
    void awaitSession() throws InterruptedException {
        while (process.isAlive() && !Processes.CURRENT.hasEnteredGroups(process)) {
            Thread.sleep(BETWEEN_CHECKS_MILLIS);
        }
    }

    /** What the daemon has printed so far. Output that may contain secrets is not kept afterwards. */
    String printed() {
        var secrets = command.secretEnvironment().values();
        String text = Output.tail(output.out(), secrets) + "\n" + Output.tail(output.err(), secrets);
        forgetSecrets();
        return text;
    }

    /** Deletes the files of output that may contain secrets. */
    void forgetSecrets() {
        if (!command.secretEnvironment().isEmpty()) {
            output.forget();
        }
    }
}
