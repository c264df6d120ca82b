package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.RecoveryKit;
import io.genericark.api.Replicable;
import io.genericark.api.Replicable.Position;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A DBA restores a dump of all databases, which also replaces the tables of the schema {@code mysql}. */
@Tag("long")
class MariadbDumpTest extends MariadbReplicas {
    private static final String RELEASE_0_5_0 = "f4c041d55";
    private static final String TERMS = "select * from mysql.ark_terms";
    private static final String APPLYING = "select id from information_schema.processlist where command = 'Slave_SQL'";
    private static final String PASSWORD =
            "select json_value(priv, '$.authentication_string') from mysql.global_priv where user = 'ark_replicator'";

    @Test
    void aDumpOfAnEarlierTermPreventsNeitherASwitchoverNorAFailover() throws Exception {
        routine = "do 0";
        begin(1, A, B);
        Path dump = server(A).dump();
        switchOver(A, B);

        server(B).restore(dump);
        switchOver(B, A);

        server(A).restore(dump);
        load.during(server(A)::inserts, () -> set.kill(A));
        set.kill(B);
        set.promote(B, 1);
        assertThat(server(B).numbers()).containsAll(load.acknowledged());
    }

    @Test
    void aReplicaRepairsItsAccountAfterADumpWithoutInterruptingReplication() throws Exception {
        begin(1, A, B);
        Path dump = server(A).dump();
        kit.remove(set.on(A));
        set.promote(B, 1);
        settle(B, A);
        String sender = "select id from information_schema.processlist where command = 'Binlog Dump'";
        List<String> session = server(B).ask(sender);
        List<String> present = server(A).ask(PASSWORD);

        server(B).restore(dump);
        set.awaitFollowing(A);
        patiently().ignoreExceptions().until(() -> !server(A).ask(PASSWORD).equals(present));
        awaitRepair(A, present);

        assertThat(server(B).ask(sender)).isEqualTo(session);
    }

    @Test
    void aDumpOfAnotherDatabaseChangesNeitherTheIdentityNorThePosition() throws Exception {
        begin(1, A, B);
        MariadbServer other = new MariadbServer(root.resolve("other"));
        other.install("""
                create table mysql.ark_terms (number bigint primary key, term bigint, identity char(36), position text);
                insert into mysql.ark_terms values (1, 10, 'other', ''), (7, 900, 'other', '0-1-5');
                insert into mysql.gtid_slave_pos values (0, 900000, 1, 900000), (7, 900001, 1, 900000);
                """);
        Process alone = other.startAlone();
        Path dump;
        try {
            dump = other.dump();
        } finally {
            alone.destroyForcibly().waitFor();
        }
        Position before = set.lead().position();

        server(A).restore(dump);
        set.kill(A, B);

        assertThat(List.of(set.position(A), set.position(B)))
                .allMatch(position -> position.identity().equals(before.identity())
                        && position.epoch() == before.epoch()
                        && position.offset() < 900_000);
        set.promote(A, 1);
        settle(A, B);
        load.during(server(A)::inserts, () -> {});
        switchOver(A, B);
    }

    @Test
    void theTableIsRepairedButNotInTheMiddleOfARestore() throws Exception {
        begin(1, A, B);
        List<String> terms = server(A).ask(TERMS);
        Process restore = server(A).begin("use mysql; drop table ark_terms; do sleep(3600); do 0");
        patiently().until(() -> server(A).ask("show processlist").toString().contains("User sleep"));

        set.lead();
        assertThat(server(A).ask("show tables from mysql")).doesNotContain("ark_terms");
        set.prepareMove(B);

        restore.destroyForcibly();
        patiently().ignoreExceptions().until(() -> {
            set.lead();
            return server(B).ask(TERMS).equals(terms);
        });
    }

    @Test
    void aCommitWhileADumpReplacesTheTableOfPositionsEndsNeitherReplicationNorFailover() throws Exception {
        begin(1, A, B, C);

        server(A).ask("""
                create table shop.positions like mysql.gtid_slave_pos; drop table mysql.gtid_slave_pos;
                insert into shop.numbers values (-1); create table mysql.gtid_slave_pos like shop.positions;
                insert into shop.numbers values (-2)""");
        for (String replica : List.of(B, C)) {
            patiently().until(() -> server(replica).ask(APPLYING).isEmpty());
        }
        settle(A, B);
        patiently().until(() -> set.position(C).equals(set.lead().position()));

        set.kill(A, C);
        set.promote(C, 1);
        assertThat(server(C).numbers()).contains("-1", "-2");
        settle(C, A, B);
    }

    @Test
    void aReplicaGoesOnIfADumpBringsTheKeysOfItsOwnPositions() throws Exception {
        begin(0, A, B);

        // The dump's rows begin with the replica's next key, and then with its last one.
        for (int gap : List.of(1, 0)) {
            stopByTakingKeys(B, gap, "insert into shop.numbers values (" + gap + ")");

            settle(A, B);
        }

        assertThat(server(B).numbers()).containsExactly("0", "1");
        switchOver(A, B);
    }

