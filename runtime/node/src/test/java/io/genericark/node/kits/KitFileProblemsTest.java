package io.genericark.node.kits;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.RefusedFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KitFileProblemsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    private ClusterState state = ClusterState.EMPTY;

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    @Test
    void aKitThatAnEditHasBrokenIsReportedWhereItsResourceMayRun() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        apply(new Command.CreateResource(Resource.of(new Tag("shop"), "web.js", "shop", new TreeMap<>())
                .withPriorities(new TreeMap<>(Map.of(A, 1)))));
        var refused = List.of(
                new RefusedFile("/srv/scripts/web.js", "SyntaxError at web.js:3; the previous version stays in use"),
                new RefusedFile("/srv/scripts/unused.js", "remove is missing"));

        assertThat(KitFileProblems.of(state, A, refused))
                .singleElement()
                .satisfies(problem -> assertThat(problem.sentence())
                        .isEqualTo(
                                "kit web cannot be loaded: SyntaxError at web.js:3; the previous version stays in use."
                                        + " Next: ark kit lint /srv/scripts/web.js"));
        assertThat(KitFileProblems.of(state, B, refused)).isEmpty();
    }

    @Test
    void anInstalledJarThatNoLongerFitsTheProgramIsReported() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER))));
        apply(new Command.CreateResource(Resource.of(new Tag("data"), "disk-mount", "data", new TreeMap<>())
                .withPriorities(new TreeMap<>(Map.of(A, 1)))));
        var reason =
                "it requires plugin-api <1.0.0, but this runtime has 1.0.0; install a version that was built for it";

        assertThat(KitFileProblems.of(
                        state, A, List.of(new RefusedFile("/var/lib/ark/plugins/disk-mount-0.1.0.jar", reason))))
                .singleElement()
                .satisfies(problem ->
                        assertThat(problem.sentence()).startsWith("kit disk-mount cannot be loaded: " + reason));
    }
}
