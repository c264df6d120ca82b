package io.genericark.node.store;

import static io.genericark.consensus.Trio.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.consensus.Journal;
import io.genericark.consensus.PassiveVoter;
import io.genericark.consensus.RaftRole;
import io.genericark.consensus.SubmitException;
import io.genericark.store.ObjectInMemory.Network;
import io.genericark.store.voter.PeerId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What two peers and a {@link PassiveVoter} need from Ratis. An update of Ratis has to pass all of it, the tests tagged long as well. */
@Tag("long")
class TwoPeersAndAnObjectTest {
    private static final int NO_SNAPSHOT = 1_000_000;

    @TempDir
    Path root;

    @Test
    void eachPeerGoesOnAloneWithTheVoteAndTheOtherOneCatchesUp() throws Exception {
        try (Duo duo = Duo.started(root, NO_SNAPSHOT)) {
            PeerId first = duo.peers().leader();
            PeerId second = duo.other(first);
            duo.peers().submitMany(second, "together", 10);
            duo.stop(second);
            duo.takeVote(first);
            duo.peers().submitMany(first, "first alone", 3);
            await().atMost(LIMIT).until(duo.peers().peer(first).links()::answering, Set::isEmpty);
            duo.peers().start(second);
            duo.peers().awaitSame();
            assertThat(duo.peers().peer(duo.peers().leader()).links().answering())
                    .containsExactly(duo.peers().follower());
            duo.giveVoteBack(first);

            duo.stop(first);
            duo.takeVote(second);
            duo.peers().submitMany(second, "second alone", 3);
            duo.peers().start(first);
            duo.peers().awaitSame();
            assertThat(duo.peers().journal(first).commands()).hasSize(16);
        }
    }

    @Test
    void aRestingObjectGetsAnEntryThatWasOfferedBeforeItsCommit() throws Exception {
        try (Duo duo = Duo.started(root, NO_SNAPSHOT)) {
            PeerId leader = duo.peers().leader();
            duo.slowDown(Duration.ofMillis(50));
            for (int round = 0; round < 3; round++) {
                duo.peers().submit(leader, "c" + round);
                long committed = duo.peers().peer(leader).view().lastCommitted();

                duo.makeCatchUpDue(leader);

                await().atMost(LIMIT).until(() -> duo.lastEntry(leader) >= committed);
            }
        }
    }

    @Test
    void anObjectBecomesAVoterWhileBothRunAndLeavesAgain() throws Exception {
        try (Duo duo = Duo.withoutObject(root, NO_SNAPSHOT)) {
            PeerId first = duo.peers().leader();
            PeerId second = duo.other(first);
            duo.peers().submitMany(second, "without", 10);
            duo.addObject();
            duo.stop(second);
            duo.takeVote(first);
            duo.peers().submitMany(first, "alone", 3);
            duo.peers().start(second);
            duo.peers().awaitSame();
            duo.removeObject();
            assertThat(duo.peers().submit(second, "without it again")).isEqualTo("14");
        }
    }

    @Test
    void anObjectBecomesAVoterWhenTheSnapshotLeavesNothingToSendAndWhenItHasTheSnapshotAlready() throws Exception {
        try (Duo duo = Duo.withoutObject(root, NO_SNAPSHOT)) {
            PeerId first = duo.peers().leader();
            duo.peers().submitMany(first, "without", 10);
            duo.peers().peer(first).takeSnapshot();
            duo.addObject();
            duo.removeObject();
            duo.addObjectAgain();

            duo.stop(duo.other(first));
            duo.takeVote(first);
            assertThat(duo.peers().submit(first, "alone")).isEqualTo("11");
        }
    }

    @Test
    void whatOnePeerDecidedAloneIsNotLostWhenTheOtherOneComesBackFirst() throws Exception {
        try (Duo duo = Duo.started(root, NO_SNAPSHOT)) {
            PeerId dies = duo.peers().leader();
            PeerId returns = duo.other(dies);
            duo.stop(returns);
            duo.takeVote(dies);
            duo.peers().submitMany(dies, "alone", 3);
            duo.stop(dies);

            duo.peers().start(returns);
            duo.takeVote(returns);
            assertThat(duo.peers().submit(returns, "and on")).isEqualTo("4");

            duo.stop(returns);
            duo.peers().start(dies);
            duo.takeVote(dies);
            assertThat(duo.peers().submit(dies, "and the other way round")).isEqualTo("5");
            duo.peers().start(returns);
            duo.peers().awaitSame();
        }
    }

    @Test
    @Tag("long")
    void whileBothAreWellTheObjectRestsAndTheLeaderStays() throws Exception {
        try (Duo duo = Duo.started(root, NO_SNAPSHOT)) {
            PeerId leader = duo.peers().leader();
            long term = duo.peers().peer(leader).view().term();
            int writes = duo.object().writes();
            int reads = duo.object().reads();
            IntStream.range(0, 200).forEach(i -> submit(duo, leader, "c" + i));
            await().during(Duration.ofSeconds(15))
                    .atMost(LIMIT)
                    .until(() -> duo.peers().peer(leader).view().role() == RaftRole.LEADER);
            assertThat(duo.peers().peer(leader).view().term()).isEqualTo(term);
            assertThat(duo.object().writes() - writes).isLessThanOrEqualTo(3);
            assertThat(duo.object().reads() - reads).isLessThan(40);
        }
    }

    private static void submit(Duo duo, PeerId by, String command) {
        try {
            duo.peers().submit(by, command);
        } catch (Exception e) {
            throw new AssertionError(command, e);
        }
    }

