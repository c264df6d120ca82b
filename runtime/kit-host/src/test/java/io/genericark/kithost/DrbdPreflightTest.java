package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.process.CommandRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the preflight of the kit {@code drbd} makes of the answers of stand-ins. {@code DrbdKitIT} has the real DRBD. */
@Tag("ci")
class DrbdPreflightTest {
    private static final String CONFINED = "echo system_u:object_r:drbd_exec_t:s0";

    @TempDir
    private Path directory;

    private List<String> findings(String mode, String stat, String semodule, String protocol) throws Exception {
        new ScriptFiles(directory)
                .executable("bin", "getenforce", "echo " + mode)
                .executable("bin", "stat", stat)
                .executable("bin", "semodule", semodule)
                .executable("bin", "drbdadm", "echo 'resource r0 { net { protocol " + protocol + "; } }'")
                .executable("bin", "drbdsetup", "exit 0")
                .executable("bin", "modprobe", "exit 0");
        var preflight = new ProcessBuilder(
                SampleKits.DIRECTORY.resolve("drbd/preflight").toString());
        preflight.environment().put("PATH", directory.resolve("scripts/bin") + ":/usr/bin:/bin");
        preflight.environment().put("ARK_PARAM_RESOURCE", "r0");
        return CommandRun.of(preflight, Duration.ofMinutes(2))
                .out()
                .lines()
                .filter(line -> line.contains("SELinux") || line.contains("protocol"))
                .toList();
    }

    @Test
    void anEnforcingSeLinuxMustLetTheHandlerRun() throws Exception {
        assertThat(findings("Enforcing", CONFINED, "echo drbd", "C"))
                .singleElement()
                .asString()
                .startsWith("error: SELinux keeps the handler")
                .endsWith("semanage permissive -a drbd_t");
        assertThat(findings("Enforcing", CONFINED, "exit 1", "C"))
                .singleElement()
                .asString()
                .startsWith("unknown: ");

        assertThat(findings("Enforcing", CONFINED, "echo drbd; echo permissive_drbd_t", "C"))
                .isEmpty();
        assertThat(findings("Enforcing", CONFINED, "echo ark_drbd; echo drbd", "C"))
                .isEmpty();
        assertThat(findings("Enforcing", "echo system_u:object_r:bin_t:s0", "echo base", "C"))
                .isEmpty();
        assertThat(findings("Permissive", CONFINED, "echo drbd", "C")).isEmpty();
    }

    @Test
    void protocolAIsAnErrorBecauseDrbdRefusesItWithTheFencingPolicy() throws Exception {
        assertThat(findings("Disabled", CONFINED, "", "A"))
                .singleElement()
                .asString()
                .startsWith("error: ");
        assertThat(findings("Disabled", CONFINED, "", "B"))
                .singleElement()
                .asString()
                .startsWith("warning: ");
    }
}
