package io.genericark.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.ClusterMachine;
import io.genericark.core.ClusterState;
import io.genericark.core.Command;
import io.genericark.core.NodeId;
import io.genericark.core.NodeRole;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.StoreVote;
import io.genericark.core.Submission;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.Activity;
import io.genericark.core.node.FencingOrder;
import io.genericark.core.node.Lease;
import io.genericark.core.node.NackReason;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.QuorumLoss;
import io.genericark.core.node.Reachability;
import io.genericark.core.node.StepResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A loop on the test's thread, whose clocks show the listed times, and which ends when the node releases everything.
 */
class NodeLoopTest {
    private static final long CONFIGURED_JUMP_MILLIS = 1_000;

    private final Surroundings around = new Surroundings();

    @Test
    @Timeout(60)
    void aStandstillIsNoticedOnlyBeyondTheConfiguredClockJump() {
        around.wallMillis.addAll(List.of(0L, 600L, 2_100L));

        around.loop().run();

        assertThat(around.letGo).containsExactly("the machine was paused for about 1500 ms");
    }

    @Test
    @Timeout(60)
    void aPauseInTheMiddleOfAStepIsLogged() {
        around.wallMillis.addAll(List.of(0L, 0L, 60_000L));
        around.pauseAtNextHeartbeatNanos = 30_000_000_000L;
        var loop = around.loop();
        loop.post(new NodeEvent.Woke());
        loop.post(new NodeEvent.Woke());

        loop.run();

        assertThat(around.notes)
                .filteredOn(note -> note.startsWith("this node was paused for 30000 ms"))
                .hasSize(1);
    }

    /** Holds a lease forever, and neither hears nor sends anything. */
    private static final class Surroundings implements Ports.Clocks, Ports.Paths, Ports.Store, Ports.Hands, Ports.Host {
        final Deque<Long> wallMillis = new ArrayDeque<>();
        final List<String> letGo = new ArrayList<>();
        final List<String> notes = new ArrayList<>();
        long pauseAtNextHeartbeatNanos;
        private long bootNanos;
        private NodeLoop loop = loop();

        NodeLoop loop() {
            loop = new NodeLoop(holding(), CONFIGURED_JUMP_MILLIS, this, this, command -> {}, this, this, this);
            return loop;
        }

        private static StepResult holding() {
            var self = new NodeId("node-a");
            var view = NodeView.started(self, 1, Timing.DEFAULT, QuorumLoss.RELEASE, Safeguard.ALL, 0)
                    .view();
            var lease = view.lease();
            return new StepResult(
                    new NodeView(
                            self,
                            1,
                            view.timing(),
                            joined(self),
                            Activity.HOLDING,
                            "",
                            1,
                            0,
                            view.aloneSinceNanos(),
                            new TreeMap<>(),
                            new Lease(lease.lastRound(), lease.open(), Long.MAX_VALUE / 2, lease.nextHeartbeatNanos()),
                            view.store(),
                            view.peers(),
                            view.locals(),
                            view.restoredWith(),
                            0,
                            0,
                            view.kits(),
                            view.pauses(),
                            view.releases(),
                            view.countdowns(),
                            view.asked(),
                            view.unprotected(),
                            view.wish(),
                            view.quorumLoss(),
                            view.safeguards()),
                    List.of(),
                    0);
        }

        private static ClusterState joined(NodeId self) {
            var form = new Command.Form(
                    "test",
                    Timing.DEFAULT,
                    new TreeMap<>(Map.of(
                            self,
                            NodeRole.VOTER,
                            new NodeId("node-b"),
                            NodeRole.VOTER,
                            new NodeId("node-c"),
                            NodeRole.VOTER)));
            var formed = ClusterMachine.apply(ClusterState.EMPTY, 1, new Submission(form, "test", 0));
            var join = new Submission(new Command.Join(self, 1), "test", 0);
            return ClusterMachine.apply(formed.state(), 2, join).state();
        }

        @Override
        public long bootNanos() {
            return bootNanos;
        }

        /** The listed values, then the last one repeatedly. */
        @Override
        public long wallMillis() {
            return wallMillis.size() > 1 ? wallMillis.remove() : Objects.requireNonNullElse(wallMillis.peek(), 0L);
        }

        @Override
        public void letGo(long number, String why) {
            letGo.add(why);
            loop.end();
        }

        @Override
        public void read(String store) {}

        @Override
        public void write(String store, StoreVote vote, long over) {}

        @Override
        public void sendHeartbeat(NodeId to, long incarnation, long round, Reachability hearing) {
            bootNanos += pauseAtNextHeartbeatNanos;
            pauseAtNextHeartbeatNanos = 0;
        }

        @Override
        public void sendAck(NodeId to, long incarnation, long toIncarnation, long round, long votersVersion) {}

        @Override
        public void sendNack(NodeId to, long toIncarnation, long round, NackReason reason) {}

        @Override
        public void leaseUntil(long untilNanos) {}

        @Override
        public boolean isGuarded() {
            return false;
        }

        @Override
        public void leaveRunning(long index) {}

        @Override
        public void start(ActionOrder order) {}

        @Override
        public void cancel(long actionId) {}

        @Override
        public void replaceKitHost(String why) {}

        @Override
        public void forgetRelease(Tag tag) {}

        @Override
        public void fence(List<FencingOrder> orders) {}

        @Override
        public void forceRemove(Tag tag, String why) {}

        @Override
        public void takeIncarnation(long atLeast) {}

        @Override
        public void note(Severity severity, String text) {
            notes.add(text);
        }

        @Override
        public void halt(String why) {
            throw new AssertionError(why);
        }

        @Override
        public void stopped() {}
    }
}
