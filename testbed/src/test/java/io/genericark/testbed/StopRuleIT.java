package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.process.Signals;
import io.genericark.process.linux.ControlGroups;
import io.genericark.testbed.ServiceLab.Flag;
import io.genericark.testbed.StopTable.Fault;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** When a resource has stopped, on real nodes with control groups: the {@link StopTable}, and what the operator reads. */
@org.junit.jupiter.api.Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StopRuleIT {
    private StopTable table;

    @BeforeAll
    void start(@TempDir Path root) throws Exception {
        Prerequisites.requireRoot();
        Prerequisites.require(ControlGroups.areUsable(), "control groups (cgroup v2) cannot be made here");
        table = new StopTable(root, StopTable.Groups.WITH);
    }

    @AfterAll
    void end() {
        if (table != null) {
            table.close();
        }
    }

    private String ark(String command) {
        return table.cluster().node(B).ark(command.split(" ")).replaceAll("\\s+", " ");
    }

    @TestFactory
    Stream<DynamicTest> aCrash() {
        return table.cells(Fault.CRASH);
    }

    @TestFactory
    Stream<DynamicTest> aSickServiceWhoseStopFails() {
        return table.cells(Fault.SICK_AND_STOP_FAILS);
    }

    @TestFactory
    Stream<DynamicTest> aHang() {
        return table.cells(Fault.HANG);
    }

    @TestFactory
    Stream<DynamicTest> aStopThatFails() {
        return table.cells(Fault.STOP_FAILS);
    }

    @TestFactory
    Stream<DynamicTest> aStopThatLies() {
        return table.cells(Fault.STOP_LIES);
    }

    @TestFactory
    Stream<DynamicTest> aStartThatFails() {
        return table.cells(Fault.START_FAILS);
    }

    @TestFactory
    @Order(Integer.MAX_VALUE)
    Stream<DynamicTest> aKilledNodeWithAndWithoutARestartByHand() {
        return table.cells(Fault.NODE_KILLED, Fault.RESTART_BY_HAND);
    }

    @Test
    void aKitWithoutATypeIsToldWhatItsForcedStopCosts() {
        var tag = new Tag("route-advice");
        assertThat(table.start(tag)).doesNotContain("warning");

        assertThat(ark("doctor -o json")).contains("its remove also runs when its node is cut off", "type = external");
        assertThat(ark("resource show route-advice")).contains("forced stop by its remove", "release up to 10");
        assertThat(ark("why route-advice")).contains("waits up to 10 s for the forced stop of route-advice");
    }

    @Test
    void aSlowFlushIsNotDisturbedAndAStaleCheckIsNotAsked() {
        for (var tag : List.of(new Tag("flush-move"), new Tag("heartbeat-move"))) {
            assertThat(table.start(tag, "remove-timeout=5m")).doesNotContain("warning");
            assertThat(ark("resource show " + tag))
                    .contains("forced stop by its processes", "the check confirms a stop whose remove has failed");

            assertThat(ark("switchover " + tag + " --to node-b --yes"))
                    .contains(tag + " is in service on node-b")
                    .doesNotContain("warning");
        }
        assertThat(table.lab().hasFlushed(new Tag("flush-move"), A)).isTrue();
    }

    @Test
    void aRepairingCheckIsNotCalledOnANodeThatTheServiceLeaves() {
        var tag = new Tag("repairing-move");
        assertThat(table.start(tag)).contains("said healthy before");

        for (var to : List.of(B, A)) {
            assertThat(ark("switchover " + tag + " --to " + to + " --yes")).contains(tag + " is in service on " + to);
        }

        assertThat(table.lab().ranTwice(tag)).isFalse();
    }

    @Test
    void aCommandSaysThatItHasEndedByForce() throws IOException {
        for (var flag : List.of(Flag.STOP_FAILS, Flag.STOP_LIES)) {
            var tag = new Tag(flag == Flag.STOP_FAILS ? "daemon-failing" : "daemon-lying");
            table.start(tag, "remove-timeout=10s");
            table.lab().set(tag, A, flag);

            assertThat(ark("resource stop " + tag + " --yes"))
                    .contains(tag + " is out of service", "warning: ")
                    .containsPattern(flag == Flag.STOP_FAILS ? "cannot stop " + tag : "ended it with SIGTERM");
        }
    }

    @Test
    void aStartThatHasEndedFailsWithItsLastOutput() throws IOException {
        var tag = new Tag("daemon-fatal");
        table.lab().set(tag, A, Flag.START_FAILS);

        assertThat(table.start(tag, "restore-timeout=20s")).contains("FATAL: cannot open the database");
    }

    @Test
    void whatWasSeenOutlastsTheKitHost() throws IOException {
        var tag = new Tag("daemon-remembered");
        table.start(tag, "check-interval=1h", "local-recovery=off");
        ark("resource maintenance " + tag + " on");
        var node = table.cluster().node(A);
        var kitHost = node.kitHost().orElseThrow();
        Signals.process(kitHost, Signals.Signal.KILL);
        table.lab().crash(tag, A);
        eventually()
                .until(() -> node.kitHost().filter(pid -> !pid.equals(kitHost)).isPresent());

        assertThat(ark("resource stop " + tag + " --yes")).contains(tag + " is out of service", "No such process");
    }

    @Test
    void theStandbyCheckOfAnInitScriptFindsACopyThatWasStartedByHand() {
        var tag = new Tag("init-standby");
        table.start(tag);

        table.lab().restartByHand(tag, B);

        awaitAnswer(table.cluster().node(A), "status " + tag, tag + " runs, although that node does not own it");
    }
}
