package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.placement.Phase;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Resources that cannot be removed, or were never started: their hierarchies stay or go on, and everything else on the same
 * node runs on. What is in service is a file, which no guard can find.
 */
@org.junit.jupiter.api.Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FailedReleaseIT {
    private static final Tag BYSTANDER = new Tag("bystander");

    // what stands between the signs is replaced for each kit
    private static final String KIT = """
            export const kit = { summary: 'a file', needs: ['exec'] };
            const file = (ctx) => `@DIR@/${ctx.tag}.${ctx.node}`;
            export function restore(ctx) { @RESTORE@ ctx.exec(['touch', file(ctx)]); }
            export function remove(ctx) { @REMOVE@ ctx.exec(['rm', '-f', file(ctx)]); }
            export function quickCheck(ctx) { return ctx.exec(['test', '-e', file(ctx)]).ok; }
            """;

    @TempDir
    private static Path directory;

    private static ScriptCluster cluster;

    /** When the bystander was in service. */
    private static ClusterState atFirst;

    @BeforeAll
    static void start() throws IOException {
        kit("plain", "", "");
        kit("full-disk", "", "throw new Error('disk is full');");
        kit("failing-step", "ctx.letGo(['/bin/false']);", "throw new Error('disk is full');");
        var missing = "if (ctx.node === 'node-a') throw { kind: 'NOT_STARTED', message: 'named is not installed' };";
        kit("missing", missing, "throw new Error('named is not installed');");
        cluster = new ScriptCluster(directory, "ark.scripts-dir = \"" + directory.resolve("scripts") + "\"\n");
        cluster.start();
        create(BYSTANDER, "plain");
        cluster.restore(BYSTANDER, A);
        atFirst = cluster.node(B).snapshot().state();
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    private static void kit(String name, String restore, String remove) throws IOException {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(
                scripts.resolve(name + ".js"),
                KIT.replace("@DIR@", directory.toString())
                        .replace("@RESTORE@", restore)
                        .replace("@REMOVE@", remove));
    }

    private static void create(Tag tag, String kit) throws IOException {
        cluster.create(tag, kit, List.of(A, B), Collections.emptySortedMap(), Collections.emptySortedMap());
    }

    @Test
    void whatCannotBeRemovedStaysUntilAnOperatorHasStoppedIt() throws Exception {
        staysUntilStoppedByHand(new Tag("first"), "full-disk");
    }

    @Test
    void aReleaseStepThatFailsEndsNeitherTheNodeNorItsOtherServices() throws Exception {
        staysUntilStoppedByHand(new Tag("third"), "failing-step");
    }

    private static void staysUntilStoppedByHand(Tag tag, String kit) throws Exception {
        create(tag, kit);
        cluster.restore(tag, A);
        var node = cluster.node(A);
        var said = cluster.node(B).ark("switchover", tag.value(), "--to", "node-b", "--yes");
        assertThat(said).contains(tag + " may still run on node-a", "disk is full", "ark node released node-a " + tag);
        awaitAnswer(cluster.node(B), "why " + tag, "may still run on node-a");
        assertThat(here(tag, "node-a")).exists();
        assertThat(here(tag, "node-b")).doesNotExist();
        assertBystanderRanOn();

        Files.delete(here(tag, "node-a"));
        assertThat(node.ark("node", "released", "node-a", tag.value(), "--yes")).contains("confirmed");
        cluster.awaitInService(tag, B);
        assertBystanderRanOn();
    }

    @Test
    void whatWasNeverStartedIsNotRemovedAndTheNextNodeIsTried() throws Exception {
        var dns = new Tag("dns");
        create(dns, "missing");
        assertThat(cluster.node(A).ark("resource", "start", "dns")).contains("dns is in service on node-b");
        awaitAnswer(cluster.node(A), "status", "named is not installed");
        assertThat(cluster.node(A).log().lines()).noneMatch(line -> line.contains("remove of dns"));
        assertBystanderRanOn();
    }

    /** Last, since the bystander moves. Its guard is killed, so that the node has to release everything. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aNodeThatCannotReleaseSomethingStaysAMemberAndStartsNothing() throws Exception {
        var dns = new Tag("dns2");
        create(dns, "failing-step");
        cluster.restore(dns, A);
        ProcessHandle.of(cluster.node(A).guard().orElseThrow()).orElseThrow().destroyForcibly();

        cluster.awaitInService(BYSTANDER, B);
        awaitAnswer(cluster.node(B), "status", "node-a could not release dns2", "ark node released node-a dns2");
        var state = cluster.node(B).snapshot().state();
        assertThat(state.nodes().values()).allMatch(n -> n.presence() == MembershipState.JOINED);
        assertThat(state.placementOf(dns).phase()).isEqualTo(Phase.OUT);
        assertThat(here(dns, "node-b")).doesNotExist();

        Files.delete(here(dns, "node-a"));
        assertThat(cluster.node(B).ark("node", "released", "node-a", "--yes"))
                .contains("nothing of dns2 runs on node-a");
        cluster.awaitInService(dns, B);
        // node-a joins again, which would end a move that is being prepared
        eventually().until(() -> !joined(cluster.anyNode().snapshot().state()).equals(joined(state)));
        cluster.switchover(BYSTANDER, A);
    }

    private static Path here(Tag tag, String node) {
        return directory.resolve(tag + "." + node);
    }

    private static List<Long> joined(ClusterState state) {
        return state.nodes().values().stream()
                .filter(n -> n.presence() == MembershipState.JOINED)
                .map(ClusterNode::incarnation)
                .toList();
    }

    /** Asserts that nothing was decided about the bystander since it was placed, and that no node was lost or restarted. */
    private static void assertBystanderRanOn() {
        eventually().until(() -> cluster.anyNode().snapshot().node().leaseLeftMillis() > 0);
        assertThat(here(BYSTANDER, "node-a")).exists();
        eventually().untilAsserted(() -> {
            var state = cluster.node(B).snapshot().state();
            assertThat(joined(state)).isEqualTo(joined(atFirst));
            assertThat(state.placementOf(BYSTANDER)).isEqualTo(atFirst.placementOf(BYSTANDER));
        });
    }
}
