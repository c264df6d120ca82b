package io.genericark.core.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.genericark.core.ClusterEvent;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.lang.management.ManagementFactory;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterMachineTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final Tag WEB = new Tag("web");
    private static final Tag VIP = new Tag("vip");

    private ClusterState state = ClusterState.EMPTY;

    private CommandResult apply(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        state = applied.state();
        return applied;
    }

    @BeforeEach
    void threeNodesWithAHierarchyInServiceOnA() {
        var members = new TreeMap<NodeId, NodeRole>();
        members.put(A, NodeRole.VOTER);
        members.put(B, NodeRole.VOTER);
        members.put(C, NodeRole.VOTER);
        apply(new Command.Form("test", Timing.DEFAULT, members));
        apply(new Command.Join(A, 1));
        apply(new Command.Join(B, 1));
        apply(new Command.Join(C, 1));
        apply(new Command.CreateResource(Resource.of(WEB, "web", "web", new TreeMap<>())));
        apply(new Command.CreateResource(Resource.of(VIP, "vip", "vip", new TreeMap<>())));
        apply(new Command.Depend(WEB, VIP));
        apply(new Command.Restore(WEB, null));
    }

    @Test
    void aRestoreGoesToTheNodeOfBestPriority() {
        assertThat(state.placementOf(WEB).owner()).isEqualTo(A);
        assertThat(state.placementOf(VIP).epoch()).isEqualTo(1);
    }

    /** Allocated bytes stand for the work: they do not depend on the machine. Work that grew with the square would be 64 times as much. */
    @Test
    void theWorkForALossGrowsAsTheNumberOfHierarchies() {
        addHierarchies(0, 50);
        var _ = bytesForLoss(); // loads classes
        var few = bytesForLoss();
        addHierarchies(50, 400);
        assertThat(bytesForLoss()).isLessThan(24 * few);
    }

    private void addHierarchies(int from, int to) {
        for (var i = from; i < to; i++) {
            var tag = new Tag("r" + i);
            apply(new Command.CreateResource(Resource.of(tag, "kit", tag.value(), new TreeMap<>())));
            apply(new Command.Restore(tag, A));
        }
    }

    private long bytesForLoss() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var before = threads.getCurrentThreadAllocatedBytes();
        var after =
                ClusterMachine.apply(state, state.index() + 1, new Submission(new Command.ReportDeath(A, 1), "b", 0));
        var bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(after.state().placements().values()).allMatch(placement -> B.equals(placement.owner()));
        return bytes;
    }

    @Test
    void aClusterThatReplacesALostOneGivesLargerEpochs() {
        var members = state.nodes().keySet();
        state = ClusterState.EMPTY;
        var roles = new TreeMap<NodeId, NodeRole>();
        members.forEach(id -> roles.put(id, NodeRole.VOTER));
        apply(new Command.Form("test", Timing.DEFAULT, roles, 1_000, ClusterState.FIRST_FORMAT_LEVEL));
        apply(new Command.Join(A, 2));
        apply(new Command.CreateResource(Resource.of(WEB, "web", "web", new TreeMap<>())));
        apply(new Command.Restore(WEB, null));
        assertThat(state.placementOf(WEB).epoch()).isEqualTo(1_001);
    }

    @Test
    void whatAnAdministratorAskedForCarriesTheNameAndWhatFollowsFromItDoesNot() {
        var asked =
                state.events().stream().filter(e -> e.index() == state.index()).toList();
        assertThat(asked)
                .extracting(ClusterEvent::text)
                .satisfiesExactly(
                        text -> assertThat(text).isEqualTo("restore of web requested"),
                        text -> assertThat(text).startsWith("web moves to a, epoch 1"));
        assertThat(asked).extracting(ClusterEvent::by).containsExactly("test", "");
        assertThat(apply(new Command.Report(A, 1, 1, VIP, ResourceState.ISP, ""))
                        .events())
                .singleElement()
                .satisfies(event -> assertThat(event.by()).isEmpty());
    }

    @Test
    void aMajorityOfSuspicionsMovesTheHierarchyUnderANewEpoch() {
        apply(new Command.Suspect(B, 1, A, 1, 1));
        assertThat(state.placementOf(WEB).owner()).isEqualTo(A);
        apply(new Command.Suspect(C, 1, A, 1, 1));
        assertThat(state.placementOf(WEB).owner()).isEqualTo(B);
        assertThat(state.placementOf(WEB).epoch()).isEqualTo(2);
    }

    @Test
    void aSuspicionOlderThanAClearIsIgnored() {
        apply(new Command.ClearSuspicion(B, 1, A, 1, 2));
        assertThat(apply(new Command.Suspect(B, 1, A, 1, 1)).refusal()).isNotNull();
        apply(new Command.Suspect(C, 1, A, 1, 1));
        assertThat(state.placementOf(WEB).owner()).isEqualTo(A);
    }

    @Test
    void aFailureMovesItOnlyAfterTheOwnerReleased() {
        apply(new Command.GiveUp(A, 1, 1, VIP, Action.RESTORE, "no such address"));
        assertThat(state.placementOf(WEB).owner()).isEqualTo(A);
        assertThat(state.placementOf(WEB).phase()).isEqualTo(Phase.RELEASING);
        apply(new Command.Released(A, 1, 1, WEB));
        assertThat(state.placementOf(WEB).owner()).isEqualTo(B);
    }

    @Test
    void whereItFailedEverywhereItStaysOutAndSaysSo() {
        for (var step = 1; step <= 3; step++) {
            var owner = java.util.Objects.requireNonNull(state.placementOf(WEB).owner());
            apply(new Command.GiveUp(owner, 1, step, VIP, Action.RESTORE, "no such address"));
            apply(new Command.Released(owner, 1, step, WEB));
        }
        assertThat(state.placementOf(WEB).phase()).isEqualTo(Phase.OUT);
        assertThat(state.events().getLast().text())
                .contains("not in service on any node")
                .contains("ark why web");
    }

    @Test
    void aWordOfAnOldEpochIsIgnored() {
        apply(new Command.Suspect(B, 1, A, 1, 1));
        apply(new Command.Suspect(C, 1, A, 1, 1));
        apply(new Command.Join(A, 2));
        assertThat(apply(new Command.Released(A, 1, 1, WEB)).refusal()).isNotNull();
        assertThat(state.placementOf(WEB).owner()).isEqualTo(B);
    }

    @Test
    void aRestartedOwnerGetsItsHierarchyBackUnderANewEpoch() {
        apply(new Command.Join(A, 2));
        assertThat(state.placementOf(WEB).isOwnedBy(A, 2)).isTrue();
        assertThat(state.placementOf(WEB).epoch()).isEqualTo(2);
    }
}
