package io.genericark.kithost.child;

import io.genericark.process.Signals;
import io.genericark.process.Uninterruptibly;
import java.time.Duration;

/**
 * Stops a child and its process group. An interrupt shortens neither wait: a child and its action often have the same deadline,
 * so the action may be interrupted just after the child has timed out.
 *
 * @param afterTerm how long the child has to exit after SIGTERM
 * @param afterKill how long to wait for its end after SIGKILL
 */
record Termination(Duration afterTerm, Duration afterKill) {

    /** Sends one SIGTERM, and later SIGKILL, even when the leader has ended by then. The child's pipes stay open. */
    void end(Process process) {
        if (Signals.group(process.pid(), Signals.Signal.TERM) == Signals.Delivery.NOBODY) {
            process.toHandle().destroy(); // it leads no group yet
        }
        Uninterruptibly.await(process::waitFor, afterTerm);
        Signals.group(process.pid(), Signals.Signal.KILL);
        process.toHandle().destroyForcibly();
        Uninterruptibly.await(process::waitFor, afterKill);
    }
}
