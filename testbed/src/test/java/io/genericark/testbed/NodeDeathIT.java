package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.awaitLine;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.command.Command;
import io.genericark.process.Signals;
import io.genericark.process.Signals.Signal;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code kill -9} of the owner's processes, one by one and together. */
@ExtendWith(WithCluster.class)
class NodeDeathIT {

    @Test
    void afterTheNodeAloneItsServiceIsGoneBeforeTheSuccessorStarts(TestCluster cluster) throws Exception {
        var owner = cluster.node(A);
        owner.kill();
        awaitReleaseAndSuccessor(cluster, owner);
        cluster.awaitToldOfDeath(A, B);
        awaitLine(owner.guardLog(), "told the other nodes that this node has ended and holds nothing");
    }

    @Test
    @Tag("long")
    void theLeadershipOfTheLogLeavesTheOwner(TestCluster cluster) throws Exception {
        for (var owner : List.of(B, C, A)) {
            accepted(cluster.node(A), new Command.Switchover(cluster.tag(), owner, "to each node in turn"));
            cluster.awaitInService(owner);
            eventually()
                    .until(() -> !Set.of("", owner.value())
                            .contains(cluster.node(owner)
                                    .snapshot()
                                    .node()
                                    .consensus()
                                    .leader()));
        }
    }

    @Test
    @Tag("long")
    void afterNodeAndKitHostTheGuardLetsGo(TestCluster cluster) throws Exception {
        var owner = cluster.node(A);
        owner.killWith(owner.kitHost().orElseThrow());
        awaitReleaseAndSuccessor(cluster, owner);
        cluster.awaitToldOfDeath(A, B);
    }

    @Test
    void afterNodeAndGuardTogetherTheKitHostHasEverythingReleased(TestCluster cluster) throws Exception {
        var owner = cluster.node(A);
        owner.killWith(owner.guard().orElseThrow());
        awaitReleaseAndSuccessor(cluster, owner);
        cluster.awaitToldOfLoss(A, B);
    }

    /** Let-go steps are repeatable: on a machine that is slow to end a process the guard runs them once more. */
    private static void awaitReleaseAndSuccessor(TestCluster cluster, TestNode former) {
        cluster.awaitInService(B);
        awaitLine(former.guardLog(), "release: the node process ended or closed the pipe", "nothing is left");
        assertThat(former.marked()).isEmpty();
        assertThat(cluster.words())
                .containsOnly("letgo node-a", "start node-b")
                .containsSubsequence("letgo node-a", "start node-b")
                .containsOnlyOnce("start node-b");
    }

    @Test
    void afterTheKitHostTheServiceRunsOnAndWhatWasInFlightIsLookedAt(TestCluster cluster) throws Exception {
        var owner = cluster.node(A);
        var run = cluster.witnesses().newestAct().orElseThrow().run();
        replaceKitHost(owner);
        cluster.awaitInService(A);
        assertThat(cluster.witnesses().newestAct())
                .hasValueSatisfying(act -> assertThat(act.run()).isEqualTo(run));
        assertThat(cluster.words()).isEmpty();

        accepted(owner, new Command.Remove(cluster.tag()));
        cluster.awaitNobody();
        cluster.service().begin(SampleService.Fault.HANG, A.value());
        accepted(owner, new Command.Restore(cluster.tag(), A));
        eventually().until(() -> cluster.words().contains("hanging node-a"));
        replaceKitHost(owner);
        cluster.service().end(SampleService.Fault.HANG, A.value());
        awaitLine(
                owner.log(), "kit-host ended: it was killed by signal 9", "it was running restore of " + cluster.tag());
        cluster.awaitInService(A);
        awaitAnswer(
                cluster.node(B),
                "why " + cluster.tag(),
                "the kit-host ended during restore",
                "it was killed by signal 9; it was running restore of " + cluster.tag());
        assertThat(cluster.events(owner)).noneMatch(text -> text.contains("moves to node-b"));
    }

    private static void replaceKitHost(TestNode node) {
        var old = node.kitHost().orElseThrow();
        kill(old);
        awaitLine(node.log(), "kit-host ended: it was killed by signal 9");
        eventually().until(() -> node.kitHost().filter(pid -> !pid.equals(old)).isPresent());
        eventually().until(() -> node.snapshot().node().kitHost().startsWith("running"));
    }

    @Test
    @Tag("long")
    void afterTheGuardThereIsAnotherOneAndOneOwner(TestCluster cluster) throws Exception {
        var owner = cluster.node(A);
        var old = owner.guard().orElseThrow();
        kill(old);
        var why = "The guard process " + old + " ended with 137. Nothing enforces the lease";
        awaitLine(owner.log(), why, "this node releases everything and starts another guard");
        awaitLine(owner.log(), "releasing all resources: the guard stopped this node's resources, or ended: " + why);
        eventually().until(() -> owner.guard().filter(pid -> !pid.equals(old)).isPresent());
        cluster.awaitAllJoined();
        cluster.awaitOneOwner();
        awaitAnswer(cluster.node(B), "why " + cluster.tag(), "is out of service on node-a: released", why);
    }

    private static void kill(long pid) {
        Signals.process(pid, Signal.KILL);
    }
}
