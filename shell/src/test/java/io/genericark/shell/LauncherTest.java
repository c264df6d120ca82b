package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code ark}, with a JDK that only prints its environment and arguments. No variable but PATH is taken for granted. */
@Tag("ci")
class LauncherTest {
    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        Path root = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
        Files.copy(root.resolve("ark"), home.resolve("ark"), StandardCopyOption.COPY_ATTRIBUTES);
        Path java = home.resolve("jdk/bin/java");
        Files.createDirectories(java.resolveSibling("."));
        Files.writeString(java, "#!/bin/sh\nenv\nprintf 'argument %s\\n' \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25.0.3\"\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NO=locale", "LANG=C", "LC_ALL=POSIX", "LANG=ja_JP.eucJP", "LANG=not_INSTALLED.UTF-8"})
    void withoutAUtf8LocaleJavaGetsOne(String variable) throws Exception {
        assertThat(start(variable)).contains("LC_ALL=C.UTF-8", "argument 受注");
    }

    @Test
    void aUtf8LocaleStaysAsItIs() throws Exception {
        assertThat(start("LANG=C.UTF-8")).contains("LANG=C.UTF-8").noneMatch(line -> line.startsWith("LC_ALL="));
    }

    @Test
    void optionsForAllJavaProgramsAreKeptForServices() throws Exception {
        assertThat(start("JAVA_TOOL_OPTIONS=-javaagent:/opt/monitor.jar -Da=b"))
                .contains("ARK_FOR_SERVICES_JAVA_TOOL_OPTIONS=-javaagent:/opt/monitor.jar -Da=b")
                .noneMatch(line -> line.startsWith("JAVA_TOOL_OPTIONS="));
    }

    private List<String> start(String variable) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                "sh", "-c", "exec \"$0\" \"$(printf '\\345\\217\\227\\346\\263\\250')\"", home + "/ark");
        String[] parts = variable.split("=", 2);
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        String.valueOf(System.getenv("PATH")),
                        "ARK_JAVA_HOME",
                        home.resolve("jdk").toString(),
                        parts[0],
                        parts[1]));
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        var lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        assertThat(process.waitFor()).isZero();
        return lines;
    }
}
