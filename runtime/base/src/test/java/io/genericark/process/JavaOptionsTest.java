package io.genericark.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class JavaOptionsTest {

    /** One of our processes, which starts a program as a kit does. */
    static final class Ours {
        private Ours() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            JavaOptions.restore();
            System.exit(new ProcessBuilder("env").inheritIO().start().waitFor());
        }
    }

    @Test
    void optionsForAllJavaProgramsReachTheProgramsOfKitsAndNotOurProcesses() throws Exception {
        var java = Path.of(String.valueOf(System.getProperty("java.home")), "bin", "java")
                .toString();
        var ours = new ProcessBuilder(List.of(
                        java,
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        String.valueOf(System.getProperty("java.class.path")),
                        Ours.class.getName()))
                .redirectErrorStream(true);
        ours.environment().put("JAVA_TOOL_OPTIONS", "-javaagent:/opt/monitor.jar=name=shop");
        ours.environment().put("_JAVA_OPTIONS", "-XX:+NoSuchOption");
        ours.environment().remove("JDK_JAVA_OPTIONS");

        JavaOptions.hide(ours.environment());
        var process = ours.start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.contains("JAVA_") || line.contains("Picked up")))
                .contains("JAVA_TOOL_OPTIONS=-javaagent:/opt/monitor.jar=name=shop", "_JAVA_OPTIONS=-XX:+NoSuchOption")
                .noneMatch(line -> line.startsWith("ARK_FOR_SERVICES") || line.contains("Picked up"));
        assertThat(process.waitFor()).isZero();
    }
}
