package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Ownership;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.Boottime;
import io.genericark.release.FailedRelease;
import io.genericark.release.HeldFiles;
import io.genericark.release.Release;
import io.genericark.release.ReleaseHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the guard's release does for kits that register no step. A file stands for a service that another program keeps. */
@Tag("ci")
class ForcedStopTest {
    /** Long enough for a busy machine. */
    private static final long RELEASE_MILLIS = 120_000;

    private static final ClusterFacts OWNED = HostUnderTest.facts(
            new Ownership(Optional.of("node-a"), Optional.empty(), Optional.empty(), Ownership.Cause.START),
            ActionTimeouts.DEFAULT);

    @TempDir
    Path directory;

    private ScriptFiles files;
    private HostUnderTest host;

    @BeforeEach
    void prepare() throws IOException {
        files = new ScriptFiles(directory);
        host = new HostUnderTest(directory);
    }

    @AfterEach
    void end() {
        host.close();
    }

    private void shellKit(String name, String description, String restore, String remove, String check)
            throws IOException {
        String draft = "." + name; // the kit-host ignores it, and so never loads half of a kit
        files.executable(draft, "restore", restore)
                .executable(draft, "remove", remove)
                .executable(draft, "quickCheck", check);
        Path written = files.file(draft + "/kit.conf", description + "\n").resolveSibling("");
        Files.move(written, written.resolveSibling(name));
    }

    private Path running(String tag) {
        return directory.resolve(tag + ".runs");
    }

    private Observation start(String kit, Map<String, String> parameters) {
        assertThat(host.run(kit, RESTORE, kit, "", parameters, OWNED, 90_000).outcome())
                .isEqualTo(Outcome.OK);
        var checked = host.run(kit, QUICK_CHECK, kit, "", parameters, OWNED, 90_000);
        assertThat(checked.outcome()).as(checked.reason()).isEqualTo(Outcome.HEALTHY);
        return checked.observation().orElseThrow();
    }

    /** Kills the kit-host, too. */
    private List<FailedRelease> releaseAll() throws IOException {
        return releaseAll(Boottime.nanos());
    }

    private List<FailedRelease> releaseAll(long leaseEndNanos) throws IOException {
        var held = new HeldFiles(host.release());
        held.refresh(); // a release does not wait for a slow disk
        var release = new Release(held, _ -> {});
        release.leaseEnded(leaseEndNanos);
        return release.all(Optional.of(host.guard), RELEASE_MILLIS).left();
    }

    @Test
    void theRemoveOfEveryLanguageRunsWithItsParametersAfterTheKitHostHasBeenKilled() throws IOException {
        String parameters = "parameters: { file: { required: true } }";
        shellKit(
                "shell",
                parameters,
                "touch \"$ARK_PARAM_FILE\"",
                "rm \"$ARK_PARAM_FILE\"",
                "test -e \"$ARK_PARAM_FILE\"");
        files.file("javascript.js", """
                export const kit = { type: 'managed', %s };
                export const restore = (ctx) => ctx.exec(['touch', ctx.param('file')]);
                export function remove(ctx) { ctx.gate(); return ctx.exec(['rm', ctx.param('file')]); }
                export const quickCheck = (ctx) => ctx.exec(['test', '-e', ctx.param('file')]).ok;
                """.formatted(parameters));
        files.file("python.py", """
                kit = {'parameters': {'file': {'required': True}}}
                def restore(ctx): return ctx.exec(['touch', ctx.param('file')])
                def remove(ctx): return ctx.exec(['rm', ctx.param('file')])
                def quickCheck(ctx): return ctx.exec(['test', '-e', ctx.param('file')]).ok
                """);
        KitJar.build(directory.resolve("plugins/vendor.jar"), directory, "Vendor", """
                import io.genericark.api.*;
                import java.io.File;
                import java.util.List;
                @org.pf4j.Extension
                public class Vendor implements RecoveryKit {
                    public KitDescriptor descriptor() {
                        var file = ParameterSpec.required("file", ParameterType.TEXT, "stands for the service");
                        return new KitDescriptor("vendor", "1.0", "for a test", List.of(file), ActionTimeouts.DEFAULT);
                    }
                    private static File file(KitContext ctx) { return new File(ctx.parameters().text("file")); }
                    public void restore(KitContext ctx) { file(ctx).mkdir(); }
                    public void remove(KitContext ctx) { file(ctx).delete(); }
                    public Health quickCheck(KitContext ctx) { return file(ctx).exists() ? Health.healthy() : Health.failed("gone"); }
                    public void recover(KitContext ctx) { restore(ctx); }
                }
                """, "Vendor\n");
        host.close(); // a jar is loaded only at the start
        host = new HostUnderTest(directory);
        var kits = List.of("shell", "javascript", "python", "vendor");
        for (String kit : kits) {
            assertThat(start(kit, Map.of("file", running(kit).toString())).forcedStop())
                    .isEqualTo(new Observation.ForcedStop(kit.equals("python") ? 30_000 : 10_000, true));
        }

        assertThat(releaseAll()).isEmpty();

        assertThat(kits).noneMatch(kit -> Files.exists(running(kit)));
        assertThat(host.release().read()).isEmpty();
    }