    @Test
    void aReplicaThatCouldNotRecordAnInsertIntoAnAriaTableOfTheSystemIsRebuilt() throws Exception {
        begin(0, A, B);
        String zones = "select name from mysql.time_zone_name where name like 'Test/%' order by name";

        stopAtTheCommitOf(B, "insert into mysql.time_zone_name values ('Test/One', 1), ('Test/Two', 2)");

        assertThatThrownBy(() -> set.follow(B))
                .hasMessageContainingAll("cannot be rolled back", "ark data rebuild db node-b");
        set.awaitFollowing();
        server(A).ask("insert into shop.numbers values (2)");
        set.rebuild(B);
        settle(A, B);
        assertThat(server(B).ask(zones)).containsExactly("Test/One", "Test/Two");
        switchOver(A, B);
    }

    @Test
    void aReplicaDoesNotRepeatAnInsertThatItCouldNeitherRecordNorRollBack() throws Exception {
        begin(0, A, B);
        server(A).ask("create table shop.visits (page int) engine = MyISAM");
        settle(A, B);

        stopAtTheCommitOf(B, "insert into shop.visits values (7)");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> set.follow(B))
                    .hasMessageContainingAll("cannot be rolled back", "ark data rebuild");
        }
        assertThat(server(B).ask("select page from shop.visits")).containsExactly("7");
    }

    @Test
    void aRestoreThatEndsWithoutTheTableOfPositionsPreventsNeitherACopyNorASwitchover() throws Exception {
        define(A, B, C);
        create(1, B);

        server(A).ask("drop table mysql.gtid_slave_pos");

        patiently().until(() -> !server(B).ask("show tables from mysql").contains("gtid_slave_pos"));
        set.follow(C);
        set.awaitFollowing(B, C);
        kit.remove(set.on(A));
        set.promote(B, 1);
        settle(B, A, C);
        load.during(server(B)::inserts, () -> {});
        settle(B, A, C);
    }

    @Test
    void oldCopiesStartAfterADump() throws Exception {
        RecoveryKit released = releasedKit(RELEASE_0_5_0);
        define(A, B);
        set.install(A, released);
        set.install(B, released);
        create(1, B);
        Path dump = server(A).dump();
        switchOver(A, B);
        server(B).restore(dump);
        released.remove(set.on(B));

        set.install(B, kit);
        set.install(A, kit);
        assertThat(set.position(A)).isEqualTo(set.position(B));
        set.promote(B, 1);
        awaitRepair(A, server(B).ask(PASSWORD));
        settle(B, A);

        server(B).restore(dump);
        set.lead();
        switchOver(B, A);
        switchOver(A, B);
    }

    @Test
    void aReplicaThatHasMissedHundredsOfTermsFollowsAgain() throws Exception {
        begin(0, A, B);
        ((Replicable) kit).unfollow(set.on(B));
        server(A).ask("""
                use mysql; insert into ark_terms select seq, seq + 10, identity, @@gtid_binlog_pos from ark_terms, seq_2_to_400""");
        kit.remove(set.on(A));
        for (String file : List.of("ark-term", "ark-terms")) {
            Files.delete(server(A).data().resolve(file));
        }
        Position last = set.position(A);
        for (int terms = 0; terms < 50; terms++) {
            set.choose(A, last, 0);
        }

        set.promote(A, 0);

        assertThat(set.position(B).epoch()).isEqualTo(10);
        settle(A, B);
        assertThat(set.position(B)).isEqualTo(set.lead().position());
        assertThat(server(B).ask("select count(*) from mysql.ark_terms")).containsExactly("401");
    }

    /** Repeats the replica's check as its node would, because the kit leaves the accounts alone for some seconds after a restore. */
    private void awaitRepair(String replica, List<String> password) {
        patiently().until(() -> {
            set.follow(replica);
            return server(replica).ask(PASSWORD).equals(password);
        });
    }

    /** An insert into InnoDB follows the statement. */
    private void stopAtTheCommitOf(String replica, String statement) throws Exception {
        stopByTakingKeys(replica, 2, statement + "; insert into shop.numbers values (1)");
    }

    /** As a dump would, takes 64 keys of a replica of A, from {@code gap} after its last one. Then A runs the statements. */
    private void stopByTakingKeys(String replica, int gap, String statements) throws Exception {
        String last = server(replica)
                .ask("select max(sub_id) from mysql.gtid_slave_pos")
                .getFirst();
        server(A).ask("""
                use mysql; insert into gtid_slave_pos select 0, %s + %d + seq, 1, 1 from seq_0_to_63;
                %s""".formatted(last, gap, statements));
        patiently().until(() -> server(replica).ask(APPLYING).isEmpty());
    }

    private void switchOver(String from, String to) throws Exception {
        set.kitOf(from).remove(set.on(from));
        assertThat(set.position(to)).isEqualTo(set.position(from));
        set.promote(to, 1);
        settle(to, from);
    }
}
