package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Ownership;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.logging.OutputFiles;
import io.genericark.process.FileAccess;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessTable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the output of a daemon, and what its crash says. Each test has a kit and a resource of its own. */
@Tag("long")
class DaemonOutputTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ClusterFacts FACTS = HostUnderTest.facts(
            new Ownership(Optional.of("node-a"), Optional.of("node-b"), Optional.empty(), Ownership.Cause.START),
            new ActionTimeouts(MINUTE, MINUTE, MINUTE, MINUTE));
    private static final AtomicInteger KITS = new AtomicInteger();

    @TempDir
    static Path directory;

    private static HostUnderTest host;
    private static ScriptFiles files;
    private String kit = "";
    private String tag = "";
    private Map<String, String> parameters = Map.of();

    @BeforeAll
    static void start() throws IOException {
        files = new ScriptFiles(directory);
        KitJar.build(directory.resolve("plugins/vendor.jar"), directory, "Vendor", """
                import io.genericark.api.*;
                import java.util.List;
                @org.pf4j.Extension
                public class Vendor implements DaemonKit {
                    public KitDescriptor descriptor() {
                        return new KitDescriptor("vendor", "1.0", "for a test",
                            List.of(ParameterSpec.optional("server", ParameterType.TEXT, "", "what to run")), ActionTimeouts.DEFAULT);
                    }
                    public void restore(KitContext ctx) {
                        try {
                            ctx.processBuilder(List.of("sh", "-c", ctx.parameters().text("server"))).start();
                        } catch (java.io.IOException e) {
                            throw new java.io.UncheckedIOException(e);
                        }
                    }
                }
                """, "Vendor\n");
        FileAccess.CURRENT.createDirectories(directory.resolve("secrets"), "rwx------");
        for (var name : List.of("db", "other")) {
            FileAccess.CURRENT.createFile(directory.resolve("secrets/" + name), "rw-------");
            Files.writeString(directory.resolve("secrets/" + name), "hunter2-" + name + "\n");
        }
        host = new HostUnderTest(directory);
    }

    @AfterAll
    static void end() {
        host.close();
    }

    @BeforeEach
    void nameTheKit() {
        tag = "kit" + KITS.incrementAndGet();
        kit = tag;
    }

    /** Writes a kit whose restore starts this server in one of the ways that kits do. */
    private void daemon(String form, String server) {
        var script = files.file("." + tag + ".sh", "cd " + directory + "\n" + server + "\n");
        switch (form) {
            case "executable" -> {
                files.file("." + kit + "/kit.conf", "type = daemon, parameters { password { default = none } }\n");
                files.executable("." + kit, "restore", "sh " + script + " &");
                assertThat(script.resolveSibling("." + kit)
                                .toFile()
                                .renameTo(script.resolveSibling(kit).toFile()))
                        .isTrue();
            }
            case "spawn" -> javascript("ctx.spawn(['sh', '" + script + "'])", "");
            case "forking" -> javascript("ctx.exec(['sh', '-c', 'echo for the kit; sh " + script + " &'])", "");
            case "python" -> files.file(kit + ".py", """
                    import subprocess
                    kit = {'type': 'daemon', 'python': 'system'}
                    def restore(ctx):
                        subprocess.Popen(['sh', '%s'])
                    """.formatted(script));
            default -> {
                kit = "vendor";
                parameters = Map.of("server", "exec sh " + script);
            }
        }
    }

    private void javascript(String restore, String more) {
        files.file(kit + ".js", """
                export const kit = { type: 'daemon', needs: ['exec', 'secrets'], parameters: { password: { default: 'none' } } };
                export function restore(ctx) { %s; }
                %s
                """.formatted(restore, more));
    }

    private FromHost.Finished run(KitAction action) {
        return host.run(kit, action, tag, "", parameters, FACTS, 90_000);
    }

    private void succeed(KitAction action) {
        var finished = run(action);
        assertThat(finished.outcome()).as(finished.reason()).isIn(Outcome.OK, Outcome.HEALTHY);
    }

    /** A line of a server that waits for {@link #go}. */
    private String untilGo() {
        return "until [ -e " + tag + ".go ]; do sleep 0.1; done\n";
    }

    private void go() throws IOException {
        Files.createFile(directory.resolve(tag + ".go"));
    }

    private OutputFiles output() {
        return OutputFiles.of(directory.resolve(OutputFiles.DIRECTORY), tag);
    }

    private List<String> printed() {
        return host.printedBy(tag);
    }

    private void awaitPrinted(String line) {
        await().atMost(MINUTE).until(() -> printed().contains(line));
    }

    private static List<Long> keepers() {
        return MarkedProcesses.find(host.guard).stream()
                .filter(pid -> ProcessTable.read(pid)
                        .filter(process -> process.name().equals("ark-keeper"))
                        .isPresent())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"executable", "spawn", "forking", "python", "jar"})
    void everyLineIsKeptAsItComesAndNoneIsInTheNodesLog(String form) throws IOException {
        daemon(form, untilGo() + "seq 1000 >&2; trap 'printf bye; exit' TERM; echo up >&2; sleep 600 & wait");
        succeed(RESTORE);
        go();

        awaitPrinted("up");
        succeed(REMOVE);

        assertThat(printed())
                .startsWith(IntStream.rangeClosed(1, 1000)
                        .mapToObj(Integer::toString)
                        .toArray(String[]::new))
                .endsWith("up", "bye")
                .hasSize(1002);
        assertThat(host.lastLinesOf(tag)).isEmpty();
        assertThat(keepers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"executable", "jar"})
    void aDaemonGoesOnPrintingWhileThereIsNoKitHost(String form) throws IOException {
        daemon(form, untilGo() + "seq 50000; echo done; exec sleep 600");
        succeed(RESTORE);
        host.client.end();
        host.death();

        try {
            go();
            awaitPrinted("done");
        } finally {
            host = host.successor();
        }

        succeed(QUICK_CHECK);
        succeed(REMOVE);
        assertThat(keepers()).isEmpty();
    }

    @Test
    void noSecretReachesTheDiskEvenIfItComesInPiecesOrALaterActionUsesIt() throws IOException {
        var script = files.file("." + tag + ".sh", "cd " + directory + "\n" + untilGo() + """
                printf 'a hunt'; sleep 0.2; echo er2-db
                head -c 16380 /dev/zero | tr '\\0' x; printf hunte; sleep 0.2; echo r2-db
                echo "b $(cat secrets/other)"
                exec sleep 600
                """);
        javascript(
                "ctx.spawn(['sh', '" + script + "'])",
                "export const quickCheck = (ctx) => ctx.exec(['true'], { secretEnv: { P: 'other' } }).ok;");
        parameters = Map.of("password", "secret:db");
        succeed(RESTORE);
        go();

        awaitPrinted("b ***");
        succeed(REMOVE);

        assertThat(printed()).startsWith("a ***");
        for (File file : Objects.requireNonNull(output().directory().toFile().listFiles())) {
            assertThat(file).content().doesNotContain("hunte", "r2-");
            assertThat(FileAccess.CURRENT.exposure(file.toPath())).isEmpty();
        }
    }

    @Test
    void aDaemonThatPrintsWithoutEndFillsNoDisk() {
        long most = OutputFiles.FILES * output().fileBytes();
        daemon("spawn", "head -c " + 2 * most + " /dev/zero | tr '\\0' x; echo; echo done; exec sleep 600");
        succeed(RESTORE);

        awaitPrinted("done");
        succeed(REMOVE);

        var kept = List.of(Objects.requireNonNull(output().directory().toFile().listFiles()));
        assertThat(kept).hasSize(OutputFiles.FILES);
        assertThat(kept.stream().mapToLong(File::length).sum()).isLessThan(most + (512 << 10));
    }

    @Test
    void outputThatCannotBeWrittenBlocksNothingAndIsCounted() throws IOException {
        Files.createDirectories(directory.resolve(OutputFiles.DIRECTORY));
        Files.createFile(output().directory());
        daemon("spawn", "seq 100000; touch " + tag + ".printed\n" + untilGo() + "echo again; exec sleep 600");
        succeed(RESTORE);
        await().atMost(MINUTE).until(() -> Files.exists(directory.resolve(tag + ".printed")));

        Files.delete(output().directory());
        go();
        await().atMost(MINUTE)
                .until(() -> output().after(0, 1).stream()
                        .anyMatch(line -> line.text().equals("again")));
        succeed(REMOVE);

        assertThat(Objects.requireNonNull(output().directory().toFile().listFiles())[0])
                .content()
                .containsPattern(
                        "\\A\\S+ ark: \\d+ lines are missing here, because they could not be written: Not a directory\n");
    }

    /** Opening a named pipe without a reader blocks, as any call to a disk that hangs does. */
    @Test
    void aDiskThatHangsBlocksNoDaemonAndGetsItsLatestLinesAfterwards() throws Exception {
        long tooMuch = OutputFiles.FILES * output().fileBytes() + (1 << 20);
        daemon(
                "spawn",
                untilGo() + "yes $(printf %0999d 0) | head -c " + tooMuch + "; echo; echo last; touch " + tag
                        + ".printed; exec sleep 600");
        succeed(RESTORE);
        Path file = Files.createDirectories(output().directory()).resolve("1.log");
        assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor())
                .isZero();

        go();

        await().atMost(MINUTE).until(() -> Files.exists(directory.resolve(tag + ".printed")));
        try (var pipe = Files.newInputStream(Files.move(file, directory.resolve(tag + ".pipe")))) {
            assertThat(pipe.readAllBytes()).isNotEmpty();
        }
        awaitPrinted("last");
        succeed(REMOVE);
    }

    @Test
    void theOutputOfADaemonThatAnEarlierVersionHasStartedIsCopiedAtEachCheck() throws IOException {
        daemon("executable", "exec sleep 600");
        parameters = Map.of("password", "secret:db");
        Path spool = Files.createDirectories(directory.resolve("work/output")).resolve(tag + ".restore.out");
        var builder = new ProcessBuilder("sh", "-c", untilGo() + "seq 500; cat secrets/db; exec sleep 600")
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(spool.toFile()));
        host.guard.putInto(builder.environment());
        new ProcessMarker("ARK_TAG", tag).putInto(builder.environment());
        builder.start();
        succeed(QUICK_CHECK);
        go();
        await().atMost(MINUTE).until(() -> Files.readString(spool).contains("hunter2"));

        succeed(QUICK_CHECK);
        succeed(REMOVE);

        assertThat(printed()).hasSize(501).endsWith("500", "***");
    }

    @ParameterizedTest
    @CsvSource({
        "executable, exit 3, exited with code 3",
        "spawn, kill -USR1 $$, was killed by SIGUSR1",
        "forking, exit 0, exited with code 0",
        "python, exit 139, 'exited with code 139, which stands for SIGSEGV'"
    })
    void aCrashSaysHowTheProcessEndedAndWhatItPrintedLast(String form, String end, String said) throws IOException {
        daemon(form, untilGo() + "seq 4; printf 'no memory'; " + end);
        succeed(RESTORE);
        go();
        await().atMost(MINUTE).until(() -> host.processesOf(tag).isEmpty());

        assertThat(run(QUICK_CHECK).reason())
                .matches(
                        "no process of it is left: sh \\(\\d+\\) " + said + "; it printed last: 3 \\| 4 \\| no memory");
    }

    @Test
    void aLaterKitHostExplainsACrashWithoutTheLinesOfAnEarlierStart() throws IOException {
        daemon("executable", "[ -e " + tag + ".ran ] || echo first; touch " + tag + ".ran\n" + untilGo() + "exit 7");
        succeed(RESTORE);
        awaitPrinted("first");
        succeed(REMOVE);
        succeed(RESTORE);
        host.client.end();
        host.death();
        go();
        host = host.successor();
        await().atMost(MINUTE).until(() -> host.processesOf(tag).isEmpty());

        assertThat(run(QUICK_CHECK).reason()).endsWith(") exited with code 7");
    }

    @Test
    void whoRunsAnActionByHandSeesWhatTheDaemonPrints() {
        daemon("executable", "echo cannot bind; exit 1");

        host.trace(kit, RESTORE, tag, Map.of());

        assertThat(host.lastLinesOf(tag)).contains("cannot bind");
    }
}
