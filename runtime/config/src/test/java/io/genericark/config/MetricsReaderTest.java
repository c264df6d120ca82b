package io.genericark.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsReaderTest {
    @TempDir
    private Path directory;

    private ConfigFile.Loaded load(String metrics) throws IOException, ConfigRefusedException {
        var key = Files.writeString(directory.resolve("cluster.key"), "0123456789abcdef0123456789abcdef\n");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        return ConfigFile.load(Files.writeString(directory.resolve("ark.conf"), """
                ark {
                  cluster { name = shop, key-file = cluster.key }
                  node { name = node-a, state-dir = state }
                  nodes = [{ name = node-a, address = "10.0.0.1:7400", paths = ["10.0.0.1:7401"] }]
                  metrics { %s }
                }
                """.formatted(metrics)));
    }

    @Test
    void anAddressAndAFileCanBothBeSetAndNeitherHasTo() throws Exception {
        var none = load("").config().metrics();
        assertThat(none.listen()).isEmpty();
        assertThat(none.file()).isEmpty();
        var both = load("listen = \"10.0.0.1:9405\", file = /srv/ark.prom")
                .config()
                .metrics();
        assertThat(both.listen()).contains(new HostPort("10.0.0.1", 9405));
        assertThat(both.file()).contains(Path.of("/srv/ark.prom"));
    }

    @Test
    void anAddressWithoutAPortIsAnErrorWithAnExample() {
        assertThatThrownBy(() -> load("listen = 10.0.0.1"))
                .isInstanceOf(ConfigRefusedException.class)
                .hasMessageContaining("ark.metrics.listen")
                .hasMessageContaining("10.0.0.1:9405");
    }

    @Test
    void aFileThatNodeExporterWouldIgnoreIsAWarning() throws Exception {
        assertThat(load("file = ark.txt").warnings())
                .anySatisfy(warning -> assertThat(warning.text()).contains("only files whose names end in '.prom'"));
    }
}