    @Test
    @Tag("long")
    void aloneACommandCostsOneWriteAndAHeartbeatNone() throws Exception {
        try (Duo duo = Duo.started(root, NO_SNAPSHOT)) {
            PeerId alone = duo.peers().leader();
            duo.stop(duo.other(alone));
            duo.takeVote(alone);
            duo.peers().submit(alone, "first");
            int writes = duo.object().writes();
            duo.peers().submitMany(alone, "c", 5);
            assertThat(duo.object().writes() - writes).isEqualTo(5);
            await().during(Duration.ofSeconds(5))
                    .atMost(LIMIT)
                    .until(() -> duo.object().writes() == writes + 5
                            && duo.peers().peer(alone).view().role() == RaftRole.LEADER);
        }
    }

    @Test
    @Tag("long")
    void snapshotsPassInBothDirections() throws Exception {
        try (Duo duo = Duo.started(root, 20)) {
            PeerId first = duo.peers().leader();
            PeerId second = duo.other(first);
            duo.peers().submitMany(first, "together", 100);
            duo.stop(second);
            duo.takeVote(first);
            duo.peers().submitMany(first, "alone", 100);
            assertThat(duo.object().content().remaining()).isLessThan(20_000);
            duo.stop(first);

            duo.peers().start(second);
            duo.takeVote(second);
            assertThat(duo.peers().submit(second, "and on")).isEqualTo("201");
            assertThat(duo.peers().journal(second).installs()).isPositive();
            duo.peers().submitMany(second, "second alone", 100);
            duo.peers().start(first);
            duo.peers().awaitSame();
            duo.giveVoteBack(second);
            assertThat(duo.peers().submit(first, "all")).isEqualTo("302");
            duo.stop(second);
            duo.peers().start(second);
            duo.peers().awaitSame();
        }
    }

    @Test
    @Tag("long")
    void aPeerAloneWithoutTheObjectStepsDownAndLeadsAgainWhenItIsBack() throws Exception {
        try (Duo duo = Duo.started(root, NO_SNAPSHOT)) {
            PeerId alone = duo.peers().leader();
            duo.stop(duo.other(alone));
            duo.takeVote(alone);
            duo.peers().submit(alone, "with the object");
            long term = duo.peers().peer(alone).view().term();
            duo.path(alone).behaves(Network.UNREACHABLE);
            assertThatThrownBy(() -> duo.peers()
                            .peer(alone)
                            .submit(Journal.bytes("never"), Duration.ofSeconds(15))
                            .get())
                    .hasCauseInstanceOf(SubmitException.class);
            await().atMost(LIMIT)
                    .until(() -> duo.peers().peer(alone).view().leader().isEmpty());
            assertThat(duo.peers().peer(alone).view().term()).isEqualTo(term);
            duo.path(alone).behaves(Network.FINE);
            duo.peers().submit(alone, "back");
        }
    }

    @Test
    @Tag("long")
    void aSlowObjectWithLostAnswersKeepsTheLeader() throws Exception {
        try (Duo duo = Duo.started(root, NO_SNAPSHOT)) {
            PeerId alone = duo.peers().leader();
            duo.stop(duo.other(alone));
            duo.takeVote(alone);
            duo.peers().submit(alone, "first");
            long term = duo.peers().peer(alone).view().term();
            duo.path(alone).takes(Duration.ofMillis(300));
            duo.peers().submitMany(alone, "slow", 10);
            assertThat(duo.peers().peer(alone).view().term()).isEqualTo(term);
            duo.path(alone).takes(Duration.ZERO);
            duo.path(alone).behaves(Network.LOSES_ANSWERS);
            duo.peers().submitMany(alone, "unanswered", 10);
            assertThat(duo.peers().journal(alone).commands()).hasSize(21);
        }
    }

    /** An election takes 1 s at most, and each request to the object more than half of that. */
    @Test
    @Tag("long")
    void whoIsLeftAloneIsElectedWithASlowObject() throws Exception {
        try (Duo duo = Duo.started(root, NO_SNAPSHOT)) {
            PeerId leader = duo.peers().leader();
            PeerId alone = duo.other(leader);
            duo.stop(leader);
            duo.path(alone).takes(Duration.ofMillis(600));
            duo.takeVote(alone);
            assertThat(duo.peers().submit(alone, "alone")).isEqualTo("1");
        }
    }

    @Test
    @Tag("long")
    void aSlowNetworkBetweenThePeersCostsNothingThatWasAnswered() throws Exception {
        try (Duo duo = Duo.started(root, 20)) {
            duo.slowDown(Duration.ofMillis(200));
            duo.peers().submitMany(duo.peers().leader(), "slow", 30);
            duo.slowDown(Duration.ZERO);
            duo.peers().awaitSame();
            assertThat(duo.peers().journal(duo.peers().ids().getFirst()).commands())
                    .hasSize(30);
        }
    }

    @Test
    @Tag("long")
    void whenThePeersAreCutFromEachOtherTheOneWithTheVoteGoesOn() throws Exception {
        try (Duo duo = Duo.started(root, NO_SNAPSHOT)) {
            PeerId follower = duo.peers().follower();
            duo.cut();
            duo.takeVote(follower);
            duo.peers().submitMany(follower, "cut", 3);
            assertThatThrownBy(() -> duo.peers()
                            .peer(duo.other(follower))
                            .submit(Journal.bytes("never"), Duration.ofSeconds(3))
                            .get())
                    .hasCauseInstanceOf(SubmitException.class);
            duo.repair();
            duo.peers().submit(duo.other(follower), "together");
            duo.peers().awaitSame();
            assertThat(duo.peers().journal(follower).commands()).contains("cut0", "cut1", "cut2", "together");
        }
    }
}
