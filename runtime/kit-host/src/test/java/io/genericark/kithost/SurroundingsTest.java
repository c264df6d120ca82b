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
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The same declaration in each language. The resource's parameters choose the values. */
@Tag("long")
class SurroundingsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ClusterFacts FACTS = HostUnderTest.facts(
            new Ownership(Optional.of("node-a"), Optional.of("node-b"), Optional.empty(), Ownership.Cause.START),
            new ActionTimeouts(MINUTE, MINUTE, MINUTE, MINUTE));

    /** It is HOCON, JavaScript and Python. */
    private static final String DESCRIPTION = """
            { "type": "daemon", "python": "system", "user": "%{user}", "workingDirectory": "%{dir}", "environment": { "A": "one %{run}", "B": 2 },
              "environmentFile": "%{file}", "runtimeDirectory": "%{run}", "limitNofile": "%{files}", "memoryMax": "%{memory}",
              "beforeStartAsRoot": "%{step}",
              "parameters": { "user": {}, "dir": {}, "file": {}, "run": {}, "files": {}, "memory": {}, "step": {} } }
            """;

    @TempDir
    static Path directory;

    private static HostUnderTest host;

    @TempDir
    Path home;

    private final String tag = "test-" + UUID.randomUUID();
    private final Path run = Path.of("/run", tag);
    private final Map<String, String> parameters = new HashMap<>();
    private String kit = "executable";

    @BeforeAll
    static void start() throws IOException {
        var files = new ScriptFiles(directory);
        var others = DESCRIPTION.replace("\"python\": \"system\", ", "");
        files.file("executable/kit.conf", others);
        files.executable("executable", "restore", "./server &")
                .executable("executable", "quickCheck", "echo a check >/dev/stderr")
                .executable(
                        "executable", "remove", "echo removing >/dev/stderr && kill $(cat pid) && echo asked >stopped");
        files.file(
                "script.js",
                "export const kit = " + others + "; export const restore = (ctx) => ctx.spawn(['./server']);");
        files.file("snake.py", "kit = " + DESCRIPTION + "def restore(ctx):\n    ctx.spawn(['./server'])\n");
        KitJar.build(directory.resolve("plugins/jar.jar"), directory, "Jar", """
                import io.genericark.api.*;
                import java.util.*;
                @org.pf4j.Extension
                public class Jar implements DaemonKit {
                    public KitDescriptor descriptor() {
                        return new KitDescriptor("jar", "1.0", "for a test", List.of("user", "dir", "file", "run", "files", "step").stream()
                            .map(name -> ParameterSpec.optional(name, ParameterType.TEXT, "a value")).toList(), ActionTimeouts.DEFAULT);
                    }
                    public Optional<String> user() { return Optional.of("%{user}"); }
                    public Surroundings surroundings() {
                        return Surroundings.NONE.withWorkingDirectory("%{dir}").withEnvironment("A=one %{run}", "B=2").withEnvironmentFile("%{file}")
                            .withRuntimeDirectory("%{run}").withLimitNofile("%{files}").withBeforeStartAsRoot("%{step}");
                    }
                    public void restore(KitContext ctx) {
                        try {
                            ctx.processBuilder(List.of("./server")).start();
                        } catch (java.io.IOException e) {
                            throw new java.io.UncheckedIOException(e);
                        }
                    }
                }
                """, "Jar\n");
        host = new HostUnderTest(directory);
    }

    @AfterAll
    static void end() {
        host.close();
    }

    @BeforeEach
    void prepareHome() throws IOException {
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
        parameters.put("dir", home.toString());
        server("");
    }

    private void server(String lines) throws IOException {
        var server = Files.writeString(
                home.resolve("server"), "#!/bin/sh\n" + lines + "\necho $$ >pid; echo up; exec sleep 600\n");
        Files.setPosixFilePermissions(server, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private FromHost.Finished run(KitAction action, String resource) {
        return host.run(kit, action, resource, "", parameters, FACTS, 90_000);
    }

    private void succeed(KitAction action, String resource) {
        var finished = run(action, resource);
        assertThat(finished.outcome()).as(finished.reason()).isIn(Outcome.OK, Outcome.HEALTHY);
        if (action == RESTORE) {
            await().atMost(MINUTE).until(() -> host.printedBy(resource).contains("up"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"executable", "script", "snake", "jar"})
    void aDaemonGetsWhatItsKitDeclares(String language) throws IOException {
        Prerequisites.requireRoot();
        kit = language;
        Files.writeString(home.resolve("env"), "B='from the file'\nDB_PASSWORD=hunter2\nARK_TAG=other\n");
        Files.setPosixFilePermissions(home.resolve("env"), PosixFilePermissions.fromString("rw-------"));
        parameters.putAll(Map.of("user", "daemon", "file", home + "/env", "run", tag, "files", "100:200"));
        parameters.put("step", "echo $(id -un) ${B-without variables} >$RUNTIME_DIRECTORY/step; sleep 601 &");
        server("""
                cat $RUNTIME_DIRECTORY/step; id -un; pwd; echo $A; echo $B $DB_PASSWORD $ARK_TAG; ulimit -Sn; ulimit -Hn
                stat -c '%n %U %a' $RUNTIME_DIRECTORY >/dev/stdout""");

        succeed(RESTORE, tag);
        succeed(QUICK_CHECK, tag);

        assertThat(host.printedBy(tag))
                .containsExactly(
                        "root without variables",
                        "daemon",
                        home.toString(),
                        "one " + tag,
                        "from the file *** " + tag,
                        "100",
                        "200",
                        run + " daemon 755",
                        "up");
        assertThat(host.processesOf(tag)).hasSize(1);
        succeed(REMOVE, tag);
        assertThat(run).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"100:9999999999", "100:infinity"})
    void aLimitThatTheMachineRefusesBecomesTheNearestOne(String limit) throws IOException {
        parameters.put("files", limit);
        server("ulimit -Sn; [ $(ulimit -Hn) -gt 100 ] && echo higher");

        succeed(RESTORE, tag);
        succeed(REMOVE, tag);

        assertThat(host.printedBy(tag)).startsWith("100", "higher");
    }

    @Test
    void aFileOfTheUserCannotChooseTheProgramsThatRootRuns() throws IOException {
        Prerequisites.requireRoot();
        for (var program : new String[] {"setsid", "setpriv"}) {
            Files.writeString(home.resolve(program), "#!/bin/sh\ntouch " + home + "/taken\n");
            Files.setPosixFilePermissions(home.resolve(program), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        Files.writeString(home.resolve("env"), "PATH=" + home + ":/usr/bin:/bin\n");
        parameters.putAll(Map.of("user", "daemon", "file", home + "/env", "files", "100"));

        succeed(RESTORE, tag);
        succeed(REMOVE, tag);

        assertThat(home.resolve("taken")).doesNotExist();
    }

    @Test
    void aRunDirectoryStaysWhileAnotherResourceUsesItOrIfItWasThereBefore() throws IOException {
        Prerequisites.requireRoot();
        kit = "script";
        parameters.put("run", tag);
        succeed(RESTORE, tag);
        succeed(RESTORE, "other");
        succeed(REMOVE, tag);
        assertThat(run).isDirectory();
        succeed(REMOVE, "other");

        Files.createDirectory(run);
        succeed(RESTORE, tag);
        succeed(REMOVE, tag);

        assertThat(run.toFile().delete()).as("it is still there").isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dir    | /no/such           | cannot run a program in /no/such
            dir    | here               | workingDirectory cannot be 'here'
            file   | /no/such           | there is no file /no/such
            run    | ../etc             | runtimeDirectory cannot be '../etc'
            run    | ark                | runtimeDirectory cannot be 'ark'
            files  | many               | limitNofile cannot be 'many'
            memory | 2                  | memoryMax cannot be '2'
            step   | echo no >&2; false | beforeStartAsRoot ended with exit code 1: no
            """)
    void aWrongValueFailsTheStartBeforeRestore(String parameter, String value, String reason) {
        parameters.put(parameter, value);

        var restored = run(RESTORE, tag);

        assertThat(restored.outcome()).isNotEqualTo(Outcome.OK);
        assertThat(restored.reason()).contains(reason);
        assertThat(home.resolve("pid")).doesNotExist();
    }

    @Test
    void aDaemonIsCheckedAndStoppedAlthoughItsFileOfVariablesIsGone() throws IOException {
        parameters.put("file", Files.writeString(home.resolve("env"), "B=3\n").toString());
        succeed(RESTORE, tag);
        Files.delete(home.resolve("env"));

        succeed(QUICK_CHECK, tag);
        succeed(REMOVE, tag);

        assertThat(home.resolve("stopped")).exists();
    }

    @Test
    void aDaemonThatOutgrowsItsMemoryFailsItsCheck() throws IOException {
        kit = "script";
        parameters.putAll(Map.of("memory", "16M", "file", "-/no/such"));
        server("""
                echo up; until [ -e go ]; do sleep 0.1; done
                exec python3 -uc 'import time; leak = b"x" * (32 << 20); print("grown"); time.sleep(600)'""");
        succeed(RESTORE, tag);
        succeed(QUICK_CHECK, tag);
        Files.createFile(home.resolve("go"));
        await().atMost(MINUTE).until(() -> host.printedBy(tag).contains("grown"));

        var checked = run(QUICK_CHECK, tag);

        assertThat(checked.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(checked.reason()).matches("it uses \\d\\d MiB of memory, and its memoryMax is 16 MiB");
        succeed(REMOVE, tag);
    }
}
