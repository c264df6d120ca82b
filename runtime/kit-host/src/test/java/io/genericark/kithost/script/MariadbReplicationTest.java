package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.DataCheck;
import io.genericark.api.FreePort;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.Ownership;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.StandbyCheck;
import io.genericark.kitclient.protocol.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real servers replicate under {@code mariadb.py}. The test calls the actions that the nodes of a cluster would call. */
@Tag("long")
class MariadbReplicationTest {

    private static final String PASSWORD = "It's 1 \\ $ecret";
    private static final String ACCOUNT = """
            create user ark@'127.0.0.1' identified by 'It''s 1 \\\\ $ecret';
            grant select, show databases, show view, trigger, event, reload, binlog monitor, replication slave, slave monitor on *.* to ark@'127.0.0.1';
            """;

    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, String> settings = new HashMap<>();
    private final Load load = new Load();
    private RecoveryKit kit = SampleKitContract.load("mariadb", Python.SYSTEM);
    private Path root = Path.of("");

    @BeforeEach
    void letMariadbIn(@TempDir Path directory) throws IOException {
        root = Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void endAll() throws Exception {
        for (Node node : nodes) {
            node.die();
        }
    }

    @Test
    void withASynchronousReplicaNothingAcknowledgedIsLost() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        Node c = new Node("node-c");
        begin(a, b, c);

        aKilledServerIsRecoveredOnItsNode(a, b, c);
        aSwitchoverLosesNothing(a, b, c);
        theNextPrimaryFetchesWhatOnlyAnotherReplicaHas(b, c, a);
        aCommitThatNoReplicaHasIsNotAcknowledgedAndIsRolledBack(c, a, b);
        aRestartedReplicaIsNotPromotedWithoutTrust(a, b, c);
    }

    private void aKilledServerIsRecoveredOnItsNode(Node primary, Node... replicas) throws Exception {
        load.during(primary.server::inserts, () -> Services.kill(primary.server.pidFile()));
        assertThat(kit.quickCheck(primary.primary())).isInstanceOf(Health.Failed.class);
        assertThat(kit.quickCheck(primary.member())).isEqualTo(Health.healthy());

        kit.recover(primary.primary());

        settle(primary, replicas);
    }

    private void aSwitchoverLosesNothing(Node from, Node to, Node third) throws Exception {
        assertThatThrownBy(() -> kit.restore(to.primary())).hasMessageContaining(from.name + " accepts writes already");
        kit.remove(to.primary());

        load.during(from.server::inserts, () -> kit.remove(from.primary()));
        assertThat(((StandbyCheck) kit).standbyCheck(from.primary())).isEmpty();
        kit.restore(to.primary());

        assertThat(((StandbyCheck) kit).standbyCheck(to.primary())).hasSize(1);
        settle(to, from, third);
    }

    private void theNextPrimaryFetchesWhatOnlyAnotherReplicaHas(Node dying, Node next, Node ahead) throws Exception {
        next.server.ask("stop slave io_thread");
        load.during(dying.server::inserts, dying::die);

        kit.restore(next.primary());

        assertThat(next.server.numbers()).containsAll(load.acknowledged());
        assertThat(kit.quickCheck(next.primary()).toString()).contains("commits wait");
        Process waiting = next.insertThatWaits(-1);
        kit.recover(ahead.member());
        assertThat(waiting.onExit()).succeedsWithin(Duration.ofMinutes(1)).returns(0, Process::exitValue);
        kit.restore(dying.member());
        settle(next, ahead, dying);
    }

    private void aCommitThatNoReplicaHasIsNotAcknowledgedAndIsRolledBack(Node dying, Node next, Node third)
            throws Exception {
        next.server.ask("stop slave io_thread");
        third.server.ask("stop slave io_thread");
        Process waiting = dying.insertThatWaits(-2);
        dying.die();
        assertThat(waiting.waitFor()).isNotZero();

        kit.restore(next.primary());
        kit.restore(dying.member());

        settle(next, dying, third);
        assertThat(dying.server.numbers()).doesNotContain("-2");
    }

    /** The replica has acknowledged commits that it has not applied, and the restart discards them. */
    private void aRestartedReplicaIsNotPromotedWithoutTrust(Node dying, Node restarted, Node third) throws Exception {
        third.server.ask("stop slave io_thread");
        restarted.server.ask("stop slave sql_thread");
        load.during(dying.server::inserts, dying::die);
        restarted.die();
        kit.restore(restarted.member());

        for (Node candidate : List.of(restarted, third)) {
            assertThatThrownBy(() -> kit.restore(candidate.primary()))
                    .hasMessageContainingAll(restarted.name + " has not caught up", "trust=" + candidate.name);
            kit.remove(candidate.primary());
        }

        kit.restore(dying.member());
        kit.restore(third.primary());
        settle(third, dying, restarted);
    }

