package io.genericark.shell;

import static io.genericark.shell.FakeCluster.A;
import static io.genericark.shell.FakeCluster.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stop of the cluster, a standby and a maintenance each end only by their own command.  */
@Tag("ci")
class ClusterStopTest extends WithWebService {

    @BeforeEach
    void finishUpgrade() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
    }

    private void ok(String... lines) {
        for (var line : lines) {
            var ran = ark(line);
            assertThat(ran.code()).as("%s: %s", line, ran).isZero();
        }
        cluster.work();
    }

    private NodeMode mode(NodeId node) {
        return Objects.requireNonNull(cluster.state().nodes().get(node)).mode();
    }

    @Test
    void nothingStartsUntilTheClusterIsStarted() throws IOException {
        var export =
                Files.writeString(dir.resolve("export"), ark("cluster export").out());
        ok("cluster stop --yes");
        var epoch = cluster.state().epoch();

        ok("node maintenance node-a off", "node resume node-b", "cluster stop --yes");
        ok("node maintenance node-a on --wait 1m", "node maintenance node-a off --wait 1m");
        ok("resource stop web --yes");
        assertThat(ark("cluster apply --yes --delete " + export).err()).endsWith("Next: ark cluster start\n");
        var added = new NodeId("node-d");
        var version = cluster.state().votersVersion();
        List.of(A, B).forEach(node -> cluster.submit(new Command.ConfirmVoters(node, 1, version)));
        List.of(new Command.AddVoter(added, NodeRole.VOTER), new Command.Join(added, 1))
                .forEach(cluster::submit);
        assertThat(cluster.state().isCurrent(added, 1)).isTrue();
        ok("resource extend web node-d:9", "resource extend vip node-d:9");

        assertThat(cluster.state().epoch()).isEqualTo(epoch);
        assertThat(ark("resource start web").err()).endsWith("Next: ark cluster start\n");
        assertThat(ark("status").code()).isEqualTo(3);
        assertThat(ark("status").out()).contains("note: the cluster is stopped", "Next: ark cluster start");
        assertThat(ark("cluster start").out()).isEqualTo("web is in service on node-a\n");
        assertThat(ark("cluster start").out()).startsWith("nothing to do");
    }

    @Test
    void aDrainOutlastsAStopAndAStart() {

        ok("node drain node-a --yes", "cluster stop --yes", "cluster start", "cluster start");

        assertThat(owner()).isEqualTo("node-b");
        assertThat(mode(A)).isEqualTo(NodeMode.STANDBY);
    }

    @Test
    void aStartKeepsServicesOffTheNodesThatItExcepts() {

        ok("cluster stop --yes", "cluster start --except node-a");

        assertThat(owner()).isEqualTo("node-b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster start", "cluster stop --yes;cluster start"})
    void aStartAlsoEndsTheDrainOfAllNodes(String lines) {
        ok("node drain node-b --force --yes", "node drain node-a --force --yes");

        ok(lines.split(";", -1));

        assertThat(owner()).isEqualTo("node-a");
        assertThat(List.of(mode(A), mode(B))).containsOnly(NodeMode.ONLINE);
    }

    @Test
    void theEndOfOneModeLeavesTheOther() {

        ok("node maintenance node-a on", "node resume node-a");
        assertThat(mode(A)).isEqualTo(NodeMode.MAINTENANCE);

        ok("node drain node-a --yes", "node maintenance node-a off", "node maintenance node-a off --wait 1m");
        assertThat(mode(A)).isEqualTo(NodeMode.STANDBY);
        assertThat(ark("node maintenance node-a off").out()).contains("stays drained", "ark node resume node-a");

        ok("node resume node-a");
        assertThat(mode(A)).isEqualTo(NodeMode.ONLINE);
    }

    @Test
    void aMaintenanceGoesOnAfterADrain() {

        ok("node maintenance node-a on", "node drain node-a --yes", "node resume node-a");

        assertThat(mode(A)).isEqualTo(NodeMode.MAINTENANCE);
    }
}
