package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.linux.ControlGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is left of a resource when its remove says that it has succeeded. */
@Tag("ci")
class LeftoversTest {

    @TempDir
    Path directory;

    private HostUnderTest host;

    @BeforeAll
    static void requireControlGroups() {
        require(ControlGroups.areUsable(), "control groups (cgroup v2) cannot be made here");
    }

    @BeforeEach
    void start() throws IOException {
        Files.createDirectories(directory.resolve("work/output"));
        Files.setPosixFilePermissions(directory.resolve("work/output"), PosixFilePermissions.fromString("rwxrwxrwx"));
        host = new HostUnderTest(directory);
    }

    @AfterEach
    void end() {
        host.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sleep 600 &",
                "env -i setsid sleep 600 &",
                "su - nobody -s /bin/sh -c 'setsid sleep 600 &'",
                "env -i setsid sh -c 'trap \"\" TERM; while :; do sleep 600; done' &",
            })
    void aRemoveThatEndsNothingIsSeenThroughAndTheServiceIsEnded(String service) {
        new ScriptFiles(directory).restoring("leaky", service);
        assertThat(host.run("leaky", RESTORE, "web").outcome()).isEqualTo(Outcome.OK);
        assertThat(host.processesOf("web")).isNotEmpty();

        FromHost.Finished removed = host.run("leaky", REMOVE, "web");

        assertThat(host.processesOf("web")).isEmpty();
        assertThat(removed.outcome()).isEqualTo(Outcome.OK);
        assertThat(removed.leftovers()).isNotEmpty().allMatch(name -> name.matches("(sleep|sh) \\(\\d+\\)"));
        assertThat(removed.warning())
                .startsWith("remove reported success but left ")
                .contains(removed.leftovers().getFirst(), "Next: make remove of kit leaky stop everything that");
    }

    /** As pam_systemd does with {@code su -}: the login's processes are moved to the group of a session. */
    @Test
    void whatALoginHasMovedIsBroughtBackAndEnded() throws IOException {
        Path slice = Path.of(mount(), "user.slice");
        boolean systemd = Files.exists(slice);
        Files.createDirectories(slice);
        Path user = slice.resolve("user-65534.slice");
        String session = user.resolve("session-" + ProcessHandle.current().pid() + ".scope")
                .toString();
        new ScriptFiles(directory).restoring("login", """
                mkdir -p %1$s
                sh -c 'echo 0 > %1$s/cgroup.procs
                env -i setsid sleep 600 &
                until grep -q ARK_TAG /proc/$!/cgroup; do sleep 0.01; done'
                rmdir %1$s
                """.formatted(session));
        assertThat(host.run("login", RESTORE, "web").outcome()).isEqualTo(Outcome.OK);
        assertThat(host.processesOf("web")).hasSize(1);
        assertThat(host.run("login", REMOVE, "web").leftovers())
                .singleElement()
                .asString()
                .startsWith("sleep");
        Files.deleteIfExists(Path.of(session));
        if (!systemd) { // while it is there, nodes look for logins all the time
            Files.delete(user);
            Files.delete(slice);
        }
    }

    private static String mount() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .filter(line -> line.contains(" cgroup2 "))
                .map(line -> line.split(" ", -1)[1])
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aServiceThatIsStillShuttingDownIsNotDisturbed() {
        new ScriptFiles(directory)
                .executable(
                        "slow",
                        "restore",
                        "sh -c 'trap \"sleep 0.5; touch flushed; exit\" USR1; while :; do sleep 0.1; done' &"
                                + " echo $! > pid")
                .executable("slow", "remove", "kill -USR1 $(cat pid)");
        assertThat(host.run("slow", RESTORE, "web").outcome()).isEqualTo(Outcome.OK);

        FromHost.Finished removed = host.run("slow", REMOVE, "web");

        assertThat(directory.resolve("scripts/slow/flushed")).exists();
        assertThat(removed.warning()).isEmpty();
    }

    /** Such as the one PostgreSQL server that a member and a primary resource have. */
    @Test
    void whatSeveralResourcesUseOutlivesTheRemoveButNotTheNode() {
        new ScriptFiles(directory).file("shares.js", """
                const start = ctx => ctx.exec(['sh', '-c', 'env -i setsid sleep 600 &'], { shared: true });
                export function restore(ctx) {}
                export function remove(ctx) { start(ctx); }
                """);
        host.run("shares", RESTORE, "web");

        FromHost.Finished removed = host.run("shares", REMOVE, "web");

        assertThat(removed.outcome()).isEqualTo(Outcome.OK);
        assertThat(removed.leftovers()).isEmpty();
        assertThat(MarkedProcesses.find(host.guard)).hasSize(2).contains(host.client.pid());
    }

    @Test
    void theServiceIncludesASharedServerAndNoProcessOfARunningCheck() throws IOException {
        new ScriptFiles(directory).file("serves.js", """
                export function restore(ctx) {
                  ctx.exec(['sh', '-c', `setsid sleep 600 & echo $! > DIR/${ctx.tag}.own`]);
                  ctx.exec(['sh', '-c', `env -i setsid sleep 600 & echo $! > DIR/${ctx.tag}.shared`], { shared: true });
                }
                export function remove(ctx) {}
                export function quickCheck(ctx) { return ctx.exec(['sh', '-c', 'touch DIR/checking; exec sleep 600']).ok; }
                """.replace("DIR", directory.toString()));
        host.run("serves", RESTORE, "web");
        host.run("serves", RESTORE, "db");
        host.start("serves", QUICK_CHECK, "web", Map.of(), 1, 60_000);
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(directory.resolve("checking")));

        assertThat(host.client.serviceProcesses("web")).containsExactlyInAnyOrder(pid("web.own"), pid("web.shared"));
    }

    private long pid(String file) throws IOException {
        return Long.parseLong(Files.readString(directory.resolve(file)).strip());
    }

    @Test
    void otherResourcesOfTheSameKitRunOn() {
        new ScriptFiles(directory).restoring("leaky", "env -i setsid sleep 600 &");
        host.run("leaky", RESTORE, "web");
        host.run("leaky", RESTORE, "db");
        List<Long> database = host.processesOf("db");

        host.run("leaky", REMOVE, "web");

        assertThat(MarkedProcesses.find(host.guard)).containsAll(database).contains(host.client.pid());
    }

    @Test
    void aCheckLeavesNothingBehindEither() {
        new ScriptFiles(directory).checking("probe", "env -i setsid sleep 600 &");
        assertThat(host.run("probe", QUICK_CHECK, "web").outcome()).isEqualTo(Outcome.HEALTHY);
        assertThat(host.processesOf("web")).isEmpty();
    }

    @Test
    void norWhatHasLeftTheControlGroupOfTheCheck() throws IOException {
        new ScriptFiles(directory)
                .checking("probe", "echo 0 > " + mount() + "/cgroup.procs || exit 1; setsid sleep 600 &");
        assertThat(host.run("probe", QUICK_CHECK, "web").outcome()).isEqualTo(Outcome.HEALTHY);
        assertThat(host.processesOf("web")).isEmpty();
    }

    /** Scripts print secrets, for instance with {@code set -x}. */
    @Test
    void theOutputOfScriptsIsPrivate() throws IOException {
        new ScriptFiles(directory).restoring("talks", "echo secret");
        host.run("talks", RESTORE, "web");
        Path output = directory.resolve("work/output");
        assertThat(mode(output)).isEqualTo("rwx------");
        assertThat(mode(output.resolve("web.restore.out"))).isEqualTo("rw-------");
        assertThat(mode(directory.resolve("letgo"))).isEqualTo("rwx------");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
