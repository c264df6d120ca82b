package io.genericark.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.genericark.core.Diagnostic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnUnitTest {
    private static final String GOOD = """
            NotifyAccess=main
            TimeoutStopUSec=1min 30s
            MainPID=4711
            RuntimeDirectory=ark
            RuntimeDirectoryPreserve=yes
            KillMode=process
            MemoryMax=infinity
            """;

    private static List<String> found(String shown) {
        return new OwnUnit(Path.of("/run/ark"), Duration.ofMinutes(2))
                .problems("ark.service", shown, 4711).stream()
                        .map(Diagnostic::sentence)
                        .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "0::/system.slice/ark.service, ark.service",
        "0::/system.slice/ark.service/inner, ark.service",
        "1:name=systemd:/system.slice/system-ark.slice/ark@office.service, ark@office.service",
        "0::/user.slice/user-1000.slice/user@1000.service/app.slice/ark.service, --user ark.service",
        "0::/user.slice/user-1000.slice/user@1000.service/app.slice/terminal.scope, ''",
        "0::/user.slice/user-0.slice/session-3.scope, ''",
        "0::/, ''",
        "4:memory:/system.slice/ark.service, ''",
    })
    void theUnitIsTheInnermostServiceOfTheControlGroup(String groups, String unit) {
        var words = OwnUnit.question("9:cpu:/\n" + groups + "\n").stream()
                .filter(word -> word.equals("--user") || word.endsWith(".service"))
                .toList();
        assertThat(String.join(" ", words)).isEqualTo(unit);
    }

    @Test
    void onlyTheMainProcessOfAUnitThatRestartsAfterACrashIsRestarted() {
        assertThat(OwnUnit.isRestarted("MainPID=7\nRestart=always\n", 7)).isTrue();
        assertThat(OwnUnit.isRestarted("MainPID=7\nRestart=on-failure\n", 7)).isTrue();
        assertThat(OwnUnit.isRestarted("MainPID=7\nRestart=no\n", 7)).isFalse();
        assertThat(OwnUnit.isRestarted("MainPID=70\nRestart=always\n", 7)).isFalse();
    }

    @Test
    @Tag("ci")
    void aUnitThatWouldRestartThisProcessIsStopped(@TempDir Path dir) throws Exception {
        var systemctl = systemctl(dir, "echo \"$@\" >>\"$0.calls\"; echo MainPID=7; echo Restart=always");
        var question = OwnUnit.question("0::/system.slice/ark.service");

        OwnUnit.preventRestart(systemctl, question, 8);
        assertThat(dir.resolve("systemctl.calls")).content().doesNotContain("stop --no-block");

        OwnUnit.preventRestart(systemctl, question, 7);
        assertThat(dir.resolve("systemctl.calls")).content().endsWith("stop --no-block -- ark.service\n");
    }

    @Test
    @Tag("ci")
    void aSystemdThatDoesNotAnswerMayStillRestartThisProcess(@TempDir Path dir) throws Exception {
        var systemctl = systemctl(dir, "echo Failed to connect to bus >&2; exit 1");

        assertThatIOException()
                .isThrownBy(
                        () -> OwnUnit.preventRestart(systemctl, OwnUnit.question("0::/system.slice/ark.service"), 7))
                .withMessageContaining("Failed to connect to bus");
    }

    private static Systemctl systemctl(Path dir, String script) throws IOException {
        var program = Files.writeString(dir.resolve("systemctl"), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new Systemctl(program.toString());
    }

    @Test
    void nothingIsWrongWithTheUnitOfThePackageNorWithThatOfAnotherProcess() {
        assertThat(found(GOOD)).isEmpty();
        assertThat(found(GOOD.replace("4711", "1").replace("=process", "=mixed")))
                .isEmpty();
        assertThat(found(GOOD.replace("=ark", "=").replace("=yes", "=no"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "MemoryMax=1073741824, MemoryMax=",
        "MemoryHigh=1073741824, MemoryHigh=",
        "CPUQuotaPerSecUSec=500ms, CPUQuota="
    })
    void aLimitThatServicesShareWithTheGuardIsNamed(String shown, String setting) {
        assertThat(found(GOOD + shown))
                .singleElement()
                .asString()
                .contains("stall the guard", "systemctl set-property ark.service " + setting);
    }

    @Test
    void aUnitThatWouldHarmTheNodeIsNamedWithTheSettingThatHelps() {
        assertThat(found(GOOD.replace("=process", "=mixed")))
                .singleElement()
                .asString()
                .contains("kill the guard", "KillMode=mixed", "systemctl edit ark.service", "KillMode=process");
        assertThat(found(GOOD.replace("=yes", "=restart")))
                .singleElement()
                .asString()
                .contains("deletes /run/ark", "RuntimeDirectoryPreserve=yes");
        assertThat(found(GOOD.replace("=main", "=none")))
                .singleElement()
                .asString()
                .contains("TimeoutStopSec=1min 30s", "120 s");
        assertThat(found(GOOD.replace("=main", "=none").replace("1min 30s", "infinity")))
                .isEmpty();
    }
}
