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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretProblemsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    @TempDir
    private Path secrets;

    private ClusterState state = ClusterState.EMPTY;

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    @Test
    void aSecretThatIsMissingIsReportedWhereItsResourceMayRunUntilItIsThere() throws IOException {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        apply(new Command.CreateResource(
                Resource.of(new Tag("db"), "pg", "db", new TreeMap<>(Map.of("password", "secret:pg", "port", "5432")))
                        .withPriorities(new TreeMap<>(Map.of(A, 1)))));

        assertThat(SecretProblems.of(state, A, secrets)).singleElement().satisfies(problem -> {
            assertThat(problem.what())
                    .isEqualTo(
                            "db cannot be restored: parameter password has no value, because secret 'pg' cannot be used");
            assertThat(problem.next()).contains("ark secret set pg");
        });
        assertThat(SecretProblems.of(state, B, secrets)).isEmpty();

        Files.writeString(secrets.resolve("pg"), "x");
        Files.setPosixFilePermissions(secrets.resolve("pg"), PosixFilePermissions.fromString("rw-------"));
        assertThat(SecretProblems.of(state, A, secrets)).isEmpty();
    }
}
