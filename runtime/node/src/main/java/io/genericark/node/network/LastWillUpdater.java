package io.genericark.node.network;

import io.genericark.core.state.ClusterState;
import io.genericark.guard.LastWill;
import io.genericark.heartbeat.Datagram;
import io.genericark.heartbeat.HeartbeatPaths;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.execution.NodeExecutor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps the guard's {@link LastWill} in line with this node's incarnation, the addresses of its peers and the cluster key. Thread-safe.
 *
 * <p>There is none while this node is no member.
 */
record LastWillUpdater(
        NodeSettings settings,
        Supplier<ClusterState> state,
        LongSupplier incarnation,
        HeartbeatPaths paths,
        NodeExecutor executor,
        Path callsFile) {
    /** How often the last will is checked for a changed cluster key. Every other reason to update it comes with a change of the state. */
    static final Duration INTERVAL = Duration.ofSeconds(2);

    synchronized void update() {
        var now = state.get();
        var own = incarnation.getAsLong();

        executor.leaveWill(
                now.isCurrent(settings.self(), own)
                        ? new LastWill(
                                settings.longestCall().toMillis(),
                                callsFile,
                                paths.seal(new Datagram.LastWill(settings.self().value(), own)))
                        : LastWill.NONE);
    }
}
