package io.genericark.shell;

import static io.genericark.shell.FakeCluster.A;
import static io.genericark.shell.FakeCluster.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.session.Exit;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stop, start and maintenance of all services: web runs on node-a, db on node-b, and old is stopped. */
@org.junit.jupiter.api.Tag("ci")
class WholeClusterTest extends WithWebService {
    private static final Tag DB = new Tag("db");
    private static final Tag OLD = new Tag("old");

    @BeforeEach
    void moreServices() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
        assertThat(ark("resource create db --kit web.sh port=1 --extend node-b:1,node-a:2 --policy failover=ask")
                        .code())
                .isZero();
        assertThat(ark("resource create old --kit web.sh port=2").code()).isZero();
        assertThat(ark("resource start db").code()).isZero();
    }

    private String owners() {
        cluster.work();
        return Stream.of(WEB, DB, OLD)
                .map(tag -> String.valueOf(cluster.state().placementOf(tag).owner()))
                .collect(Collectors.joining(" "));
    }

    @Test
    void aStopAsksMovesNothingAndAStartBringsBackWhatRanEachOnItsNode() {
        assertThat(ark("cluster stop").err()).containsSubsequence("node-a stops web", "node-a stops vip", "pass --yes");
        var epoch = cluster.state().epoch();

        assertThat(ark("cluster stop --yes"))
                .isEqualTo(new Ran(0, "all services are stopped. To start them again: ark cluster start\n", ""));
        assertThat(owners()).isEqualTo("null null null");
        assertThat(cluster.state().epoch()).isEqualTo(epoch);
        assertThat(ark("status").out()).contains("Next: ark cluster start");

        var started = ark("cluster start");
        assertThat(started.out()).isEqualTo("db is in service on node-b\nweb is in service on node-a\n");
        assertThat(owners()).isEqualTo("node-a node-b null");
        assertThat(cluster.state().epoch()).as("one placement each").isEqualTo(epoch + 2);
        assertThat(ark("cluster start").out()).startsWith("nothing to do");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anInterruptedStartIsFinishedByTheCommandThatItNames(int made) {
        assertThat(ark("cluster stop --yes").code()).isZero();
        cluster.acceptOnly(made);

        var said = ark("cluster start --except node-a").err().strip();
        cluster.acceptOnly(Integer.MAX_VALUE);
        assertThat(said).contains(made + " of 2 changes were made").endsWith("Next: ark cluster start --except node-a");
        assertThat(ark("cluster start --except node-a").code()).isZero();
        assertThat(owners()).isEqualTo("node-b node-b null");
    }

    @Test
    void aStartDoesNotApproveAFailover() {
        assertThat(ark("cluster stop --yes").code()).isZero();
        cluster.lose(B);

        ark("cluster start");

        assertThat(owners()).isEqualTo("node-a null null");
    }

    @Test
    void aStopIsRefusedWhileAServiceRunsWithoutItsNode() {
        List.of(new Command.SetMode(A, NodeMode.MAINTENANCE), new Command.LeaveRunning(A, 1), new Command.Leave(A, 1))
                .forEach(cluster::submit);
        var before = cluster.state();

        var ran = ark("cluster stop --yes");

        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ran.err()).contains("web is unprotected");
        assertThat(cluster.state()).isEqualTo(before);
    }

    @Test
    void aStopDoesNotClaimThatABlockedServiceHasStopped() {
        cluster.owners = FakeCluster.Owners.NEVER;
        assertThat(ark("cluster stop --yes --timeout 1s").code()).isEqualTo(Exit.WAITED_TOO_LONG.code());
        cluster.submit(
                new Command.Released(B, 1, cluster.state().placementOf(DB).epoch(), DB));
        cluster.submit(
                new Command.ReportBlocked(A, 1, cluster.state().placementOf(WEB).epoch(), WEB, "it is busy"));

        var ran = ark("cluster stop --yes");

        assertThat(ran.code()).isEqualTo(Exit.FAILED.code());
        assertThat(ran.err()).contains("web may still run on node-a");
    }

    @Test
    void maintenanceCoversAllResourcesAlsoAfterAnInterruption() {
        cluster.acceptOnly(1);
        assertThat(ark("cluster maintenance on").err()).contains("1 of 4 changes were made");
        cluster.acceptOnly(Integer.MAX_VALUE);

        assertThat(ark("cluster maintenance on").err()).contains("in maintenance already: db");
        assertThat(cluster.state().resources().values()).allMatch(each -> each.monitoring() == Monitoring.MAINTENANCE);
        assertThat(ark("cluster maintenance on").out()).startsWith("nothing to do");
        assertThat(ark("cluster maintenance off").code()).isZero();
        assertThat(cluster.state().resources().values()).allMatch(each -> each.monitoring() == Monitoring.ON);
        assertThat(owners()).isEqualTo("node-a node-b null");
    }
}
