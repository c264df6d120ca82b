package io.genericark.demo.scenario;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.NodeFiles;
import io.genericark.demo.cluster.ScenarioFailed;
import io.genericark.demo.cluster.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One machine alone. Its service is killed and restarted; then a stuck program holds its port until the machine reboots. */
final class OneServer implements Scenario {

    @Override
    public String name() {
        return "one-server";
    }

    @Override
    public String promise() {
        return "on one machine alone, a service that dies is restarted; when restarts do not help, an alert is sent and the machine reboots";
    }

    @Override
    public ClientPath clientPath() {
        return ClientPath.OWN_ADDRESS;
    }

    @Override
    public int fewestNodes() {
        return 1;
    }

    @Override
    public List<NodeId> nodes(List<NodeId> asked) {
        return asked.subList(0, 1);
    }

    @Override
    public String run(DemoCluster cluster) throws IOException {
        var node = cluster.awaitService();
        var files = cluster.files(node);
        var alerts = receiveAlerts(files);
        new KillService().run(cluster);
        if (Files.exists(files.rebootRequest())) {
            throw new ScenarioFailed(node + " asked for a reboot, although a restart was enough");
        }

        try (var _ = occupyPort(cluster, node)) {
            Waiting.until(node + " asks for a reboot", () -> Files.exists(files.rebootRequest()));
            if (!lines(alerts).contains(node + " reboots")) {
                throw new ScenarioFailed(node + " reboots without an alert");
            }
            cluster.timeline().add("demo", node + " has asked for a reboot; the demo ends all its processes instead");
            cluster.kill(node);
        }
        cluster.start(node);
        cluster.awaitService();
        Waiting.until(
                "an alert says that " + node + " is back", () -> lines(alerts).contains(node + " is back"));
        lines(alerts).lines().forEach(line -> cluster.timeline().add("alert", line));
        return "stayed=" + node + " reboots=1";
    }

    /** Returns the file that gets a line for each alert. */
    private static Path receiveAlerts(NodeFiles files) throws IOException {
        var received = Files.createFile(files.directory().resolve("alerts.txt"));
        var program = Files.writeString(
                files.directory().resolve("receive-alert"),
                "#!/bin/sh\nprintf '%s\\n' \"$ARK_ALERT_TEXT\" >>\"$(dirname \"$0\")/alerts.txt\"\n");
        Files.writeString(
                files.alertsFile(),
                "destinations = [{ type = command, command = [sh, \"\"\"" + program + "\"\"\"] }]\n");
        return received;
    }

    /** The node stands still meanwhile, so that it does not restart the service first. Connections are closed at once. */
    private static ServerSocket occupyPort(DemoCluster cluster, NodeId node) {
        var port = cluster.servicePort(node);
        cluster.freeze(node);
        cluster.killService(node);
        var socket = Waiting.untilPresent("port " + port + " is free", () -> bind(port));
        cluster.timeline().add("demo", "a stuck program holds port " + port + " until the next reboot");
        Thread.ofVirtual().name("occupant").start(() -> {
            try {
                while (true) {
                    socket.accept().close();
                }
            } catch (IOException e) {
                cluster.timeline().add("demo", "port " + port + " is free again: " + e.getMessage());
            }
        });
        cluster.thaw();
        return socket;
    }

    private static Optional<ServerSocket> bind(int port) {
        try {
            return Optional.of(new ServerSocket(port, 0, InetAddress.getLoopbackAddress()));
        } catch (BindException stillInUse) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String lines(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
