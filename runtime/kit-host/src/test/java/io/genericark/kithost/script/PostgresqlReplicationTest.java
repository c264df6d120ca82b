package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.DataCheck;
import io.genericark.api.FreePort;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.Python;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real servers replicate under {@code postgresql.py}. The test calls the actions that the nodes of a cluster would call. */
@Tag("long")
class PostgresqlReplicationTest {

    private static final String USER = "postgres";
    private static Path original = Path.of("");

    private final RecoveryKit kit = SampleKitContract.load("postgresql", Python.SYSTEM);
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, String> settings = new HashMap<>();
    private Path root = Path.of("");

    @BeforeAll
    static void createTheData(@TempDir Path directory) throws Exception {
        Services.need(Services.POSTGRESQL, "postgresql-15");
        Services.needRoot();
        original = Services.directoryOf(USER, open(directory).resolve("data"));
        String data = original.toString();
        Services.run(USER, List.of(program("initdb"), "-D", data, "-A", "trust", "--no-sync", "--wal-segsize=1"));
        Files.writeString(
                original.resolve("postgresql.conf"),
                "listen_addresses = '127.0.0.1'\nshared_buffers = 4MB\nfsync = off\nautovacuum = off\n",
                StandardOpenOption.APPEND);
    }

    @BeforeEach
    void letPostgresIn(@TempDir Path directory) throws IOException {
        root = open(directory);
    }

    @AfterEach
    void endAll() throws Exception {
        for (Node node : nodes) {
            node.die();
        }
    }

    @Test
    void aStandbyThatStillReplaysItsWalIsNoWitness() throws Exception {
        settings.put("synchronous", "true");
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        Node c = new Node("node-c");
        begin(a, b, c);
        b.die();
        c.set("recovery_min_apply_delay = '1h'");
        a.ask("insert into t values (1)");
        a.die();
        c.die();
        kit.restore(b.member());
        kit.restore(c.member());

        assertThatThrownBy(() -> kit.restore(b.primary())).hasMessageContaining("node-c is still replaying its WAL");

        kit.remove(b.primary());
        c.set("recovery_min_apply_delay = 0");
        c.awaitAnswer("select count(*) from t", "1");
        kit.restore(b.primary());
        assertThat(b.ask("select n from t")).isEqualTo("1");
    }

