package io.genericark.config;

import io.genericark.core.NodeId;
import io.genericark.core.state.NodeRole;
import io.genericark.store.objects.StoreAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of one node, checked and complete. Each component is documented in {@code reference.conf}.
 *
 * @param file where it was read from
 * @param text all keys as HOCON, with the defaults and with absolute paths
 * @param programPlugins the kit jars that came with the program; empty when only those in {@code pluginsDir} are used
 */
public record ArkConfig(
        Path file,
        Cluster cluster,
        Node node,
        List<Member> nodes,
        Optional<StoreAddress> store,
        List<HostPort> tcpRemote,
        TimingConfig timing,
        QuorumLossAction quorumLossAction,
        Path scriptsDir,
        Path pluginsDir,
        Optional<Path> programPlugins,
        Kits kits,
        Duration preflightInterval,
        Duration standbyInterval,
        Optional<LocalTime> rehearsalTime,
        Health health,
        KitHost kitHost,
        Guard guard,
        Log log,
        Path alertsFile,
        Metrics metrics,
        String text) {
    public ArkConfig {
        nodes = List.copyOf(nodes);
        tcpRemote = List.copyOf(tcpRemote);
    }

    public record Cluster(String name, Path keyFile) {}

    public record Node(
            NodeId name,
            Path stateDir,
            Path runDir,
            Path adminSocket,
            Optional<String> adminGroup,
            Optional<String> operatorGroup,
            Optional<String> readGroup,
            List<String> rebootCommand) {
        public Node {
            rebootCommand = List.copyOf(rebootCommand);
        }
    }

    /** One node of the cluster: where its consensus listens, and its end of each communication path. */
    public record Member(NodeId name, NodeRole role, HostPort address, List<InetSocketAddress> paths) {
        public Member {
            paths = List.copyOf(paths);
        }
    }

    /** Where kits find what is not in their own files. */
    public record Kits(Path secretsDir, Python python, Path ocfRoot, String systemctl, List<Path> trustedCertificates) {
        public Kits {
            trustedCertificates = List.copyOf(trustedCertificates);
        }
    }

    /**
     * The checks of this machine; with an interval of zero none runs.
     *
     * @param ping one host of each entry must answer
     * @param units full names, such as {@code chronyd.service}
     */
    public record Health(
            boolean ec2Events,
            List<Path> disks,
            long minFreeBytes,
            List<List<PingHost>> ping,
            List<String> units,
            Duration leadTime,
            Duration hold,
            Duration interval) {
        public Health {
            disks = List.copyOf(disks);
            ping = List.copyOf(ping);
            units = List.copyOf(units);
        }
    }

    public record KitHost(long maxHeapMebibytes, List<String> jvmArgs) {
        public KitHost {
            jvmArgs = List.copyOf(jvmArgs);
        }
    }

    /** The guard's settings. Without a watchdog, only the guard itself enforces the end of a lease. */
    public record Guard(Path logFile, long clockJumpMillis, Path sysrqFile, Optional<Path> watchdog) {}

    /** The log's settings. Without a file it goes to standard error, which does not rotate. */
    public record Log(LogLevel level, Optional<Path> file, LogFormat format, long maxBytes, int keep) {}

    /** Where measurements can be read; nowhere if both are empty. */
    public record Metrics(Optional<HostPort> listen, Optional<Path> file) {}

    /** What happens to the resources of a node that has lost its lease. */
    public enum QuorumLossAction {
        KILL,
        REBOOT,
        OSU
    }

    /** What runs Python files. */
    public enum Python {
        AUTO,
        GRAALPY,
        SYSTEM
    }

    /** How much is logged. */
    public enum LogLevel {
        ERROR,
        WARN,
        INFO,
        DEBUG,
        TRACE
    }

    /** What a line of the log looks like. */
    public enum LogFormat {
        TEXT,
        JSON
    }

    /** This node's own entry in the list of nodes. */
    public Member self() {
        return nodes.stream()
                .filter(member -> member.name().equals(node.name()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("checked when the configuration was read"));
    }

    /** All other nodes. */
    public List<Member> peers() {
        return nodes.stream()
                .filter(member -> !member.name().equals(node.name()))
                .toList();
    }
}
