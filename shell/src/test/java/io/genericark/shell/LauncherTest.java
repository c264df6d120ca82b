package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.command.EverydayCommands;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code ark}, with a JDK that only prints its environment and arguments. No variable but PATH is taken for granted. */
@Tag("ci")
class LauncherTest {
    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        Files.copy(root().resolve("ark"), home.resolve("ark"), StandardCopyOption.COPY_ATTRIBUTES);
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
        return output(builder, variable);
    }

    private List<String> output(ProcessBuilder builder, String variable) throws Exception {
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

    /** {@code -Dark.regenerate=true} rewrites the patterns. */
    @Test
    void itHasAPatternForEachEverydayCommand() throws IOException {
        var launcher = root().resolve("ark");
        var text = Files.readString(launcher);
        var from = text.indexOf('\n', text.indexOf("# LauncherTest generates")) + 1;
        var expected = text.substring(0, from) + patterns() + text.substring(text.indexOf("    *) return 1", from));
        if (Boolean.getBoolean("ark.regenerate")) {
            Files.writeString(launcher, expected);
        }
        assertThat(launcher).as("to renew it: -Dark.regenerate=true").hasContent(expected);
    }

    /** The branches of a {@code case} over the first two words. A name of one word stands for all that begin with it. */
    private static String patterns() {
        var patterns = EverydayCommands.NAMES.stream()
                .map(name -> name.split(" ", -1))
                .map(words -> words[0] + "/" + (EverydayCommands.NAMES.contains(words[0]) ? "*" : words[1]))
                .distinct();
        return patterns.gather(Gatherers.windowFixed(6))
                .map(line -> "    " + String.join(" | ", line) + ") ;;\n")
                .collect(Collectors.joining());
    }

    /** The thin client runs a lookup again if the node is silent, so no change may count as one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resource,create,web,--kit,nginx       | command
            -o,json,--socket,none,node,drain,a    | command
            resource,stop,web,--reason,see -h now | command
            why,web                               | command
            why,ARK1105                           | lookup
            help,node,drain                       | lookup
            --help                                | lookup
            kit,test,-h                           | lookup
            __complete,ark st                     | lookup
            kit,test,web                          | java
            version                               | java
            """)
    void itTellsTheThinClientWhatKindALineIs(String line, String kind) throws Exception {
        Prerequisites.requireProgram("perl", "perl-base");
        Files.writeString(home.resolve("ark.pl"), "print qq(kind $ARGV[2]\\n);");
        var words = List.of(line.split(",", -1));
        var command = new ArrayList<>(List.of(home + "/ark"));
        command.addAll(words);

        var kinds =
                output(new ProcessBuilder(command), "LANG=C.UTF-8").stream().filter(each -> each.startsWith("kind "));

        assertThat(kinds.findFirst().orElse("kind java")).isEqualTo("kind " + kind);
    }

    @ParameterizedTest
    @CsvSource({"__handed-back, true", "__java, false"})
    void javaLearnsWhetherTheNodeHasHandedTheCommandBack(String marker, boolean handedBack) throws Exception {
        assertThat(output(new ProcessBuilder(home + "/ark", marker, "status"), "LANG=C.UTF-8"))
                .contains("argument -Dark.handed-back=" + handedBack)
                .endsWith("argument io.genericark.shell.ArkMain", "argument status");
    }

    private static Path root() {
        return Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
    }
}
