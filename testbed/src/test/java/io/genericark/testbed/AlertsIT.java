package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.genericark.alert.Alert;
import io.genericark.alert.AlertsFile;
import io.genericark.alertsender.Delivery;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.NodeMode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Alerts of three real nodes at a real mail server, a real receiver of traps, a webhook, and a destination that never answers. */
@Tag("long")
class AlertsIT {
    private static final List<NodeId> ALL = List.of(TestCluster.A, TestCluster.B, TestCluster.C);
    private static final Path SNMPTRAPD = Path.of("/usr/sbin/snmptrapd");
    private static final Path AIOSMTPD = Path.of("/usr/lib/python3/dist-packages/aiosmtpd");

    @TempDir
    private Path directory = Path.of("");

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final List<String> posted = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (var each : opened.reversed()) {
            each.close();
        }
    }

    private static String text(InetSocketAddress address) {
        return Objects.requireNonNull(address.getAddress()).getHostAddress() + ":" + address.getPort();
    }

    /** A program that writes what it receives into a file. */
    private TextFile receive(String name, String... command) throws IOException {
        var output = directory.resolve(name);
        var process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        opened.add(() -> process.destroyForcibly().waitFor());
        return new TextFile(output);
    }

    private String webhook() throws IOException {
        var server = HttpServer.create(ScriptCluster.freeAddress(), 5);
        server.createContext("/", exchange -> {
            posted.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        opened.add(() -> server.stop(0));
        return text(server.getAddress());
    }

    private String hanging() throws IOException {
        var address = ScriptCluster.freeAddress();
        var server = new ServerSocket(address.getPort(), 50, address.getAddress());
        opened.add(server);
        return text(address);
    }

    @Test
    void anInformCountsOnlyForAUserThatTheReceiverKnows() throws Exception {
        Debian.need(SNMPTRAPD, "snmptrapd");
        var snmp = text(ScriptCluster.freeAddress());
        var users = Files.writeString(directory.resolve("snmptrapd.conf"), """
        createUser known SHA-256 authentication
        createUser -e 0x80007ed90461726b2d70726f64 traps SHA-256 authentication
        authUser log known
        authUser log traps
        """);
        var informs = receive(
                "informs",
                SNMPTRAPD.toString(),
                "-f",
                "-Lo",
                "-C",
                "-c",
                users.toString(),
                "-n",
                "-On",
                "-m",
                "",
                "--persistentDir=" + directory.resolve("snmp"),
                "udp:" + snmp);
        eventually().until(() -> count(informs, "NET-SNMP version") > 0);
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("auth"), "authentication"),
                PosixFilePermissions.fromString("rw-------"));

        assertThat(inform(snmp, "known")).isEmpty();
        assertThat(inform(snmp, "traps"))
                .hasValueSatisfying(why -> assertThat(why).contains("usmStatsUnknownUserNames"));
        eventually().until(() -> count(informs, "this is a test message") == 1);
    }

    private Optional<String> inform(String host, String user) throws Exception {
        var settings = Files.writeString(directory.resolve("alerts.conf"), """
        destinations = [ { type = snmp, host = "%s", confirmed = yes, user = %s, auth-password = "secret:auth" } ]
        """.formatted(host, user));
        return new Delivery(directory).failure(AlertsFile.read(settings).getFirst(), Alert.test("prod", "node-a", 1));
    }

    @Test
    void aServiceWithoutProtectionIsToldOnceAlthoughItsSenderDiesAndCountsInTheReport() throws Exception {
        var settings = Files.writeString(directory.resolve("alerts.conf"), """
                destinations = [{ type = webhook, url = "http://%s/", kinds = unprotected, unprotected-after = 1m }]
                """.formatted(webhook()));
        var cluster = new TestCluster(directory, ALL, "ark.alerts-file = \"" + settings + "\"\n");
        opened.add(cluster);
        cluster.heal();
        var owner = cluster.node(TestCluster.A);
        var standbys = List.of(TestCluster.B, TestCluster.C);
        for (var standby : standbys) {
            TestCluster.accepted(owner, new Command.SetMode(standby, NodeMode.STANDBY));
        }

        eventually().atMost(Duration.ofMinutes(3)).until(() -> !posted.isEmpty());
        assertThat(posted.getFirst()).contains(cluster.tag() + " has had no protection for", "ark node resume");
        assertThat(owner.snapshot().node().unprotectedSince()).containsOnlyKeys(cluster.tag());
        var begun = new JsonMapper().readTree(posted.getFirst());
        var sender = cluster.node(new NodeId(begun.path("node").asString()));
        for (var node : cluster.nodes()) {
            var incidents = new TextFile(node.stateDir().resolve("alerts").resolve("incidents.json"));
            var progress = new TextFile(node.stateDir().resolve("alerts").resolve("progress"));
            eventually()
                    .until(() -> count(incidents, begun.path("id").asString()) > 0
                            && count(progress, begun.path("id").asString()) > 0);
        }
        sender.kill();
        sender.start();
        cluster.awaitAllJoined();
        for (var standby : standbys) {
            TestCluster.accepted(owner, new Command.SetMode(standby, NodeMode.ONLINE));
        }

        eventually().until(() -> posted.size() > 1);
        var ended = new JsonMapper().readTree(posted.get(1));
        assertThat(ended.path("text").asString()).contains("OK: " + cluster.tag() + " has protection again");
        assertThat(ended.path("id")).isEqualTo(begun.path("id"));
        var report = new JsonMapper().readTree(sender.ark("history", "report", "-o", "json"));
        assertThat(report.path("caveats").toString()).doesNotContain("record of protection");
        assertThat(report.at("/protection/0/notProtectedMillis").asLong()).isPositive();
        assertThat(posted).hasSize(2);
    }

    /** How it went with each destination, by the files of the nodes. */
    private static List<String> attempts(TestCluster cluster) throws IOException {
        var found = new ArrayList<String>();
        for (var node : cluster.nodes()) {
            try (var files = Files.walk(node.stateDir().resolve("alerts"))) {
                for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                    found.add(node.id() + " " + file.getFileName() + ": " + Files.readString(file));
                }
            }
        }
        return found;
    }

    private static long count(TextFile file, String part) {
        return file.lines().stream().filter(line -> line.contains(part)).count();
    }

    @Test
    void eachDestinationIsToldOnceOfAFailoverAlthoughTheOwnerWasTheSenderAndAnotherOneHangs() throws Exception {
        Debian.need(SNMPTRAPD, "snmptrapd");
        Debian.need(AIOSMTPD, "python3-aiosmtpd");
        var smtp = text(ScriptCluster.freeAddress());
        var snmp = text(ScriptCluster.freeAddress());
        var mails = receive("mails", "/usr/bin/python3", "-u", "-m", "aiosmtpd", "-n", "-l", smtp);
        var traps = receive(
                "traps",
                SNMPTRAPD.toString(),
                "-f",
                "-Lo",
                "-C",
                "-n",
                "-On",
                "-m",
                "",
                "--disableAuthorization=yes",
                "udp:" + snmp);
        var settings = directory.resolve("alerts.conf");
        Files.writeString(settings, """
                destinations = [
                  { type = webhook, name = hangs, url = "http://%s/", kinds = failover }
                  { type = webhook, url = "http://%s/", kinds = failover }
                  { type = mail, to = "ops@example.com", server = "%s", kinds = failover }
                  { type = snmp, host = "%s", kinds = failover }
                ]
                """.formatted(hanging(), webhook(), smtp, snmp));
        var cluster = new TestCluster(directory, ALL, "ark.alerts-file = \"" + settings + "\"\n");
        opened.add(cluster);
        cluster.heal();

        var sender = cluster.node(TestCluster.A).snapshot().state().nodes().values().stream()
                .min(Comparator.comparingLong(ClusterNode::joinedAtMillis).thenComparing(ClusterNode::id))
                .map(ClusterNode::id)
                .orElseThrow();
        if (!sender.equals(TestCluster.A)) {
            TestCluster.accepted(
                    cluster.node(TestCluster.A), new Command.Switchover(cluster.tag(), sender, "the test wants it"));
            cluster.awaitInService(sender);
        }
        var home = cluster.node(sender).home();
        eventually()
                .until(() ->
                        Files.exists(home.resolve("state").resolve("alerts").resolve("progress")));
        cluster.node(sender).endAll();

        var moved = "OK: " + cluster.tag() + " failed over from " + sender + " to ";
        eventually().untilAsserted(() -> {
            assertThat(posted).as(cluster.tails()).hasSize(1).first().asString().contains(moved, sender + " is lost");
            assertThat(count(mails, "Subject: ")).isEqualTo(1);
            assertThat(count(traps, moved)).isEqualTo(1);
        });
        cluster.node(sender).start();
        cluster.awaitAllJoined();
        assertThat(posted).as("%s", attempts(cluster)).hasSize(1);
        assertThat(count(mails, "Subject: ")).isEqualTo(1);
        assertThat(count(traps, moved)).isEqualTo(1);

        var other = cluster.node(sender.equals(TestCluster.B) ? TestCluster.C : TestCluster.B);
        var configuration = other.home().resolve("node.conf").toString();
        assertThat(other.ark("alert", "test", "mail", "--config", configuration))
                .contains("sent");
        assertThat(count(mails, "this is a test message from " + other.id())).isPositive();
    }
}
