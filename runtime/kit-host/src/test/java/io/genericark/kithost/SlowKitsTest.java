package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.ScriptDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kits that load for as long as the test wants, in a real kit-host. */
@Tag("long")
class SlowKitsTest {
    /** Notes that it is loading, and ends when the test lets it. */
    private static final String SLOW = """
            import os, time
            open('DIRECTORY/loading', 'w').close()
            while not os.path.exists('DIRECTORY/go'):
                time.sleep(0.05)
            def restore(ctx): pass
            def remove(ctx): pass
            def quickCheck(ctx): return True
            """;

    @TempDir
    private Path directory;

    @Test
    void anActionWaitsOnlyForItsOwnKit() throws IOException {
        var scripts = Files.createDirectory(directory.resolve("scripts"));
        var shipped = Files.createDirectory(directory.resolve("shipped"));
        for (var number = 0; number < 30; number++) { // each until its own timeout
            slow(scripts.resolve("a" + number + ".py"));
        }
        executables(scripts.resolve("own"));
        executables(shipped.resolve("standard"));

        try (var host = new HostUnderTest(
                directory, new ScriptDirectories(scripts, Optional.of(shipped), Set.of()), Python.SYSTEM)) {
            await().atMost(Duration.ofMinutes(2)).until(() -> Files.exists(directory.resolve("loading")));
            for (var kit : List.of("own", "standard")) {
                assertThat(host.run(kit, RESTORE, kit).outcome()).isEqualTo(Outcome.OK);
                assertThat(host.run(kit, QUICK_CHECK, kit).outcome()).isEqualTo(Outcome.HEALTHY);
            }
            assertThat(host.latest()).isEqualTo(FromHost.Ready.NOTHING);
        }
    }

    @Test
    void anActionWhoseKitIsStillLoadingHasNeitherFailedNorSucceeded() throws IOException {
        var scripts = Files.createDirectory(directory.resolve("scripts"));
        slow(scripts.resolve("slow.py"));

        try (var host = new HostUnderTest(directory, scripts, Python.SYSTEM)) {
            assertThat(briefly(host, RESTORE).outcome()).isEqualTo(Outcome.NOT_LOADED);
            assertThat(briefly(host, REMOVE).outcome()).isEqualTo(Outcome.NOT_LOADED);
            assertThat(briefly(host, QUICK_CHECK).outcome()).isEqualTo(Outcome.UNKNOWN);

            assertThat(host.ready().refused()).singleElement().matches(file -> file.willBeRetried());
            assertThat(briefly(host, RESTORE).outcome()).isEqualTo(Outcome.NOT_LOADED);

            Files.createFile(directory.resolve("go"));
            assertThat(host.run("slow", RESTORE, "web").outcome()).isEqualTo(Outcome.OK);
        }
    }

    private static FromHost.Finished briefly(HostUnderTest host, KitAction action) {
        return host.run("slow", action, "web", Map.of(), 1, 300);
    }

    private void slow(Path file) throws IOException {
        Files.writeString(file, SLOW.replace("DIRECTORY", directory.toString()));
    }

    private static void executables(Path kit) throws IOException {
        Files.createDirectory(kit);
        for (var action : List.of("restore", "remove", "quickCheck")) {
            Files.setPosixFilePermissions(
                    Files.writeString(kit.resolve(action), "#!/bin/sh\nexit 0\n"),
                    PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }
}
