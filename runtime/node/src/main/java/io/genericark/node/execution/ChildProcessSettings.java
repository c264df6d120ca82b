package io.genericark.node.execution;

import io.genericark.guard.GuardSettings;
import io.genericark.kitclient.KitHostLaunch;
import io.genericark.kitclient.protocol.AdapterSettings;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.PeerNode;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.node.common.DrillRecord;
import io.genericark.node.common.NodeSettings;
import io.genericark.process.ProcessMarker;
import java.util.List;

/** How the two child processes of a node are started. */
public final class ChildProcessSettings {
    private ChildProcessSettings() {}

    static GuardSettings guard(NodeSettings settings) {
        return new GuardSettings(
                settings.marker(),
                settings.lossAction(),
                settings.timing().fenceMillis(),
                settings.timing().leaseMillis(),
                settings.guardLog(),
                settings.sysrqFile(),
                ReleaseDirectory.of(settings),
                settings.timing().heartbeatMillis(),
                settings.watchdog());
    }

    public static HostSettings host(NodeSettings settings) {
        return new HostSettings(
                settings.self().value(),
                peers(settings),
                ScriptDirectories.withShipped(settings.scriptsDir()),
                settings.pluginsDir(),
                settings.runDir().resolve("kit-host"),
                ReleaseDirectory.of(settings),
                settings.secretsDir(),
                settings.stateDir().resolve("resources"),
                new AdapterSettings(
                        settings.ocfRoot(),
                        settings.systemctl(),
                        settings.runDir().resolve("kit-host").resolve("adapters"),
                        settings.stateDir().resolve("kits"),
                        ReleaseDirectory.of(settings)),
                settings.longestCall(),
                settings.python());
    }

    static KitHostLaunch kitHost(NodeSettings settings) {
        return KitHostLaunch.ofThisJvm(host(settings), new ProcessMarker("ARK_GUARD", settings.marker()))
                .with(List.of(new DrillRecord(settings.runDir()).kitHostOption()))
                .with(settings.kitHostJvmOptions());
    }

    private static List<PeerNode> peers(NodeSettings settings) {
        return settings.consensus().entrySet().stream()
                .filter(member -> !member.getKey().equals(settings.self()))
                .map(member ->
                        new PeerNode(member.getKey().value(), member.getValue().getHostString()))
                .toList();
    }
}
