package io.genericark.shell.setup;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.process.TimeService;
import io.genericark.process.linux.ControlGroupObstacle;
import io.genericark.shell.session.CommandFailure;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether this machine is ready for its node. Opens its own ports for a moment, and sends nothing. */
public final class MachineCheck {
    /** Units that delay {@code time-sync.target}, which otherwise waits for nothing; see systemd.special(7). */
    private static final List<String> TIME_WAITS =
            List.of("systemd-time-wait-sync", "chrony-wait", "ntp-wait", "ntpsec-wait");

    private MachineCheck() {}

    /** The ports that something else uses. The consensus port is used on every path. */
    public static List<Diagnostic> ports(NodeEntry self) {
        var problems = new ArrayList<Diagnostic>();
        for (var address : self.addresses()) {
            var socket = new InetSocketAddress(address, self.address().port());
            try (var tcp = new ServerSocket()) {
                tcp.bind(socket);
            } catch (IOException e) {
                problems.add(taken(MessageId.TCP_PORT_UNUSABLE, "-tlnp", socket, e));
            }
        }
        for (var path : self.paths()) {
            var socket = path.numeric();
            try (var udp = new DatagramSocket(socket)) {
                assert udp.isBound();
            } catch (IOException e) {
                problems.add(taken(MessageId.UDP_PORT_UNUSABLE, "-ulnp", socket, e));
            }
        }
        return problems;
    }

    private static Diagnostic taken(MessageId id, String ss, InetSocketAddress socket, IOException e) {
        return Diagnostic.error(
                Message.of(id, socket.getPort(), socket.getHostString()),
                Message.of(e),
                Message.of(
                        "ss {} 'sport = :{}' names the program that uses it. If that is ark itself, stop it first;"
                                + " otherwise choose other ports for the cluster, with --port on the first node",
                        ss,
                        socket.getPort()));
    }

    /** A warning if the kernel does not know this machine's clock to be synchronised. */
    public static Optional<Diagnostic> clock() {
        return TimeService.mayBeSynchronised()
                ? Optional.empty()
                : Optional.of(Diagnostic.warning(
                        Message.of(MessageId.NO_TIME_SERVICE),
                        Message.of(
                                "events of different nodes would be hard to compare, and AWS refuses requests when a clock is minutes off"),
                        Message.of("install chrony, or: timedatectl set-ntp true")));
    }

    /** Whether ark may start before the clock is set. */
    public static Optional<Diagnostic> clockAtBoot() {
        return clockAtBoot(Path.of("/"));
    }

    static Optional<Diagnostic> clockAtBoot(Path root) {
        var waits = Stream.of("etc", "usr/lib", "lib")
                .flatMap(prefix -> Stream.of("sysinit", "time-sync", "multi-user")
                        .map(target -> root.resolve(prefix + "/systemd/system/" + target + ".target.wants")))
                .anyMatch(
                        wants -> TIME_WAITS.stream().anyMatch(unit -> Files.exists(wants.resolve(unit + ".service"))));
        return waits || !Files.isDirectory(root.resolve("run/systemd/system"))
                ? Optional.empty()
                : Optional.of(
                        Diagnostic.warning(
                                Message.of(MessageId.NO_TIME_SYNC_AT_BOOT),
                                Message.of(
                                        "ark may start services before the clock is set; a large step freezes them until other nodes answer"),
                                Message.of(
                                        "systemctl enable chrony-wait; with systemd-timesyncd: systemctl enable systemd-time-wait-sync")));
    }

    /** What firewalld and SELinux would keep a new node from doing. Blocks. */
    static List<Diagnostic> restrictions(NodeEntry self) throws InterruptedException {
        var found = new ArrayList<Diagnostic>();
        if (FirewallCheck.isInstalled()) {
            found.addAll(new FirewallCheck(Programs.OF_MACHINE).problems(self, MachineAddresses.read()));
        }
        SeLinuxCheck.OF_MACHINE.finding().ifPresent(found::add);
        return found;
    }

    /**
     * Finds what the firewall and SELinux restrict for a running node. Its ports are checked if it is the node of
     * {@code /etc/ark/ark.conf}. Blocks.
     */
    public static List<Diagnostic> restrictions(NodeId node) throws InterruptedException {
        var found = new ArrayList<Diagnostic>();
        try {
            var self = FirewallCheck.isInstalled() ? installed(node) : Optional.<NodeEntry>empty();
            if (self.isPresent()) {
                return restrictions(self.get());
            }
        } catch (CommandFailure e) {
            found.add(FirewallCheck.unchecked(Message.of("the ports cannot be read from {}", Place.MACHINE.config())));
        }
        SeLinuxCheck.OF_MACHINE.finding().ifPresent(found::add);
        return found;
    }

    private static Optional<NodeEntry> installed(NodeId node) {
        return ExistingNode.read(Place.MACHINE)
                .filter(existing -> existing.name().equals(node))
                .flatMap(existing -> existing.cluster().node(node));
    }

    /** Whether the guard will be weaker than it could be. */
    static Optional<Diagnostic> controlGroups() {
        return ControlGroupObstacle.ofMachine()
                .map(obstacle -> Diagnostic.warning(
                        Message.of(MessageId.NO_CONTROL_GROUPS),
                        Message.unstructured(obstacle.why()),
                        Message.unstructured(obstacle.next())));
    }
}
