package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.NodeReport;
import io.genericark.process.FileAccess;
import io.genericark.process.Signals;
import io.genericark.process.Signals.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What an administrator learns of all nodes at one of them. */
@ExtendWith(WithCluster.class)
@Tag("long")
class LogsIT {
    @Test
    void oneNodeShowsTheLogsOfAllAlsoWithoutQuorum(TestCluster cluster, @TempDir Path dir) throws Exception {
        var asked = cluster.node(A);
        for (var id : cluster.nodes()) {
            awaitAnswer(asked, "logs -n 10000", id.id() + "  info", "started, incarnation");
        }
        asked.ark("node", "maintenance", "node-b", "on");
        asked.ark("node", "maintenance", "node-b", "off");
        awaitAnswer(cluster.node(B), "history audit", "node-a", "done", "set node-b to maintenance");

        cluster.node(C).kill();
        awaitAnswer(asked, "logs", "no log of node-c: node-c does not answer: ");
        assertThat(asked.ark("logs", "-n", "10000").lines()).anyMatch(line -> line.contains("node-b  info"));

        cluster.node(B).kill();
        eventually().until(() -> asked.snapshot().node().quorum() == NodeReport.Quorum.NO);
        var bundle = dir.resolve("bundle.zip");
        var said = asked.ark(
                "support-bundle",
                "--file",
                bundle.toString(),
                "--config",
                asked.home().resolve("node.conf").toString());
        assertThat(said).contains("wrote " + bundle, "missing: logs/node-b.txt", "logs/node-c.txt");
        assertBundleHas(bundle, "status.txt", "logs/node-a.txt", "files/guard.log", "ark.conf", "doctor.txt");

        cluster.node(B).start();
        cluster.node(C).start();
        cluster.awaitAllJoined();
        awaitAnswer(asked, "logs -n 10000", "node-c  info", "started, incarnation");
    }

    @Test
    void everyEventIsALineOfTheLogWithItsLevelAndARestartRepeatsNone(TestCluster cluster) throws Exception {
        var earlier = cluster.node(A).snapshot().state().index();
        cluster.node(C).kill();
        awaitAnswer(cluster.node(A), "logs --node node-b --level error", "node-c is lost");
        cluster.node(C).start();
        cluster.awaitAllJoined();
        var lost = cluster.node(A).snapshot().state().events().stream()
                .filter(event -> event.index() > earlier && event.text().startsWith("node-c is lost"))
                .map(event -> "ARK1105 #" + event.index() + " node-c is lost")
                .findFirst()
                .orElseThrow();

        cluster.node(B).kill();
        cluster.node(B).start();
        cluster.awaitAllJoined();

        for (var asked : List.of("logs -n 10000 --node node-b", "logs -n 10000")) {
            awaitAnswer(cluster.node(A), asked, lost);
            assertThat(cluster.node(A).ark(asked.split(" ", -1)).lines())
                    .filteredOn(line -> line.contains(lost))
                    .hasSize(1);
        }
    }

    @Test
    void aCommandKeepsItsOutputWithoutItsKitHostAndItsNodeAndItsCrashIsExplained(TestCluster cluster, @TempDir Path dir)
            throws Exception {
        var owner = cluster.node(A);
        var alerts = new TextFile(dir.resolve("alerts"));
        for (var node : cluster.nodes()) {
            Files.copy(
                    Path.of(Objects.requireNonNull(System.getProperty("ark.root")), "scripts", "command.js"),
                    node.home().resolve("scripts/command.js"));
            Files.writeString(
                    node.home().resolve("alerts.conf"),
                    "destinations = [{ type = command, command = [/bin/sh, \"-c\", \"cat >>%1$s/alerts; echo >>%1$s/alerts\"] }]"
                            .formatted(dir));
        }
        awaitAnswer(owner, "kit list", "any program, by its command line"); // a first load may time out
        var secret = owner.home().resolve("secrets/shop");
        FileAccess.CURRENT.createDirectories(owner.home().resolve("secrets"), "rwx------");
        FileAccess.CURRENT.createFile(secret, "rw-------");
        Files.writeString(secret, "DB_PASSWORD=hunter2\n");
        // It prints the next hundred lines whenever the test allows that, and crashes once.
        Files.writeString(dir.resolve("shop"), """
                [ -e crashed ] && exec sleep 600
                for part in 1 2 3 4; do
                    until [ -e go$part ]; do sleep 0.1; done
                    seq -f "line %g of $DB_PASSWORD" $((part * 100 - 99)) $((part * 100))
                    touch done$part
                done
                until [ -e crash ]; do sleep 0.1; done
                touch crashed; echo out of orders >&2; kill -SEGV $$
                """);
        assertThat(owner.ark(
                        "resource",
                        "create",
                        "shop",
                        "--kit",
                        "command",
                        "command=sh shop",
                        "directory=" + dir,
                        "environment=secret:shop",
                        "--extend",
                        "node-a:1"))
                .contains("shop created");
        assertThat(owner.ark("resource", "start", "shop")).contains("shop is in service on node-a");

        print(dir, 1);
        var kitHost = owner.kitHost().orElseThrow();
        Signals.process(kitHost, Signal.KILL);
        print(dir, 2);
        eventually()
                .until(() ->
                        owner.kitHost().filter(next -> !next.equals(kitHost)).isPresent());
        assertThat(owner.ark("node", "maintenance", "node-a", "on")).contains("node-a is now in maintenance");
        owner.signal(Signal.TERM);
        eventually()
                .until(() -> !owner.isRunning()
                        && owner.guard().isEmpty()
                        && owner.kitHost().isEmpty());
        print(dir, 3);
        owner.start();
        cluster.awaitAllJoined();
        assertThat(owner.ark("node", "maintenance", "node-a", "off")).contains("node-a is now online");
        print(dir, 4);

        awaitAnswer(cluster.node(B), "logs shop", "line 400 of");
        assertThat(cluster.node(B).ark("logs", "shop", "-n", "10000").lines().filter(line -> line.contains(" line ")))
                .map(line -> line.substring(line.indexOf(" line ") + 1))
                .containsExactlyElementsOf(IntStream.rangeClosed(1, 400)
                        .mapToObj(number -> "line " + number + " of ***")
                        .toList());

        Files.createFile(dir.resolve("crash"));

        String[] crash = {"was killed by SIGSEGV", "line 400 of *** | out of orders"};
        cluster.awaitEvent(cluster.node(B), crash);
        TestCluster.awaitLine(alerts, crash);
        awaitAnswer(cluster.node(B), "why shop", crash);
        assertThat(owner.ark("resource", "delete", "shop", "--service", "--yes"))
                .contains("deleted");
        for (var node : cluster.nodes()) {
            Files.delete(node.home().resolve("alerts.conf"));
            Files.delete(node.home().resolve("scripts/command.js"));
        }
        // the cluster's own service still acts under its epoch from before the adoption
        assertThat(owner.ark("resource", "restart", cluster.tag().value(), "--yes"))
                .contains("is in service on");
    }

    private static void print(Path dir, int part) throws IOException {
        Files.createFile(dir.resolve("go" + part));
        eventually().until(() -> Files.exists(dir.resolve("done" + part)));
    }

    private static void assertBundleHas(Path bundle, String... parts) throws IOException {
        try (var zip = new ZipFile(bundle.toFile())) {
            assertThat(zip.stream().map(Object::toString)).contains(parts);
        }
    }
}
