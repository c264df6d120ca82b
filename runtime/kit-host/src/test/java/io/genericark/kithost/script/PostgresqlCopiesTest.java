package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.Replicable;
import io.genericark.api.Replicable.Acknowledgers;
import io.genericark.api.Replicable.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Positions, promotions and repairs of PostgreSQL's copies. */
@Tag("long")
class PostgresqlCopiesTest extends PostgresqlCopies {

    private static final int PAGE = 8192;
    private static final int SEGMENT = 1 << 20;

    /** Leaves one ordinary session of the 100 that initdb allows. */
    private static final String ONE_ORDINARY_SESSION = "superuser_reserved_connections = 99";

    /** Fills the WAL up to a border; the next record would follow the header there. A message takes 55 bytes more than its text. */
    private static final String FILL = """
            do $$ declare rest int; begin loop
              rest := 8192 - (pg_current_wal_insert_lsn() - '0/0') %% 8192;
              perform pg_logical_emit_message(false, 'p', repeat('x', case when rest >= 320 then rest - 55 else 1000 end));
              exit when rest >= 320 and (pg_current_wal_insert_lsn() - '0/0') %% %d in (24, 40);
            end loop; end $$; select pg_current_wal_insert_lsn() - '0/0'""";

    @Test
    void aPositionCoversWalThatIsNotReplayedYet() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        waitFor(a, b);
        b.set("recovery_min_apply_delay = '1h'");
        a.ask("insert into t values (1)");
        a.ask("insert into t values (2)");
        long acknowledged = Long.parseLong(a.ask("select flush_lsn - '0/0' from pg_stat_replication"));
        a.die();

        Position running = b.position();
        assertThat(b.ask("select count(*) from t")).isEqualTo("0");
        b.die();

