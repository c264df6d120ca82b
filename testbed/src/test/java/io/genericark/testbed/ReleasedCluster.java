package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.state.MembershipState;
import io.genericark.shell.backup.BackupText;
import io.genericark.shell.backup.UnreadableBackupException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Nodes of this build with the files that the users of a release have: its configuration and state in the resources
 * {@code released/VERSION}, and the scripts and the vendor's jar in {@code released}. Never make these files again with a later build.
 */
final class ReleasedCluster implements AutoCloseable {
    private final Path files;
    private final Path root;
    private final Path served;
    private final List<TestNode> nodes = new ArrayList<>();

    /** @param name of the cluster. Its stored resources keep their files in {@code /tmp/ark-NAME}, so one runs at a time */
    ReleasedCluster(String version, String name, List<NodeId> ids, Path root)
            throws IOException, InterruptedException, URISyntaxException {
        var released = Path.of(Objects.requireNonNull(ReleasedCluster.class.getResource("released"))
                .toURI());
        this.files = released.resolve(version);
        this.root = root;
        served = Path.of("/tmp/ark-" + name);
        deleteServed(); // of a test that was killed
        Files.createDirectories(served);
        var address = TestCluster.address(ProcessHandle.current().pid());
        for (var id : ids) {
            var node = new TestNode(id, name, root.resolve(id.value()));
            node.configure(Files.readString(file(id + ".conf")).replace("127.0.0.1", address));
            Files.copy(file("cluster.key"), node.keyFile());
            Files.setPosixFilePermissions(node.keyFile(), PosixFilePermissions.fromString("rw-------"));
            Debian.must(List.of("cp", "-r", released + "/scripts", node.home().toString()));
            try (var files = Files.walk(node.home().resolve("scripts"))) {
                for (var program : files.filter(
                                file -> !String.valueOf(file.getFileName()).contains("."))
                        .toList()) {
                    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
                }
            }
            Files.copy(released.resolve("keeper-0.1.0.jar"), node.home().resolve("plugins/keeper-0.1.0.jar"));
            nodes.add(node);
        }
    }

    Path file(String name) {
        return files.resolve(name);
    }

    Path served() {
        return served;
    }

    List<TestNode> nodes() {
        return List.copyOf(nodes);
    }

    TestNode first() {
        return nodes.getFirst();
    }

    /** Gives each node its stored state directory. The rest of the archive stays in the root. */
    void unpackState() throws IOException, InterruptedException {
        unpackState("state.tar.gz");
    }

    /** @param archive another state of this cluster, relative to its files */
    void unpackState(String archive) throws IOException, InterruptedException {
        Debian.must(List.of("tar", "xzf", file(archive).toString(), "--no-same-owner", "-C", root.toString()));
        for (var node : nodes) {
            Files.move(root.resolve(node.id().value().replace("node-", "state-")), node.stateDir());
        }
    }

    void start() throws IOException {
        for (var node : nodes) {
            node.start();
        }
        eventually().until(() -> {
            var members = first().snapshot().state().nodes().values();
            return members.size() == nodes.size()
                    && members.stream().allMatch(node -> node.presence() == MembershipState.JOINED);
        });
    }

    void awaitKits(String... kits) {
        for (var node : nodes) {
            eventually()
                    .until(() -> node.ark("kit", "list")
                            .lines()
                            .map(line -> line.split(" ", 2)[0])
                            .toList()
                            .containsAll(List.of(kits)));
        }
    }

    void awaitInService(String... tags) {
        eventually().untilAsserted(() -> {
            var inService = new ArrayList<String>();
            for (var resource : json("resource list").path("resources")) {
                if (resource.path("state").asString().equals("ISP")) {
                    inService.add(resource.path("tag").asString());
                }
            }
            assertThat(inService).contains(tags);
        });
    }

