package io.genericark.shell;

import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.interactive.LoginShellCompleter;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Time;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts of {@code ark completion} in the real shells, on a pseudo-terminal. */
@Tag("long")
class LoginShellsTest {
    @TempDir
    private Path dir;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(dir.resolve("admin.sock"));
        assertThat(Ran.ark(
                                dir.resolve("admin.sock"),
                                "resource",
                                "create",
                                "web",
                                "--kit",
                                "web.sh",
                                "--param",
                                "port=80")
                        .code())
                .isZero();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "bash, --norc, source <(ark completion bash)",
        "zsh, -f, autoload compinit; compinit -u -D; source <(ark completion zsh)",
        "fish, --no-config, set -g fish_autosuggestion_enabled 0; ark completion fish | source"
    })
    void tabCompletesNamesWordsInSeveralPartsAndFiles(String shell, String withoutProfile, String load)
            throws IOException, InterruptedException {
        requireProgram(shell, shell);
        Files.writeString(dir.resolve("definition.ark"), "");

        type(
                shell + " " + withoutProfile,
                load
                        + "\nark switchover w\t--yes\nark resource create db --extend node-a:1,node-b\t2\nark import defin\t\nexit\n");

        assertThat(dir.resolve("ran"))
                .content()
                .as(Files.readString(dir.resolve("screen")))
                .isEqualTo("""
                switchover web --yes
                resource create db --extend node-a:1,node-b:2
                import definition.ark
                """);
    }

    /** Types at a shell whose {@code ark} completes for real, and only notes other commands. */
    private void type(String shell, String keys) throws IOException, InterruptedException {
        var ark = Files.writeString(dir.resolve("ark"), """
                #!/bin/sh
                case $1 in
                  completion | __complete) exec "$JAVA" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC io.genericark.shell.ArkMain "$@" </dev/null ;;
                  *) echo "$*" >>ran ;;
                esac
                """);
        Files.setPosixFilePermissions(ark, PosixFilePermissions.fromString("rwx------"));
        var terminal = new ProcessBuilder("script", "-qc", shell, "/dev/null")
                .directory(dir.toFile())
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("screen").toFile());
        terminal.environment()
                .putAll(Map.of(
                        "HOME",
                        dir.toString(),
                        "PATH",
                        dir + ":/usr/bin:/bin",
                        "TERM",
                        "xterm",
                        "JAVA",
                        System.getProperty("java.home") + "/bin/java",
                        "CLASSPATH",
                        String.valueOf(System.getProperty("java.class.path")),
                        "ARK_SOCKET",
                        dir.resolve("admin.sock").toString()));
        var process = terminal.start();
        try (var keyboard = process.outputWriter(StandardCharsets.UTF_8)) {
            keyboard.write(keys);
            keyboard.flush();
            assertThat(process.waitFor(5, TimeUnit.MINUTES))
                    .as("the shell ends")
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    private List<String> candidates(String line) {
        var nowhere = new PrintWriter(Writer.nullWriter());
        return LoginShellCompleter.candidates(
                Console.plain(nowhere, nowhere, Time.SYSTEM),
                Map.of("ARK_SOCKET", dir.resolve("none").toString()),
                line);
    }

    @Test
    void namesComeFromTheSocketThatTheLineNames() {
        assertThat(candidates("/opt/ark/ark --socket " + dir.resolve("admin.sock") + " why w"))
                .containsExactly("web");
        assertThat(candidates("ark why w")).isEmpty();
    }

    @Test
    void theLaunchersProgramsAreOfferedAndTheInteractiveCommandsAreNot() {
        assertThat(candidates("ark ").stream().map(line -> line.substring(0, line.indexOf('\t'))))
                .contains("status", "agent", "demo")
                .doesNotContain("watch", "exit");
        assertThat(candidates("ark agent --config ")).isEmpty();
    }

    @Test
    void bashListsParametersWithTheirHelpAndCompletesFilesAfterASpace() throws IOException, InterruptedException {
        requireProgram("bash", "bash");
        assertThat(candidates("ark cluster apply ")).isEmpty();

        type("bash --norc", "source <(ark completion bash)\nark resource create db --kit web.sh \t\tpo\t80\nexit\n");

        assertThat(dir.resolve("screen")).content().contains("(integer, required: where it listens)");
        assertThat(dir.resolve("ran")).hasContent("resource create db --kit web.sh port=80");
    }
}
