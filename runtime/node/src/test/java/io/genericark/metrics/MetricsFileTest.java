package io.genericark.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.admin.NodeReport.Quorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetricsFileTest {
    @TempDir
    private Path directory;

    private final SmallCluster cluster = new SmallCluster();

    private MetricsFile at(String name) {
        return new MetricsFile(directory.resolve(name), () -> cluster.metrics(SmallCluster.A, Quorum.YES));
    }

    @Test
    void everybodyCanReadItAndItEndsWithTheNode() throws IOException {
        var file = directory.resolve("ark.prom");
        var metrics = at("ark.prom");
        metrics.renew();
        metrics.renew();
        assertThat(Files.readString(file)).contains("ark_quorum{cluster=\"shop\",node=\"a\"} 1.0\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-r--r--");
        metrics.close();
        metrics.renew();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aLinkThatSomebodyElseHasPutThereLeadsNowhere() throws IOException {
        var victim = Files.writeString(directory.resolve("victim"), "precious");
        Files.createSymbolicLink(directory.resolve("ark.prom.tmp"), victim);
        Files.createSymbolicLink(directory.resolve("ark.prom"), victim);
        at("ark.prom").renew();
        assertThat(victim).hasContent("precious");
        assertThat(directory.resolve("ark.prom")).isRegularFile();
    }

    @Test
    void withoutItsDirectoryItSaysWhatToDo() {
        var metrics = at("missing/ark.prom");
        assertThatThrownBy(metrics::renew)
                .isInstanceOfSatisfying(
                        IOException.class,
                        why -> assertThat(metrics.problem(why).sentence())
                                .contains(
                                        "missing/ark.prom: its directory does not exist. Next: create its directory"));
    }
}
