package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Dependency;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What users of the first published build have (resources {@code released/}) goes on working: state directories, configuration, scripts,
 * a vendor's jar, a file of commands, and programs that read the JSON output. Their cluster has the default timing, which the load of
 * other tests would exceed.
 */
@org.junit.jupiter.api.Tag("alone")
class ReleasedIT {
    /** Their resources keep files there. */
    private static final Path SERVED = Path.of("/tmp/ark-released");

    @TempDir
    Path root;

    private Path released = Path.of("");
    private List<TestNode> nodes = List.of();

    @BeforeEach
    void copyWhatTheyHave() throws Exception {
        released = Path.of(
                Objects.requireNonNull(ReleasedIT.class.getResource("released")).toURI());
        Files.createDirectories(SERVED);
        nodes = List.of(node("a"), node("b"), node("c"));
    }

    @Test
    void theStateOpensWholeAndItsServicesComeBack() throws Exception {
        run("tar", "xzf", released.resolve("state.tar.gz").toString(), "-C", root.toString());
        for (var node : nodes) {
            Files.move(root.resolve("state-" + letter(node)), node.stateDir());
        }

        start();

        awaitInService("app", "memo", "kept");
        for (var node : nodes) {
            eventually().untilAsserted(() -> assertIsWhole(node.snapshot().state()));
        }
        assertJsonKeepsItsFields();
    }

    @Test
    void theCommandsMakeTheSameResources() throws Exception {
        start();
        for (var node : nodes) {
            eventually()
                    .until(() -> node.ark("kit", "list")
                            .lines()
                            .map(line -> line.split(" ", 2)[0])
                            .toList()
                            .containsAll(List.of("hello", "keeper", "mark", "note")));
        }
        nodes.getFirst().arkFile(released.resolve("commands.ark"));

        awaitInService("app", "memo", "kept", "sign");
        var state = nodes.getFirst().snapshot().state();
        assertIsWhole(state);
        assertThat(state.placementOf(new Tag("app")).owner()).isEqualTo(TestCluster.B);
    }

    private void start() throws IOException {
        for (var node : nodes) {
            node.start();
        }
        eventually().until(() -> {
            var members = nodes.getFirst().snapshot().state().nodes().values();
            return members.size() == nodes.size()
                    && members.stream().allMatch(node -> node.presence() == MembershipState.JOINED);
        });
    }

    private void awaitInService(String... tags) {
        eventually().untilAsserted(() -> {
            var inService = new ArrayList<String>();
            for (var resource : json("resource", "list").path("resources")) {
                if (resource.path("state").asString().equals("ISP")) {
                    inService.add(resource.path("tag").asString());
                }
            }
            assertThat(inService).contains(tags);
        });
    }

    /** What the administrators of that cluster had asked for. */
    private static void assertIsWhole(ClusterState state) {
        var resources = new TreeMap<String, Resource>();
        state.resources().forEach((tag, resource) -> resources.put(tag.value(), resource));
        assertThat(resources).containsOnlyKeys("app", "kept", "memo", "sign");
        assertThat(resources.values()).extracting(Resource::goal).containsOnly(DesiredState.IN_SERVICE);
        assertThat(state.dependencies()).containsExactly(new Dependency(new Tag("app"), new Tag("memo")));

        var app = Objects.requireNonNull(resources.get("app"));
        assertThat(app.kit()).isEqualTo("hello");
        assertThat(app.parameters()).containsExactly(Map.entry("port", "8080"));
        assertThat(app.priorities())
                .containsExactly(Map.entry(TestCluster.A, 1), Map.entry(TestCluster.B, 2), Map.entry(TestCluster.C, 3));
        assertThat(state.placementOf(app.tag()).epoch()).isGreaterThanOrEqualTo(4);

        var sign = Objects.requireNonNull(resources.get("sign"));
        assertThat(sign.monitoring()).isEqualTo(Monitoring.MAINTENANCE);
        assertThat(sign.policy().failuresToAct()).isEqualTo(2);
        assertThat(state.kits().pushed()).containsOnlyKeys("note");
    }

    // ---- JSON -----------------------------------------------------------------------------------------------------

    private void assertJsonKeepsItsFields() throws IOException {
        try (var files = Files.list(released.resolve("json"))) {
            for (var file : files.sorted().toList()) {
                var name = String.valueOf(file.getFileName()).replace(".json", "");
                var missing = new ArrayList<String>();
                compare(name, JsonMapper.shared().readTree(Files.readString(file)), json(name.split("-", -1)), missing);
                assertThat(missing).as(name).isEmpty();
            }
        }
    }

    private JsonNode json(String... command) {
        var words = new ArrayList<>(List.of(command));
        words.addAll(List.of("-o", "json"));
        return JsonMapper.shared().readTree(nodes.getFirst().ark(words.toArray(String[]::new)));
    }

    /** Collects the fields of {@code before} that {@code after} lacks or has with another type. */
    private static void compare(String path, JsonNode before, JsonNode after, List<String> missing) {
        if (before.getNodeType() != after.getNodeType()) {
            missing.add(path + ": " + before.getNodeType() + " was " + after.getNodeType());
        } else if (before.isArray() && !before.isEmpty() && !after.isEmpty()) {
            compare(path + "[0]", before.get(0), after.get(0), missing);
        } else if (before.isObject()) {
            before.propertyStream()
                    .forEach(field -> compare(
                            path + "." + field.getKey(), field.getValue(), after.path(field.getKey()), missing));
        }
    }

    // ---- nodes ----------------------------------------------------------------------------------------------------

    private TestNode node(String letter) throws Exception {
        var node = new TestNode(new NodeId("node-" + letter), "released", root.resolve("node-" + letter));
        var address = TestCluster.address(ProcessHandle.current().pid());
        node.configure(
                Files.readString(released.resolve("node-" + letter + ".conf")).replace("127.0.0.1", address));
        Files.copy(released.resolve("cluster.key"), node.keyFile());
        Files.setPosixFilePermissions(node.keyFile(), PosixFilePermissions.fromString("rw-------"));
        run("cp", "-r", released.resolve("scripts").toString(), node.home().toString());
        for (var script : List.of("restore", "remove", "quickCheck")) {
            run(
                    "chmod",
                    "+x",
                    node.home().resolve("scripts/hello").resolve(script).toString());
        }
        Files.copy(released.resolve("keeper-0.1.0.jar"), node.home().resolve("plugins/keeper-0.1.0.jar"));
        return node;
    }

    private static String letter(TestNode node) {
        return node.id().value().substring("node-".length());
    }

    private static void run(String... command) throws Exception {
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    @AfterEach
    void end() throws IOException {
        nodes.forEach(TestNode::endAll);
        eventually().until(() -> nodes.stream().allMatch(n -> n.isGone()));
        try (var files = Files.walk(SERVED)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
