package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.eventually;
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

/** Real nodes, with the real kits and agents, accept what {@code ark import} writes. Only the agent Dummy acts. */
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
        requireFile(Path.of("/usr/sbin/fence_apc_snmp"), "fence-agents");
        try (var cluster = ScriptCluster.withSample("filesystem", directory, List.of(A, B), "");
                var files =
                        Files.list(ROOT.resolve("shell/importers/src/test/resources/io/genericark/shell/pacemaker"))) {
            var scripts = new Installation(ROOT, ROOT)
                    .withOnly(
                            List.of("drbd", "filesystem", "group", "postgresql.py", "vsphere.py"),
                            directory.resolve("own"))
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

    @Test
    void commandsStatusAndAlertsCallAGroupByItsName() throws IOException {
        requireFile(Path.of("/usr/lib/ocf/resource.d/heartbeat/Dummy"), "resource-agents");
        var old = Files.writeString(directory.resolve("cib.xml"), """
                <cib><configuration>
                <nodes><node id="1" uname="node-a"/><node id="2" uname="node-b"/></nodes>
                <resources><group id="billing">
                <meta_attributes id="m"><nvpair id="n" name="migration-threshold" value="1"/></meta_attributes>
                <primitive id="fs1" class="ocf" provider="heartbeat" type="Dummy"/>
                <primitive id="ip1" class="ocf" provider="heartbeat" type="Dummy">
                      <operations><op id="o" name="monitor" interval="10s"/></operations>
                    </primitive>
                </group></resources>
                </configuration></cib>
                """);
        var alerts = Files.createFile(directory.resolve("alerts"));
        var billing = new io.genericark.core.Tag("billing");
        try (var cluster = ScriptCluster.withSample("group", directory, List.of(A, B), "")) {
            var a = cluster.node(A);
            var b = cluster.node(B);
            for (var node : List.of(a, b)) {
                node.configureToo("ark.kits.ocf-root = /usr/lib/ocf");
                Files.writeString(
                        node.home().resolve("alerts.conf"),
                        "destinations = [{ type = command, command = [tee, \"-a\", \"" + alerts + "\"] }]");
            }
            cluster.start();
            cluster.awaitKit("group", List.of(A, B));
            var file = Files.writeString(directory.resolve("cluster.ark"), imported(a, old));

            assertThat(a.ark("cluster", "apply", file.toString(), "--yes")).doesNotContain("ark:");
            cluster.awaitInService(billing, A);
            assertThat(a.ark("status")).containsPattern("(?m)^\\W*node-a .* billing");

            assertThat(a.ark("resource", "maintenance", "billing", "on"))
                    .contains("fs1 is in maintenance", "ip1 is in maintenance");
            a.ark("resource", "maintenance", "billing", "off");
            assertThat(a.ark("resource", "stop", "billing", "--yes")).contains("billing is out of service");
            assertThat(stateFiles(a)).isEmpty();
            a.ark("resource", "start", "billing");
            assertThat(stateFiles(a))
                    .map(each -> String.valueOf(each.getFileName()))
                    .containsExactly("Dummy-fs1.state", "Dummy-ip1.state");

            a.ark("switchover", "billing", "--to", "node-b", "--yes");
            assertThat(stateFiles(a)).isEmpty();
            assertThat(stateFiles(b)).hasSize(2);
            assertThat(a.ark("status")).doesNotContain("quickCheck");

            Files.delete(stateFiles(b).getLast());
            cluster.awaitInService(billing, A);
            eventually()
                    .untilAsserted(
                            () -> assertThat(alerts).content().contains("FAILOVER", "\"subject\":\"billing\"", "ip1"));
        }
    }

    /** The agent names one after each instance that runs. */
    private static List<Path> stateFiles(TestNode node) throws IOException {
        try (var files = Files.list(node.home().resolve("run/kit-host/adapters/rsctmp"))) {
            return files.filter(file -> file.toString().endsWith(".state"))
                    .sorted()
                    .toList();
        }
    }

    private static String imported(TestNode node, Path old) {
        return node.ark("import", old.toString()).replaceAll("(?m)^(note|warning): .*$", "");
    }

    private void validate(TestNode node, Path old) throws IOException {
        var imported = imported(node, old);
        var completed = imported.replaceAll("(?m)^# (?=resource |cluster |  [-\\w][-\\w/]*[ =])", "")
                .replace("instance-id=...", "instance-id=i-0a1")
                .replace("device=...", "device=/dev/sdx");
        assertThat(completed).contains("\nresource start ");
        for (var text : List.of(imported, completed)) {
            var file = Files.writeString(directory.resolve("cluster.ark"), text);
            assertThat(node.ark("cluster", "apply", file.toString(), "--plan"))
                    .as(text)
                    .doesNotContain("ark:", "Nothing was done", "does not declare")
                    .contains("create");
        }
    }
}
