package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.Health;
import io.genericark.api.RecoveryKit;
import io.genericark.api.Replicable;
import io.genericark.api.Replicable.Position;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a DBA does to the servers while the kit runs them. */
@Tag("long")
class MariadbWithDbaTest extends MariadbReplicas {
    private static final String RELEASE_0_3_0 = "1183d30a";

    @Test
    void routineStatementsOnAReplicaLoseNoAcknowledgedRow() throws Exception {
        begin(1, A, B);
        load.during(server(A)::inserts, () -> server(B).ask("flush privileges"));
        set.follow(B);
        load.during(server(A)::inserts, () -> set.kill(A));

        set.promote(B, 1);

        settle(B, A);
    }

    @Test
    void aReplicaThatAClientHasWrittenToIsNeitherCurrentNorPromoted() throws Exception {
        begin(1, A, B, C);
        server(B).ask("insert into shop.numbers values (-1); flush binary logs; flush privileges");

        assertThatThrownBy(() -> set.follow(B))
                .hasMessageContainingAll("a client has written to it", "ark data rebuild db node-b");
        set.awaitFollowing(C);

        server(C).ask("insert into shop.numbers values (-2)");
        assertThatThrownBy(() -> set.prepareMove(C)).hasMessageContaining("a client has written to it");
        load.during(server(A)::inserts, () -> kit.remove(set.on(A)));
        Position last = set.position(A);
        assertThat(last.diverged()).isFalse();
        assertThat(set.position(C))
                .as("it is still a witness")
                .isEqualTo(new Position(last.identity(), last.epoch(), last.offset(), true));
        set.choose(C, set.position(C), 1);
        assertThatThrownBy(() -> kit.restore(set.on(C))).hasMessageContaining("a client has written to it");

        Files.delete(server(C).data().resolve("ark-diverged"));
        set.promote(C, 1);
        set.rebuild(B);
        settle(C, B);
        assertThat(server(B).numbers()).contains("-2").doesNotContain("-1");
    }

    @Test
    void anAcceptedCopyStartsAlthoughItDiffersAndCannotApplyWhatItHasReceived() throws Exception {
        begin(1, A, B, C);
        server(B).ask("insert into shop.numbers values (-1)");
        for (int number : List.of(-2, -1, -3, -4)) {
            server(A).ask("insert into shop.numbers values (" + number + ")");
        }
        patiently().until(() -> server(B).ask("show slave status").toString().contains("Duplicate entry"));
        set.awaitFollowing(C);
        set.kill(A);
        assertThat(set.position(B).diverged())
                .as("although no check has found it")
                .isTrue();
        set.choose(B, set.position(B), 0);
        assertThatThrownBy(() -> kit.restore(set.on(B))).hasMessageContaining("a client has written to it");

        List<String> warnings = set.accept(B, 0);

        assertThat(warnings.toString()).contains("a client has written", "Duplicate entry", "ark data rebuild db");
        assertThat(server(B).numbers()).containsExactlyInAnyOrder("-1", "-2");
        assertThat(root.resolve(server(B).data() + ".ark/unapplied-30")).isNotEmptyDirectory();
        assertThatThrownBy(() -> set.follow(C)).hasMessageContaining("ark data rebuild db node-c");
        set.rebuild(C);
        settle(B, C);
        kit.remove(set.on(B));
        set.promote(C, 0);
        settle(C, B);
    }

    @Test
    void aReplicaWhoseRelayLogWasDiscardedHasNoPosition() throws Exception {
        begin(1, A, B);
        server(B).ask("stop slave; change master to master_delay = 3600; start slave");
        load.during(server(A)::inserts, () -> {});
        set.follow(B);
        set.kill(A);

        server(B).ask("stop slave; change master to master_delay = 0; start slave");

        assertThatThrownBy(() -> set.position(B)).hasMessageContainingAll("relay log", "start the last primary");
        set.promote(A, 1);
        settle(A, B);
        assertThat(set.position(B)).isEqualTo(set.lead().position());
    }

    @Test
    void aRestartedReplicaAppliesItsEncryptedRelayLogInParallel() throws Exception {
        define(A, B);
        Path keys = Files.writeString(root.resolve("keys"), "1;" + "5a".repeat(32) + "\n");
        for (String node : List.of(A, B)) {
            server(node).configure("""
                    slave_parallel_threads = 2
                    plugin_load_add = file_key_management
                    file_key_management_filename = %s
                    encrypt_binlog = ON""".formatted(keys));
        }
        create(1, B);
        server(B).ask("stop slave sql_thread");
        load.during(server(A)::inserts, () -> set.kill(A));
        set.kill(B);

        set.promote(B, 1);

        assertThat(server(B).numbers()).containsAll(load.acknowledged());
    }

