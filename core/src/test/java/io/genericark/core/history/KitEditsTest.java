package io.genericark.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KitEditsTest {
    private static final NodeId A = new NodeId("a");
    private static final Tag WEB = new Tag("web");

    private ClusterState state = ClusterState.EMPTY;
    private OpenOperations open = OpenOperations.NONE;

    @BeforeEach
    void oneNodeWithAService() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER))));
        apply(new Command.Join(A, 1));
        apply(new Command.CreateResource(Resource.of(WEB, "shop.js", "web", new TreeMap<>())));
        report("1111");
    }

    @Test
    void anEditOfAKitInServiceIsAnOperationOfItsResources() {
        apply(new Command.Restore(WEB, null));
        apply(new Command.Report(A, 1, state.epoch(), WEB, ResourceState.ISP, ""));

        assertThat(report("2222")).singleElement().satisfies(edit -> {
            assertThat(edit.tags()).containsExactly(WEB);
            assertThat(edit.text()).isEqualTo("a has another version of kit shop: 1.0 2222, before 1.0 1111");
        });
    }

    @Test
    void anEditOfAnIdleKitIsNone() {
        assertThat(report("2222")).isEmpty();
    }

    private List<Operation> report(String hash) {
        var kits = new TreeMap<>(Map.of("shop", new KitVersion("1.0", hash)));
        return apply(new Command.ReportKits(A, 1, new KitReport(kits, new TreeMap<>())));
    }

    private List<Operation> apply(Command command) {
        var submission = new Submission(command, "test", 0);
        var applied = new AppliedCommand(state, submission, ClusterMachine.apply(state, state.index() + 1, submission));
        var update = HistoryMachine.apply(open, applied);
        state = applied.after();
        open = update.open();
        return update.ended();
    }
}