    @Test
    void theParametersOfThePrimaryResourceAreInForceAfterItsRestart() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);

        kit.remove(a.primary());
        settings.putAll(Map.of("synchronous", "true", "keep-wal", "77"));
        kit.restore(a.primary());

        assertThat(a.ask("show synchronous_standby_names")).isEqualTo("ANY 1 (\"node-b\")");
        assertThat(a.ask("show wal_keep_size")).isEqualTo("77MB");

        b.awaitFollowing(a);
        settings.put("keep-wal", "78");
        for (ContractContext resource : List.of(a.primary(), b.member())) {
            assertThat(kit.quickCheck(resource)).isInstanceOf(Health.Drifted.class);
            kit.recover(resource);
            assertThat(kit.quickCheck(resource)).isEqualTo(Health.healthy());
        }
        assertThat(List.of(a.ask("show wal_keep_size"), b.ask("show wal_keep_size")))
                .containsOnly("78MB");
    }

    @Test
    void aPrimaryThatAlterSystemMadeAsynchronousIsReportedAndNotReliedOn() throws Exception {
        settings.putAll(Map.of("synchronous", "true", "max-silence", "1ms"));
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);

        a.set("synchronous_standby_names = ''");
        a.awaitAnswer("show synchronous_standby_names", "");

        assertThat(kit.quickCheck(a.primary()).toString())
                .contains("Healthy", "ALTER SYSTEM RESET synchronous_standby_names");
        assertThat(kit.quickCheck(b.member())).isEqualTo(Health.healthy());
        a.die();
        assertThatThrownBy(() -> kit.restore(b.primary())).hasMessageContaining("max-silence");
    }

    @Test
    void aStandbyThatAlterSystemTiedToAnotherPrimaryFollowsAgain() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        b.set("primary_conninfo = 'host=" + root + "'");
        b.awaitAnswer("select count(*) from pg_stat_wal_receiver where status = 'streaming'", "0");

        assertThat(kit.quickCheck(b.member()).toString()).contains("Drifted", "overrides primary_conninfo");
        kit.recover(b.member());

        b.awaitFollowing(a);
    }

    @Test
    void removeEndsAPrimaryWhoseDataWasDeleted() throws Exception {
        Node a = new Node("node-a");
        begin(a);
        long server = a.postmaster();
        Services.run(USER, List.of("rm", "-rf", a.data.toString(), a.own.toString()));
        assertThat(kit.quickCheck(a.primary())).isInstanceOf(Health.Failed.class);

        kit.remove(a.primary());

        assertThat(Services.runs(server)).isFalse();
    }

    @Test
    void removeEndsAPrimaryThatWasGivenASignalFile() throws Exception {
        Node a = new Node("node-a");
        begin(a);
        long server = a.postmaster();
        Files.writeString(a.data.resolve("standby.signal"), "");

        kit.remove(a.primary());

        assertThat(Services.runs(server)).isFalse();
    }

    /** A port whose queue is full drops further connection requests, as a dead machine does. */
    @Test
    void aStandbyFollowsTheNewPrimaryPastAnAddressThatDoesNotAnswer() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        Node c = new Node("node-c");
        begin(a, b, c);
        a.die();
        InetAddress loopback = InetAddress.getLoopbackAddress();

        try (var _ = new ServerSocket(a.port, 1, loopback);
                var _ = new Socket(loopback, a.port);
                var _ = new Socket(loopback, a.port)) {
            kit.restore(b.primary());

            c.awaitFollowing(b);
        }
    }

    @Test
    void recoverReplacesAFrozenPostmaster() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);

        Services.freeze(a.postmaster());
        kit.recover(a.primary().within(Duration.ofSeconds(30)));
        Services.freeze(b.postmaster());
        kit.recover(b.member().within(Duration.ofSeconds(30)));

        a.ask("insert into t values (1)");
        b.awaitAnswer("select n from t", "1");
    }

    @Test
    void thePrimaryReportsAStandbyThatIsAwayOrBehindAsOutdated() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        Node c = new Node("node-c");
        begin(a, b, c);
        a.awaitCopies("node-a CURRENT", "node-b CURRENT", "node-c CURRENT");
        assertThat(((DataCheck) kit).dataCheck(b.member())).isEmpty();

        kit.remove(b.member());
        a.awaitCopies("node-a CURRENT", "node-b OUTDATED", "node-c CURRENT");

        a.set("wal_sender_timeout = 0");
        Services.freeze(Long.parseLong(c.ask("select pid from pg_stat_wal_receiver")));
        a.ask("insert into t select generate_series(1, 50000)");
        assertThat(((DataCheck) kit).dataCheck(a.primary()).getLast())
                .isEqualTo(new DataCheck.Copy(
                        "node-c", DataCheck.State.OUTDATED, "it is more than max-lag behind the primary", ""));
    }

    @Test
    void aSynchronousPrimaryWithoutAStandbyOutdatesNoCopyAndSaysThatCommitsWait() throws Exception {
        settings.put("synchronous", "true");
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);

        kit.remove(b.member());

        a.awaitCopies("node-a CURRENT");
        assertThat(kit.quickCheck(a.primary()).toString()).contains("commits wait", "synchronous=false");
    }

    @Test
    void membersThatWentBeyondTheForkAreRewoundAndTheirCommitsAreKept() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        Node c = new Node("node-c");
        begin(a, b, c);
        b.die();
        a.ask("insert into t values (1)");
        a.ask("insert into t values (2)");
        c.awaitAnswer("select count(*) from t", "2");
        a.die();
        kit.remove(c.member());
        kit.restore(b.member());
        settings.put("trust", b.name);
        kit.restore(b.primary());
        // A standby fetches this file when it first connects. From then on it refuses to start.
        String history = "pg_wal/00000003.history";
        Services.run(USER, List.of("cp", b.data + "/" + history, c.data + "/" + history));

        for (Node diverged : List.of(c, a)) {
            ContractContext member = diverged.member();
            kit.restore(member);

            diverged.awaitFollowing(b);
            assertThat(diverged.ask("select count(*) from t")).isEqualTo("0");
            assertThat(member.warnings()).singleElement().asString().contains("node-b does not have: 2, in ");
            String next = member.warnings().getFirst().replaceFirst(".*: pg_waldump", program("pg_waldump"));
            assertThat(Services.run(USER, List.of("sh", "-c", next + " 2>&1 | grep -c 'desc: COMMIT'")))
                    .isEqualTo("2\n");
        }
    }

    @Test
    void aLogicalWalLevelIsKept() throws Exception {
        Node a = new Node("node-a");
        a.install();
        Files.writeString(a.data.resolve("postgresql.conf"), "wal_level = logical\n", StandardOpenOption.APPEND);

        kit.restore(a.member());
        kit.restore(a.primary());

        assertThat(a.ask("show wal_level")).isEqualTo("logical");
    }

    @Test
    void linksOfTheDatabaseUserDoNotLeadRootElsewhere() throws Exception {
        Node a = new Node("node-a");
        a.install();
        Path ofRoot = Files.createDirectory(root.resolve("of-root"));
        Path file = Files.writeString(ofRoot.resolve("file"), "untouched");
        Services.link(USER, a.own, ofRoot);

        assertThatThrownBy(() -> kit.restore(a.member())).hasMessageContaining("cannot create " + a.own);
        Files.delete(a.own);
        Services.directoryOf(USER, a.own);
        for (String name : List.of("member", "postgresql.conf", "../data/standby.signal")) {
            Services.link(USER, a.own.resolve(name), file);
        }
        kit.restore(a.member());
        a.die();

        assertThat(file).hasContent("untouched");
        assertThat(Files.getOwner(ofRoot).getName()).isEqualTo("root");
    }

    @Test
    void aMemberIsRebuiltBelowADirectoryOfRoot() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        Services.run("root", List.of("chown", "root", b.data.resolveSibling(".").toString()));
        begin(a, b);
        kit.remove(b.member());
        Files.delete(b.data.resolve("global/pg_control"));

        assertThatThrownBy(() -> kit.restore(b.member())).hasMessageContaining("ark resource clear pg-node-b");
        settings.put("rebuild", "true");
        kit.restore(b.member());

        b.awaitFollowing(a);
        assertThat(b.own.resolve("replaced/PG_VERSION")).exists();
    }

    /** Sets up replication as in the manual: the first node has the data and is trusted once, and the others copy it. */
    private void begin(Node first, Node... others) throws Exception {
        first.install();
        kit.restore(first.member());
        settings.put("trust", first.name);
        kit.restore(first.primary());
        settings.remove("trust");
        for (Node other : others) {
            kit.restore(other.member());
        }
        first.ask("create table t (n int)");
        for (Node other : others) {
            other.awaitAnswer("select count(*) from pg_tables where tablename = 't'", "1");
            assertThat(kit.quickCheck(other.member())).isEqualTo(Health.healthy());
        }
    }

    private static Path open(Path directory) throws IOException {
        return Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String program(String name) {
        return Services.POSTGRESQL.resolve(name).toString();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1));
    }

    private final class Node {
        private final String name;
        private final Path data;
        private final Path own;
        private final Path sockets;
        private final int port = FreePort.next();
        private final List<ContractContext> actions = new ArrayList<>();

        Node(String name) throws IOException {
            this.name = name;
            Path home = Services.directoryOf(USER, root.resolve(name));
            this.data = home.resolve("data");
            this.own = home.resolve("data.ark");
            this.sockets = Services.directoryOf(USER, home.resolve("sockets"));
            nodes.add(this);
        }

        void install() throws Exception {
            Services.run(USER, List.of("cp", "-a", original.toString(), data.toString()));
        }

        ContractContext member() throws KitException {
            return resource("pg-" + name, "member");
        }

        ContractContext primary() throws KitException {
            return resource("pg", "primary");
        }

        private ContractContext resource(String tag, String role) throws KitException {
            String members = nodes.stream()
                    .map(node -> node.name + "=127.0.0.1:" + node.port)
                    .collect(Collectors.joining(","));
            Map<String, String> parameters = new HashMap<>(settings);
            parameters.putAll(Map.of("mode", "streaming", "role", role, "members", members));
            parameters.putAll(Map.of("data-directory", data.toString(), "socket-directory", sockets.toString()));
            parameters.put("bin-directory", Services.CHOSEN_POSTGRESQL);
            actions.add(ContractContext.open(kit, tag, parameters).on(name).within(Duration.ofMinutes(3)));
            return actions.getLast();
        }

        long postmaster() throws IOException {
            return Services.pid(data.resolve("postmaster.pid"));
        }

        String ask(String sql) throws Exception {
            return Services.run(USER, List.of(program("psql"), "-XAtqd", "host=127.0.0.1 port=" + port, "-c", sql))
                    .strip();
        }

        void set(String setting) throws Exception {
            ask("alter system set " + setting);
            ask("select pg_reload_conf()");
        }

        void awaitAnswer(String sql, String expected) {
            eventually().until(() -> ask(sql), expected::equals);
        }

        void awaitFollowing(Node primary) {
            primary.awaitAnswer(
                    "select state from pg_stat_replication where application_name = '" + name + "'", "streaming");
        }

        void awaitCopies(String... expected) {
            eventually()
                    .untilAsserted(() -> assertThat(((DataCheck) kit).dataCheck(primary()))
                            .map(copy -> copy.node() + " " + copy.state())
                            .containsExactly(expected));
        }

        /** Runs the release steps, as the guard does. */
        void die() throws Exception {
            List<List<String>> steps = actions.stream()
                    .flatMap(action -> action.letGoSteps().stream())
                    .map(step -> step.command())
                    .distinct()
                    .toList();
            for (List<String> step : steps) {
                eventually().until(() -> Services.run("root", step).isEmpty());
            }
        }
    }
}
