package io.genericark.testbed;

import static io.genericark.testbed.ScriptCluster.NODES;
import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code ark data restart} puts changed settings in force while a client writes. */
@org.junit.jupiter.api.Tag("long")
class PostgresqlRestartIT {
    private static final Tag PG = new Tag("pg");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root = Path.of("");

    @Test
    void aLimitIsLoweredAndRaisedWithOneSwitchoverEachAndABadSettingStopsTheRestart() throws Exception {
        var cluster = ScriptCluster.withSample("postgresql.py", root, "");
        try (var database = new ReplicatedPostgresql(cluster, NODES, root, PG);
                cluster) {
            try {
                cluster.start();
                database.create();
                assertThat(change(database, 50, B)).containsExactly(B, C, A, C);
                assertThat(change(database, 120, A)).containsExactly(A, C);
                stopAtBadSetting(database);
            } catch (Exception | AssertionError e) {
                System.err.println(database.logs());
                throw e;
            }
        }
    }

    @Test
    void theResourceHoldsTheSettingsAndARestartDoesNotDropThoseOfThePrimary() throws Exception {
        var cluster = ScriptCluster.withSample("postgresql.py", root, "");
        try (var database = new ReplicatedPostgresql(cluster, NODES, root, PG);
                cluster) {
            try {
                cluster.start();
                database.create();
                var shell = cluster.node(C);
                var started = List.of(database.servers.postmaster(A), database.servers.postmaster(B));

                assertThat(shell.ark("resource", "set", "pg", "settings=work_mem = 7MB\nshared_buffers = 20MB"))
                        .doesNotContain("next restore");
                for (var node : NODES) {
                    awaitAnswer(shell, "status", "settings on " + node + " await a restart: shared_buffers");
                    eventually()
                            .until(() ->
                                    database.servers.must(node, "show work_mem").equals("7MB"));
                }
                assertThat(List.of(database.servers.postmaster(A), database.servers.postmaster(B)))
                        .isEqualTo(started);

                configure(database, A, "max_files_per_process = 999");
                awaitAnswer(shell, "status", "differs from that of the primary on node-a: max_files_per_process");
                assertThat(shell.ark("data", "restart", "pg", "--yes"))
                        .contains("lacks settings that await a restart on node-a: max_files_per_process");

                shell.ark("resource", "set", "pg", "settings=shared_buffers = 20MB\nmax_files_per_process = 999");
                database.awaitProtected(A);
                assertThat(shell.ark("data", "restart", "pg", "--yes")).endsWith("the primary is on node-b\n");
                for (var node : NODES) {
                    eventually()
                            .until(() -> database.servers
                                    .must(node, "show shared_buffers")
                                    .equals("20MB"));
                }
                database.assertNothingIsLost(B);
            } catch (Exception | AssertionError e) {
                System.err.println(database.logs());
                throw e;
            }
        }
    }

    /** Returns the replicas that were restarted, in order. */
    private static List<NodeId> change(ReplicatedPostgresql database, int connections, NodeId next) throws Exception {
        var shell = database.cluster.node(C);
        for (var node : NODES) {
            configure(database, node, "max_connections = " + connections);
        }
        for (var node : NODES) {
            awaitAnswer(shell, "status", "settings on " + node + " await a restart: max_connections");
        }

        var said = shell.ark("data", "restart", "pg", "--yes");

        System.out.print(said);
        assertThat(said).containsOnlyOnce("switching over").endsWith("the primary is on " + next + "\n");
        for (var node : NODES) {
            assertThat(database.servers.must(node, "show max_connections")).isEqualTo(Integer.toString(connections));
        }
        database.assertNothingIsLost(next);
        eventually().until(() -> !shell.ark("status").contains("await a restart"));
        var prefix = "restarting the replica on ";
        return said.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> new NodeId(line.substring(prefix.length())))
                .toList();
    }

    private static void stopAtBadSetting(ReplicatedPostgresql database) throws Exception {
        var servers = database.servers;
        var untouched = List.of(servers.postmaster(A), servers.postmaster(C));
        configure(database, B, "max_files_per_process = 1");

        var said = database.cluster.node(C).ark("data", "restart", "pg", "--to", "node-c", "--yes");

        System.out.print(said);
        assertThat(said)
                .contains(
                        "the copy of pg on node-b did not come back",
                        "contains errors",
                        "No further copy was restarted");
        assertThat(List.of(servers.postmaster(A), servers.postmaster(C))).isEqualTo(untouched);
        assertThat(database.cluster.node(C).ark("data", "restart", "pg", "--yes"))
                .contains("node-b is not ready");
        var file = servers.data(B).resolve("postgresql.conf");
        Files.writeString(file, Files.readString(file).replace("max_files_per_process = 1\n", ""));
        database.assertNothingIsLost(A);
    }

    private static void configure(ReplicatedPostgresql database, NodeId node, String line) throws IOException {
        Files.writeString(
                database.servers.data(node).resolve("postgresql.conf"), line + "\n", StandardOpenOption.APPEND);
    }
}
