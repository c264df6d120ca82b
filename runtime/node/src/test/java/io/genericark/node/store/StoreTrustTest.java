package io.genericark.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.state.Lineage;
import io.genericark.core.state.StoreVote;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.store.ObjectInMemory;
import io.genericark.store.ObjectInMemory.Network;
import io.genericark.store.StoreAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node relies on the store only when it has tried a write, and when the object continues what the node knows. */
class StoreTrustTest {
    private static final ClusterKeys KEYS = ClusterKeys.of(ClusterKey.of("the key of this cluster, long enough"));

    private final AtomicLong now = new AtomicLong();
    private final ObjectInMemory object = new ObjectInMemory();
    private final List<StoreSession> sessions = new ArrayList<>();
    private final Node a = new Node("node-a");
    private final Node b = new Node("node-b");

    /** A node whose knowledge of the store survives its sessions. */
    private final class Node implements StoreUser {
        final NodeId id;
        final ObjectInMemory.Connection path = object.connect();
        final List<Diagnostic> failures = new CopyOnWriteArrayList<>();
        volatile long seen;
        volatile long seenByPeer;
        volatile Lineage lineage = Lineage.NONE;

        Node(String name) {
            id = new NodeId(name);
        }

        StoreSession start() {
            var settings = new StoreSettings(
                    new UUID(1, 2), id, Duration.ofSeconds(10), Duration.ZERO, Duration.ZERO, Duration.ofMinutes(10));
            sessions.add(new StoreSession(path, KEYS, settings, now::get, this));
            return sessions.getLast();
        }

        /** Starts, takes the vote, joins, and renews the vote so many times. */
        void runAlone(int renewals) {
            var session = start();
            var vote = new StoreVote(id, 1, true, 1, 1);
            var writes = ((StoreAnswer.Seen) session.read().join()).writes();
            lineage = new Submission(new Command.Join(id, 1), id.value(), 0).appendedTo(lineage);
            for (var i = 0; i <= renewals; i++) {
                assertThat(session.write(writes + i, vote).join()).isInstanceOf(StoreAnswer.Written.class);
            }
        }

        @Override
        public void renewed(StoreAnswer.Written written) {}

        @Override
        public void writeFailed(Diagnostic problem) {
            failures.add(problem);
        }

        @Override
        public void seen(long writes, ClusterKey key) {
            seen = writes;
        }

        @Override
        public long seenWrites() {
            return seen;
        }

        @Override
        public long writesSeenByPeer() {
            return seenByPeer;
        }

        @Override
        public Lineage lineage() {
            return lineage;
        }
    }

    @BeforeEach
    void create() {
        a.start().create(1).join();
    }

    @AfterEach
    void close() {
        sessions.forEach(StoreSession::close);
    }

    private static void assertRefused(StoreAnswer answer, String why) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        StoreAnswer.Unavailable.class,
                        refused -> assertThat(refused.problem().sentence()).contains(why, "Next:"));
    }

    @Test
    void aRestartedNodeRefusesAnOlderCopyEvenAfterTheOtherNodeHasWrittenItOftenEnough() {
        var backup = object.content();
        a.runAlone(2);
        object.restore(backup);
        assertRefused(a.start().read().join(), "old copy");

        b.runAlone(9);
        var writes = object.writes();
        assertRefused(a.start().read().join(), "continues another history");
        assertRefused(
                a.start().write(b.seen, new StoreVote(a.id, 2, false, 1, 2)).join(), "continues another history");
        assertThat(object.writes()).isEqualTo(writes);
    }

    @Test
    void aNodeThatIsBehindUsesTheObject() {
        a.runAlone(2);
        assertThat(b.start().read().join()).isInstanceOf(StoreAnswer.Seen.class);
    }

    @Test
    void whatThePeerHasSeenExposesAnIdleOlderCopyButDoesNotStopAHolder() {
        b.seenByPeer = 5;
        assertRefused(b.start().read().join(), "old copy");
        b.seenByPeer = 0;
        b.runAlone(0);
        b.seenByPeer = 5;
        assertThat(sessions.getLast()
                        .write(b.seen, new StoreVote(b.id, 1, true, 1, 1))
                        .join())
                .isInstanceOf(StoreAnswer.Written.class);
    }

    @Test
    void anIdleStoreIsWrittenAtOnceThenEveryMinuteAndSoonerAfterARefusal() {
        var answers = new CopyOnWriteArrayList<StoreAnswer>();
        var probe = new StoreProbe(a.start(), a, now::get, answers::add);
        probe.tick().join();
        now.addAndGet(StoreProbe.INTERVAL.toNanos() - 1);
        probe.tick().join();
        assertThat(answers).hasExactlyElementsOfTypes(StoreAnswer.Seen.class, StoreAnswer.Written.class);

        a.path.behaves(Network.DENIES_WRITES);
        now.incrementAndGet();
        probe.tick().join();
        assertThat(a.failures).singleElement().extracting(Diagnostic::why).isEqualTo("denied");

        a.path.behaves(Network.FINE);
        now.addAndGet(StoreProbe.RETRY.toNanos());
        probe.tick().join();
        assertThat(answers).filteredOn(StoreAnswer.Written.class::isInstance).hasSize(2);

        probe.hurry();
        probe.tick().join();
        now.addAndGet(StoreProbe.RETRY.toNanos());
        probe.tick().join();
        assertThat(answers).filteredOn(StoreAnswer.Written.class::isInstance).hasSize(3);
    }

    @Test
    void afterAWriteOfThePeerTakingTheVoteStillNeedsOneRequest() {
        var session = a.start();
        var probe = new StoreProbe(session, a, now::get, _ -> {});
        probe.tick().join();
        b.start().rewriteAtRest().join();
        a.seenByPeer = b.seen;
        probe.tick().join();

        var reads = object.reads();
        assertThat(session.write(2, new StoreVote(a.id, 1, true, 1, 1)).join()).isInstanceOf(StoreAnswer.Written.class);
        assertThat(object.reads()).isEqualTo(reads);
    }
}
