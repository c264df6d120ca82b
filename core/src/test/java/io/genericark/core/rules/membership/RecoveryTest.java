package io.genericark.core.rules.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.replication.Position;
import io.genericark.core.replication.PositionAnswer;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.DataCopy;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.StoreTiming;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecoveryTest {
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final Tag WEB = new Tag("web");
    private static final Tag DB = new Tag("db");
    private static final long NOW_MILLIS = 1_800_000_000_000L;

    private ClusterState state = ClusterState.EMPTY;

    @BeforeEach
    void twoNodesAndAStoreWithBothServicesOnB() {
        apply(new Command.Form("office", Timing.STORE, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        apply(new Command.AddStore("store", StoreTiming.DEFAULT));
        apply(new Command.Join(A, 1));
        apply(new Command.Join(B, 1));
        for (var tag : List.of(WEB, DB)) {
            apply(new Command.CreateResource(Resource.of(tag, "kit", tag.value(), new TreeMap<>())));
            apply(new Command.Restore(tag, B));
        }
    }

    private void apply(Command command) {
        var result = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "root", NOW_MILLIS));
        assertThat(result.refusal()).isNull();
        state = result.state();
    }

    private void recoverOnA(Set<Tag> replicated, long atMillis) {
        state = Recovery.of(state, A, replicated, "root", state.index() + 1, atMillis);
        apply(new Command.Join(A, 2));
    }

    @Test
    void theSurvivorIsTheOnlyVoterAndHasTheWholeDefinition() {
        var resources = state.resources();

        recoverOnA(Set.of(), NOW_MILLIS);

        assertThat(state.voters()).containsExactly(A);
        assertThat(state.majority()).isOne();
        assertThat(state.store()).isNull();
        assertThat(state.resources()).isEqualTo(resources);
        assertThat(state.placementOf(WEB).isOwnedBy(A, 2)).isTrue();
        assertThat(state.placementOf(WEB).epoch()).isGreaterThan(NOW_MILLIS / 1_000);
    }

    @Test
    void epochsGrowByALargeStepEvenIfTheClockIsWrong() {
        var before = state.epoch();

        recoverOnA(Set.of(), 0);

        assertThat(state.placementOf(WEB).epoch()).isGreaterThan(before + 10_000);
    }

    @Test
    void aCopyThatWasCurrentWaitsForAnOperator() {
        apply(new Command.ReportData(
                B,
                1,
                state.placementOf(DB).epoch(),
                DB,
                0,
                new TreeMap<>(Map.of(A, DataCopy.CURRENT, B, DataCopy.CURRENT))));

        recoverOnA(Set.of(), NOW_MILLIS);

        assertThat(state.placementOf(DB).owner()).isNull();
        assertThat(state.dataOf(DB).isCurrentOn(B)).isFalse();
        apply(new Command.AcceptData(DB, A, state.dataOf(DB).version()));
        assertThat(state.placementOf(DB).owner()).isEqualTo(A);
    }

    @Test
    void soDoesReplicatedDataOfWhichTheDiskKnowsNoCopy() {
        recoverOnA(Set.of(DB), NOW_MILLIS);

        assertThat(state.placementOf(DB).owner()).isNull();
        assertThat(state.placementOf(WEB).owner()).isEqualTo(A);
    }

    @Test
    void aNodeThatIsAddedUnderAnOldNameIsAStandbyAgain() {
        recoverOnA(Set.of(), NOW_MILLIS);

        apply(new Command.ConfirmVoters(A, 2, state.votersVersion()));
        apply(new Command.AddVoter(B, NodeRole.VOTER));
        apply(new Command.Join(B, 2));

        assertThat(Candidates.isAnotherLeft(state, Hierarchies.of(state, WEB))).isTrue();
    }

    @Test
    void evenTheLastPrimaryOfADatabaseWaitsForAnOperator() {
        var position = new Position("db", 1, 100);
        apply(new Command.FinishUpgrade(6, new TreeSet<>()));
        var pg = new Tag("pg");
        apply(new Command.CreateResource(Resource.of(pg, "kit", "pg", new TreeMap<>())));
        apply(new Command.SetReplication(pg, ReplicationPolicy.OFF.withMode(ReplicationPolicy.Mode.SYNCHRONOUS)));
        apply(new Command.Restore(pg, A));
        answer(pg, A, 1, position);
        answer(pg, B, 1, position);
        assertThat(state.placementOf(pg).owner()).isEqualTo(A);

        recoverOnA(Set.of(), NOW_MILLIS);
        answer(pg, A, 2, new Position("db", state.replicationOf(pg).term(), 500));

        assertThat(state.placementOf(pg).owner()).isNull();
        apply(new Command.AcceptData(pg, A, election(pg)));
        assertThat(state.placementOf(pg).owner()).isEqualTo(A);
    }

    private void answer(Tag tag, NodeId node, long incarnation, Position position) {
        apply(new Command.ReportPosition(node, tag, election(tag), PositionAnswer.of(incarnation, position)));
    }

    private long election(Tag tag) {
        return Objects.requireNonNull(state.replicationOf(tag).election()).id();
    }
}
