package io.genericark.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.consensus.PassiveVoter.Step;
import io.genericark.core.NodeId;
import io.genericark.core.state.StoreVote;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.store.ObjectInMemory;
import io.genericark.store.ObjectInMemory.Network;
import io.genericark.store.SharedObject;
import io.genericark.store.StoreAnswer;
import io.genericark.store.WriteAnswer;
import io.genericark.store.directory.DirectoryObject;
import io.genericark.store.voter.PeerId;
import io.genericark.store.voter.VoterState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreSessionTest {
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final ClusterKey KEY = ClusterKey.of("the key of this cluster, long enough");
    private static final ClusterKey NEW_KEY = ClusterKey.of("the new key of this cluster, long enough");
    private static final UUID STORE = new UUID(1, 2);

    private final AtomicLong now = new AtomicLong(1_000);
    private final List<StoreAnswer.Written> confirmed = new CopyOnWriteArrayList<>();
    private final ObjectInMemory object = new ObjectInMemory();
    private final ObjectInMemory.Connection pathA = object.connect();
    private final ObjectInMemory.Connection pathB = object.connect();
    private final ClusterKeys keysA = ClusterKeys.of(KEY);
    private final StoreSession a = session(A, pathA, keysA);
    private final StoreSession b = session(B, pathB, ClusterKeys.of(KEY));

    private StoreSession session(NodeId node, SharedObject path, ClusterKeys keys) {
        return session(node, path, keys, STORE);
    }

    /** A session that does not retry: whatever has no answer is reported at once. */
    private StoreSession session(NodeId node, SharedObject path, ClusterKeys keys, UUID store) {
        var settings = new StoreSettings(
                store, node, Duration.ofSeconds(10), Duration.ZERO, Duration.ZERO, Duration.ofMinutes(10));
        return new StoreSession(path, keys, settings, now::get, confirmed::add);
    }

    @AfterEach
    void close() {
        a.close();
        b.close();
    }

    private static StoreAnswer await(CompletableFuture<StoreAnswer> answer) throws Exception {
        return answer.get(30, TimeUnit.SECONDS);
    }

    private static StoreVote of(NodeId node, long number) {
        return new StoreVote(node, number, true, 1, 1);
    }

    private static StoreVote rest(long number) {
        return StoreVote.resting(number, 1);
    }

    @Test
    void aNewStoreRestsAndBothNodesMayMakeIt() throws Exception {
        assertThat(await(a.create(1))).isEqualTo(new StoreAnswer.Seen(rest(0), 1, 1_000));
        assertThat(await(b.create(1))).isEqualTo(new StoreAnswer.Seen(rest(0), 1, 1_000));
        assertThat(object.writes()).isEqualTo(1);
    }

    @Test
    void onlyTheFirstOfTwoNodesGetsTheVote() throws Exception {
        await(a.create(1));
        await(b.read());
        assertThat(await(a.write(1, of(A, 1)))).isEqualTo(new StoreAnswer.Written(of(A, 1), 2, 1_000));
        assertThat(await(b.write(1, of(B, 1)))).isEqualTo(new StoreAnswer.Overtaken());
        assertThat(await(b.read())).isEqualTo(new StoreAnswer.Seen(of(A, 1), 2, 1_000));
    }

    @Test
    void aWriteWhoseAnswerWasLostCountsFromItsFirstSending() throws Exception {
        await(a.create(1));
        pathA.behaves(Network.LOSES_ANSWERS);
        assertThat(await(a.write(1, of(A, 1)))).isInstanceOf(StoreAnswer.Unknown.class);
        now.set(5_000);
        pathA.behaves(Network.FINE);
        assertThat(await(a.write(1, of(A, 1)))).isEqualTo(new StoreAnswer.Written(of(A, 1), 2, 1_000));
        assertThat(confirmed).containsExactly(new StoreAnswer.Written(of(A, 1), 2, 1_000));
        assertThat(object.writes()).isEqualTo(2);
    }

    @Test
    void aConflictOverAnUnchangedObjectIsAProblemAndEnds() throws Exception {
        await(a.create(1));
        pathA.behaves(Network.CONFLICTS);
        var reads = object.reads();
        assertThat(await(a.write(1, of(A, 1))))
                .isInstanceOfSatisfying(
                        StoreAnswer.Unknown.class,
                        answer -> assertThat(answer.problem().why())
                                .isEqualTo("it refuses a write over the version that it has"));
        assertThat(object.reads()).isEqualTo(reads + 1);
        pathA.behaves(Network.FINE);
        assertThat(await(a.write(1, of(A, 1)))).isInstanceOf(StoreAnswer.Written.class);
    }

    @Test
    void aWriteThatArrivesLateOrTwiceReplacesNothingNewer() throws Exception {
        await(a.create(1));
        await(b.read());
        pathA.behaves(Network.HOLDS_WRITES);
        assertThat(await(a.write(1, of(A, 1)))).isInstanceOf(StoreAnswer.Unknown.class);
        pathB.behaves(Network.REPEATS_WRITES);
        assertThat(await(b.write(1, of(B, 1)))).isInstanceOf(StoreAnswer.Written.class);
        assertThat(object.deliverLate()).hasSize(2).allMatch(WriteAnswer.Conflict.class::isInstance);
        pathA.behaves(Network.FINE);
        assertThat(await(a.write(1, of(A, 1)))).isEqualTo(new StoreAnswer.Overtaken());
        assertThat(await(a.read())).isEqualTo(new StoreAnswer.Seen(of(B, 1), 2, 1_000));
    }

    @Test
    void aWriteForTheLogRenewsTheLeaseAndDoesNotOvertakeTheNodeItself() throws Exception {
        await(a.create(1));
        await(a.write(1, of(A, 1)));
        now.set(7_000);
        assertThat(a.<String>step(vote -> true, votingFor("node-a"))).isEqualTo("done");
        assertThat(confirmed).last().isEqualTo(new StoreAnswer.Written(of(A, 1), 3, 7_000));
        assertThat(await(a.write(2, of(A, 1))))
                .as("based on the version before")
                .isInstanceOf(StoreAnswer.Written.class);
        assertThat(await(a.write(1, rest(1))))
                .as("based on what this node has changed itself")
                .isEqualTo(new StoreAnswer.Overtaken());
    }

    @Test
    void answersComeFromMemoryOnlyWhileTheLeaseRuns() throws Exception {
        await(a.create(1));
        assertThat(a.stepFromMemory(StoreSessionTest::unchanged)).as("at rest").isEmpty();
        await(a.write(1, of(A, 1)));
        assertThat(a.stepFromMemory(StoreSessionTest::unchanged)).contains("done");
        assertThat(a.stepFromMemory(votingFor("node-a"))).as("a change").isEmpty();
        now.addAndGet(Duration.ofSeconds(10).toNanos());
        assertThat(a.stepFromMemory(StoreSessionTest::unchanged)).as("over").isEmpty();
        var reads = object.reads();
        assertThat(a.<String>step(vote -> true, StoreSessionTest::unchanged)).isEqualTo("done");
        assertThat(object.reads()).isEqualTo(reads + 1);
    }

    /** An election has no time for another request to a slow object. */
    @Test
    void whetherItCouldBeElectedCostsANodeNoRequestWhileItsWritesAreAnswered() throws Exception {
        await(a.create(1));
        await(a.write(1, of(A, 1)));
        var reads = object.reads();
        assertThat(a.voter().<String>vote(StoreSessionTest::unchanged)).isEqualTo("done");
        assertThat(object.reads()).isEqualTo(reads);

        pathA.behaves(Network.UNREACHABLE);
        assertThat(await(a.write(2, of(A, 1)))).isInstanceOf(StoreAnswer.Unknown.class);
        assertThatThrownBy(() -> a.voter().vote(StoreSessionTest::unchanged)).isInstanceOf(IOException.class);
        pathA.behaves(Network.FINE);
        assertThat(a.voter().<String>vote(StoreSessionTest::unchanged)).isEqualTo("done");
        assertThat(object.reads()).isGreaterThan(reads);
    }

    @Test
    void nothingComesFromMemoryOnceTheVoteMayHaveBeenGivenBack() throws Exception {
        await(a.create(1));
        await(a.write(1, of(A, 1)));
        pathA.behaves(Network.LOSES_ANSWERS);
        assertThat(await(a.write(2, rest(1)))).isInstanceOf(StoreAnswer.Unknown.class);
        assertThat(a.stepFromMemory(StoreSessionTest::unchanged)).isEmpty();
    }

    @Test
    void theLogGetsNothingWithoutTheVote() throws Exception {
        await(a.create(1));
        await(b.read());
        await(b.write(1, of(B, 1)));
        await(a.read());
        assertThatThrownBy(() -> a.voter().vote(StoreSessionTest::unchanged)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> a.voter().follow(7, votingFor("node-a"))).isInstanceOf(IOException.class);
        assertThat(object.writes()).isEqualTo(2);
    }

    @Test
    void atRestTheStoreFollowsTheLeaderOnceInTenMinutes() throws Exception {
        await(a.create(1));
        assertThat(a.voter().<String>follow(0, votingFor("node-a"))).isEqualTo("done");
        now.addAndGet(Duration.ofMinutes(9).toNanos());
        assertThatThrownBy(() -> a.voter().follow(5, votingFor("node-b"))).isInstanceOf(IOException.class);
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(a.voter().<String>follow(5, votingFor("node-b"))).isEqualTo("done");
        now.addAndGet(Duration.ofMinutes(10).toNanos());
        assertThatThrownBy(() -> a.voter().follow(-1, votingFor("node-a")))
                .as("nothing was decided")
                .isInstanceOf(IOException.class);
    }

    @Test
    void theLeaderGoesOnAsSoonAsItsNodeHasTheVote() throws Exception {
        await(a.create(1));
        var waiting = CompletableFuture.supplyAsync(() -> {
            while (true) {
                try {
                    return a.voter().<String>follow(-1, StoreSessionTest::unchanged);
                } catch (IOException atRest) {
                    // as Ratis does
                }
            }
        });
        await(a.write(1, of(A, 1)));
        assertThat(waiting.get(30, TimeUnit.SECONDS)).isEqualTo("done");
    }

    @Test
    void anObjectThatIsGoneOldOrAnotherClustersIsRefusedWithTheNextStep() throws Exception {
        await(a.create(1));
        var old = object.content();
        await(a.write(1, of(A, 1)));
        object.restore(old);
        assertUnavailable(await(a.read()), "old copy");
        object.remove();
        assertUnavailable(await(a.read()), "does not exist");
        assertUnavailable(await(a.write(2, of(A, 1))), "does not exist");
        object.restore(old);
        try (var other = session(A, pathA, keysA, new UUID(5, 6))) {
            assertUnavailable(await(other.create(1)), "another cluster");
        }
        pathB.behaves(Network.UNREACHABLE);
        assertUnavailable(await(b.read()), "timeout");
    }

    @Test
    void anotherProcessOfTheHoldersNameGetsNothingForTheLog() throws Exception {
        await(a.create(1));
        await(a.write(1, of(A, 1)));
        try (var clone = session(A, pathB, keysA)) {
            await(clone.read());
            assertThat(await(clone.write(1, new StoreVote(A, 1, true, 1, 2)))).isEqualTo(new StoreAnswer.Overtaken());
            assertThatThrownBy(() -> clone.voter().vote(votingFor("node-a"))).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> clone.voter().follow(7, votingFor("node-a")))
                    .isInstanceOf(IOException.class);
        }
        assertThat(object.writes()).isEqualTo(2);
    }

    @Test
    void aWriteOfTheOtherNodeAtRestDoesNotOvertakeTheTakingOfTheVote() throws Exception {
        await(a.create(1));
        await(b.rewriteAtRest());
        assertThat(await(a.write(1, of(A, 1)))).isEqualTo(new StoreAnswer.Written(of(A, 1), 3, 1_000));
        assertThat(await(b.rewriteAtRest())).isEqualTo(new StoreAnswer.Seen(of(A, 1), 3, 1_000));
    }

    @Test
    void theFirstAdviceForAnEmptyDirectoryIsToMountIt(@TempDir Path mountPoint) throws Exception {
        var directory = new InterruptibleObject(new DirectoryObject(mountPoint, Duration.ofSeconds(30)), () -> false);
        try (var unmounted = session(A, directory, keysA)) {
            assertThat(await(unmounted.read()))
                    .isInstanceOfSatisfying(
                            StoreAnswer.Unavailable.class,
                            unavailable -> assertThat(unavailable.problem().next())
                                    .startsWith("mount its file system")
                                    .contains("ark cluster store renew"));
        }
        assertThat(await(a.read()))
                .isInstanceOfSatisfying(
                        StoreAnswer.Unavailable.class,
                        unavailable ->
                                assertThat(unavailable.problem().sentence()).doesNotContain("mount"));
    }

    private static void assertUnavailable(StoreAnswer answer, String why) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        StoreAnswer.Unavailable.class,
                        unavailable ->
                                assertThat(unavailable.problem().sentence()).contains("memory:object", why));
    }

    @Test
    void aReplacedClusterKeySealsTheObjectAnewAtTheNextCheck() throws Exception {
        await(a.create(1));
        keysA.replace(List.of(NEW_KEY, KEY));
        await(a.read());
        keysA.replace(List.of(NEW_KEY));
        try (var restarted = session(A, pathA, keysA)) {
            assertThat(await(restarted.read())).isEqualTo(new StoreAnswer.Seen(rest(0), 2, 1_000));
        }
    }

    @Test
    void theObjectIsSealedAsSoonAsTheSigningKeyChanges() throws Exception {
        await(a.create(1));
        followKeys();
        assertThat(object.writes()).isEqualTo(1);
        keysA.replace(List.of(NEW_KEY, KEY));
        followKeys();
        assertThat(a.keyProblem()).isEmpty();
        try (var restarted = session(A, pathA, ClusterKeys.of(NEW_KEY))) {
            assertThat(await(restarted.read())).isEqualTo(new StoreAnswer.Seen(rest(0), 2, 1_000));
        }
    }

    @Test
    void anObjectThatCouldNotBeSealedIsAProblemUntilARetrySucceeds() throws Exception {
        await(a.create(1));
        pathA.behaves(Network.UNREACHABLE);
        keysA.replace(List.of(NEW_KEY, KEY));
        followKeys();
        assertThat(a.keyProblem())
                .hasValueSatisfying(problem -> assertThat(problem.sentence()).contains("not sealed", "keep both keys"));
        pathA.behaves(Network.FINE);
        now.addAndGet(Duration.ofSeconds(10).toNanos());
        followKeys();
        assertThat(a.keyProblem()).isEmpty();
    }

    @Test
    void theObjectIsNotSealedWhileTheOtherNodeHasTheVote() throws Exception {
        await(a.create(1));
        await(b.write(1, of(B, 1)));
        keysA.replace(List.of(NEW_KEY, KEY));
        followKeys();
        assertThat(object.writes()).isEqualTo(2);
        assertThat(a.keyProblem()).isPresent();
    }

    /** A write over no version changes nothing, and is answered after everything that was asked before. */
    private void followKeys() throws Exception {
        a.followKeys();
        assertThat(await(a.write(0, rest(0)))).isInstanceOf(StoreAnswer.Overtaken.class);
    }

    @Test
    void afterTheEndEveryQuestionIsAnswered() throws Exception {
        await(a.create(1));
        a.close();
        assertThat(await(a.read())).isInstanceOf(StoreAnswer.Unavailable.class);
        assertThatThrownBy(() -> a.step(vote -> true, StoreSessionTest::unchanged))
                .isInstanceOf(IOException.class);
    }

    private static Step<String> unchanged(VoterState state) {
        return new Step<>(state, "done");
    }

    private static Function<VoterState, Step<String>> votingFor(String node) {
        return state -> new Step<>(
                new VoterState(state.term() + 1, new PeerId(node), state.snapshot(), state.entries()), "done");
    }
}
