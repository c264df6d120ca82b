package io.genericark.node.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.node.NackReason;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.QuorumLoss;
import io.genericark.core.node.machine.NodeMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.heartbeat.DropCause;
import io.genericark.heartbeat.PathStatistics;
import io.genericark.heartbeat.PathStatistics.PeerOnPath;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HeartbeatProblemsTest {
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final NodeId C = new NodeId("node-c");
    private static final long HEARTBEAT = Timing.DEFAULT.heartbeatNanos();

    private final HeartbeatProblems problems = new HeartbeatProblems("7401/udp");
    private ClusterState state = ClusterState.EMPTY;
    private NodeView view = NodeView.started(A, 1, Timing.DEFAULT, QuorumLoss.RELEASE, Safeguard.ALL, 0)
            .view();
    private long now;

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    /** The others have joined; this node has started and has nothing to release. */
    private void onlyThisOneIsMissing() {
        apply(new Command.Form(
                "test",
                Timing.DEFAULT,
                new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER, C, NodeRole.VOTER))));
        apply(new Command.Join(B, 1));
        apply(new Command.Join(C, 1));
        step(new NodeEvent.StateApplied(state));
        step(new NodeEvent.ReleaseFinished(1, io.genericark.core.node.ActionResult.OK));
    }

    private void step(NodeEvent event) {
        view = NodeMachine.step(view, event, now).view();
    }

    private void rounds(int count, NodeEvent... answers) {
        for (var i = 0; i < count; i++) {
            now += HEARTBEAT;
            step(new NodeEvent.TimerFired());
            List.of(answers).forEach(this::step);
        }
    }

    @Test
    void aNodeThatNobodyAnswersSaysWhyItDoesNotJoin() {
        onlyThisOneIsMissing();
        rounds(5);
        assertThat(problems.find(view, List.of(), now))
                .as("it has just started")
                .isEmpty();
        rounds(20);
        assertThat(problems.find(view, List.of(), now))
                .containsExactly(
                        Diagnostic.error(
                                Message.of(MessageId.HEARTBEATS_UNANSWERED),
                                Message.of("it cannot join the cluster, because it gets no answer from node-b node-c"),
                                Message.of(
                                        "open 7401/udp between all nodes in both directions, and use the same cluster key on all")));
    }

    @Test
    void whenNobodyHasJoinedAllThatAreSilentAreNamed() {
        apply(new Command.Form(
                "test",
                Timing.DEFAULT,
                new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER, C, NodeRole.VOTER))));
        step(new NodeEvent.StateApplied(state));
        step(new NodeEvent.ReleaseFinished(1, io.genericark.core.node.ActionResult.OK));
        rounds(25);
        assertThat(problems.find(view, List.of(), now))
                .singleElement()
                .satisfies(p -> assertThat(p.why()).endsWith("no answer from node-b node-c"));
    }

    @Test
    void aNodeThatAMajorityAnswersHasNothingToSay() {
        onlyThisOneIsMissing();
        rounds(25, new NodeEvent.NackReceived(B, 1, 1, NackReason.NO_PROMISE));
        assertThat(problems.find(view, List.of(), now)).isEmpty();
    }

    @Test
    void datagramsWithAnotherKeyAreNamedForAsLongAsTheyCome() {
        assertThat(problems.find(view, List.of(dropped(3)), now)).isEmpty();
        assertThat(problems.find(view, List.of(dropped(4)), now))
                .singleElement()
                .satisfies(p -> assertThat(p.why()).contains("its MAC is wrong; check that ark.cluster.key-file"));
        now += 10_000_000_000L;
        assertThat(problems.find(view, List.of(dropped(4)), now)).isEmpty();
    }

    @Test
    void aPeerWithOtherClusterKeysIsNamedForAsLongAsItIsHeard() {
        now = 60_000_000_000L;
        var paths = List.of(heard(Map.of(
                "node-b",
                new PeerOnPath(1, OptionalLong.of(now), OptionalLong.empty(), false, 0),
                "node-c",
                new PeerOnPath(1, OptionalLong.of(now), OptionalLong.empty(), true, 0))));
        assertThat(problems.find(view, paths, now))
                .singleElement()
                .satisfies(p -> assertThat(p.what()).isEqualTo("its cluster keys differ from those of node-b"));
        now += 10_000_000_000L;
        assertThat(problems.find(view, paths, now)).isEmpty();
    }

    @Test
    void aDeadPathIsAProblemWhileThePeerIsHeardOnAnother() {
        onlyThisOneIsMissing();
        now = 60_000_000_000L;
        var alive = heard(Map.of("node-b", new PeerOnPath(1, OptionalLong.of(now), OptionalLong.empty(), true, 0)));
        var dead = heard(Map.of());
        assertThat(problems.find(view, List.of(alive, dead), now))
                .extracting(Diagnostic::what)
                .containsExactly("1 of 2 communication paths to node-b work");
        assertThat(problems.find(view, List.of(alive, alive), now)).isEmpty();
        assertThat(problems.find(view, List.of(dead, dead), now)).isEmpty();
    }

    @Test
    void packetLossIsANoteUntilItHasAlmostEnded() {
        onlyThisOneIsMissing();
        assertThat(withGaps(4)).isEmpty();
        assertThat(withGaps(5))
                .extracting(Diagnostic::severity, Diagnostic::what)
                .containsExactly(tuple(Severity.INFO, "packets from node-b are being lost"));
        assertThat(withGaps(2)).hasSize(1);
        assertThat(withGaps(1)).isEmpty();
        assertThat(withGaps(2)).isEmpty();
    }

    private List<Diagnostic> withGaps(int gaps) {
        var peer = new PeerOnPath(1, OptionalLong.of(now), OptionalLong.empty(), true, gaps);
        return problems.find(view, List.of(heard(Map.of("node-b", peer))), now);
    }

    private static PathStatistics heard(Map<String, PeerOnPath> peers) {
        return new PathStatistics(0, new InetSocketAddress(0), true, 0, Map.of(), peers);
    }

    private static PathStatistics dropped(long badMacs) {
        return new PathStatistics(
                0,
                new InetSocketAddress(0),
                true,
                0,
                Map.of(DropCause.BAD_MAC, badMacs, DropCause.NOT_ARK, badMacs),
                Map.of());
    }
}
