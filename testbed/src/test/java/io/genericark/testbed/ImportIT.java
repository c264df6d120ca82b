package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testing.Prerequisites.requireFile;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.demo.cluster.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes, with the real kits and agents, accept what {@code ark import} writes. Only plans are made, so no kit acts. */
@Tag("long")
class ImportIT {
    private static final Path ROOT = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
    private static final String DISPLAY = """
            Resource hierarchies for machine "node-a":
            /srv/data: id=/srv/data app=gen type=filesys state=ISP
                 depends on resources: ip-10.99.0.7,ip-10.0.0.7
                 Local priority = 1
                 SHARED equivalency with "/srv/data" on "node-b", priority = 10
            ip-10.99.0.7: id=IP-10.99.0.7 app=comm type=ip state=ISP
                 info=node-a ens5 10.99.0.7 ffffffff
                 Local priority = 1
            ip-10.0.0.7: id=IP-10.0.0.7 app=comm type=ip state=ISP
                 info=node-a ens5 10.0.0.7 ffffff00
                 Local priority = 1
            """;

    @TempDir
    private Path directory;

    @Test
    void theUsualLayoutsPassValidationAsTheyAreAndWhenCompleted() throws IOException {
        requireFile(Path.of("/usr/lib/ocf/resource.d/heartbeat/SAPInstance"), "resource-agents");
        try (var cluster = ScriptCluster.withSample("filesystem", directory, List.of(A, B), "");
                var files =
                        Files.list(ROOT.resolve("shell/importers/src/test/resources/io/genericark/shell/pacemaker"))) {
            var scripts = new Installation(ROOT, ROOT)
                    .withOnly(List.of("drbd", "filesystem", "postgresql.py", "vsphere.py"), directory.resolve("own"))
                    .scripts();
            for (var node : List.of(A, B)) {
                cluster.node(node)
                        .configureToo("ark { plugins-dir = null, kits.ocf-root = /usr/lib/ocf, scripts-dir = \""
                                + scripts + "\" }");
            }
            cluster.start();
            cluster.awaitKit("vsphere", List.of(A, B));
            cluster.awaitKit("postgresql", List.of(A));

            var layouts = files.filter(file -> file.toString().endsWith(".xml")).toList();
            assertThat(layouts).isNotEmpty();
            for (var layout : layouts) {
                validate(cluster.node(A), layout);
            }
            validate(cluster.node(A), Files.writeString(directory.resolve("lcdstatus.txt"), DISPLAY));
        }
    }

    private void validate(TestNode node, Path old) throws IOException {
        var imported = node.ark("import", old.toString()).replaceAll("(?m)^(note|warning): .*$", "");
        var completed = imported.replaceAll("(?m)^# (?=resource |cluster |restore |  [-\\w][-\\w/]*[ =])", "")
                .replace("instance-id=...", "instance-id=i-0a1")
                .replace("device=...", "device=/dev/sdx");
        assertThat(completed).contains("\nrestore ");
        for (var text : List.of(imported, completed)) {
            var file = Files.writeString(directory.resolve("cluster.ark"), text);
            assertThat(node.ark("cluster", "apply", file.toString(), "--plan"))
                    .as(text)
                    .doesNotContain("ark:", "Nothing was done")
                    .contains("create");
        }
    }
}