    /** Aria cannot roll back, so the rows of half a statement would be in the way when the replica receives it again. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aReplicaAppliesNothingOfAStatementThatItHasReceivedInPart(int parallelThreads) throws Exception {
        define(A, B);
        for (String node : List.of(A, B)) {
            server(node).configure("slave_parallel_threads = " + parallelThreads);
        }
        create(0, B);
        server(B).ask("stop slave sql_thread");
        server(A).ask("""
                use shop; create table plain (n int primary key) engine = Aria; insert into numbers values (-1);
                insert into plain select seq from seq_1_to_100000""");
        String end = server(A).ask("select @@gtid_binlog_pos").getFirst();
        patiently().until(() -> server(B).ask("show slave status").toString().contains(end));
        set.kill(B);
        Path data = server(B).data();
        Path relayLog =
                data.resolve(Files.readAllLines(data.resolve("ark-relay.index")).getLast());
        byte[] events = Files.readAllBytes(relayLog);
        Files.write(relayLog, Arrays.copyOf(events, events.length / 2));

        settle(A, B);

        // On a replica, Aria's count(*) is wrong until the table is flushed.
        patiently().until(() -> server(B).ask("select sum(1) from shop.plain").equals(List.of("100000")));
    }

    @Test
    void aRestartedReplicaSkipsWhatAnotherDomainHasAppliedAhead() throws Exception {
        define(A, B);
        for (String node : List.of(A, B)) {
            server(node).configure("slave_parallel_threads = 2");
        }
        create(1, B);
        server(A).ask("create table shop.later (n int)");
        patiently().until(() -> server(B).ask("show tables from shop").contains("later"));
        server(B).begin("lock tables shop.numbers read; do sleep(3600)");
        patiently().until(() -> sessions(B, "state = 'User sleep'") > 0);
        server(A).ask("set gtid_domain_id = 7; insert into shop.numbers values (1)");
        server(A).ask("insert into shop.later values (1)");
        patiently().until(() -> server(B).ask("select n from shop.later").size() == 1);
        server(A).ask("insert into shop.numbers values (2)");
        set.kill(A, B);

        set.promote(B, 1);

        assertThat(server(B).numbers()).containsExactly("1", "2");
        assertThat(server(B).ask("select n from shop.later")).containsExactly("1");
    }

    @Test
    void aReplicaWithAFilterIsNotCurrent() throws Exception {
        begin(1, A, B);
        server(B).ask("stop slave; set global replicate_ignore_table = 'shop.numbers'; start slave");
        load.during(server(A)::inserts, () -> {});

        assertThatThrownBy(() -> set.prepareMove(B)).hasMessageContaining("replicate_ignore_table");
        server(B).ask("stop slave; set global replicate_ignore_table = ''; start slave");
        assertThatThrownBy(() -> set.follow(B)).hasMessageContaining("ark data rebuild db node-b");
        set.awaitFollowing();
    }

    @Test
    void aFilterOfTheBinaryLogIsAWarning() throws Exception {
        define(A);
        server(A).configure("binlog_ignore_db = shop");
        set.create(A, 0);

        assertThat(kit.quickCheck(set.on(A)).toString()).contains("binlog_ignore_db keeps writes from the replicas");
    }

    @Test
    void aSessionFromBeforeThePromotionCannotWriteOutsideOfThePosition() throws Exception {
        begin(0, A, B);
        try (Load.Client early = server(B).inserts()) {
            patiently().until(() -> sessions(B, "command = 'Sleep' and user = 'root'") > 0);
            kit.remove(set.on(A));
            set.promote(B, 0);

            assertThat(early.write("-1")).isFalse();
        }
    }

    @Test
    void anOldCopyThatHasLostARowIsFoundAndRebuilt() throws Exception {
        RecoveryKit released = releasedKit(RELEASE_0_3_0);
        routine = "do 0";
        define(A, B, C);
        for (String node : List.of(A, B, C)) {
            server(node).soften();
            set.install(node, released);
        }
        create(1, B, C);
        server(B).ask("flush privileges");
        server(A).ask("insert into shop.numbers values (-1); insert into shop.numbers values (-2)");
        patiently().until(() -> server(B).ask("show slave status").toString().contains("out-of-order"));
        set.follow(B);
        patiently().until(() -> server(B).numbers().equals(List.of("-2")));

        for (String node : List.of(A, B, C)) {
            set.install(node, kit);
        }
        assertThatThrownBy(() -> set.follow(B)).hasMessageContaining("in place of a transaction of the primary");
        set.rebuild(B);
        server(B).ask(MariadbServer.ROUTINE);
        settle(A, B, C);

        switchOver(A, B, C);
        server(B).ask("flush privileges");
        switchOver(B, C, A);
        server(A).ask(MariadbServer.ROUTINE);
        switchOver(C, A, B);
    }

    private void switchOver(String from, String to, String third) throws Exception {
        load.during(server(from)::inserts, () -> kit.remove(set.on(from)));
        Position last = set.position(from);
        assertThat(List.of(set.position(to), set.position(third))).containsOnly(last);
        set.promote(to, 1);
        assertThat(set.lead().position().offset()).isGreaterThan(last.offset());
        settle(to, from, third);
    }

    @Test
    void neitherADelayNorABackupOnAReplicaHoldsUpAFailover() throws Exception {
        begin(1, A, B, C);
        server(C).ask("stop slave; change master to master_delay = 3600; start slave");
        set.follow(C);
        Process backup = holdBackupLock(B);
        load.during(server(A)::inserts, () -> {});
        set.awaitFollowing(B, C);
        Position last = set.lead().position();
        assertThat(set.lead().standbys())
                .allMatch(standby -> standby.applied().orElseThrow()
                        <= last.offset() - load.acknowledged().size());
        set.kill(A);

        assertThat(List.of(set.position(B), set.position(C))).containsOnly(last);
        assertThat(backup.isAlive()).isTrue();
        set.promote(B, 1);

        assertThat(backup.waitFor()).isNotZero();
        assertThat(server(B).numbers()).containsAll(load.acknowledged());
        theDelayedReplicaReportsATermThatItHasNotAppliedAndIsPromoted();
    }

    private void theDelayedReplicaReportsATermThatItHasNotAppliedAndIsPromoted() throws Exception {
        set.follow(C);
        load.during(server(B)::inserts, () -> {});
        set.awaitFollowing(C);
        Position last = set.lead().position();
        set.kill(B, C);

        assertThat(set.position(C)).isEqualTo(last);
        assertThat(server(C).numbers()).isEmpty();
        set.promote(C, 1);

        settle(C, A, B);
    }

    private Process holdBackupLock(String node) throws Exception {
        Process backup = server(node).begin("backup stage start; backup stage block_commit; do sleep(3600); do 0");
        patiently().until(() -> sessions(node, "state = 'User sleep'") > 0);
        return backup;
    }

    @Test
    void aBackupALongWriteOrADelayRefusesAMove() throws Exception {
        begin(1, A, B);
        server(A).ask("insert into shop.numbers values (1)");
        Process reader = server(A).begin("select sleep(3600)");
        for (String node : List.of(A, B)) {
            set.prepareMove(node);
            Process backup = server(node).begin("backup stage start; do sleep(3599); do 0");
            patiently().until(() -> sessions(node, "info = 'do sleep(3599)'") > 0);
            assertThatThrownBy(() -> set.prepareMove(node)).hasMessageContaining("a backup is running");
            backup.destroyForcibly();
            patiently().until(() -> sessions(node, "info = 'do sleep(3599)'") == 0);
        }
        server(B).ask("stop slave; change master to master_delay = 3600; start slave");
        set.follow(B);
        server(A).ask("insert into shop.numbers values (2)");
        Process update = server(A).begin("update shop.numbers set n = -n where sleep(3600) = 0");

        assertThatThrownBy(() -> set.prepareMove(B)).hasMessageContainingAll("has not applied", "master_delay");
        patiently().until(() -> sessions(A, "info like 'update%' and time >= 10") > 0);
        assertThatThrownBy(() -> set.prepareMove(A)).hasMessageContainingAll("running UPDATE", "KILL");

        assertThat(List.of(reader, update)).allMatch(Process::isAlive);
    }

    @Test
    void theDirtyPagesAreWrittenAndTheBinaryLogIsShortBeforeAMove() throws Exception {
        define(A);
        server(A).configure("innodb_buffer_pool_size = 128M\ninnodb_log_file_size = 128M");
        set.create(A, 0);
        server(A)
                .ask(
                        "create database shop; use shop; create table texts as select repeat('x', 3000) from seq_1_to_10000");
        String dirty = "select variable_value > 1000 from information_schema.global_status"
                + " where variable_name = 'innodb_buffer_pool_pages_dirty'";
        assertThat(server(A).ask(dirty)).containsExactly("1");

        set.prepareMove(A);

        assertThat(server(A).ask(dirty)).containsExactly("0");
        assertThat(server(A).ask("select @@innodb_max_dirty_pages_pct = 90")).containsExactly("1");
        assertThat(server(A).ask("show master status"))
                .singleElement()
                .asString()
                .matches("\\S+\t\\d{3}\t.*");
        Position last = set.lead().position();
        kit.remove(set.on(A));
        assertThat(set.position(A)).isEqualTo(last);
        assertThat(server(A).pidFile()).doesNotExist();
    }

    @Test
    void aReplicaWithAFullDiskIsStillAWitness() throws Exception {
        Path disk = Files.createDirectory(root.resolve("small"));
        Services.needRoot();
        Services.run("root", List.of("mount", "-t", "tmpfs", "-o", "size=200m,mode=755", "tmpfs", disk.toString()));
        try {
            define(A, B, C);
            servers.put(B, new MariadbServer(disk.resolve(B)));
            create(1, B, C);
            load.during(server(A)::inserts, () -> {});
            set.awaitFollowing(B, C);
            Position received = set.lead().position();
            Services.run("root", List.of("sh", "-c", "! cat /dev/zero > \"$0\"/filler", disk.toString()));
            server(A)
                    .ask(
                            "create table shop.texts as select repeat('x', 100000) as words; insert into shop.numbers values (-1)");
            assertThatThrownBy(() -> set.follow(B)).hasMessageContaining("is full");
            set.awaitFollowing(C);
            set.kill(A);

            assertThat(set.position(B).offset())
                    .isBetween(received.offset(), set.position(C).offset() - 1);

            assertThat(set.warnings(B)).singleElement().asString().contains("was killed", "is full");
            set.promote(C, 1);
            Files.delete(disk.resolve("filler"));
            settle(C, B);
        } finally {
            set.killAll();
            Services.run("root", List.of("umount", "--lazy", disk.toString()));
        }
    }

    @Test
    void aSwitchoverEndsALongWriteOrABackupAndShutsDownCleanly() throws Exception {
        begin(1, A, B);
        load.during(server(A)::inserts, () -> {});
        Process update = server(A).begin("update shop.numbers set n = -n where sleep(3600) = 0");
        patiently().until(() -> sessions(A, "state = 'User sleep'") > 0);

        kit.remove(set.on(A));

        assertThat(set.warnings(A)).singleElement().asString().contains("were ended", "running UPDATE");
        assertThat(update.waitFor()).isNotZero();
        assertThat(server(A).pidFile()).as("after a clean shutdown").doesNotExist();
        set.promote(B, 1);
        settle(B, A);

        load.during(server(B)::inserts, () -> {
            holdBackupLock(B);
            kit.remove(set.on(B));
        });

        assertThat(server(B).pidFile()).doesNotExist();
        assertThat(set.position(A)).isEqualTo(set.position(B));
        set.promote(A, 1);
        settle(A, B);
        aKillIsReported();
    }

    private void aKillIsReported() throws Exception {
        ((Replicable) kit).unfollow(set.on(B));
        Process waiting = insertThatWaits(A, -1);

        kit.remove(set.on(A));

        assertThat(set.warnings(A)).singleElement().asString().contains("was killed", "waiting for a replica");
        assertThat(waiting.waitFor()).isNotZero();
    }

    @Test
    void aPrimaryWithAFullDiskIsGivenUp() throws Exception {
        Path disk = Files.createDirectory(root.resolve("small"));
        Services.needRoot();
        Services.run("root", List.of("mount", "-t", "tmpfs", "-o", "size=200m,mode=755", "tmpfs", disk.toString()));
        try {
            define(A, B);
            servers.put(A, new MariadbServer(disk.resolve(A)));
            create(1, B);
            load.during(server(A)::inserts, () -> {});
            Services.run("root", List.of("sh", "-c", "! cat /dev/zero > \"$0\"/filler", disk.toString()));
            String longerThanABlock = "x".repeat(10_000); // the binary log has the statement's text
            Process stuck = server(A).begin("insert into shop.numbers values (-length('" + longerThanABlock + "'))");
            patiently()
                    .untilAsserted(() -> assertThat(server(A).ask("show processlist"))
                            .anyMatch(session -> session.matches(".*\tQuery\t[1-9][0-9]*\t.*insert into.*")));
            assertThat(kit.quickCheck(set.on(A))).isInstanceOf(Health.Failed.class);

            kit.remove(set.on(A));

            assertThat(set.warnings(A)).singleElement().asString().contains("was killed", "is full");
            assertThat(stuck.waitFor()).isNotZero();
            set.promote(B, 1);
            Files.delete(disk.resolve("filler"));
            settle(B, A);
        } finally {
            set.killAll();
            Services.run("root", List.of("umount", "--lazy", disk.toString()));
        }
    }

    private int sessions(String node, String condition) throws Exception {
        return server(node)
                .ask("select id from information_schema.processlist where " + condition)
                .size();
    }
}
