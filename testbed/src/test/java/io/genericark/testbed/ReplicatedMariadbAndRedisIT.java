package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.replication.Replication;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.replication.Standby;
import io.genericark.demo.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One resource on nodes that begin without data: a switchover, the loss of the primary's machine, and its return. See also {@link MariadbFailuresIT}. */
@org.junit.jupiter.api.Tag("long")
class ReplicatedMariadbAndRedisIT {
    private static final Tag DB = new Tag("db");

    private final SortedMap<NodeId, Integer> ports = new TreeMap<>();
    private final SortedMap<NodeId, SortedMap<String, String>> ofNodes = new TreeMap<>();
    private final List<String> acknowledged = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root = Path.of("");

    /** The client of one kind of database. */
    private interface Client {
        void write(NodeId node, String number) throws IOException, InterruptedException;

        String read(NodeId node) throws IOException, InterruptedException;
    }

    @BeforeEach
    void choosePorts() throws IOException {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        var free = new FreePorts();
        for (var node : ScriptCluster.NODES) {
            ports.put(node, free.next());
        }
    }

    @Test
    void synchronousMariadbLosesNothing() throws Exception {
        var servers = new MariadbServers(root, ScriptCluster.NODES);
        ScriptCluster.NODES.forEach(node -> ofNodes.put(node, new TreeMap<>(servers.parameters(node))));
        run("mariadb.py", ReplicationPolicy.OFF.withMode(ReplicationPolicy.Mode.SYNCHRONOUS), new Client() {
            @Override
            public void write(NodeId node, String number) throws IOException, InterruptedException {
                var schema = "create database shop; create table shop.numbers (n int primary key);";
                servers.must(
                        node,
                        (acknowledged.isEmpty() ? schema : "") + "insert into shop.numbers values (" + number + ")");
            }

            @Override
            public String read(NodeId node) throws IOException, InterruptedException {
                return servers.must(node, "select n from shop.numbers");
            }
        });
    }

    @Test
    void twoNodesOfMariadbAndAStoreGoOnWhenEitherDies() throws Exception {
        var nodes = List.of(A, B);
        var servers = new MariadbServers(root, nodes);
        var store = "ark.store = \"" + Files.createDirectory(root.resolve("store")) + "\"\n";
        var cluster = ScriptCluster.withSample("mariadb.py", root, nodes, store);
        try (var database = new ReplicatedMariadb(cluster, nodes, DB, servers);
                cluster) {
            try {
                cluster.start();
                database.create();
                TestCluster.awaitAnswer(cluster.node(A), "status", "store", "idle");
                database.powerOff(A);
                database.assertNothingIsLost(B);
                database.start(A);
                database.assertNothingIsLost(B);

                TestCluster.awaitAnswer(cluster.node(B), "status", "store", "idle");
                database.powerOff(A);
                database.assertNothingIsLost(B);
            } catch (Exception | AssertionError e) {
                System.err.println(database.logs());
                throw e;
            }
        }
    }

    @Test
    void asynchronousRedisLosesNothingThatAReplicaHas() throws Exception {
        Debian.need(Path.of("/usr/bin/redis-server"), "redis-server");
        for (var node : ScriptCluster.NODES) {
            var home = createHome(node);
            Files.writeString(home.resolve("redis.conf"), "bind 127.0.0.1\nappendonly yes\n");
            ofNodes.put(node, new TreeMap<>(Map.of("data-directory", home.toString())));
        }
        var policy = ReplicationPolicy.OFF
                .withMode(ReplicationPolicy.Mode.ASYNCHRONOUS)
                .withAcceptLoss(1 << 20);
        run("redis.mjs", policy, new Client() {
            @Override
            public void write(NodeId node, String number) throws IOException, InterruptedException {
                assertThat(redis(node, "SADD", "numbers", number)).isEqualTo("1");
                eventually()
                        .until(() -> redis(A.equals(node) ? C : A, "SISMEMBER", "numbers", number)
                                        .equals("1")
                                && redis(C, "SISMEMBER", "numbers", number).equals("1"));
            }

            @Override
            public String read(NodeId node) throws IOException, InterruptedException {
                return redis(node, "SMEMBERS", "numbers");
            }
        });
    }