    @Test
    void aFailedRemoveCountsOnlyIfTheServiceHasEndedWithItsProcessesOrIsKnownToBeStopped() throws IOException {
        shellKit("killed", "", "sleep 600 & echo $! >pid", "exit 1", "kill -0 $(cat pid)");
        shellKit("crashed", "", "touch up", "exit 1", "test -e up || exit 3");
        shellKit("sick", "", "touch up", "echo no answer >&2; exit 1", "test -e up");
        shellKit("clumsy", "", "touch up", "rm up; exit 1", "test -e up || exit 3");
        for (String kit : List.of("killed", "crashed", "sick", "clumsy")) {
            start(kit, Map.of());
        }
        for (String kit : List.of("crashed", "sick")) {
            Files.delete(directory.resolve("scripts").resolve(kit).resolve("up"));
            assertThat(host.run(kit, QUICK_CHECK, kit, "", OWNED).outcome()).isEqualTo(Outcome.FAILED);
        }

        assertThat(releaseAll()).singleElement().asString().contains("sick", "no answer");
    }

    @Test
    void aCheckThatMissesTheKillDoesNotFailTheStepOfADaemon() throws IOException {
        shellKit("worker", "", "sleep 600 & echo $! >pid", "kill $(cat pid) && rm pid", "test -e pid");
        start("worker", Map.of());

        assertThat(releaseAll()).isEmpty();
    }

    @Test
    void anInitScriptIsStoppedByItsCopyAlthoughItWasDeleted() throws IOException {
        files.executable(".", "init", """
                case $1 in
                  start) touch %1$s ;;
                  stop) rm %1$s ;;
                  status) test -e %1$s ;;
                esac""".formatted(running("init")));
        start("init", Map.of());
        Files.delete(directory.resolve("scripts/init"));

        assertThat(releaseAll()).isEmpty();

        assertThat(running("init")).doesNotExist();
    }

    @Test
    void aCheckThatHasLostItsAddressDoesNotExcuseAFailedRemove() throws IOException {
        shellKit("container", "", "touch up vip", "test -e vip && rm up", "test -e vip && test -e up");
        start("container", Map.of());
        Files.delete(directory.resolve("scripts/container/vip")); // the steps of all resources run at once

        assertThat(releaseAll()).singleElement().asString().contains("container", "remove failed");
    }

    @Test
    void onlyAServiceWithoutProcessesNeedsTheGuardsKitHost() throws IOException {
        shellKit("daemon", "", "sleep 600 & touch up", "true", "test -e up");
        shellKit("unit", "", "touch up", "rm up", "test -e up");
        start("daemon", Map.of());
        start("unit", Map.of());
        ReleaseHost.describe(directory.resolve("letgo"), "none", List.of("/nonexistent/java"));

        assertThat(releaseAll()).singleElement().asString().contains("unit", "remove cannot be called");
    }

