package io.genericark.guard;

import io.genericark.process.ProcessMarker;
import io.genericark.process.linux.ControlGroups;
import io.genericark.release.Release;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Freezes and thaws the processes of a node's resources. The kit-host keeps running: it has to start another guard if node and guard die.
 * Requests take effect in order; none blocks.
 */
interface Freezer {
    void freeze(ProcessMarker node);

    /** Thaws the node's processes, including those that an earlier guard has frozen. */
    void thaw(ProcessMarker node);

    /** Writes on a thread of its own: the kernel may hold a write up, and the guard must keep its deadlines. */
    static Freezer ofControlGroups() {
        Executor writer = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("freezer").factory());
        writer.execute(() -> {}); // starts the thread, for which a full process table would have no room later
        return new Freezer() {
            @Override
            public void freeze(ProcessMarker node) {
                writer.execute(() -> ControlGroups.freeze(node, Release.TAG));
            }

            @Override
            public void thaw(ProcessMarker node) {
                writer.execute(() -> ControlGroups.thaw(node, Release.TAG));
            }
        };
    }
}