    private String redis(NodeId node, String... command) throws IOException, InterruptedException {
        var argv = new ArrayList<>(List.of("redis-cli", "-p", String.valueOf(ports.get(node))));
        argv.addAll(List.of(command));
        return Debian.must(argv);
    }

    private Path home(NodeId node) {
        return root.resolve("server-" + node);
    }

    private Path createHome(NodeId node) throws IOException {
        var owner = root.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("redis");
        return Files.setOwner(Files.createDirectory(home(node)), owner);
    }

    private void run(String kitFile, ReplicationPolicy policy, Client client) throws Exception {
        try (var cluster = ScriptCluster.withSample(kitFile, root, "")) {
            try {
                cluster.start();
                var members = ports.entrySet().stream()
                        .map(each -> each.getKey() + "=127.0.0.1:" + each.getValue())
                        .collect(Collectors.joining(","));
                var kit = kitFile.substring(0, kitFile.indexOf('.'));
                cluster.create(DB, kit, ScriptCluster.NODES, new TreeMap<>(Map.of("members", members)), ofNodes);
                accepted(cluster.anyNode(), new Command.SetReplication(DB, policy));
                cluster.restore(DB, A);
                writeWhenProtected(cluster, A, client);

                cluster.switchover(DB, B);
                writeWhenProtected(cluster, B, client);

                cluster.node(B).powerOff();
                killServers(home(B));
                eventually().until(() -> !B.equals(replication(cluster).primary()));
                var successor = Objects.requireNonNull(replication(cluster).primary());
                cluster.awaitInService(DB, successor);
                assertThat(client.read(successor).lines()).containsAll(acknowledged);
                cluster.node(B).start();
                writeWhenProtected(cluster, successor, client);

                for (var node : ScriptCluster.NODES) {
                    eventually().until(() -> client.read(node).lines().toList().containsAll(acknowledged));
                }
            } catch (Exception | AssertionError e) {
                System.err.println(cluster.tails());
                throw e;
            }
        } finally {
            killServers(root);
        }
    }

    private void writeWhenProtected(ScriptCluster cluster, NodeId primary, Client client) throws Exception {
        eventually().until(() -> {
            var replication = replication(cluster);
            var count = replication.policy().mode() == ReplicationPolicy.Mode.SYNCHRONOUS ? 1 : 0;
            return primary.equals(replication.primary())
                    && replication.isReported()
                    && replication.witnesses().count() == count
                    && ScriptCluster.NODES.stream()
                            .filter(node -> !node.equals(primary))
                            .allMatch(node -> replication.report().standby(node).link() == Standby.Link.FOLLOWING);
        });
        for (int i = 0; i < 10; i++) {
            var number = Integer.toString(acknowledged.size());
            client.write(primary, number);
            acknowledged.add(number);
        }
    }

    private static Replication replication(ScriptCluster cluster) throws IOException {
        return cluster.node(A).snapshot().state().replicationOf(DB);
    }

    /**
     * Kills the servers that work below this directory. Both kinds work in their data directories, and do not carry the
     * mark of their node.
     */
    private static void killServers(Path below) {
        ProcessHandle.allProcesses()
                .filter(process -> process.info().command().orElse("").matches(".*/(mariadbd|redis-[a-z-]+)"))
                .filter(process -> worksBelow(process, below))
                .forEach(ProcessHandle::destroyForcibly);
    }

    private static boolean worksBelow(ProcessHandle process, Path directory) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/cwd"))
                    .startsWith(directory);
        } catch (IOException hasEnded) {
            return false;
        }
    }
}