    /** What this build prints. */
    JsonNode json(String command) {
        var printed = first().ark((command + " -o json").split(" ", -1));
        assertThat(printed).as(command).startsWith("{");
        return JsonMapper.shared().readTree(printed.lines().findFirst().orElseThrow()); // messages follow
    }

    /** What the release printed. */
    JsonNode releasedJson(String name) throws IOException {
        return JsonMapper.shared().readTree(Files.readString(file("json/" + name + ".json")));
    }

    /** Each node has the definition that the release exported, in today's spelling. */
    void assertHasTheDefinition() throws IOException {
        assertHasTheDefinition(_ -> true);
    }

    /** @param isExpected whether a line of the release's export must be there */
    void assertHasTheDefinition(Predicate<String> isExpected) throws IOException {
        var exported =
                commands(Files.readString(file("export.ark")).replace("\nrestore ", "\nresource start ")).stream()
                        .filter(isExpected)
                        .toList();
        for (var node : nodes) {
            eventually()
                    .untilAsserted(
                            () -> assertThat(commands(definitionOf(node))).isEqualTo(exported));
        }
    }

    /** The definition in a new backup, which has even the timeouts that an export leaves out. */
    private String definitionOf(TestNode node) throws IOException, UnreadableBackupException {
        var backup = root.resolve("today.backup");
        Files.deleteIfExists(backup);
        assertThat(node.ark("cluster", "backup", backup.toString())).contains("wrote");
        return String.join(
                "\n",
                BackupText.parse(Files.readString(backup), backup.toString()).definition());
    }

    /** One command a line, without comments. */
    private static List<String> commands(String definition) {
        return definition
                .replaceAll(" *\\\\\n *", " ")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    /** Every entry that the release listed is still listed, with the same value in each of its fields. */
    void assertKeepsEntries(String name, String list) throws IOException {
        var now = json(command(name) + " --count 1000").at(list).valueStream().toList();
        assertThat(releasedJson(name).at(list).valueStream().toList())
                .isNotEmpty()
                .allSatisfy(before -> assertThat(now).anyMatch(after -> hasFieldsOf(before, after)));
    }

    /** A file of JSON is named after the command that prints it. */
    private static String command(String name) {
        return name.replace('-', ' ');
    }

    private static boolean hasFieldsOf(JsonNode before, JsonNode after) {
        return before.propertyStream().allMatch(field -> field.getValue().equals(after.path(field.getKey())));
    }

    /** @param commands by the name of the file, for those whose name is not the command with hyphens for spaces */
    void assertJsonKeepsItsFields(Map<String, String> commands) throws IOException {
        var missing = new ArrayList<String>();
        try (var printed = Files.list(file("json"))) {
            for (var file : printed.sorted().toList()) {
                var name = String.valueOf(file.getFileName()).replace(".json", "");
                var before = releasedJson(name);
                var after = json(commands.getOrDefault(name, command(name)));
                compare(name, before, after, missing);
                assertThat(after.path("format").asString())
                        .isEqualTo(before.path("format").asString());
            }
        }
        assertThat(missing).isEmpty();
    }

    /** Collects the fields of {@code before} that {@code after} lacks or has with another type. */
    private static void compare(String path, JsonNode before, JsonNode after, List<String> missing) {
        if (before.getNodeType() != after.getNodeType()) {
            missing.add(path + ": " + before.getNodeType() + " became " + after.getNodeType());
        } else if (before.isArray() && !before.isEmpty() && !after.isEmpty()) {
            compare(path + "[0]", before.get(0), after.get(0), missing);
        } else if (before.isObject()) {
            before.propertyStream()
                    .forEach(field -> compare(
                            path + "." + field.getKey(), field.getValue(), after.path(field.getKey()), missing));
        }
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(TestNode::endAll);
        eventually().until(() -> nodes.stream().allMatch(TestNode::isGone));
        deleteServed();
    }

    private void deleteServed() throws IOException {
        if (Files.exists(served)) {
            try (var found = Files.walk(served)) {
                for (var file : found.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
