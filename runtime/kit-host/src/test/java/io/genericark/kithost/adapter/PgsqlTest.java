package io.genericark.kithost.adapter;

import static io.genericark.testing.Prerequisites.requireFile;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.FreePort;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's agent for PostgreSQL, with a cluster of the test's own. */
@Tag("ci")
class PgsqlTest {

    private static final String BIN = "/usr/lib/postgresql/15/bin/";

    @SuppressWarnings("NullAway.Init") // made by initialize
    private Path home;

    @SuppressWarnings("NullAway.Init") // made by initialize
    private String port;

    @BeforeAll
    static void requireAgent() {
        Machine.requireAgent("pgsql");
        requireFile(Path.of(BIN, "initdb"), "postgresql-15");
    }

    @Test
    void postgresqlAnswersWhileInServiceAndIsRecoveredAndEndsWithItsRight(@TempDir Path directory) throws Exception {
        initialize(directory);
        RecoveryKit kit = new Machine(directory).wrapped("pgsql", "").kit("ocf:heartbeat:pgsql");
        ContractContext resource = Machine.resource(kit, "db", parameters());
        try {
            kit.restore(resource);
            assertThat(answer()).isEqualTo("42");
            assertThat(kit.quickCheck(resource)).isEqualTo(Health.healthy());

            Machine.kill(pidFile());
            assertThat(kit.quickCheck(resource)).isInstanceOf(Health.Failed.class);
            kit.recover(resource);
            assertThat(answer()).isEqualTo("42");

            ProcessHandle recovered = Machine.process(pidFile());
            Machine.release(resource.letGoSteps().getLast());
            Machine.awaitEnd(recovered);
        } finally {
            kit.remove(resource);
        }
        assertThat(kit.quickCheck(resource)).isInstanceOf(Health.Failed.class);
    }

    @Test
    @Tag("long")
    void onePromotedInstanceMovesWithItsDataAndKeepsTheLockOfACrash(@TempDir Path directory) throws Exception {
        initialize(directory);
        RecoveryKit kit = new Machine(directory).isolated("pgsql").kit("ocf:heartbeat:pgsql");
        ContractContext first = promotable(kit, "node-a");
        ContractContext second = promotable(kit, "node-b");
        Path lock = home.resolve("tmp/PGSQL.lock");
        try {
            kit.restore(first);
            kit.restore(first);
            sql("create table t as select 1 as n");

            kit.remove(first);
            assertThat(lock).doesNotExist();
            kit.restore(second);
            assertThat(kit.quickCheck(second)).isEqualTo(Health.healthy());
            sql("insert into t values (2)");

            Machine.kill(pidFile());
            assertThat(kit.quickCheck(second)).isInstanceOf(Health.Failed.class);
            assertThatThrownBy(() -> kit.recover(second)).hasMessageContaining("You have to remove " + lock);
            Files.delete(lock);
            kit.restore(second);
            sql("insert into t values (3)");
            assertThat(sql("select count(*) from t")).isEqualTo("3");

            ProcessHandle server = Machine.process(pidFile());
            Machine.release(second.letGoSteps().getLast());
            Machine.awaitEnd(server);
            assertThat(lock).exists();
        } finally {
            kit.remove(second);
        }
    }

    @Test
    @Tag("long")
    void aPromotableResourceIsRemovedAndReleasedWhereItsDiskIsNotMounted(@TempDir Path directory) throws Exception {
        home = directory.resolve("unmounted");
        port = Integer.toString(FreePort.next());
        RecoveryKit kit = new Machine(directory).isolated("pgsql").kit("ocf:heartbeat:pgsql");
        ContractContext resource = promotable(kit, "node-a");

        assertThatThrownBy(() -> kit.restore(resource))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.NOT_STARTED));
        kit.remove(resource);
        Machine.release(resource.letGoSteps().getLast());
    }

    private ContractContext promotable(RecoveryKit kit, String node) throws KitException {
        Map<String, String> given = new HashMap<>(parameters());
        given.putAll(Map.of("rep_mode", "async", "node_list", node, "master_ip", "127.0.0.1", "tmpdir", home + "/tmp"));
        return Machine.resource(kit, "db", given).on(node).within(Duration.ofMinutes(2));
    }

    private Map<String, String> parameters() {
        return Map.of(
                "pgctl", BIN + "pg_ctl",
                "psql", BIN + "psql",
                "pgdata", home + "/data",
                "config", home + "/data/postgresql.conf",
                "socketdir", home.toString(),
                "logfile", home + "/log",
                "pgport", port);
    }

    private void initialize(Path directory) throws IOException, InterruptedException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        home = Files.createDirectories(directory.resolve("postgres"));
        Machine.run("chown", "postgres", home.toString());
        asPostgres(BIN + "initdb", "--no-sync", "--auth=trust", "-D", home + "/data");
        port = Integer.toString(FreePort.next());
        Files.writeString(
                home.resolve("data/postgresql.conf"),
                "fsync = off\nlisten_addresses = '127.0.0.1'\nshared_buffers = 8MB\n" + "unix_socket_directories = '"
                        + home + "'\n");
    }

    private String answer() throws IOException, InterruptedException {
        return sql("select 6 * 7");
    }

    private String sql(String statement) throws IOException, InterruptedException {
        return asPostgres(BIN + "psql", "-h", home.toString(), "-p", port, "-Atqc", statement)
                .strip();
    }

    private Path pidFile() {
        return home.resolve("data/postmaster.pid");
    }

    private static String asPostgres(String... argv) throws IOException, InterruptedException {
        String[] command = new String[argv.length + 4];
        System.arraycopy(new String[] {"runuser", "-u", "postgres", "--"}, 0, command, 0, 4);
        System.arraycopy(argv, 0, command, 4, argv.length);
        return Machine.run(command);
    }
}
