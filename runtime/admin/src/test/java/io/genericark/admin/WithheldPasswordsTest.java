package io.genericark.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandValidation;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Probe;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.NodeRole;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WithheldPasswordsTest {
    private static final NodeId A = new NodeId("a");
    private static final Tag DB = new Tag("db");

    private ClusterState state = ClusterState.EMPTY;

    @BeforeEach
    void aPasswordInEveryPlace() {
        var db = Resource.of(DB, "db", "db", new TreeMap<>(Map.of("password", "tiger-1", "port", "1")));
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER))));
        apply(new Command.Join(A, 1));
        apply(new Command.CreateResource(
                db.withPolicy(db.policy().withProbe(new Probe(Probe.Kind.HTTP, "http://me:tiger-2@localhost/")))));
        apply(new Command.SetNodeParameters(DB, A, new TreeMap<>(Map.of("dsn", "postgres://me:tiger-3@db"))));
        apply(new Command.SetFencing(new FencingSettings(
                "power", FencingMode.AFTER, 1_000, new TreeMap<>(Map.of("passwd", "tiger-4")), new TreeMap<>())));
        apply(new Command.Restore(DB, A));
        apply(new Command.Report(A, 1, state.epoch(), DB, ResourceState.ISP, ""));
        apply(new Command.SetParameters(DB, new TreeMap<>(Map.of("password", "tiger-5"))));
    }

    @Test
    void aReaderGetsNoPasswordButSeesThatOneWasChanged() {
        var seen = WithheldPasswords.of(state);

        assertThat(state.toString()).contains("tiger-1", "tiger-2", "tiger-3", "tiger-4", "tiger-5");
        assertThat(seen.toString()).doesNotContain("tiger").contains("postgres://me:(withheld)@db", "port=1");
        assertThat(seen.placementOf(DB).pendingParameters(db(seen))).containsExactly("password");
    }

    @Test
    void whatAReaderHasGotCannotReplaceThePassword() {
        assertThat(CommandValidation.problem(new Command.CreateResource(db(state))))
                .isEmpty();
        assertThat(CommandValidation.problem(new Command.CreateResource(db(WithheldPasswords.of(state)))))
                .isPresent();
    }

    private static Resource db(ClusterState in) {
        return Objects.requireNonNull(in.resources().get(DB));
    }

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }
}
