package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.process.Signals.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Services that no kill reaches, on real nodes with the default release times. A file stands for each unit. A restore notes it if the file of
 * another node still exists.
 */
class ForcedStopIT {
    @TempDir
    private Path directory;

    private void kit(String name, String description, String afterRestore, String beforeRemove) throws IOException {
        var kit = Files.createDirectories(directory.resolve("scripts").resolve(name));
        var units = directory.resolve(name + ".node-");
        var it = directory.resolve(name + ".$ARK_NODE");
        var scripts = Map.of(
                "restore", "ls " + units + "* >>" + directory.resolve("twice") + "; touch " + it + "; " + afterRestore,
                "quickCheck", "test -e " + it + " || { echo >>" + directory.resolve("failed.$ARK_NODE") + "; exit 1; }",
                "remove", beforeRemove + "rm -f " + it);
        for (var script : scripts.entrySet()) {
            Files.setPosixFilePermissions(
                    Files.writeString(kit.resolve(script.getKey()), "#!/bin/sh\n" + script.getValue() + "\n"),
                    PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.writeString(kit.resolve("kit.conf"), description);
    }

    private ScriptCluster cluster() throws IOException {
        return new ScriptCluster(directory, "ark.scripts-dir = \"" + directory.resolve("scripts") + "\"\n");
    }

    private static void startOnA(ScriptCluster cluster, List<Tag> tags) throws IOException {
        cluster.start();
        for (var tag : tags) {
            cluster.create(tag, tag.value(), List.of(A, B), Collections.emptySortedMap(), Collections.emptySortedMap());
            cluster.restore(tag, A);
        }
        tags.forEach(tag -> cluster.awaitHealthy(tag, A));
    }

    @Test
    void neitherAKilledNodeNorASilentOneLeavesAServiceRunningTwice() throws Exception {
        kit("plain", "", "", "");
        kit("logging", "", "sleep 3600 &", "");
        kit("slow", "type = managed", "", "sleep 4; ");
        var tags = List.of(new Tag("plain"), new Tag("logging"), new Tag("slow"));
        try (var cluster = cluster()) {
            startOnA(cluster, tags);
            awaitAnswer(cluster.node(B), "why slow", "waits up to 10 s for the forced stop of slow");

            cluster.node(A).kill();
            tags.forEach(tag -> cluster.awaitInService(tag, B, List.of(B)));
            cluster.node(A).start();
            tags.forEach(tag -> cluster.awaitInService(tag, B));
            cluster.node(B).signal(Signal.STOP);
            tags.forEach(tag -> cluster.awaitInService(tag, A, List.of(A)));

            assertThat(directory.resolve("twice")).isEmptyFile();
        }
    }

    /** The file stands for a container, which the failing remove leaves running. */
    @Test
    @org.junit.jupiter.api.Tag("long")
    void aNodeThatReturnsReportsWhatItsForcedStopHasMissed() throws Exception {
        kit("mixed", "", "sleep 3600 &", "exit 1; ");
        var mixed = new Tag("mixed");
        try (var cluster = cluster()) {
            startOnA(cluster, List.of(mixed));
            var failed = directory.resolve("failed.node-a");
            var container = directory.resolve("mixed.node-a");

            cluster.node(A).kill();
            cluster.awaitInService(mixed, B, List.of(B));
            Files.delete(container); // on one machine, a check must first show that it does not see the new owner
            var before = Files.size(failed);
            cluster.node(A).start();
            eventually().until(() -> Files.size(failed) > before);
            Files.createFile(container);

            awaitAnswer(cluster.node(B), "status mixed", "mixed may still run on its former owner node-a");
        }
    }

    @Test
    @org.junit.jupiter.api.Tag("long")
    void aFormerOwnerReportsTheCopyOfARestartByHand() throws Exception {
        kit("worker", "", "", "");
        var worker = new Tag("worker");
        try (var cluster = cluster()) {
            startOnA(cluster, List.of(worker));
            accepted(
                    cluster.node(A),
                    new Command.SetPolicy(worker, ScriptCluster.POLICY.withLocalRecovery(LocalRecovery.OFF)));

            Files.delete(directory.resolve("worker.node-a"));
            cluster.awaitInService(worker, B);
            var failed = directory.resolve("failed.node-a");
            var before = Files.size(failed);
            eventually().until(() -> Files.size(failed) > before); // so the check does not see the new owner
            Files.createFile(directory.resolve("worker.node-a"));

            awaitAnswer(cluster.node(B), "status worker", "worker may still run on its former owner node-a");
            Files.delete(directory.resolve("worker.node-a"));
            eventually().until(() -> !cluster.node(B).ark("status").contains("ARK3119"));
        }
    }
}
