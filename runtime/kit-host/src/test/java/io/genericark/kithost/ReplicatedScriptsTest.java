package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Ownership;
import io.genericark.api.Replicable;
import io.genericark.api.Replicable.Acknowledgers;
import io.genericark.api.Replicable.Position;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MoveFacts;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.ServiceFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** What scripts in each language are told about a replicated resource, and what their {@code position} and {@code lead} may answer. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReplicatedScriptsTest {

    static final List<String> KITS = List.of("javascript", "python", "shell");

    private static final String SECRET = "7f3a9c51e2b84d60";
    private static final String POSITION = "{'identity': 'db', 'epoch': 12, 'offset': 9007199254740991}";
    private static final String STATUS = "{'position': " + POSITION + ", 'unit': 'bytes',"
            + " 'acknowledgers': {'nodes': ['node-b'], 'count': 1}, 'standbys': [{'node': 'node-b', 'offset': 7, 'caughtUp': true}]}";
    private static final Position READ = new Position("db", 12, 9007199254740991L);

    /** Each kit answers with the JSON in its resource's id, and says what it is told in an error. */
    private static final String JAVASCRIPT = """
            export const position = ctx => ctx.id === 'nothing' ? undefined : JSON.parse(ctx.id);
            export const lead = position;
            export function restore(ctx) {
              const told = [ctx.owner, ctx.lastOwner, ctx.lastOwnerLost ?? ctx.lastOwnerStopped, ctx.cause], r = ctx.replication;
              if (r) told.push(r.term, r.addresses['node-b'], ...r.acknowledgers.nodes, r.acknowledgers.count,
                               r.floor && `${r.floor.epoch} ${r.floor.offset} ${r.floor.identity}`, r.create, r.rebuild, r.accepted);
              throw new Error(`<${told.map(each => each ?? '').join('|')}>`);
            }
            export function follow(ctx) {
              ctx.log.warn(`logged ${ctx.replication.secret}`);
              throw new Error(`failed with ${ctx.replication.secret}`);
            }
            export function remove() {}
            export function unfollow() {}
            """;

    private static final String PYTHON = """
            import json
            def position(ctx):
                return None if ctx.id == 'nothing' else json.loads(ctx.id)
            def lead(ctx):
                return position(ctx)
            def restore(ctx):
                told, r = [ctx.owner, ctx.last_owner, ctx.last_owner_lost or ctx.last_owner_stopped, ctx.cause], ctx.replication
                if r:
                    told += [r.term, r.addresses['node-b'], *r.acknowledgers.nodes, r.acknowledgers.count,
                             r.floor and f'{r.floor.epoch} {r.floor.offset} {r.floor.identity}', r.create, r.rebuild, r.accepted]
                raise Exception('<' + '|'.join('' if each is None else str(each).lower() for each in told) + '>')
            def follow(ctx):
                ctx.log.warn(f'logged {ctx.replication.secret}')
                raise Exception(f'failed with {ctx.replication.secret}')
            def remove(ctx):
                pass
            def unfollow(ctx):
                pass
            """;

    private static final String SHELL_RESTORE = """
            told="$ARK_OWNER|$ARK_LAST_OWNER|$ARK_LAST_OWNER_LOST$ARK_LAST_OWNER_STOPPED|$ARK_CAUSE"
            if [ -n "$ARK_REPLICATION_TERM" ]; then
              told="$told|$ARK_REPLICATION_TERM|${ARK_REPLICATION_ADDRESSES#node-a=10.0.0.1 node-b=}|$ARK_REPLICATION_ACKNOWLEDGERS"
              told="$told|$ARK_REPLICATION_COUNT|$ARK_REPLICATION_FLOOR|$ARK_REPLICATION_CREATE|$ARK_REPLICATION_REBUILD|$ARK_REPLICATION_ACCEPTED"
            fi
            echo "<$told>" >&2; exit 1""";

    private final AtomicInteger tags = new AtomicInteger();
    private HostUnderTest host;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        ScriptFiles scripts = new ScriptFiles(directory);
        scripts.file("javascript.js", JAVASCRIPT);
        scripts.file("python.py", PYTHON);
        String answer = "[ \"$ARK_ID\" = nothing ] || echo \"$ARK_ID\"";
        scripts.restoring("shell", SHELL_RESTORE)
                .executable("shell", "position", answer)
                .executable("shell", "lead", answer)
                .executable("shell", "unfollow", "exit 0")
                .executable("shell", "follow", "echo \"failed with $ARK_REPLICATION_SECRET\" >&2; exit 1");
        scripts.restoring("partial", "exit 0").executable("partial", "position", "echo '\"empty\"'");
        host = new HostUnderTest(directory, directory.resolve("scripts"), Python.SYSTEM);
        assertThat(host.ready().refused()).isEmpty();
    }

    @AfterAll
    void end() {
        host.close();
    }

    @ParameterizedTest
    @FieldSource("KITS")
    void aPositionIsReadExactlyAndOnlyTheWordEmptyMeansNoData(String kit) {
        assertThat(answer(kit, KitAction.POSITION, POSITION).position()).contains(READ);
        assertThat(answer(kit, KitAction.POSITION, POSITION.replace("}", ", 'diverged': true}"))
                        .position())
                .contains(new Position(READ.identity(), READ.epoch(), READ.offset(), true));
        FromHost.Finished empty = answer(kit, KitAction.POSITION, "'empty'");
        assertThat(empty.outcome()).as(empty.reason()).isEqualTo(Outcome.OK);
        assertThat(empty.position()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("KITS")
    void anyOtherPositionIsAFailure(String kit) {
        List<String> answers = List.of(
                "nothing",
                "null",
                "true",
                "'none'",
                "{ }",
                POSITION.replace("'db'", "''"),
                POSITION.replace("'db'", "5"),
                POSITION.replace("12", "-1"),
                POSITION.replace("12", "1.5"),
                POSITION.replace("12", "'12'"),
                POSITION.replace("}", ", 'diverged': 'yes'}"),
                POSITION.replace("offset", "lsn"));
        for (String text : answers) {
            FromHost.Finished finished = answer(kit, KitAction.POSITION, text);
            assertThat(finished.outcome()).as(text).isNotEqualTo(Outcome.OK);
            assertThat(finished.reason()).as(text).contains("position returned an invalid value");
        }
    }

    @ParameterizedTest
    @FieldSource("KITS")
    void theStateOfAPrimaryIsReadInBothSpellings(String kit) {
        for (String text : List.of(STATUS, STATUS.replace("caughtUp", "caught_up"))) {
            assertThat(answer(kit, KitAction.LEAD, text).primary())
                    .contains(new Replicable.Status(
                            READ,
                            "bytes",
                            new Acknowledgers(List.of("node-b"), 1),
                            List.of(new Replicable.Standby("node-b", 7, true))));
        }
    }

    @ParameterizedTest
    @FieldSource("KITS")
    void noPartOfThatStateHasADefault(String kit) {
        for (String field :
                List.of("position", "unit", "acknowledgers", "nodes", "count", "standbys", "node", "caughtUp")) {
            FromHost.Finished finished = answer(kit, KitAction.LEAD, STATUS.replace("'" + field + "'", "'other'"));
            assertThat(finished.primary()).as(field).isEmpty();
            assertThat(finished.reason()).as(field).contains("lead returned an invalid value");
        }
    }

    @Test
    void aProgramMustPrintJson() {
        assertThat(answer("shell", KitAction.POSITION, "epoch 12").reason()).contains("position printed no JSON");
    }

    @Test
    void aScriptNeedsAllFourActions() {
        assertThat(answer("partial", KitAction.POSITION, "").outcome()).isEqualTo(Outcome.UNSUPPORTED);
    }

    @ParameterizedTest
    @FieldSource("KITS")
    void aKitIsToldWhatTheLogKnows(String kit) {
        Ownership failedOver = new Ownership(
                Optional.of("node-a"),
                Optional.of("node-b"),
                Optional.of(Instant.ofEpochMilli(1_798_000_000_123L)),
                Ownership.Cause.FAILOVER);
        Replicable.Context known = replication(Optional.of(new Position("db", 12, 34)));

        assertThat(run(kit, KitAction.RESTORE, ClusterFacts.NONE).reason()).contains("<|||start>");
        ClusterFacts stopped = new ClusterFacts(
                Ownership.UNKNOWN,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                CheckFacts.NONE,
                Map.of(),
                Optional.empty(),
                Optional.of(Instant.ofEpochMilli(1_798_000_000_456L)),
                MoveFacts.NONE,
                Optional.empty(),
                false,
                ServiceFacts.NONE,
                List.of(),
                Optional.empty());
        assertThat(run(kit, KitAction.RESTORE, stopped).reason()).contains("<||1798000000456|start>");
        assertThat(run(kit, KitAction.RESTORE, new ClusterFacts(failedOver, Optional.of(known), Optional.empty()))
                        .reason())
                .contains("<node-a|node-b|1798000000123|failover|13|10.0.0.2|node-b|1|12 34 db|false|true|true>");
        assertThat(answer(kit, KitAction.RESTORE, "").reason())
                .contains("<|||start|13|10.0.0.2|node-b|1||true|false|false>");
    }

    @ParameterizedTest
    @FieldSource("KITS")
    void theSecretIsMasked(String kit) {
        FromHost.Finished finished = answer(kit, KitAction.FOLLOW, "");

        assertThat(finished.reason()).contains("failed with ");
        assertThat(finished.toString()).doesNotContain(SECRET);
        if (!kit.equals("shell")) { // a program has no ctx.log
            assertThat(host.lastLinesOf("db" + tags.get())).contains("logged ").doesNotContain(SECRET);
        }
    }

    @Test
    void nothingRunsWithoutALease() {
        host.lease(Duration.ZERO);
        try {
            for (KitAction action : List.of(KitAction.POSITION, KitAction.LEAD, KitAction.FOLLOW)) {
                assertThat(answer("shell", action, POSITION).reason()).contains("lease");
            }
        } finally {
            host.lease(Duration.ofHours(1));
        }
    }

    private FromHost.Finished answer(String kit, KitAction action, String json) {
        Replicable.Context unknown = replication(Optional.empty());
        ClusterFacts facts = new ClusterFacts(Ownership.UNKNOWN, Optional.of(unknown), Optional.empty());
        return host.run(kit, action, "db" + tags.incrementAndGet(), json.replace('\'', '"'), facts);
    }

    private FromHost.Finished run(String kit, KitAction action, ClusterFacts facts) {
        return host.run(kit, action, "db" + tags.incrementAndGet(), "", facts);
    }

    private static Replicable.Context replication(Optional<Position> floor) {
        return new Replicable.Context(
                Map.of("node-a", "10.0.0.1", "node-b", "10.0.0.2"),
                13,
                new Acknowledgers(List.of("node-b"), 1),
                floor,
                floor.isEmpty(),
                floor.isPresent(),
                SECRET,
                floor.isPresent());
    }
}
