package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.MovePreparation.Side;
import io.genericark.api.Ownership;
import io.genericark.api.Preflight;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What changes under replicated PostgreSQL after the kit has set it up: settings, slots, the role and {@code pg_hba.conf}. */
@Tag("long")
class PostgresqlUpkeepTest extends PostgresqlCopies {
    private static final String LIMITS = """
            select current_setting('max_connections'), current_setting('max_worker_processes'),
              current_setting('max_prepared_transactions'), current_setting('max_locks_per_transaction')""";

    @Test
    void theDefaultsOfSessionsDoNotReachThoseOfTheKit() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        a.ask("alter role postgres set default_transaction_read_only = on");
        kit.remove(a.context());

        promote(b);
        a.follow();

        waitFor(b, a);
        assertReplicates(b, a);
    }

    /** As pg_basebackup -R -S and repmgr leave it, also on a standby that has been promoted since. */
    @Test
    void theSlotOfAnEarlierReplicationIsRemovedFromEachCopy() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a);
        a.set("primary_slot_name = 'earlier'");

        b.follow();
        assertReplicates(a, b);

        b.set("primary_slot_name = 'earlier'");
        b.follow();
        waitFor(a, b);
        assertThat(b.ask("show primary_slot_name")).startsWith("ark_node_b_");

        kit.remove(a.context());
        promote(a);
        assertThat(kit.quickCheck(a.context())).isEqualTo(Health.healthy());
    }

    @Test
    void limitsAreLoweredWithOneSwitchover() throws Exception {
        settings += "max_prepared_transactions = 5\n";
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        for (Node node : nodes) {
            node.configure("max_connections = 50\nmax_worker_processes = 4\nmax_prepared_transactions = 0");
            node.set("max_locks_per_transaction = 32");
        }

        b.restart();
        assertThat(b.ask(LIMITS)).isEqualTo("100|8|5|64");
        assertThat(b.follow().warnings())
                .singleElement()
                .asString()
                .contains("max_connections, max_locks_per_transaction, max_prepared_transactions, max_worker_processes")
                .endsWith("ark data restart pg");

        kit.remove(a.context());
        cause = Ownership.Cause.SWITCHOVER;
        promote(b);
        assertThat(b.ask(LIMITS)).isEqualTo("50|4|0|32");
        assertThat(kit.quickCheck(b.context())).isEqualTo(Health.healthy());
        a.follow();
        assertReplicates(b, a);
        assertThat(a.restart().warnings()).isEmpty();
        assertThat(a.ask(LIMITS)).isEqualTo("50|4|0|32");
    }

    @Test
    void maxWalSendersIsTheAdministratorsValueAndAtLeastTen() throws Exception {
        settings += "max_wal_senders = 1\n";
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        assertThat(a.ask("show max_wal_senders")).isEqualTo("10");
        assertThat(kit.quickCheck(a.context())).isEqualTo(Health.healthy());

        for (Node node : nodes) {
            node.configure("max_wal_senders = 24");
        }
        waitFor(a, b); // writes the kit's file again
        assertThat(kit.quickCheck(a.context()).toString()).contains("await a restart: max_wal_senders.");
        assertThat(b.restart().warnings()).isEmpty();
        assertThat(b.ask("show max_wal_senders")).isEqualTo("24");

        kit.remove(a.context());
        promote(b);
        assertThat(a.follow().warnings()).isEmpty();
        assertThat(kit.quickCheck(b.context())).isEqualTo(Health.healthy());
        assertReplicates(b, a);

        b.configure("max_wal_senders = 1");
        assertThat(kit.quickCheck(b.context()).toString()).contains("await a restart: max_wal_senders.");
    }

    @Test
    void aStandbyThatHasPausedForThePrimarysHigherLimitIsRestartedWithIt() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        a.set("max_connections = 117");
        kit.remove(a.context());
        b.position();
        promote(a);
        b.follow();
        b.awaitAnswer("select pg_get_wal_replay_pause_state()", "paused");

        b.follow();

        assertThat(b.ask("show max_connections")).isEqualTo("117");
        assertReplicates(a, b);
    }

    @Test
    void settingsThatAwaitARestartAreShownWithoutAReload() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        assertThat(kit.quickCheck(a.context())).isEqualTo(Health.healthy());
        assertThat(b.follow().warnings()).isEmpty();

        for (Node node : nodes) {
            node.configure("shared_buffers = 5MB\nwal_level = logical\nwork_mem = 5MB");
        }

        String pending = "await a restart: shared_buffers, wal_level. Next: ark data restart pg";
        assertThat(kit.quickCheck(a.context()).toString()).contains(pending);
        assertThat(b.follow().warnings()).singleElement().asString().endsWith(pending);
        assertThat(b.restart().warnings()).isEmpty();
    }

    /** From version 18 on, PostgreSQL refuses a lost slot. Choose such a server with {@code -Dark.postgresql}. */
    @Test
    void aLostSlotIsMadeAgain() throws Exception {
        settings = "max_slot_wal_keep_size = 1MB\n";
        moreParameters.put("keep-wal", "0");
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        b.die();
        eventually().until(() -> {
            a.ask("insert into t values (1); select pg_switch_wal(); checkpoint");
            return a.ask("select wal_status from pg_replication_slots").equals("lost");
        });

        assertThatThrownBy(b::follow).hasMessageContaining("ark data rebuild pg node-b");
        ContractContext rebuild = b.context(true);
        replicable.follow(rebuild);

        assertThat(rebuild.warnings()).isEmpty();
        assertReplicates(a, b);
    }

    @Test
    void theLineInPgHbaConfIsPutBackOnEveryCopy() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        for (Node node : nodes) {
            Path rules = node.data.resolve("pg_hba.conf");
            Files.writeString(rules, Files.readString(rules).replaceAll("(?m)^(.*ark_replicator)", "# $1"));
            node.ask("select pg_reload_conf()");
        }
        eventually().until(() -> preflight(b).contains("pg_hba.conf on node-a"));
        assertThatThrownBy(b::restart).hasMessageContaining("pg_hba.conf on node-a");

        a.lead();
        eventually().ignoreExceptions().until(() -> b.follow().warnings().isEmpty());

        assertReplicates(a, b);
        assertThat(preflight(b)).doesNotContain("ERROR");
        b.follow();
        assertThat(b.data.resolve("pg_hba.conf")).content().startsWith("host replication,postgres ark_replicator");
    }

    @Test
    void theRoleIsRepaired() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        for (String change : List.of(
                "revoke connect on database postgres from public, ark_replicator",
                "alter role ark_replicator password 'changed-by-a-policy-1'",
                "alter role ark_replicator valid until '2001-01-01'",
                "alter role ark_replicator nologin",
                "revoke execute on function pg_read_file(text, bigint, bigint, boolean) from ark_replicator")) {
            a.ask(change);

            a.lead();

            assertThat(b.restart().warnings()).as(change).isEmpty();
        }
    }

    @Test
    void aPromotionThatWouldFailIsNotReadyAndRefusesAMove() throws Exception {
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        assertThat(preflight(a) + preflight(b)).doesNotContain("ERROR");
        String freeSlots = "from generate_series(1, current_setting('max_replication_slots')::int) as n";

        b.ask("select pg_create_physical_replication_slot('other' || n) " + freeSlots);
        assertRefuses(b, Side.TARGET, "max_replication_slots");
        b.ask("select pg_drop_replication_slot('other' || n) " + freeSlots);

        Services.run(USER, List.of("chmod", "555", b.own.toString()));
        assertRefuses(b, Side.TARGET, b.own.toString());
        Services.run(USER, List.of("chmod", "755", b.own.toString()));

        a.ask("revoke pg_checkpoint from ark_replicator; grant ark_replicator to pg_checkpoint");
        assertRefuses(a, Side.OWNER, "cannot set up the role ark_replicator");
        ContractContext lead = a.context();
        assertThat(replicable.lead(lead).standbys()).hasSize(1);
        assertThat(lead.warnings()).singleElement().asString().contains("cannot set up the role ark_replicator");
    }

    private void assertRefuses(Node node, Side side, String reason) throws Exception {
        assertThat(preflight(node)).contains("ERROR", reason);
        assertThatThrownBy(() -> ReplicaSet.prepareMove(kit, node.context(), side))
                .hasMessageContaining(reason);
    }

    @Test
    void aDelayThatKeepsAStandbyFromStreamingIsNamed() throws Exception {
        settings = "";
        Node a = new Node("node-a");
        Node b = new Node("node-b");
        begin(a, b);
        b.set("recovery_min_apply_delay = '1h'");
        b.awaitAnswer("show recovery_min_apply_delay", "1h");
        waitFor(a, b);
        a.ask("insert into t values (1)");
        kit.remove(a.context());
        b.position();
        promote(a);

        assertThatThrownBy(b::follow).hasMessageContaining("recovery_min_apply_delay");
        assertThatThrownBy(b::restart).hasMessageContaining("recovery_min_apply_delay");

        b.set("recovery_min_apply_delay = 0");
        b.follow();
        assertReplicates(a, b);
    }

    private String preflight(Node node) throws Exception {
        return ((Preflight) kit).preflight(node.context()).toString();
    }
}
