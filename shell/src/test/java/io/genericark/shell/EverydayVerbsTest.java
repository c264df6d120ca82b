package io.genericark.shell;

import static io.genericark.shell.FakeCluster.A;
import static io.genericark.shell.FakeCluster.B;
import static io.genericark.shell.FakeCluster.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Action;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Start, stop, restart and move, and what the views say about one service. */
class EverydayVerbsTest extends WithWebService {
    @Test
    void aResourceIsStoppedStartedAndMovedByItsOwnVerbs() {
        assertThat(ark("resource stop web").err()).contains("node-a stops web", "pass --yes");
        assertThat(ark("resource stop web --yes").out()).isEqualTo("web is out of service\n");
        assertThat(ark("resource start web").out()).isEqualTo("web is in service on node-a\n");
        assertThat(ark("switchover web node-b --yes").out()).isEqualTo("web is in service on node-b\n");
        assertThat(ark("switchover web node-a --to node-b").code()).isEqualTo(Exit.USAGE.code());
    }

    @Test
    void aRestartAsksAndStaysOnItsNode() {
        assertThat(ark("switchover web node-b --yes").code()).isZero();
        var epoch = cluster.state().placementOf(WEB).epoch();

        assertThat(ark("resource restart vip").err()).contains("node-b stops web", "node-b starts web", "pass --yes");
        assertThat(cluster.state().placementOf(WEB).epoch()).isEqualTo(epoch);
        assertThat(ark("resource restart vip --yes").out()).isEqualTo("web is in service on node-b\n");
        assertThat(cluster.state().placementOf(WEB).epoch()).isGreaterThan(epoch);
    }

    @Test
    void aMoveOfAStoppedResourceMovesWhatRunsOfItsHierarchy() {
        assertThat(ark("resource stop web --yes").code()).isZero();

        assertThat(ark("switchover web --yes").out()).isEqualTo("web is in service on node-b, except web (stopped)\n");
    }

    @Test
    void aStartInAStoppedClusterSaysHowToStartThat() {
        assertThat(ark("resource stop web --yes").code()).isZero();
        assertThat(ark("cluster stop --yes").code()).isZero();

        assertThat(ark("resource start web").err()).endsWith("Next: ark cluster start\n");
    }

    @Test
    void aStoppedResourceIsNotRestartedAlthoughItsChildRuns() {
        assertThat(ark("resource stop web --yes").code()).isZero();

        var ran = ark("resource restart web --yes");

        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ran.err()).contains("web is not in service");
    }

    @Test
    void aSwitchoverWithoutATargetGoesToTheBestOtherNodeEvenIfFailoversNeedApproval() {
        assertThat(ark("resource set web --policy failover=ask").code()).isZero();

        assertThat(ark("switchover web --plan").out()).contains("node-b starts web");
        assertThat(ark("switchover web --yes").out()).isEqualTo("web is in service on node-b\n");
        assertThat(ark("switchover web --yes").out()).isEqualTo("web is in service on node-a\n");
    }

    @Test
    void aSwitchoverWithoutATargetSaysWhyNoNodeIsLeft() {
        assertThat(ark("node set node-b site=osaka").code()).isZero();
        assertThat(ark("resource set web --policy failover=site").code()).isZero();

        var ran = ark("switchover web --yes");

        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ran.err())
                .contains("node-a: it is the owner", "node-b: it is in site osaka", "node-c: it is a witness");
        assertThat(ark("switchover web node-b --yes").code()).isZero();
    }

    @Test
    void aSilentNodeIsNotTheBestOne() {
        assertThat(ark("switchover web --yes").code()).isZero();
        cluster.silence(A);

        assertThat(ark("switchover web --yes").err()).contains("node-a: it does not answer");
        assertThat(owner()).isEqualTo("node-b");
    }

    @Test
    void theStatusOfOneServiceLeavesOutTheProblemsOfOthersButNotThoseOfNodes() {
        failEverywhere("disk is full");

        var web = ark("status vip");
        assertThat(web.code()).isZero();
        assertThat(web.out()).contains("web", "vip").doesNotContain("db");
        assertThat(ark("status web --by resource").out()).doesNotContain("db");
        assertThat(ark("status web --nagios").code()).isZero();
        assertThat(ark("status db").code()).isEqualTo(Exit.DEGRADED.code());
        assertThat(ark("status nix").code()).isEqualTo(Exit.NOT_FOUND.code());

        cluster.lose(C);
        assertThat(ark("status web").out()).contains("node-c is lost");
    }

    @Test
    void aFailedRestoreGivesItsReasonOnceAndOneNextStep() {
        failEverywhere("disk is full. Next: free some space");

        var snapshot = new ClusterSnapshot(cluster.state(), cluster.report(), 0);

        assertThat(Progress.toService(snapshot, new Tag("db"), null).text())
                .contains("node-a node-b: restore of db failed: disk is full", "Then: ark why db")
                .containsOnlyOnce("disk is full")
                .doesNotContain("{", "Next: ark why");
    }

    @Test
    void aFailedResourceThatWasStoppedIsOutOfService() {
        failEverywhere("disk is full");
        assertThat(ark("resource list").out()).containsPattern("db +web.sh +OSF");

        assertThat(ark("resource stop db --yes").code()).isZero();

        assertThat(ark("resource list").out()).containsPattern("db +web.sh +OSU");
    }

    private void failEverywhere(String reason) {
        var db = new Tag("db");
        assertThat(ark("resource create db --kit web.sh port=1").code()).isZero();
        cluster.submit(new Command.Restore(db, null));
        for (var node : List.of(A, B)) {
            var epoch = cluster.state().placementOf(db).epoch();
            cluster.submit(new Command.GiveUp(node, 1, epoch, db, Action.RESTORE, reason));
            cluster.submit(new Command.Released(node, 1, epoch, db));
        }
    }

    @Test
    void theListShowsTheLastCheckOnAnotherNode() {
        assertThat(ark("resource list").out()).contains("7s ago");
    }

    @Test
    void showHasTheDefaultsAndTheWordsThatAreTyped() {
        assertThat(ark("resource show web").out())
                .containsPattern("parameter greeting +hello \\(default\\)\nparameter port +80\n")
                .containsPattern("switchback +intelligent")
                .doesNotContain("ON\n", "AUTOMATIC");
    }

    @Test
    void anEmptyDefinitionIsRefused() throws IOException {
        var file = Files.writeString(dir.resolve("empty.ark"), "\n# to do\n");

        var ran = ark("cluster apply " + file + " --delete --yes");

        assertThat(ran.code()).isEqualTo(Exit.USAGE.code());
        assertThat(ran.err()).contains("has no commands");
        assertThat(cluster.state().resources()).hasSize(2);
    }
}
