package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.PLAN;
import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static io.genericark.kitclient.protocol.KitAction.SNAPSHOT;
import static io.genericark.kitclient.protocol.KitAction.TRACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.process.linux.ControlGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** PF4J jars built here and run in real kit-host processes; some end theirs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class JarKitTest {

    private static final String KIT = """
            import io.genericark.api.*;
            import java.util.*;
            @org.pf4j.Extension
            public class TestKit implements RecoveryKit, Plannable, Snapshottable {
                public KitDescriptor descriptor() {
                    return new KitDescriptor("test-kit", "1.0", "does what a parameter says",
                        List.of(ParameterSpec.optional("do", ParameterType.TEXT, "nothing", "what to do")), ActionTimeouts.DEFAULT);
                }
                public void restore(KitContext ctx) throws KitException {
                    switch (ctx.parameters().text("do")) {
                        case "sleep" -> { try { Thread.sleep(600_000); } catch (InterruptedException e) {
                            throw new KitException(KitException.Kind.INDETERMINATE, "call", "interrupted", ""); } }
                        case "give-up" -> { var late = new KitException(KitException.Kind.TRANSIENT, "call", "no answer", "");
                            long end = ctx.timeLeft().toMillis() * 1_000_000 + System.nanoTime();
                            while (System.nanoTime() < end) { Thread.onSpinWait(); }
                            throw late; }
                        case "loop" -> { while (true) { Thread.onSpinWait(); } }
                        case "exit" -> System.exit(3);
                        case "print" -> { System.out.println("{\\"type\\":\\"finished\\"}"); System.out.println("x".repeat(100_000)); }
                        case "close" -> { try { new java.io.FileOutputStream(java.io.FileDescriptor.out).close(); }
                            catch (java.io.IOException e) { throw new IllegalStateException(e); } }
                        case "host-class" -> { try { Class.forName("io.genericark.kithost.host.Host"); }
                            catch (ClassNotFoundException e) { throw new KitException(KitException.Kind.DENIED, "class", e.getMessage(), ""); } }
                        case "json" -> ctx.warn(tools.jackson.databind.json.JsonMapper.builder().changeDefaultPropertyInclusion(v -> v.withValueInclusion(com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL)).build().readTree("{\\"a\\":1}").path("a").toString());
                        case "loader" -> { if (Thread.currentThread().getContextClassLoader() != getClass().getClassLoader()) throw new IllegalStateException("loader"); }
                        case "odd" -> throw new RuntimeException() { public String getMessage() { throw new IllegalStateException(); } };
                        case "start" -> { try { ctx.processBuilder(List.of("sleep", "600")).start(); }
                            catch (java.io.IOException e) { throw new IllegalStateException(e); } }
                        case "start-and-fail" -> { try { ctx.processBuilder(List.of("sleep", "600")).start(); }
                            catch (java.io.IOException e) { throw new IllegalStateException(e); } throw new IllegalStateException("no database"); }
                        case "deep" -> restore(ctx);
                        case "late" -> { Gate gate = ctx.gate(); gate.check(); }
                        default -> ctx.warn("nothing done");
                    }
                }
                public void remove(KitContext ctx) {}
                public Health quickCheck(KitContext ctx) { return Health.unknown("throttled"); }
                public void recover(KitContext ctx) {}
                public Plan plan(KitContext ctx) { return new Plan(List.of(new Step("rtb-1", "eni-a -> eni-b", "the VIP moves")), List.of("rtb-2 is left alone")); }
                public String snapshot(KitContext ctx) { return "{\\n  \\"tables\\": 2\\n}\\n"; }
            }
            """;

    private Path directory;
    private HostUnderTest host;

    @BeforeAll
    void buildJars(@TempDir Path given) throws IOException {
        directory = given;
        Path plugins = directory.resolve("plugins");
        KitJar.build(plugins.resolve("test-kit.jar"), directory, "TestKit", KIT, "TestKit\n");
        KitJar.build(plugins.resolve("empty.jar"), directory, "Empty", "public class Empty {}", "");
        KitJar.build(plugins.resolve("gone.jar"), directory, "Gone", "public class Gone {}", "NoSuchClass\n");
        KitJar.garbage(plugins.resolve("garbage.jar"));
    }

    @BeforeEach
    void startHost() throws IOException {
        host = new HostUnderTest(directory);
    }

    @AfterEach
    void endHost() {
        host.close();
    }

    @Test
    void aJarIsContainedAndAskedWhatItCanDo() {
        assertThat(host.ready().kits())
                .singleElement()
                .satisfies(kit -> assertThat(kit.descriptor().name()).isEqualTo("test-kit"))
                .extracting(KitInfo::abilities)
                .satisfies(abilities ->
                        assertThat(abilities.toString()).isEqualTo("[QUICK_CHECK, RECOVER, PLAN, SNAPSHOT]"));
        assertThat(host.ready().refused())
                .hasSize(3)
                .allSatisfy(refused -> assertThat(refused.reason()).isNotBlank())
                .extracting(RefusedFile::reason)
                .anySatisfy(reason -> assertThat(reason).contains("no kit in this jar"));

        FromHost.Finished plan = host.run("test-kit", PLAN, "a");
        assertThat(plan.plan().orElseThrow().steps().getFirst().change()).isEqualTo("eni-a -> eni-b");
        assertThat(host.run("test-kit", SNAPSHOT, "a").snapshot()).isEqualTo("{\n  \"tables\": 2\n}\n");
        assertThat(host.run("test-kit", TRACE, "a").outcome()).isEqualTo(Outcome.UNSUPPORTED);
        assertThat(host.run("test-kit", QUICK_CHECK, "a").outcome()).isEqualTo(Outcome.UNKNOWN);

        assertThat(restore("nothing", 30_000).warning()).isEqualTo("nothing done");
        assertThat(restore("print", 30_000).outcome()).isEqualTo(Outcome.OK);
        assertThat(restore("json", 30_000).warning()).isEqualTo("1");
        assertThat(restore("loader", 30_000).outcome()).isEqualTo(Outcome.OK);
        assertThat(restore("late", 30_000).outcome()).isEqualTo(Outcome.OK);
        assertThat(restore("host-class", 30_000).reason()).isEqualTo("class: io.genericark.kithost.host.Host");
        assertThat(restore("odd", 30_000).outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(restore("deep", 30_000).reason()).contains("StackOverflowError");
        assertThat(restore("sleep", 300).outcome()).isEqualTo(Outcome.TIMED_OUT);
    }

    @Test
    void aProcessThatTheContextHasPreparedIsInTheGroupsOfItsResourceAndEndsWithItsRemove() {
        assertThat(restore("start", 30_000).outcome()).isEqualTo(Outcome.OK);

        await().atMost(Duration.ofMinutes(1))
                .until(() -> host.processesOf("jar").size() == 1);
        var proc = Path.of("/proc", host.processesOf("jar").getFirst().toString());
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Files.readString(proc.resolve("comm")).equals("sleep\n"));
        assertThat(proc.resolve("stat"))
                .content()
                .as("its session")
                .matches("(?s)(\\d+) \\(sleep\\) . \\d+ \\1 \\1 .*");
        if (ControlGroups.areUsable()) {
            assertThat(proc.resolve("cgroup")).content().contains(host.guard.groupName() + "/ARK_TAG=jar");
        }
        assertThat(host.run("test-kit", KitAction.REMOVE, "jar", Map.of(), 1, 8_000)
                        .outcome())
                .isEqualTo(Outcome.OK);
        assertThat(host.processesOf("jar")).isEmpty();
    }

    @Test
    void aKitThatGivesUpAfterTheMillisecondsThatWereLeftHasTimedOut() {
        assertThat(restore("nothing", 30_000).outcome()).isEqualTo(Outcome.OK); // the kit is loaded

        for (int race = 0; race < 20; race++) { // between the kit and the timer of the kit-host
            assertThat(restore("give-up", 20).outcome()).isEqualTo(Outcome.TIMED_OUT);
        }
    }

    @Test
    void theProcessesOfARestoreThatFailsEndWithIt() {
        assertThat(restore("start-and-fail", 30_000).outcome()).isEqualTo(Outcome.BROKEN);

        assertThat(host.processesOf("jar")).isEmpty();
    }

    @Test
    void aKitThatCannotBeStoppedCostsTheProcessAndIsNamed() {
        host.ready(); // no time of the action is spent on loading kits
        FromHost.Finished finished = restore("loop", 3_000);

        assertThat(finished.outcome()).isEqualTo(Outcome.TIMED_OUT);
        assertThat(finished.reason()).contains("the kit did not stop when interrupted");
        assertThat(host.death()).contains("an action could not be stopped");
        assertThat(host.log).anyMatch(line -> line.text().matches("did not stop at .*\\.restore\\(.*"));
    }

    @Test
    void aKitThatExitsEndsTheHostAndTheActionIsNamed() {
        host.start("test-kit", RESTORE, "web", Map.of("do", "exit"), 1, 30_000);

        assertThat(host.death()).contains("exit code 3", "it was running restore of web");
    }

    @Test
    void aKitThatClosesThePipeEndsTheHost() {
        host.start("test-kit", RESTORE, "web", Map.of("do", "close"), 1, 30_000);

        assertThat(host.death()).contains("restore of web");
    }

    private FromHost.Finished restore(String what, long timeoutMillis) {
        return host.run("test-kit", RESTORE, "jar", Map.of("do", what), 1, timeoutMillis);
    }
}
