package io.genericark.authoring.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.authoring.conformance.Result.Verdict;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ark kit test} judges a kit by its type, and notices a stop that does not let the service save. */
@Tag("long")
class TypesAndStopsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version = 1   | kill $p; sleep 1; kill -9 $p; gone                | declare type = daemon
            version = 1   | kill -9 $p; gone                                  | one SIGTERM
            type = daemon | kill $p; kill -CONT $p; sleep 1; kill -9 $p; gone | delete remove
            """)
    void aStopThatKillsEarlyIsFound(String description, String remove, String advice) throws Exception {
        Result result = stopWith(description, remove, "60s");

        assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.FAIL);
        assertThat(result.text()).contains("SIGKILL");
        assertThat(result.next()).contains(advice);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            version = 1   | kill $p; gone | PASS
            version = 1   | kill $p       | SKIP
            type = daemon | kill $p       | PASS
            type = daemon |               | PASS
            """)
    void aStopThatLetsTheServiceSaveDoesNotFail(String description, @Nullable String remove, Verdict verdict)
            throws Exception {
        Result result = stopWith(description, remove, "30s");

        assertThat(result.verdict()).as("%s", result).isEqualTo(verdict);
    }

    private Result stopWith(String description, @Nullable String remove, String timeout) throws Exception {
        Prerequisites.requireRoot();
        write("kit.conf", description + "\ntimeouts.remove = " + timeout);
        program("server", "trap exit TERM; echo $$ >pid; while :; do sleep 0.1; done");
        program("restore", "rm -f pid; ./server & until [ -s pid ]; do sleep 0.1; done");
        if (remove != null) {
            program("remove", """
                    p=$(cat pid); rm -f pid; [ "$p" ] || exit 0
                    gone() { while grep -qs server /proc/$p/cmdline; do sleep 0.1; done; }
                    """ + remove);
        }
        return run("time-to-save").getFirst();
    }

    @Test
    void aDaemonWhoseCheckAlwaysPassesGetsNoAdviceAboutARemove() throws Exception {
        write("kit.conf", "type = daemon");
        program("restore", "sleep 600 &");
        program("quickCheck", "true");

        assertThat(run("check-stopped", "remove-twice")).hasSize(2).allSatisfy(result -> {
            assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
            assertThat(result.next()).contains("make quickCheck send a request").doesNotContain("remove");
        });
    }

    @Test
    void theCheckOfAnExternalKitMayAlwaysPass() throws Exception {
        write("kit.conf", "type = external");
        program("restore", "true");
        program("quickCheck", "true");

        assertThat(run("check-stopped", "closed-gate", "remove-twice", "time-to-save", "killed", "let-go"))
                .extracting(Result::verdict)
                .containsExactly(Verdict.SKIP, Verdict.PASS, Verdict.PASS, Verdict.SKIP, Verdict.SKIP, Verdict.SKIP);
    }

    @Test
    void aManagedKitNeedNotWaitForItsService() throws Exception {
        write("kit.conf", "type = managed");
        program("restore", "echo up >wanted");
        program("remove", "echo down >wanted");
        program("quickCheck", "was=$(cat state); cp wanted state; [ \"$was\" = up ] || exit 3");

        assertThat(run("restore", "remove-twice", "restore-again"))
                .hasSize(3)
                .allSatisfy(
                        result -> assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.PASS));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(
                Files.createDirectories(directory.resolve("scripts/kit")).resolve(name), text);
    }

    private void program(String name, String body) throws IOException {
        Files.setPosixFilePermissions(write(name, "#!/bin/sh\n" + body), PosixFilePermissions.fromString("rwx------"));
    }

    private List<Result> run(String... names) throws Exception {
        return Conformance.run(
                Subject.of("kit", Map.of(), directory.resolve("scripts"), directory.resolve("none")),
                ContractTests.all().stream()
                        .filter(test -> List.of(names).contains(test.name()))
                        .toList(),
                Files.createDirectory(directory.resolve("work")),
                _ -> {});
    }
}
