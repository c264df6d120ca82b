package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.FreePort;
import io.genericark.api.Health;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Real servers under {@code mariadb.py} with the policy {@code replication}, without nodes. A DBA works on each replica. */
abstract class MariadbReplicas {
    static final String A = "node-a";
    static final String B = "node-b";
    static final String C = "node-c";

    final Map<String, MariadbServer> servers = new HashMap<>();
    final Map<String, Callable<ContractContext>> resources = new HashMap<>();
    final Load load = new Load();
    final RecoveryKit kit = SampleKitContract.load("mariadb", Python.SYSTEM);
    ReplicaSet set = new ReplicaSet(kit, Map.of());
    Path root = Path.of("");
    String routine = MariadbServer.ROUTINE;

    @BeforeEach
    void letMariadbIn(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        root = Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void endAll() throws Exception {
        set.killAll();
    }

    void define(String... names) throws IOException {
        List<String> members = new ArrayList<>();
        for (String name : names) {
            members.add(name + "=127.0.0.1:" + FreePort.next());
            servers.put(name, new MariadbServer(root.resolve(name)));
            resources.put(name, () -> {
                Map<String, String> parameters = new HashMap<>(server(name).parameters());
                parameters.put("members", String.join(",", members));
                parameters.put("port", Integer.toString(FreePort.next()));
                return ContractContext.open(kit, "db", parameters).on(name).within(Duration.ofMinutes(5));
            });
        }
        set = new ReplicaSet(kit, resources);
    }

    void begin(int count, String... names) throws Exception {
        define(names);
        create(count, Arrays.stream(names).skip(1).toArray(String[]::new));
    }

    void create(int count, String... replicas) throws Exception {
        set.create(A, count);
        set.follow(replicas);
        server(A).ask("create database shop; create table shop.numbers (n int primary key)");
        settle(A, replicas);
    }

    /** Afterwards every server has every acknowledged row, and each replica has logged statements of its own. */
    void settle(String primary, String... replicas) throws Exception {
        assertThat(server(primary).numbers()).containsAll(load.acknowledged());
        await().pollInSameThread()
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptionsMatching(e -> String.valueOf(e.getMessage()).contains("cannot reach"))
                .until(() -> {
                    set.follow(replicas);
                    return true;
                });
        for (String replica : replicas) {
            server(replica).ask(routine);
        }
        set.follow(replicas);
        set.awaitFollowing(replicas);
        assertThat(set.kitOf(primary).quickCheck(set.on(primary))).isEqualTo(Health.healthy());
        for (String replica : replicas) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            server(replica).numbers().equals(server(primary).numbers()));
            assertThat(server(replica).ask("select @@read_only + 0")).containsExactly("1");
        }
    }

    MariadbServer server(String node) {
        return Objects.requireNonNull(servers.get(node));
    }

    Process insert(String node, int number) throws IOException {
        return server(node).begin("insert into shop.numbers values (" + number + ")");
    }

    Process insertThatWaits(String node, int number) throws IOException {
        Process process = insert(node, number);
        awaitWaiting(node, 0);
        return process;
    }

    /** Until the kit takes the commit for stalled. */
    void awaitLongWait(String node) {
        awaitWaiting(node, 2);
    }

    void awaitWaiting(String node, int seconds) {
        String waiting =
                "select id from information_schema.processlist where state like '%semi-sync ACK%' and time >= ";
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !server(node).ask(waiting + seconds).isEmpty());
    }
}
