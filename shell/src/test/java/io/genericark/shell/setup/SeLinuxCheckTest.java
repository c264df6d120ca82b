package io.genericark.shell.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.process.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeLinuxCheckTest {
    private static final String MOVED = "unconfined_u:object_r:admin_home_t:s0";

    @TempDir
    private Path root;

    private void enforce(String mode) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("sys/fs/selinux")).resolve("enforce"), mode);
        Files.writeString(Files.createDirectories(root.resolve("opt/ark")).resolve("ark"), "");
    }

    private Optional<Diagnostic> finding(int exitCode, String label) throws InterruptedException {
        return new SeLinuxCheck(root, _ -> new CommandRun(OptionalInt.of(exitCode), label + "\n", "")).finding();
    }

    @Test
    void nothingIsSaidUnlessItEnforces() throws Exception {
        assertThat(finding(0, MOVED)).isEmpty();
        enforce("0");
        assertThat(finding(0, MOVED)).isEmpty();
    }

    @Test
    void aProgramThatWasMovedFromAHomeDirectoryNeedsANewLabel() throws Exception {
        enforce("1");

        assertThat(finding(0, MOVED))
                .contains(Diagnostic.warning(
                        Message.of(MessageId.SELINUX_MAY_BLOCK_START),
                        Message.of("/opt/ark/ark has the label {}", MOVED),
                        Message.of("restorecon -R /opt/ark")));
        assertThat(finding(0, "system_u:object_r:usr_t:s0"))
                .map(Diagnostic::what)
                .contains("SELinux is enforcing");
        assertThat(finding(1, "?")).map(Diagnostic::what).contains("the SELinux label of ark was not checked");
    }
}
