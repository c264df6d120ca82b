package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.Replicable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new copy equals the primary, or is not made. */
@Tag("long")
class MariadbCopyTest extends MariadbReplicas {
    private static final String VERSIONED = """
            create table shop.prices (n int primary key, price int) with system versioning;
            insert into shop.prices select seq, 1 from shop.seq_1_to_100;
            update shop.prices set price = 2; update shop.prices set price = 3; delete from shop.prices where n <= 10""";
    private static final String FLOAT =
            "create table shop.weights (n int primary key, grams float); insert into shop.weights values (1, 1234567)";

    @BeforeEach
    void needBackup() {
        Services.need(Path.of("/usr/bin/mariadb-backup"), "mariadb-backup");
    }

    @Test
    @Tag("safety")
    void aCopyHasTheHistoryEveryDigitAndThePreparedTransactions() throws Exception {
        begin(1, A, B);
        server(A).ask(VERSIONED + ";" + FLOAT);
        server(A).ask("xa start 'x'; insert into shop.numbers values (-1); xa end 'x'; xa prepare 'x'");
        set.waitFor(0);
        set.lead();

        load.during(server(A)::inserts, () -> set.rebuild(B));

        assertThat(server(B).ask("select count(*) from shop.prices for system_time all"))
                .containsExactly("300");
        assertThat(server(B).ask("select grams + 0e0 from shop.weights")).containsExactly("1234567");
        server(A).ask("xa commit 'x'");
        settle(A, B);
        assertThat(server(B).numbers()).contains("-1");
    }

    @Test
    void withoutABackupADumpIsUsedOnlyIfItIsExact() throws Exception {
        begin(0, A, B);
        // A release of its own keeps node-b from using a backup of node-a.
        Path otherRelease = Files.writeString(root.resolve("mariadbd"), """
                #!/bin/sh
                [ "$2" = --version ] && exec echo 'mariadbd  Ver 11.4.1-MariaDB'
                exec %s "$@"
                """.formatted(Services.MARIADB));
        Services.run("root", List.of("chmod", "755", otherRelease.toString()));
        server(B).program = otherRelease.toString();

        server(A).ask(VERSIONED);
        assertThatThrownBy(() -> set.rebuild(B)).hasMessageContainingAll("history of shop.prices", "same release");
        server(A).ask("drop table shop.prices;" + FLOAT);
        assertThatThrownBy(() -> set.rebuild(B)).hasMessageContaining("FLOAT values of shop.weights");
        server(A).ask("drop table shop.weights");
        server(A).ask("xa start 'x'; insert into shop.numbers values (-1); xa end 'x'; xa prepare 'x'");
        assertThatThrownBy(() -> set.rebuild(B)).hasMessageContainingAll("prepared XA", "XA RECOVER");
        server(A).ask("xa commit 'x'");

        set.rebuild(B);

        settle(A, B);
        assertThat(server(B).numbers()).containsExactly("-1");
    }

    @Test
    void aFailedCopyQuotesTheErrorOfTheBackup() throws Exception {
        define(A, B);
        set.create(A, 0);
        server(A).ask("create database shop;" + FLOAT);
        Files.setPosixFilePermissions(
                Files.writeString(server(A).data().resolve("shop/left.frm"), "by root"), Set.of());

        assertThatThrownBy(() -> set.follow(B)).hasMessageContainingAll("did not arrive", "left.frm");
    }

    @Test
    void commitsThatWaitForTheOnlyReplicaDoNotBlockItsCopy() throws Exception {
        begin(1, A, B);
        ((Replicable) kit).unfollow(set.on(B));
        Process waiting = insertThatWaits(A, -1);

        set.rebuild(B);

        patiently().until(() -> set.lead().standbys().size() == 1 && !waiting.isAlive());
        assertThat(waiting.exitValue()).isZero();
        settle(A, B);
    }

    @Test
    void anOldPrimaryIsNotCopiedInexactlyAndItsLogsAreFound() throws Exception {
        define(A, B);
        for (String node : List.of(A, B)) {
            server(node).soften();
            server(node).configure("log_bin_index = binary.index\nrelay_log_index = relay.index");
        }
        set.install(A, releasedKit(RELEASE_0_4_0));
        create(1, B);
        server(A).ask(FLOAT);

        assertThatThrownBy(() -> set.rebuild(B)).hasMessageContainingAll("shop.weights", "package mariadb-backup");

        Process waiting = insertThatWaits(A, -1);
        set.kill(A);
        assertThat(waiting.waitFor()).isNotZero();
        set.install(A, kit);
        set.promote(A, 1);
        settle(A, B);
    }
}
