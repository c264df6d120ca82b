package io.genericark.node.divergence;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.state.Lineage;
import io.genericark.durable.Formation;
import io.genericark.durable.LogOwnership;
import io.genericark.durable.StateDirectory;
import io.genericark.heartbeat.Datagram.Build;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.heartbeat.Datagram.Welcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DivergenceMonitorTest {
    private static final UUID FORMATION = new UUID(1, 1);
    private static final Lineage TRUNK = joined(Lineage.NONE, "founder");

    @TempDir
    private Path root;

    private Node a;
    private Node b;

    private final class Node {
        final NodeId id;
        final List<NodeEvent> events = new ArrayList<>();
        LogOwnership own = new LogOwnership(
                UUID.randomUUID(), Formation.joined(FORMATION), LogOwnership.Entry.FOUNDER, null, null);
        KnownHistory history;
        DivergenceMonitor monitor;
        long incarnation = 1;
        long hellos;

        Node(String name) throws IOException {
            id = new NodeId(name);
            history = read();
            monitor = new DivergenceMonitor(id, history, events::add);
        }

        private KnownHistory read() throws IOException {
            try (var directory = StateDirectory.open(root.resolve(id.value()))) {
                return new KnownHistory(directory, () -> own);
            }
        }

        void restart() throws IOException {
            history.save();
            incarnation++;
            history = read();
            monitor = new DivergenceMonitor(id, history, events::add);
        }

        void greet(Node peer) {
            var formation =
                    own.formation() == null ? Hello.NONE : own.formation().id();
            var hello = new Hello(
                    id.value(),
                    incarnation,
                    ++hellos,
                    own.nonce(),
                    Standing.WITHOUT_LEADER,
                    formation,
                    Welcome.NONE,
                    Hello.NONE,
                    0,
                    new Build(FormatLevels.NEWEST, ""));
            monitor.summaryBefore(hello).ifPresent(summary -> peer.monitor.hear(summary, 0));
            peer.monitor.hear(hello, 0);
        }
    }

    private static Lineage joined(Lineage before, String node) {
        return new Submission(new Command.Join(new NodeId(node), 1), node, 0).appendedTo(before);
    }

    @BeforeEach
    void start() throws IOException {
        a = new Node("node-a");
        b = new Node("node-b");
    }

    private void fork() {
        a.history.applied(joined(TRUNK, "node-a"));
        b.history.applied(joined(TRUNK, "node-b"));
    }

    private void meet() {
        a.greet(b);
        b.greet(a);
    }

    @Test
    void aNodeThatRestartsFromAnOldSnapshotFindsOutAndBothSayWhoStaysOut() throws IOException {
        fork();
        a.restart();
        a.history.applied(TRUNK);
        b.monitor.watch(() -> true);
        meet();

        assertThat(a.monitor.isDiverged(b.id)).isTrue();
        assertThat(b.monitor.isDiverged(a.id)).isTrue();
        var heardByA = (NodeEvent.HistoryDiverges) a.events.getLast();
        assertThat(heardByA.acts()).isTrue();
        assertThat(b.events).containsExactly(new NodeEvent.HistoryDiverges(a.id, false, !heardByA.isPreferred()));
        for (var node : List.of(a, b)) {
            assertThat(node.monitor.problems())
                    .singleElement()
                    .extracting(Diagnostic::sentence)
                    .asString()
                    .contains("node-b continues, and node-a stays out", "Next: on node-a: ark cluster export --stale");
        }
    }

    @Test
    void aPeerStaysDivergedWhenTheHistoriesNoLongerOverlapAndUntilItDiscardsItsLog() throws IOException {
        fork();
        meet();
        for (var i = 0; i <= Lineage.KEPT; i++) {
            b.history.applied(joined(b.history.lineage(), "node-b"));
        }
        a.restart();
        meet();
        assertThat(b.monitor.isDiverged(a.id)).isTrue();

        a.own = new LogOwnership(UUID.randomUUID(), null, LogOwnership.Entry.FOUNDER, null, null);
        a.restart();
        meet();
        assertThat(a.history.lineage()).isEqualTo(Lineage.NONE);
        assertThat(b.monitor.problems()).isEmpty();
        assertThat(b.events).last().isEqualTo(new NodeEvent.HistoryAgrees(a.id));
    }

    @Test
    void neitherAPeerThatLagsNorOneOfAnotherFormationIsAnAlarm() {
        a.history.applied(TRUNK);
        b.history.applied(joined(TRUNK, "node-b"));
        meet();
        a.own = new LogOwnership(
                a.own.nonce(), Formation.joined(new UUID(2, 2)), LogOwnership.Entry.FOUNDER, null, null);
        a.history.applied(joined(Lineage.NONE, "node-a"));
        meet();
        assertThat(a.events).isEmpty();
        assertThat(b.events).isEmpty();
        assertThat(a.history.problems()).isEmpty();
    }

    @Test
    void aNodeWhoseLogWasReplacedBeforeAnyHelloSaysSo() {
        fork();
        a.history.applied(b.history.lineage());
        assertThat(a.history.lineage()).isEqualTo(b.history.lineage());
        assertThat(a.history.problems())
                .singleElement()
                .extracting(Diagnostic::what)
                .asString()
                .contains("were replaced");
    }
}