    @Test
    void onGraalPyAnAsynchronousReplicaIsPromotedOnlyIfTheOperatorAcceptsTheLoss() throws Exception {
        kit = SampleKitContract.load("mariadb", Python.GRAALPY);
        settings.put("synchronous", "false");
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        b.server.ask("stop slave io_thread");
        a.server.ask("insert into shop.numbers values (-1)");
        a.die();

        assertThatThrownBy(() -> kit.restore(b.primary())).hasMessageContainingAll("asynchronous", "trust=node-b");
        settings.put("max-silence", "1h");
        kit.restore(b.primary());

        assertThatThrownBy(() -> kit.restore(a.member()))
                .hasMessageContainingAll("commits that node-b lacks", "rebuild=true");
        settings.put("rebuild", "true");
        kit.restore(a.member());
        settle(b, a);
        assertThat(a.server.numbers()).doesNotContain("-1");
        assertThat(a.server.data().resolveSibling("data.ark/replaced/shop")).isDirectory();

        settings.put("synchronous", "true");
        assertThat(kit.quickCheck(b.primary())).isInstanceOf(Health.Drifted.class);
        kit.remove(b.primary());
        kit.restore(b.primary());
        settle(b, a);
        load.during(b.server::inserts, b::die);
        kit.restore(a.primary());
        assertThat(a.server.numbers()).containsAll(load.acknowledged());
    }

    @Test
    void theLastPrimaryIsPromotedAloneAndSilenceEndsWhenItIsLost() throws Exception {
        settings.put("synchronous", "false");
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        load.during(a.server::inserts, () -> {});
        settle(a, b);
        b.die();
        a.die();

        kit.restore(a.member());
        assertThatThrownBy(() -> kit.restore(a.primary())).hasMessageContaining("node-b does not answer");
        kit.restore(ReplicaSet.told(a.primary(), lastOwner(a, Optional.empty()), Optional.empty()));
        kit.restore(b.member());
        settle(a, b);

        Instant lost = Instant.now();
        assertThat(kit.quickCheck(b.member())).isEqualTo(Health.healthy());
        a.die();
        settings.put("max-silence", "1ms");
        assertThatThrownBy(() -> kit.restore(b.primary())).hasMessageContaining("max-silence");
        kit.restore(ReplicaSet.told(b.primary(), lastOwner(a, Optional.of(lost)), Optional.empty()));
        assertThat(b.server.numbers()).containsAll(load.acknowledged());
    }

    private static Ownership lastOwner(Node node, Optional<Instant> lost) {
        return new Ownership(Optional.empty(), Optional.of(node.name), lost, Ownership.Cause.FAILOVER);
    }

    @Test
    void membersChangeOverToThePolicyWhileClientsWrite() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        long server = Services.pid(a.server.pidFile());
        kit.remove(a.member());
        assertThat(kit.quickCheck(a.member())).as("next to the primary").isInstanceOf(Health.Failed.class);
        kit.restore(a.member());
        ReplicaSet set = new ReplicaSet(kit, Map.of(a.name, a::primary, b.name, b::primary));

        load.during(a.server::inserts, () -> {
            set.takeOver(a.name, 1);
            set.follow(b.name);
            set.awaitFollowing(b.name);
        });