    @Test
    void aRemoveThatBeginsAfterItsTimeFindsTheGateClosed() throws IOException {
        files.file("record.js", """
        export const restore = (ctx) => ctx.exec(['touch', '%1$s']), quickCheck = () => true;
        export function remove(ctx) { ctx.gate(); return ctx.exec(['rm', '%1$s']); }
        """.formatted(running("record")));
        start("record", Map.of());

        // as when a virtual machine wakes from a pause
        assertThat(releaseAll(Boottime.nanos() - 2 * RELEASE_MILLIS * 1_000_000))
                .anyMatch(failed -> failed.toString().contains("lease has expired"));
        assertThat(running("record")).exists();
    }

    @Test
    void aStepEndsOnlyWhenTheCheckSeesTheStopThatRemoveHasAskedFor() throws IOException {
        // the third check after the remove is the first that finds the service stopped
        shellKit(
                "slow",
                "",
                "touch up",
                "touch asked",
                "test ! -e asked || echo >>checks; test -e up && test $(cat checks 2>/dev/null | wc -l) -lt 3");
        start("slow", Map.of());

        assertThat(releaseAll()).isEmpty();

        assertThat(Files.readAllLines(directory.resolve("scripts/slow/checks"))).hasSize(3);
    }

    @Test
    void theStepAndItsTimeFollowFromTheDeclaration() throws IOException {
        shellKit("daemon", "type = daemon", "sleep 600 & touch up", "true", "test -e up");
        shellKit("route", "type = external", "true", "true", "true");
        shellKit("managed", "type = managed", "true", "true", "true");
        shellKit("timed", "timeouts.release = 3s", "true", "true", "true");
        shellKit("quick", "type = managed, timeouts.release = 0s", "true", "true", "true");

        var times = Map.of("daemon", 0L, "route", 0L, "managed", 10_000L, "timed", 3_000L, "quick", 0L);
        times.forEach((kit, millis) ->
                assertThat(start(kit, Map.of()).forcedStop().millis()).as(kit).isEqualTo(millis));

        var steps = host.release().read();
        assertThat(steps).containsOnlyKeys("managed", "timed", "quick");
        steps.forEach((kit, saved) -> assertThat(saved.declaredMillis()).as(kit).isEqualTo(times.get(kit)));
    }

    @Test
    void theStepOfAnExternalKitsFailedRemoveEndsWithItsNextRestoreEvenInAnotherKitHost() throws IOException {
        files.file("volume.js", """
        export const kit = { type: 'external' };
        export const restore = () => {}, quickCheck = () => true;
        export function remove(ctx) { ctx.letGo(['/bin/false']); throw new Error('still in use'); }
        """);
        start("volume", Map.of());
        assertThat(host.run("volume", REMOVE, "volume", "", OWNED).outcome()).isNotEqualTo(Outcome.OK);
        assertThat(host.release().read()).containsOnlyKeys("volume");
        host.close();
        host = new HostUnderTest(directory);

        assertThat(start("volume", Map.of()).forcedStop().millis()).isZero();
        assertThat(host.release().read()).isEmpty();
    }

    @Test
    void anExternalKitKeepsTheStepThatItsRestoreRegisters() throws IOException {
        files.file("lamp.js", """
        export const kit = { type: 'external' };
        export const restore = (ctx) => ctx.letGo(['/bin/true']), quickCheck = () => true;
        """);
        start("lamp", Map.of());
        start("lamp", Map.of());

        assertThat(host.release().read()).containsOnlyKeys("lamp");
    }

    @Test
    void aRunningResourceLosesTheStepWhenItsKitBecomesExternal() throws IOException {
        shellKit("record", "", "true", "true", "true");
        start("record", Map.of());
        assertThat(host.release().read()).containsOnlyKeys("record");

        files.file("record/kit.conf", "type = external\n");
        host.run("record", QUICK_CHECK, "record", "", OWNED);

        assertThat(host.release().read()).isEmpty();
    }
}
