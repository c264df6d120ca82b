package io.genericark.process;

import static io.genericark.testing.Prerequisites.requireFile;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class SystemErrorsTest {
    @TempDir
    Path locales;

    /** One of our processes, which meets a closed port and a full disk. */
    static final class Ours {
        private Ours() {}

        public static void main(String[] args) throws IOException {
            if (Boolean.parseBoolean(args[0])) {
                SystemErrors.untranslate();
            }
            var closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            closed.close();
            var host = InetAddress.getLoopbackAddress().getHostAddress();
            System.out.print("answers " + TcpProbe.answers(host, closed.getLocalPort(), Duration.ofMinutes(1)));
            try {
                Files.writeString(Path.of("/dev/full"), "x");
            } catch (IOException e) {
                System.out.print(", full " + SystemErrors.isDiskFull(e) + ", " + System.getenv("LC_ALL"));
            }
        }
    }

    @Test
    void aJapaneseLocaleHidesNoErrorAndStaysInTheEnvironment() throws Exception {
        requireFile(Path.of("/usr/share/i18n/locales/ja_JP"), "locales");
        requireFile(Path.of("/usr/share/locale/ja/LC_MESSAGES/libc.mo"), "libc-l10n");
        var locale = locales.resolve("ja_JP.UTF-8").toString();
        output(new ProcessBuilder("localedef", "-i", "ja_JP", "-f", "UTF-8", locale));

        assertThat(inJapanese("false")).as("the locale works").isEqualTo("answers false, full false, ja_JP.UTF-8");
        assertThat(inJapanese("true")).isEqualTo("answers true, full true, ja_JP.UTF-8");
    }

    private String inJapanese(String untranslate) throws Exception {
        var ours = new ProcessBuilder(
                Path.of(String.valueOf(System.getProperty("java.home")), "bin", "java")
                        .toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                String.valueOf(System.getProperty("java.class.path")),
                Ours.class.getName(),
                untranslate);
        ours.environment().clear();
        ours.environment().put("LOCPATH", locales.toString());
        ours.environment().put("LC_ALL", "ja_JP.UTF-8");
        return output(ours);
    }

    private static String output(ProcessBuilder command) throws Exception {
        var process = command.redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
