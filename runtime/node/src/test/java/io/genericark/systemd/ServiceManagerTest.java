package io.genericark.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.process.linux.UnixDatagrams;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceManagerTest {
    /** Prints datagrams until one is "END". */
    private static final String LISTENER = """
            import socket, sys
            name = sys.argv[1]
            s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
            s.bind("\\0" + name[1:] if name[0] == "@" else name)
            print("bound", flush=True)
            while (text := s.recv(4096).decode()) != "STATUS=END":
                print(repr(text), flush=True)
            """;

    @TempDir
    private Path dir;

    /** A node that starts a program. */
    static final class Ours {
        private Ours() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            var manager = ServiceManager.ofThisProcess();
            System.out.println("watchdog " + manager.watchdog().orElseThrow());
            System.exit(new ProcessBuilder("env").inheritIO().start().waitFor());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"@ark-test-", "/notify"})
    @Tag("ci")
    void aRealSocketGetsEachMessageAsOneDatagram(String kind) throws Exception {
        var address = kind.startsWith("@") ? kind + ProcessHandle.current().pid() : dir + kind;
        var listener = new ProcessBuilder("python3", "-c", LISTENER, address)
                .redirectErrorStream(true)
                .start();
        try (var heard = listener.inputReader()) {
            assertThat(heard.readLine()).isEqualTo("bound");
            var manager = new ServiceManager(Map.of("NOTIFY_SOCKET", address), UnixDatagrams::send);

            assertThat(manager.ready("online\nin Köln")).isTrue();
            assertThat(manager.moreTime(Duration.ofSeconds(2))).isTrue();
            assertThat(manager.status("END")).isTrue();

            assertThat(heard.lines())
                    .containsExactly("'READY=1\\nSTATUS=online in Köln'", "'EXTEND_TIMEOUT_USEC=2000000'");
        } finally {
            listener.destroyForcibly();
        }
    }

    @Test
    void aMessageThatIsNotTakenCanBeRepeated() {
        var gone = Map.of("NOTIFY_SOCKET", dir.resolve("gone").toString());
        assertThat(new ServiceManager(gone, UnixDatagrams::send).alive()).isFalse();
        assertThat(new ServiceManager(Map.of(), UnixDatagrams::send).alive()).isTrue();
    }

    @Test
    @Tag("ci")
    void programsThatTheNodeStartsCannotSpeakForIt() throws Exception {
        var java = Path.of(String.valueOf(System.getProperty("java.home")), "bin", "java");
        var ours = new ProcessBuilder(List.of(
                        java.toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        String.valueOf(System.getProperty("java.class.path")),
                        Ours.class.getName()))
                .redirectErrorStream(true);
        ours.environment()
                .putAll(Map.of(
                        "NOTIFY_SOCKET", "/run/systemd/notify",
                        "WATCHDOG_USEC", "60000000",
                        "RUNTIME_DIRECTORY", "/run/ark",
                        "SHOP", "open"));

        var process = ours.start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .contains("watchdog PT1M", "SHOP=open")
                .noneMatch(line -> line.matches("(NOTIFY|WATCHDOG|RUNTIME)_.*"));
        assertThat(process.waitFor()).isZero();
    }
}