        for (Node node : nodes) {
            assertThat(kit.quickCheck(node.member()).toString()).contains("no longer needed");
            kit.remove(node.member());
            assertThat(kit.quickCheck(node.member())).isInstanceOf(Health.Failed.class);
        }
        assertThat(Services.runs(server)).isTrue();
        load.during(a.server::inserts, a::die);
        set.promote(b.name, 1);
        assertThat(b.server.numbers()).containsAll(load.acknowledged());
    }

    @Test
    void thePreflightNamesATableThatKeepsAMemberFromBeingRebuilt() throws Exception {
        Node a = new Node("node-a");
        a.server.install(ACCOUNT);
        kit.restore(a.member());
        assertThat(((Preflight) kit).preflight(a.member()).toString()).doesNotContain("rebuilt");

        a.server.ask("create table shop.weights (n int primary key, grams float)");

        assertThat(((Preflight) kit).preflight(a.member()).toString())
                .contains("WARNING", "could not be rebuilt", "FLOAT values of shop.weights", "policy replication");
    }

    @Test
    void removeEndsAPrimaryWhoseDataWasDeleted() throws Exception {
        Node a = new Node("node-a");
        begin(a);
        long server = Services.pid(a.server.pidFile());
        Services.run("mysql", List.of("rm", "-rf", a.server.data().toString()));
        Health seen = kit.quickCheck(a.primary());

        kit.remove(a.primary());

        assertThat(Services.runs(server)).isFalse();
        assertThat(seen).isInstanceOf(Health.Failed.class);
    }

    @Test
    void aReplicaIsJudgedByWhatThePrimaryDoesAndNotByTheParameter() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        a.server.ask("set global rpl_semi_sync_master_timeout = 1000");
        assertThat(kit.quickCheck(a.primary())).isInstanceOf(Health.Drifted.class);
        kit.recover(a.primary());
        assertThat(a.server.ask("select @@rpl_semi_sync_master_timeout")).containsExactly("3153600000000");
        b.server.ask("stop slave io_thread");
        assertThat(a.copies()).as("while commits wait").containsExactly("node-a CURRENT");
        kit.recover(b.member());

        a.server.ask("set global rpl_semi_sync_master_enabled = OFF");
        assertThat(kit.quickCheck(b.member())).isEqualTo(Health.healthy());
        assertThat(a.copies()).containsExactly("node-a CURRENT", "node-b CURRENT");
        b.server.ask("stop slave io_thread");
        a.server.ask("insert into shop.numbers values (-1)");
        assertThat(a.copies()).containsExactly("node-a CURRENT", "node-b OUTDATED");
        a.die();

        assertThatThrownBy(() -> kit.restore(b.primary())).hasMessageContaining("replication is asynchronous");
    }

    @Test
    void linksOfTheDatabaseUserDoNotLeadRootElsewhere() throws Exception {
        Node a = new Node("node-a");
        Path ofRoot = Files.createDirectory(root.resolve("of-root"));
        Path file = Files.writeString(ofRoot.resolve("primary"), "untouched");
        Path own = a.server.data().resolveSibling("data.ark");
        Services.link("mysql", own, ofRoot);

        assertThatThrownBy(() -> kit.restore(a.member())).hasMessageContaining("cannot create " + own);
        assertThatThrownBy(a::die).hasMessageContaining("Permission denied");
        Files.delete(own);
        Services.link("mysql", Services.directoryOf("mysql", own).resolve("member"), file);
        kit.restore(a.member());

        assertThat(file).hasContent("untouched");
        assertThat(Files.getOwner(ofRoot).getName()).isEqualTo("root");
    }

    /** Sets up replication as in the manual: the first node has the data and is trusted once, and the others copy it. */
    private void begin(Node first, Node... others) throws Exception {
        first.server.install(ACCOUNT);
        kit.restore(first.member());
        assertThatThrownBy(() -> kit.restore(first.primary())).hasMessageContaining("trust=" + first.name);
        settings.put("trust", first.name);
        assertThatThrownBy(() -> kit.restore(first.primary().gateClosesAfter(0)))
                .isInstanceOf(KitException.class);
        kit.restore(first.primary());
        settings.remove("trust");
        for (Node other : others) {
            kit.restore(other.member());
        }
        settle(first, others);
    }

    /** Checks and recovers the members as their nodes would, until every one is healthy and has every acknowledged row. */
    private void settle(Node primary, Node... replicas) throws Exception {
        for (Node replica : replicas) {
            if (kit.quickCheck(replica.member()) instanceof Health.Drifted) {
                kit.recover(replica.member());
            }
            assertThat(kit.quickCheck(replica.member())).as(replica.name).isEqualTo(Health.healthy());
            assertThat(replica.server.ask("select @@read_only + 0")).containsExactly("1");
        }
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(kit.quickCheck(primary.primary())).isEqualTo(Health.healthy()));
        List<String> rows = primary.server.numbers();
        assertThat(rows.containsAll(load.acknowledged()))
                .as("%s has %s", rows, load.acknowledged())
                .isTrue();
        for (Node replica : replicas) {
            await().atMost(Duration.ofMinutes(1)).until(replica.server::numbers, rows::equals);
        }
    }

    private final class Node {
        private final String name;
        private final MariadbServer server;
        private final int port = FreePort.next();
        private final List<ContractContext> actions = new ArrayList<>();

        Node(String name) throws IOException {
            this.name = name;
            this.server = new MariadbServer(root.resolve(name));
            nodes.add(this);
        }

        ContractContext member() throws KitException {
            return resource("db-" + name, "member");
        }

        ContractContext primary() throws KitException {
            return resource("db", "primary");
        }

        private ContractContext resource(String tag, String role) throws KitException {
            Map<String, String> parameters = new HashMap<>(server.parameters());
            parameters.putAll(settings);
            String members = nodes.stream()
                    .map(node -> node.name + "=127.0.0.1:" + node.port)
                    .collect(Collectors.joining(","));
            parameters.putAll(Map.of("mode", "replication", "role", role, "members", members, "password", PASSWORD));
            actions.add(ContractContext.open(kit, tag, parameters).on(name).within(Duration.ofMinutes(3)));
            return actions.getLast();
        }

        List<String> copies() throws KitException {
            return ((DataCheck) kit)
                    .dataCheck(primary()).stream()
                            .map(copy -> copy.node() + " " + copy.state())
                            .toList();
        }

        /** Returns when the insert is in the binary log, and waits for a replica. */
        Process insertThatWaits(int number) throws IOException {
            ProcessBuilder client = server.client();
            client.command().add("--execute=insert into shop.numbers values (" + number + ")");
            Process process = client.start();
            String waiting = "show status like 'Rpl_semi_sync_master_wait_sessions'";
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> server.ask(waiting).getFirst().endsWith("\t1"));
            return process;
        }

        /** Runs the release steps, as the guard does. */
        void die() throws Exception {
            ReplicaSet.release(actions);
        }
    }
}
