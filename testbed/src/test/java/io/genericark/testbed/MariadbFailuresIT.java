package io.genericark.testbed;

import static io.genericark.testbed.ReplicatedDatabase.SYNCHRONOUS;
import static io.genericark.testbed.ScriptCluster.NODES;
import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.replication.ReplicationPolicy.Mode;
import io.genericark.process.Signals;
import io.genericark.process.Signals.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The cases of {@link PostgresqlFailuresIT} that apply to MariaDB. All share three nodes and one database, and each begins with a synchronous
 * primary on node-a.
 */
@org.junit.jupiter.api.Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MariadbFailuresIT {
    private static final Tag DB = new Tag("db");
    private static final int MAY_BE_LOST = 100;
    private static final ReplicationPolicy ASYNCHRONOUS =
            SYNCHRONOUS.with(Mode.ASYNCHRONOUS).withAcceptLoss(MAY_BE_LOST);

    private ScriptCluster cluster;
    private ReplicatedMariadb database;
    private MariadbServers servers;

    @RegisterExtension
    final AfterTestExecutionCallback logsOfAFailure =
            test -> test.getExecutionException().ifPresent(_ -> System.err.println(database.logs()));

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root) throws Exception {
        servers = new MariadbServers(root, NODES);
        cluster = ScriptCluster.withSample("mariadb.py", root, "");
        database = new ReplicatedMariadb(cluster, NODES, DB, servers);
        cluster.start();
        database.create();
    }

    @BeforeEach
    void repair() throws Exception {
        database.links.repair();
        cluster.start();
        database.set(SYNCHRONOUS);
        database.inserts.awaitMore();
        var primary = Objects.requireNonNull(database.replication().primary());
        database.awaitProtected(primary);
        if (!primary.equals(A)) {
            cluster.switchover(DB, A);
        }
        database.assertNothingIsLost(A);
    }

    @AfterAll
    void end() throws IOException {
        if (database != null) { // without MariaDB, nothing was started
            cluster.close();
            database.close();
        }
    }

    // ---- machines die -----------------------------------------------------------------------------------------------

    @Test
    void aSynchronousPrimaryDiesTheOtherReplicaFollowsAndItReturns() throws Exception {
        var successor = failOver(A);
        database.assertNothingIsLost(successor);

        database.start(A);

        database.assertNothingIsLost(successor);
    }

    @Test
    void threeAsynchronousPrimariesDieInARowAfterTheirLastCommitWasShipped() throws Exception {
        choose(ASYNCHRONOUS);
        var primary = A;
        for (var round = 0; round < 3; round++) {
            var successor = failOverWhileIdle(primary);

            database.assertNothingIsLost(successor);
            database.start(primary);
            database.assertNothingIsLost(successor);
            primary = successor;
        }
    }

    /** MariaDB cannot undo a finished commit. */
    @Test
    void anAsynchronousPrimaryThatDiedWithUnshippedCommitsFollowsAfterARebuild() throws Exception {
        choose(ASYNCHRONOUS.withAcceptLoss(1_000_000));
        var shipped = database.awaitCopies();
        database.links.isolate(A);
        database.inserts.awaitMore();

        var successor = failOver(A);

        assertThat(servers.rows(successor)).containsAll(shipped);
        var lost = database.missingOn(successor);
        assertThat(lost).isNotEmpty();
        database.inserts.forget(lost);
        database.links.repair();
        database.start(A);
        eventually()
                .untilAsserted(() -> assertThat(cluster.node(B).ark("status"))
                        .containsIgnoringWhitespaces("ark data rebuild db node-a"));
        cluster.node(B).ark("data", "rebuild", "db", "node-a", "--yes");
        database.assertNothingIsLost(successor);
        assertThat(Path.of(servers.data(A) + ".ark", "replaced", "shop")).isDirectory();
    }

    @Test
    void aStaleFormerPrimaryReturnsAsTheNewOneDies() throws Exception {
        var second = failOver(A);
        database.assertNothingIsLost(second);
        var term = database.replication().term();

        database.powerOff(second);
        database.start(A);

        var third = database.awaitSuccessor(term);
        assertThat(third).isNotIn(A, second);
        database.assertNothingIsLost(third);
    }

    @Test
    void afterAPowerCutAllReturn() throws Exception {
        choose(ASYNCHRONOUS);

        database.assertNothingIsLost(powerCut(A, B, C));
    }

    @Test
    void afterAPowerCutOneReplicaStaysAway() throws Exception {
        choose(ASYNCHRONOUS);

        database.assertNothingIsLost(powerCut(A, B));
    }

    @Test
    void afterAPowerCutTheSynchronousPrimaryStaysAwayAndTheOnlyWitnessHasNotApplied() throws Exception {
        database.links.isolate(B);
        database.awaitFollowing(A, C);
        var lock = servers.blockWrites(C);
        try {
            eventually().until(() -> database.missingOn(C).size() >= 10);

            assertThat(powerCut(B, C)).isEqualTo(C);
        } finally {
            lock.destroyForcibly().waitFor();
        }
        database.links.repair();
        database.assertNothingIsLost(C);
    }

    @Test
    void aFrozenServerIsReplaced() throws Exception {
        var frozen = servers.processes(A).getFirst();

        Signals.process(frozen, Signal.STOP);

        eventually().until(() -> !ProcFiles.isAlive(frozen));
        database.assertNothingIsLost(A);
    }

    // ---- links break ------------------------------------------------------------------------------------------------

    @Test
    void whenTheLinkBreaksAndThenThePrimaryDiesTheClusterWaitsForIt() throws Exception {
        choose(ASYNCHRONOUS);
        database.links.isolate(A);
        writeMoreThanMayBeLost();
        database.awaitFollowing(A);

        database.powerOff(A);

        awaitAnswer(cluster.node(B), "why db", "node-b", "the cluster waits for node-a");
        assertThat(database.state().placementOf(DB).owner()).isNull();
        database.links.repair();
        database.start(A);
        database.assertNothingIsLost(A);
    }

    @Test
    void theMostAdvancedCopyWinsOverTheBestPriority() throws Exception {
        choose(ASYNCHRONOUS);
        database.links.isolate(B);
        database.inserts.awaitMore();
        database.awaitFollowing(A, C);
        database.inserts.end();
        eventually().until(() -> servers.rows(C).equals(servers.rows(A)));
        var term = database.replication().term();

        database.powerOff(A);
        database.inserts.begin();

        assertThat(database.awaitSuccessor(term)).isEqualTo(C);
        database.links.repair();
        database.assertNothingIsLost(C);
    }

    @Test
    void withoutAReplicaASynchronousPrimaryGoesOnAndAStrictOneWaits() throws Exception {
        database.links.isolate(A);
        database.awaitFollowing(A);
        database.inserts.awaitMore();

        database.set(SYNCHRONOUS.with(Mode.STRICT));

        var waiting =
                "select count(*) > 0 from information_schema.processlist where state like 'Waiting for semi-sync%'";
        eventually().until(() -> servers.must(A, waiting), "1"::equals);
        database.links.repair();
        database.assertNothingIsLost(A);
    }

    // ---- switchovers ------------------------------------------------------------------------------------------------

    @Test
    void anAsynchronousSwitchoverAndBackLoseNothing() throws Exception {
        choose(ASYNCHRONOUS);
        for (var target : List.of(B, A)) {
            cluster.switchover(DB, target);

            database.assertNothingIsLost(target);
        }
    }

    @Test
    void aSwitchoverOverABrokenLinkIsRefused() throws Exception {
        choose(ASYNCHRONOUS);
        database.links.isolate(A);
        database.awaitFollowing(A);

        assertThatASwitchoverToBIsRefused();

        database.links.repair();
        database.assertNothingIsLost(A);
    }

    @Test
    void ifTheLinkBreaksAsASwitchoverBeginsThePrimaryStartsAgain() throws Exception {
        choose(ASYNCHRONOUS);
        var term = database.replication().term();
        database.links.isolate(A);
        servers.must(A, "create or replace table shop.unshipped (n int)");

        accepted(cluster.node(A), new Command.Switchover(DB, B, "the test wants it"));

        assertThat(database.awaitSuccessor(term)).isEqualTo(A);
        database.links.repair();
        database.assertNothingIsLost(A);
    }

    @Test
    void aSwitchoverToAStoppedReplicaIsRefused() throws Exception {
        var file = servers.optionFile(B);
        var text = Files.readString(file);
        try {
            Files.writeString(file, "nonsense\n");
            servers.kill(B);
            database.awaitFollowing(A, C);

            assertThatASwitchoverToBIsRefused();
        } finally {
            Files.writeString(file, text);
        }
        database.assertNothingIsLost(A);
    }

    private void assertThatASwitchoverToBIsRefused() {
        var server = servers.processes(A);
        assertThat(cluster.node(A).ark("switchover", "db", "--to", "node-b", "--yes"))
                .containsIgnoringWhitespaces("its copy of db does not follow the primary");
        database.inserts.awaitMore();
        assertThat(servers.processes(A)).isEqualTo(server);
    }

    // ---- chores -----------------------------------------------------------------------------------------------------

    @Test
    void oneCommandTurnsSynchronousOnWithoutARestart() throws Exception {
        choose(ASYNCHRONOUS);
        var server = servers.processes(A);

        cluster.node(B).ark("resource", "set", "db", "--policy", "replication=synchronous");

        eventually().until(() -> database.replication().witnesses().count() == 1);
        assertThat(servers.processes(A)).isEqualTo(server);
        database.links.isolate(A);
        database.assertNothingIsLost(failOver(A));
    }

    @Test
    void theStatusShowsTheRoleAndLagOfEachCopy() throws Exception {
        assertThat(cluster.node(B).ark("data", "status"))
                .containsPattern("node-a +current +primary")
                .containsPattern("node-c +current +synchronous +\\d+ transactions");

        database.links.isolate(C);

        eventually()
                .untilAsserted(() -> assertThat(cluster.node(B).ark("data", "status"))
                        .containsPattern("node-c +outdated +synchronous +\\d+ transactions"));
    }

    // ---- steps ------------------------------------------------------------------------------------------------------

    private void choose(ReplicationPolicy policy) throws IOException {
        database.set(policy);
        database.awaitProtected(A);
    }

    private NodeId failOver(NodeId primary) throws IOException {
        var term = database.replication().term();
        database.powerOff(primary);
        return database.awaitSuccessor(term);
    }

    private NodeId failOverWhileIdle(NodeId primary) throws Exception {
        database.inserts.end();
        for (var node : NODES) {
            eventually().until(() -> servers.rows(node).equals(servers.rows(primary)));
        }
        var term = database.replication().term();
        database.powerOff(primary);
        database.inserts.begin();
        return database.awaitSuccessor(term);
    }

    /** All machines lose power, and these start again. Returns the next primary. */
    private NodeId powerCut(NodeId... returning) throws IOException {
        var term = database.replication().term();
        database.powerOff(A, B, C);
        database.start(returning);
        return database.awaitSuccessor(term);
    }

    private void writeMoreThanMayBeLost() throws Exception {
        servers.must(
                A,
                "create or replace table shop.more (n int);" + "insert into shop.more values (1);".repeat(MAY_BE_LOST));
    }
}
