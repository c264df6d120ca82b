package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.kitclient.protocol.UnloadedKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A kit-host with two directories of scripts: the node's own, and that of the program. */
@Tag("long")
class ShippedScriptsTest {
    @TempDir
    private Path root = Path.of("");

    private HostUnderTest start() throws IOException {
        var directories = new ScriptDirectories(root.resolve("own"), Optional.of(root.resolve("shipped")));
        return new HostUnderTest(root, directories, Python.SYSTEM);
    }

    private Path write(String file, String version, String health) throws IOException {
        var path = root.resolve(file);
        Files.createDirectories(path.resolveSibling(".").normalize());
        return Files.move(
                Files.writeString(root.resolve("next"), """
                kit = {
                    'version': '%s',
                }
                def restore(ctx): pass
                def remove(ctx): pass
                def quickCheck(ctx): return {'health': '%s', 'reason': 'of %1$s', 'warning': 'of %1$s'}
                """.formatted(version, health)),
                path,
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static void awaitLoaded(HostUnderTest host, String... versions) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(host.latest().kits())
                        .extracting(kit -> kit.descriptor().version())
                        .containsExactly(versions));
    }

    @Test
    void aShippedKitIsLoadedOnlyWhenItIsUsedOrAskedFor() throws IOException {
        for (var name : List.of("asked", "idle", "run", "used")) {
            write("shipped/" + name + ".py", name, "healthy");
        }
        try (var host = start()) {
            assertThat(host.ready().kits()).isEmpty();
            assertThat(host.ready().unloaded()).hasSize(4);

            host.client.prepare(new TreeSet<>(Set.of("used")));
            awaitLoaded(host, "used");
            assertThat(host.run("run.py", KitAction.RESTORE, "one").outcome()).isEqualTo(Outcome.OK);
            awaitLoaded(host, "run", "used");
            assertThat(host.describe("asked").kit()).isPresent();
            assertThat(host.latest().unloaded()).extracting(UnloadedKit::name).containsExactly("idle");
        }
    }

    @Test
    void aFileOfTheNodeOverridesAShippedKitEvenIfItIsBroken() throws IOException {
        write("shipped/web.py", "shipped", "healthy");
        write("shipped/db.py", "shipped", "healthy");
        var own = write("own/web.py", "own", "healthy");
        var broken = Files.writeString(root.resolve("own/db.py"), "def restore(ctx:\n");
        try (var host = start()) {
            var restored = host.run("web", KitAction.RESTORE, "web");
            assertThat(restored.outcome()).as(restored.reason()).isEqualTo(Outcome.OK);
            assertThat(host.run("db", KitAction.RESTORE, "db").reason()).contains(broken.toString());
            assertThat(host.ready().kits()).extracting(KitInfo::source).containsExactly(own.toString());
            assertThat(host.ready().refused()).extracting(RefusedFile::file).containsExactly(broken.toString());
            assertThat(host.ready().unloaded()).isEmpty();

            host.client.prepare(new TreeSet<>(Set.of("web")));
            Files.delete(own);
            awaitLoaded(host, "shipped");
            assertThat(host.run("web", KitAction.QUICK_CHECK, "web").warning()).isEqualTo("of shipped");

            write("own/web.py", "again", "healthy");
            awaitLoaded(host, "again");
            assertThat(host.latest().refused()).extracting(RefusedFile::file).containsExactly(broken.toString());
        }
    }

    @Test
    void aResourceKeepsItsFilesUntilThoseOfAnUpgradePassTheirCheck() throws IOException {
        write("shipped/web.py", "1", "healthy");
        try (var host = start()) {
            assertThat(host.run("web", KitAction.RESTORE, "web").outcome()).isEqualTo(Outcome.OK);
        }
        write("shipped/web.py", "2", "failed");
        try (var host = start()) {
            var check = host.run("web", KitAction.QUICK_CHECK, "web");
            assertThat(check.outcome()).isEqualTo(Outcome.HEALTHY);
            assertThat(check.warning()).contains("of 1", "the previous version stays in use");

            write("shipped/web.py", "3", "healthy");
            awaitLoaded(host, "3");
            assertThat(host.run("web", KitAction.QUICK_CHECK, "web").warning()).isEqualTo("of 3");
        }
    }

    @Test
    void aRefusedFileIsNamedAfterItsKit() {
        assertThat(List.of("/a/nfs-server.py", "/a/redis-1.0.jar", "/a/web-2", "/a/web-2.mjs"))
                .extracting(file -> new RefusedFile(file, "").kit())
                .containsExactly("nfs-server", "redis", "web-2", "web-2");
    }

    @Test
    void aShippedKitThatLoadsSlowlyIsNeverReportedAsMissing() throws IOException {
        var once = root.resolve("once");
        Files.writeString(Files.createDirectories(root.resolve("shipped")).resolve("slow.py"), """
                import os, time
                if not os.path.exists('%s'):
                    os.mkdir('%1$s')
                    time.sleep(600)
                def restore(ctx): pass
                def remove(ctx): pass
                """.formatted(once));
        try (var host = start()) {
            host.ready();

            var restored = host.run("slow", KitAction.RESTORE, "slow");

            assertThat(restored.outcome()).as(restored.reason()).isEqualTo(Outcome.OK);
            awaitLoaded(host, "0");
        }
    }
}
