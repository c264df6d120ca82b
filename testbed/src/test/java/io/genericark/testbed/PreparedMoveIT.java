package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class PreparedMoveIT {
    @Test
    void aSwitchoverStopsNothingUntilBothNodesCanDoTheirPart(@TempDir Path root) throws Throwable {
        var options = Files.writeString(root.resolve("options"), "");
        var backup = Files.createFile(root.resolve("backup"));
        var calls = root.resolve("calls");
        try (var cluster = new TestCluster(root, List.of(A, B), "")) {
            var target = cluster.node(B);
            target.configureToo("ark.kit-host.jvm-args = [\"@" + options + "\"]\n");
            for (var node : cluster.nodes()) {
                var file = node.home()
                        .resolve("scripts")
                        .resolve(SampleService.KIT)
                        .resolve("prepareMove");
                Files.writeString(file, """
                        #!/bin/sh
                        if [ "$ARK_MOVE_SIDE" = owner ] && [ -e '%s' ]; then echo 'a backup is running' >&2; exit 1; fi
                        echo "$ARK_NODE $ARK_MOVE_SIDE $ARK_MOVE_PEER" >>'%s'
                        """.formatted(backup, calls));
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            cluster.withTails(() -> {
                cluster.heal();
                var owner = cluster.node(A);
                eventually().until(() -> owner.snapshot().state().formatLevel() == FormatLevels.NEWEST);
                var tag = cluster.tag().value();
                String[] switchover = {"switchover", tag, "--to", "node-b", "--yes"};

                assertThat(owner.ark(switchover)).contains("keeps running on node-a", "a backup is running", "--force");
                assertThat(owner.ark("why", tag)).contains("a backup is running");
                assertThat(owner.ark("history")).contains("given up before anything was stopped");
                Files.delete(backup);

                Files.writeString(options, "-XX:+NoSuchOption\n");
                ProcessHandle.of(target.kitHost().orElseThrow()).orElseThrow().destroyForcibly();
                assertThat(owner.ark(switchover)).contains("ark: ", "kit-host");
                cluster.awaitInService(A);
                assertThat(cluster.words()).isEmpty();

                Files.writeString(options, "");
                Files.deleteIfExists(calls);
                eventually().until(() -> owner.ark(switchover).contains(tag + " is in service on node-b"));
                assertThat(Files.readAllLines(calls)).contains("node-a owner node-b", "node-b target node-a");
                assertThat(cluster.words()).containsExactly("stop node-a", "start node-b");
            });
        }
    }
}
