package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.command.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A script shuts the lost owner down before another node takes over. */
@Tag("long")
@ExtendWith(WithCluster.class)
class FencingIT {
    private static final String FENCE = """
            #!/bin/sh
            touch '@DIR@/asked-'$ARK_ID
            until [ -e '@DIR@/off-'$ARK_ID ]; do sleep 0.1; done
            """;

    /** Without fencing, what the owner has started would run on next to its successor. */
    @Test
    @Tag("safety")
    void afterEverythingThatCouldReleaseItHasDiedTheSuccessorWaitsUntilTheMachineIsOff(
            TestCluster cluster, @TempDir Path power) throws Exception {
        for (var node : cluster.nodes()) {
            install(node.home().resolve("scripts/power"), power);
        }
        eventually()
                .untilAsserted(
                        () -> assertThat(cluster.node(B).ark("cluster", "set", "fencing", "power", "--mode", "before"))
                                .doesNotContain("ark:"));
        awaitAnswer(cluster.node(B), "status", "fencing with power, before a takeover: it is not known whether");

        var offC = Files.createFile(power.resolve("off-" + C)); // the script only says so
        assertThat(cluster.node(B).ark("node", "fence", C.value(), "--yes"))
                .contains("node-c is not confirmed off", "its heartbeats still arrive");
        assertThat(power.resolve("asked-" + C)).exists();
        Files.delete(offC);

        var owner = cluster.node(A);
        owner.killWith(owner.guard().orElseThrow(), owner.kitHost().orElseThrow());
        eventually().until(() -> Files.exists(power.resolve("asked-" + A)));
        awaitAnswer(
                cluster.node(B),
                "status",
                cluster.tag() + " waits until node-a is confirmed off",
                "is shutting it down");
        assertThat(owner.marked()).isNotEmpty();
        assertThat(cluster.words()).isEmpty();

        owner.endAll();
        eventually().until(owner::isGone);
        Files.createFile(power.resolve("off-" + A));
        cluster.awaitInService(B);
        assertThat(cluster.words()).containsExactly("start node-b");
        awaitAnswer(cluster.node(B), "status", "powered off by node-");
        accepted(cluster.node(B), new Command.SetFencing(null));
    }

    @Test
    void theOnlyMachineThatCanRunAServiceIsNotShutDown(TestCluster cluster, @TempDir Path power) throws Exception {
        for (var node : cluster.nodes()) {
            install(node.home().resolve("scripts/power"), power);
        }
        eventually()
                .untilAsserted(
                        () -> assertThat(cluster.node(B).ark("cluster", "set", "fencing", "power", "--mode", "before"))
                                .doesNotContain("ark:"));
        accepted(cluster.node(B), new Command.Unextend(cluster.tag(), B));
        accepted(cluster.node(B), new Command.Unextend(cluster.tag(), C));

        cluster.node(A).kill();
        awaitAnswer(cluster.node(B), "status", "node-a is lost", "no other node would start its services");
        cluster.node(A).start();
        cluster.awaitInService(A);

        assertThat(power.resolve("asked-" + A)).doesNotExist();
        accepted(cluster.node(B), new Command.SetFencing(null));
        accepted(cluster.node(B), new Command.Extend(cluster.tag(), B, 2));
        accepted(cluster.node(B), new Command.Extend(cluster.tag(), C, 3));
    }

    private static void install(Path kit, Path power) throws IOException {
        Files.createDirectories(kit);
        var fence = kit.resolve("fence");
        Files.writeString(fence, FENCE.replace("@DIR@", power.toString()));
        Files.setPosixFilePermissions(fence, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