        assertThat(running.offset()).isGreaterThanOrEqualTo(acknowledged);
        assertThat(b.position()).isEqualTo(running);
        promote(b);
        assertThat(b.ask("select count(*) from t")).isEqualTo("2");
    }

    @Test
    void aCopyThatHasReportedItsPositionReceivesNothingMore() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        b.set("recovery_min_apply_delay = '1h'");
        a.ask("insert into t values (1)");
        b.awaitAnswer("select wait_event from pg_stat_activity where backend_type = 'startup'", "RecoveryApplyDelay");
        long server = b.postmaster();

        Position reported = b.position();
        a.ask("insert into t values (2)");

        a.awaitAnswer("select count(*) from pg_stat_replication", "0");
        assertThat(b.position()).isEqualTo(reported);
        assertThat(b.postmaster()).isEqualTo(server);
    }

    @Test
    void walMayEndAtTheBorderOfAPage() throws Exception {
        endAt(FILL.formatted(PAGE));
    }

    @Test
    void walMayEndAtTheBorderOfASegment() throws Exception {
        endAt(FILL.formatted(SEGMENT));
    }

    @Test
    void walMayEndWithASwitchOfSegments() throws Exception {
        endAt(
                "select pg_current_wal_insert_lsn() - '0/0' where false; do $$ begin perform pg_logical_emit_message(false, 'p', 'x');"
                        + " perform pg_switch_wal(); end $$; select pg_current_wal_insert_lsn() - '0/0'");
    }

    /** The statement returns where the next record would go. Blank files follow, as PostgreSQL makes them in advance. */
    private void endAt(String statement) throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        a.ask("checkpoint");
        Services.freeze(
                Long.parseLong(a.ask("select pid from pg_stat_activity where backend_type = 'background writer'")));
        long border = Long.parseLong(a.ask(statement)) / PAGE * PAGE;
        b.awaitAnswer("select pg_last_wal_replay_lsn() - '0/0'", Long.toString(border));
        a.die();
        for (Node node : nodes) {
            List<String> blank = new ArrayList<>(List.of("truncate", "-s", Integer.toString(SEGMENT)));
            for (int i = 0; i < 50; i++) {
                blank.add("%s/pg_wal/0000000200000000%08X".formatted(node.data, border / SEGMENT + i));
            }
            Services.run(USER, blank);
        }

        assertThat(b.position().offset()).isEqualTo(border);
        assertThat(a.position()).isEqualTo(b.position());
        promote(b);
        assertThat(a.follow().logLines()).noneMatch(line -> line.contains("pg_rewind"));
        assertReplicates(b, a);
    }

    @Test
    void aMemberResourceIsRefusedAndItsServerIsLeftAlone() throws Exception {
        moreParameters.putAll(Map.of("mode", "streaming", "role", "primary", "trust", "node-a", "synchronous", "true"));
        Node a = new Node("node-a");
        begin(a); // a converted database has these parameters, too
        Files.delete(a.own.resolve("replicated"));
        long server = a.postmaster();

        assertThatThrownBy(() -> kit.restore(a.unreplicated())).hasMessageContaining("convert on 0.7.0 first");
        assertThatThrownBy(() -> kit.remove(a.unreplicated())).hasMessageContaining("its server was left running");
        assertThat(kit.quickCheck(a.unreplicated())).isInstanceOf(Health.Unknown.class);
        assertThat(Services.runs(server)).isTrue();

        kit.remove(a.context());
        kit.remove(a.unreplicated());
        assertThatThrownBy(() -> kit.restore(a.unreplicated()))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.NOT_STARTED));
    }

    @Test
    void linksOfTheDatabaseUserDoNotLeadRootElsewhere() throws Exception {
        Node a = new Node("node-a");
        Path ofRoot = Files.createDirectory(root.resolve("of-root"));
        Path file = Files.writeString(ofRoot.resolve("file"), "untouched");
        Services.link(USER, a.own, ofRoot);

        assertThatThrownBy(() -> begin(a)).hasMessageContaining("cannot create " + a.own);
        Files.delete(a.own);
        Services.directoryOf(USER, a.own);
        for (String name : List.of("replicated", "alone", "postgresql.conf")) {
            Services.link(USER, a.own.resolve(name), file);
        }
        promote(a);

        assertThat(file).hasContent("untouched");
        assertThat(Files.getOwner(ofRoot).getName()).isEqualTo("root");
    }

    @Test
    void aFormerPrimaryIsRewoundAndItsCommitsAreKept() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        diverge(a, b);

        assertThat(a.follow().warnings()).singleElement().asString().contains("node-b does not have: 1, in ");

        assertReplicates(b, a);
        assertThat(a.ask("select count(*) from pg_replication_slots")).isEqualTo("0");
        assertThat(a.own.resolve("replaced")).doesNotExist();
    }

    @Test
    void aPrimaryThatCrashedMoreThanKeepWalAfterItsCheckpointIsRewound() throws Exception {
        settings = "max_wal_size = 1GB\n";
        moreParameters.put("keep-wal", "1");
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        waitFor(a, b);
        for (int i = 0; i < 4; i++) {
            a.ask("insert into t values (1); select pg_switch_wal()");
        }
        b.position();
        a.ask("set synchronous_commit = local; insert into t values (-1)");
        a.die();
        promote(b);

        a.follow();

        assertReplicates(b, a);
        assertThat(a.ask("show wal_keep_size")).isEqualTo("1MB");
    }

    @Test
    void aCopyWhoseRewindWasInterruptedHasNoPositionAndIsReplaced() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        diverge(a, b);
        Path dying = open(Files.createDirectory(root.resolve("bin")));
        for (String name : List.of("postgres", "psql", "pg_ctl", "pg_controldata", "pg_waldump")) {
            Files.createSymbolicLink(dying.resolve(name), Path.of(program(name)));
        }
        open(Files.writeString(
                dying.resolve("pg_rewind"),
                "#!/bin/sh\necho 'need to copy 1 MB' >&2; rm -r \"$2/base\"; kill -9 $$\n"));
        programs = dying.toString();
        assertThatThrownBy(a::follow).hasMessageContaining("pg_rewind");
        programs = Services.CHOSEN_POSTGRESQL;

        assertThatThrownBy(a::position).hasMessageContaining("pg_rewind was interrupted");
        a.follow();

        assertReplicates(b, a);
    }

    @Test
    void twoTimelinesWithOneNumberAreToldApart() throws Exception {
        settings = ""; // an archive prevents this
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        Node c = new Node("node-c");
        begin(a, b, c);
        promoteBothFromTheSameTimeline(a, b, c);

        assertThat(b.position().epoch()).isEqualTo(2);
        assertThat(replicable.lead(c.context()).position().epoch()).isEqualTo(3);
        assertThatThrownBy(b::follow).hasMessageContainingAll("timeline 3", "ark data rebuild pg node-b");
        assertThat(c.ask("select count(*) from pg_stat_replication")).isEqualTo("0");

        replicable.follow(b.context(true));
        assertReplicates(c, b);
        assertThat(b.own.resolve("replaced/PG_VERSION")).exists();
    }

    @Test
    void theHistoryOfATimelineThatACopyNeverReachedDoesNotHideItsTerm() throws Exception {
        settings = ""; // an archive prevents this
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        Node c = new Node("node-c");
        begin(a, b, c);
        promoteBothFromTheSameTimeline(a, b, c);
        a.fetchHistory(b);

        a.follow();

        assertReplicates(c, a);
        assertThat(a.position().epoch()).isEqualTo(3);
    }

    private void promoteBothFromTheSameTimeline(Node primary, Node first, Node second) throws Exception {
        kit.remove(primary.context());
        second.position();
        promote(first);
        first.ask("insert into t values (-1)");
        first.die();
        promote(second);
    }

    @Test
    void aCopyThatNeverReachedALaterTimelineDoesNotClaimToComeFromIt() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        Node c = new Node("node-c");
        begin(a, b, c);
        c.position();
        a.ask("insert into t values (-1)");
        kit.remove(a.context());
        promote(b);
        c.fetchHistory(b);
        b.die();
        c.awaitAnswer("select pg_read_file('" + c.own + "/server.log') like '%new target timeline is 3%'", "t");

        promote(c);

        for (Node diverged : List.of(a, b)) {
            diverged.follow();
            assertReplicates(c, diverged);
        }
    }

    @Test
    void aCopyBelowTheFloorIsNotPromoted() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        b.position();
        a.ask("insert into t values (1)");
        floor = Optional.of(a.position());
        owner = Optional.of(b.name);

        assertThatThrownBy(() -> kit.restore(b.context())).hasMessageContaining("lacks acknowledged writes");

        assertThat(b.ask("select pg_is_in_recovery()")).isEqualTo("t");
    }

    @Test
    void aPrimaryRestartsWithLowerLimits() throws Exception {
        Node a = new Node("node-a");
        begin(a);
        a.set("max_connections = 17");
        kit.remove(a.context());

        promote(a);

        assertThat(a.ask("show max_connections")).isEqualTo("17");
    }

    @Test
    void aStandbyWithLowerLimitsThanItsPrimaryIsPromoted() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        a.set("max_connections = 117");
        kit.remove(a.context());
        b.position();
        promote(a);
        b.follow();
        b.awaitAnswer("select pg_get_wal_replay_pause_state()", "paused");
        waitFor(a, b);
        a.ask("insert into t values (1)");
        a.die();

        promote(b);

        assertThat(b.ask("select n from t")).isEqualTo("1");
    }

    /** A hot standby opens no session while it does not know all subtransactions. */
    @Test
    void aPrimaryThatDiedAmidManySubtransactionsStartsAgain() throws Exception {
        Node a = new Node("node-a");
        begin(a);
        a.hold(
                "do $$ begin for i in 1..100 loop begin insert into t values (i); exception when others then end; end loop; end $$");
        a.ask("checkpoint");
        a.die();

        promote(a);

        assertThat(a.ask("select count(*) from t")).isEqualTo("0");
    }

    @Test
    void aReportOnTheStandbyDoesNotHoldUpItsPromotion() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        waitFor(a, b);
        b.set("max_standby_streaming_delay = -1");
        b.set("max_standby_archive_delay = -1");
        b.hold("select count(*) from t");
        a.ask("alter table t add m int; insert into t values (1, 2)");
        a.die();

        promote(b);

        assertThat(b.ask("select m from t")).isEqualTo("2");
    }

    @Test
    void anOverrideOfTheAcknowledgersIsReportedAndEndsWithAPromotion() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        waitFor(a, b);
        for (Node node : nodes) {
            node.set("synchronous_standby_names = ''");
            node.awaitAnswer("show synchronous_standby_names", "");
        }

        assertThat(replicable.lead(a.context()).acknowledgers().count()).isZero();

        kit.remove(a.context());
        for (Node node : List.of(b, a)) { // one that runs, and one that is stopped
            b.position();
            promote(node, new Acknowledgers(List.of("node-x"), 1));
            assertThat(node.ask("show synchronous_standby_names")).startsWith("ANY 1 (\"ark_node_x_");
        }
    }

    @Test
    void aStandbyReconnectsByItselfAfterAFollowHasFailed() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        Services.kill(a.data.resolve("postmaster.pid"));
        b.awaitAnswer("select count(*) from pg_stat_wal_receiver", "0");
        assertThatThrownBy(b::follow).hasMessageContaining("cannot reach the primary on node-a");

        kit.recover(a.context());

        assertReplicates(a, b);
    }

    @Test
    void aStandbyThatFollowsTakesOverAChangedSecret() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        secret = "the-second-secret";
        replicable.lead(a.context());
        b.follow();

        a.ask("select pg_terminate_backend(pid, 60000) from pg_stat_replication");

        assertReplicates(a, b);
    }

    @Test
    void aStandbyStartsWhileThePrimaryHasNoSessionLeft() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        a.set(ONE_ORDINARY_SESSION);
        kit.remove(a.context());
        b.die();
        promote(a);
        a.hold("select 1");

        b.follow();

        assertReplicates(a, b);
    }

    @Test
    void aRewindWaitsForASessionAndNamesTheLimit() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        b.set(ONE_ORDINARY_SESSION);
        b.die();
        a.ask("insert into t values (-1)");
        a.die();
        promote(b);
        b.hold("select 1");

        assertThatThrownBy(a::follow)
                .hasMessageEndingWith("all are taken (max_connections). Next: end some sessions there");

        b.ask("select pg_terminate_backend(pid, 60000) from pg_stat_activity where wait_event = 'PgSleep'");
        b.set("superuser_reserved_connections = 3");
        kit.remove(b.context());
        promote(b);
        a.follow();
        assertReplicates(b, a);
    }

    @Test
    void aDatabaseKeepsListeningWhenReplicationHasEnded() throws Exception {
        Node a = new Node("node-a");
        begin(a);
        kit.restore(a.unreplicated());

        kit.remove(a.unreplicated());
        kit.restore(a.unreplicated());

        assertThat(a.ask("show listen_addresses")).isEqualTo("127.0.0.1");
    }

    @Test
    void aDatabaseThatWasNeverReplicatedListensAsItsOwnFileSays() throws Exception {
        Node a = new Node("node-a");
        Services.run(USER, List.of("cp", "-a", original.toString(), a.data.toString()));

        kit.restore(a.unreplicated());

        assertThat(a.ask("show listen_addresses")).isEqualTo("localhost");
    }

    @Test
    void removeEndsAnArchiverThatHangsWhenTheStandbyHasEverything() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        Path archiving = a.home.resolve("archiving");
        a.set("archive_mode = on");
        a.set("archive_command = 'echo $$ > " + archiving + "; exec sleep 600'");
        kit.remove(a.context());
        b.position();
        promote(a);
        b.follow();
        a.ask("insert into t values (1); select pg_switch_wal()");
        eventually().until(() -> Files.exists(archiving) && Files.size(archiving) > 0);
        ContractContext remove = a.context();

        kit.remove(remove);

        assertThat(remove.warnings()).singleElement().asString().contains("except for its archiver");
        assertThat(Services.runs(Services.pid(archiving))).isFalse();
        assertThat(b.position()).isEqualTo(a.position());
    }

    @Test
    void aPrimaryThatWasStartedByHandIsReportedAndAStandbyIsRestarted() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);

        b.restartByHand();
        b.follow();
        assertReplicates(a, b);

        a.restartByHand();
        assertThat(kit.quickCheck(a.context()).toString())
                .contains("started without the kit's file " + a.own, "ark resource stop pg; ark resource start pg");
        kit.remove(a.context());
        promote(a);
        assertThat(kit.quickCheck(a.context())).isEqualTo(Health.healthy());
    }

    @Test
    void aFailedStartQuotesItsOwnErrorWhereverItIsLogged() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        assertThatThrownBy(() -> b.ask("select an_old_error")).isInstanceOf(IOException.class);
        b.set("logging_collector = on");
        b.set("log_filename = 'all.log'");
        b.die();
        Files.writeString(b.data.resolve("pg_hba.conf"), "nonsense\n", StandardOpenOption.APPEND);

        assertThatThrownBy(b::follow)
                .hasMessageContaining("could not load")
                .hasMessageEndingWith("Next: read " + b.data + "/log/all.log");

        Files.writeString(b.data.resolve("postgresql.conf"), "nonsense\n", StandardOpenOption.APPEND);
        assertThatThrownBy(b::follow)
                .hasMessageContaining("contains errors")
                .hasMessageEndingWith("Next: read " + b.own + "/server.log");
    }

    @Test
    void removedWalIsFoundInTheFileOfTheLoggingCollector() throws Exception {
        settings = ""; // an archive prevents this
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        b.set("logging_collector = on");
        b.die();
        a.set("wal_keep_size = 0");
        a.awaitAnswer("select count(*) from pg_replication_slots where active", "0");
        a.ask("select pg_drop_replication_slot(slot_name) from pg_replication_slots");
        for (int i = 0; i < 3; i++) {
            a.ask("insert into t values (1); select pg_switch_wal()");
            a.ask("checkpoint");
        }

        assertThatThrownBy(b::follow).hasMessageContainingAll("has already been removed", "ark data rebuild pg node-b");
    }

    @Test
    @Tag("safety")
    void anArchiveChangesNothingAboutAFailover() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        restartWithArchivedHistory(a, b);
        b.follow();
        assertReplicates(a, b);
        Position last = replicable.lead(a.context()).position();
        a.die();

        assertThat(b.position().epoch()).isEqualTo(last.epoch());
        promote(b);
        assertThat(b.ask("select count(*) from t")).isEqualTo("1");
    }

    @Test
    void aStandbyThatWasNotToldTheTermNeitherHasAPositionNorFollows() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        restartWithArchivedHistory(a, b);
        assertReplicates(a, b); // it has reconnected by itself
        a.ask("alter role ark_replicator nologin");

        assertThatThrownBy(b::follow).hasMessageContaining("refuses this replica");
        eventually().until(() -> replicable.lead(a.context()).standbys().isEmpty());
        assertThatThrownBy(b::position).hasMessageContaining("timeline 3 before it was told its term");

        a.ask("alter role ark_replicator login");
        b.follow();
        assertThat(b.position().epoch()).isEqualTo(term);
    }

    /** Such data has no file of terms. */
    @Test
    void dataOfAnEarlierVersionLearnsTheTermsThatAnArchiveHasLost() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        restartWithArchivedHistory(a, b);
        assertReplicates(a, b);
        b.die();
        for (Node node : nodes) {
            Files.delete(node.own.resolve("terms"));
        }

        b.follow();

        kit.remove(a.context());
        assertThat(b.position()).isEqualTo(a.position());
        assertThat(b.position().epoch()).isEqualTo(term);
        promote(b);
        a.follow();
        assertReplicates(b, a);
    }

    @Test
    void aStandbyWhoseReplayIsPausedHasReceivedMoreThanItHasApplied() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        waitFor(a, b);
        b.ask("select pg_wal_replay_pause()");
        b.awaitAnswer("select pg_get_wal_replay_pause_state()", "paused");
        long replayed = Long.parseLong(b.ask("select pg_last_wal_replay_lsn() - '0/0'"));

        a.ask("insert into t values (1)");

        Replicable.Standby seen = replicable.lead(a.context()).standbys().getFirst();
        assertThat(seen.applied()).hasValue(replayed);
        assertThat(seen.offset()).isGreaterThan(replayed);
    }

    /** PostgreSQL makes the new history file from the archived one. The standby prefers the archive, too. */
    private void restartWithArchivedHistory(Node primary, Node standby) throws Exception {
        eventually().until(() -> Files.exists(archive.resolve("00000002.history")));
        kit.remove(primary.context());
        promote(primary);
        eventually().until(() -> Files.exists(archive.resolve("00000003.history")));
        // The archiver usually gets the file before the kit has added the term.
        Services.run(USER, List.of("sed", "-i", "/ark term 2/d", archive + "/00000003.history"));
        Services.run(USER, List.of("cp", archive + "/00000003.history", standby.data + "/pg_wal/"));
    }
}
