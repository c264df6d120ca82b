package io.genericark.core.rules.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.ClusterEvent;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Submission;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.DataCopy;
import io.genericark.core.resource.DataState;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DataCommandsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final Tag DISK = new Tag("disk");
    private static final Command OUTDATE = new Command.OutdateData(DISK, A);

    private ClusterState state = ClusterState.EMPTY;

    @BeforeEach
    void diskOnA() {
        var members = new TreeMap<NodeId, NodeRole>();
        List.of(A, B, C).forEach(id -> members.put(id, NodeRole.VOTER));
        accept(new Command.Form("test", Timing.DEFAULT, members));
        List.of(A, B, C).forEach(id -> accept(new Command.Join(id, 1)));
        accept(new Command.CreateResource(
                Resource.of(DISK, "drbd", "r0", new TreeMap<>()).withPriorities(new TreeMap<>(Map.of(A, 1, B, 2)))));
        accept(new Command.Restore(DISK, A));
        accept(bothCurrent());
    }

    @Test
    void aCurrentCopyTakesOver() {
        loseA();

        assertThat(owner()).isEqualTo(B);
    }

    @Test
    void anOutdatedCopyDoesNotTakeOverButItsOwnerComesBack() {
        assertThat(accept(OUTDATE)).containsExactly("b cannot take over: its copy of disk is outdated. Next: ark data");
        assertThat(refusal(new Command.Switchover(DISK, B, "", KitOverride.KITS)))
                .contains("is outdated");

        loseA();

        assertThat(owner()).isNull();
        assertThat(refusal(new Command.Restore(DISK, B))).contains("its copy of disk is outdated");
        accept(new Command.Join(A, 2));
        assertThat(owner()).isEqualTo(A);
    }

    /** The kit for DRBD relies on this when its remove finds that it has written alone. */
    @Test
    void aCopyThatIsOutdatedDuringASwitchoverDoesNotGetTheService() {
        accept(new Command.Switchover(DISK, B, "", KitOverride.KITS));
        assertThat(state.placementOf(DISK).phase()).isEqualTo(Phase.RELEASING);

        accept(OUTDATE);
        accept(new Command.Released(A, 1, state.placementOf(DISK).epoch(), DISK));

        assertThat(owner()).isEqualTo(A);
    }

    @Test
    void theOwnerIsNotToldThatItCannotTakeOver() {
        var failed = new TreeMap<>(Map.of(A, new DataCopy(DataState.INCONSISTENT, "its disk has failed", "")));
        var version = state.dataOf(DISK).version();

        assertThat(accept(new Command.ReportData(A, 1, state.placementOf(DISK).epoch(), DISK, version, failed)))
                .containsExactly("a is the owner, but its copy of disk is inconsistent. Next: ark data");
    }

    @Test
    void aNewDependencyDoesNotPutAnOutdatedCopyInService() {
        var web = new Tag("web");
        accept(new Command.CreateResource(Resource.of(web, "web", "web", new TreeMap<>())));
        accept(new Command.Restore(web, B));
        accept(OUTDATE);
        loseA();

        assertThat(List.of(new Command.Depend(web, DISK), new Command.Depend(DISK, web)))
                .extracting(this::refusal)
                .containsOnly("disk would move to b, but its copy of disk is outdated. Next: ark data");
        assertThat(owner()).isNull();
    }

    @Test
    void aFormerOwnerMayNotWriteAlone() {
        loseA();

        assertThat(refusal(OUTDATE)).contains("a does not own disk");
        assertThat(state.dataOf(DISK).isCurrentOn(B)).isTrue();
    }

    @Test
    void aCheckFromBeforeTheLastCutDoesNotCount() {
        accept(OUTDATE);
        var synchronised = bothCurrent();
        assertThat(accept(OUTDATE)).as("it is outdated already").isEmpty();

        assertThat(refusal(synchronised)).contains("has changed since");
        assertThat(accept(bothCurrent())).containsExactly("the copy of disk on b is current again");
    }

    @Test
    void anOperatorMayChooseAnOutdatedCopyOnlyWhileNoOtherIsInUse() {
        accept(OUTDATE);
        var choice = new Command.AcceptData(DISK, B, state.dataOf(DISK).version());
        assertThat(refusal(choice)).contains("ark resource stop disk");
        loseA();

        accept(choice);

        assertThat(owner()).isEqualTo(B);
        assertThat(state.dataOf(DISK).isCurrentOn(A)).isFalse();
    }

    @Test
    void aLateChoiceDoesNotGiveUpNewerWrites() {
        accept(OUTDATE);
        var choice = new Command.AcceptData(DISK, B, state.dataOf(DISK).version());
        accept(OUTDATE);
        loseA();

        assertThat(refusal(choice)).contains("has changed in the meantime");
    }

    @Test
    void extendingAgainOrAnewMakesNoCopyCurrent() {
        accept(new Command.Unextend(DISK, B));
        accept(OUTDATE);
        accept(new Command.Extend(DISK, B, 2));
        accept(new Command.Extend(DISK, C, 3));

        assertThat(refusal(new Command.Switchover(DISK, B, ""))).contains("is outdated");
        assertThat(refusal(new Command.Switchover(DISK, C, ""))).contains("not known to be current");
    }

    @Test
    void copiesAreForgottenWithTheirResource() {
        accept(OUTDATE);
        loseA();
        accept(new Command.Remove(DISK));
        accept(new Command.DeleteResource(DISK));

        assertThat(state.data()).isEmpty();
    }

    private Command bothCurrent() {
        return new Command.ReportData(
                A,
                1,
                state.placementOf(DISK).epoch(),
                DISK,
                state.dataOf(DISK).version(),
                new TreeMap<>(Map.of(A, DataCopy.CURRENT, B, DataCopy.CURRENT)));
    }

    private void loseA() {
        accept(new Command.Suspect(B, 1, A, 1, 1));
        accept(new Command.Suspect(C, 1, A, 1, 1));
    }

    private @Nullable NodeId owner() {
        return state.placementOf(DISK).owner();
    }

    private List<String> accept(Command command) {
        var result = apply(command);
        assertThat(result.refusal()).isNull();
        return result.events().stream().map(ClusterEvent::text).toList();
    }

    private String refusal(Command command) {
        var refusal = apply(command).refusal();
        return refusal == null ? "accepted" : refusal.text();
    }

    private CommandResult apply(Command command) {
        var result = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        state = result.state();
        return result;
    }
}
