package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.demo.cluster.Installation;
import io.genericark.testing.OutputBlock;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A vendor has an installation of ark and Maven, but neither our sources nor a registry that knows us. */
@Tag("long")
class VendorKitIT {
    @TempDir
    private Path directory;

    @Test
    void theManualLeadsFromANewProjectToASignedJarThatBelongsToTheNode() throws Exception {
        var blocks = codeBlocks();
        var setting = blocks.stream()
                .filter(block -> block.startsWith("ark."))
                .findFirst()
                .orElseThrow();
        var repository = repositoryWithoutOurs();
        try (var cluster = new TestCluster(directory.resolve("cluster"), List.of(A), "")) {
            var node = cluster.node(A);
            writePrograms(node, repository);

            assertThat(run(directory, blocks.subList(0, blocks.indexOf(setting))))
                    .doesNotContain("Maven will not find plugin-api");
            node.configureToo("ark.plugins-dir = null\n" + setting);
            cluster.heal();
            var project = directory.resolve("disk-mount");
            var jar = project.resolve("target/disk-mount-0.1.0.jar");
            assertThat(node.ark("plugin", "install", withAddedEntry(jar).toString()))
                    .contains("it is only partly signed: CN=Example Vendor has not signed added.txt");
            assertThat(node.ark(
                            "plugin",
                            "install",
                            SleeperJar.make(directory, "sleeper", "1.0").toString(),
                            "--all-nodes"))
                    .contains("on node-a, sleeper-1.0.jar cannot be used: it is not signed");

            assertThat(run(project, blocks.subList(blocks.indexOf(setting) + 1, blocks.size())))
                    .contains(
                            "disk-mount 0.1.0 is installed on all nodes, with kit disk-mount 0.1.0",
                            "disk-mount 0.2.0 replaces disk-mount 0.1.0 on all nodes, with kit disk-mount 0.2.0",
                            "disk-mount 0.1.0 replaces disk-mount 0.2.0 on all nodes");
            assertThat(node.ark("resource", "list")).containsPattern("data +disk-mount +ISP");
            assertThat(node.stateDir().resolve("plugins/disk-mount-0.1.0.jar")).hasSameBinaryContentAs(jar);
            assertThat(node.ark("kit", "list")).contains("disk-mount", "ip-address");
            assertThat(node.ark("plugin", "uninstall", "ip-address")).contains("came with the program");
            assertThat(node.ark("plugin", "disable", "ip-address")).contains("is disabled");
            assertThat(node.ark("kit", "list")).contains("disk-mount").doesNotContain("ip-address");
            run(project, List.of("ark resource stop data --yes\nark resource delete data\n"));
            assertThat(node.ark("plugin", "uninstall", "disk-mount", "--all-nodes"))
                    .contains("is uninstalled");
            assertThat(node.ark("kit", "list")).doesNotContain("disk-mount");
        } finally {
            unlink(repository);
        }
    }

    /** The guide's code blocks, with this test's directory in place of those of the machine. */
    private List<String> codeBlocks() throws IOException {
        var page = Path.of(Objects.requireNonNull(System.getProperty("ark.root")), "docs/kits/vendor.md");
        return Pattern.compile("(?s)```\n(.*?)```")
                .matcher(OutputBlock.asProcedure(Files.readString(page)))
                .results()
                .map(block -> String.valueOf(block.group(1))
                        .replace("/tmp/", directory + "/")
                        .replace("/etc/ark/", directory + "/"))
                .toList();
    }

    /** Maven runs on the Java that starts it by default, which may be older than the project needs. */
    private void writePrograms(TestNode node, Path repository) throws IOException {
        var dist = TestNode.distribution().orElseThrow();
        var java = Objects.requireNonNull(System.getProperty("java.home"));
        writeProgram(
                "ark",
                "ARK_SOCKET='%s' exec '%s/bin/java' %s -Dark.dist='%s' -cp '%s/lib/*' io.genericark.shell.ArkMain"
                        .formatted(
                                node.home().resolve("run/admin.sock"),
                                java,
                                String.join(" ", Installation.FLAGS),
                                dist,
                                dist));
        writeProgram(
                "mvn",
                "PATH=${PATH#*:} JAVA_HOME='%s' exec env mvn -B -Dmaven.repo.local='%s'".formatted(java, repository));
        for (var tool : List.of("keytool", "jarsigner")) {
            writeProgram(tool, "exec '%s/bin/%s'".formatted(java, tool));
        }
    }

    private void writeProgram(String name, String command) throws IOException {
        var file = Files.createDirectories(directory.resolve("bin")).resolve(name);
        Files.writeString(file, "#!/bin/bash\n" + command + " \"$@\"\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Every command must succeed. Returns what they have printed. */
    private String run(Path in, List<String> blocks) throws IOException, InterruptedException {
        var output = directory.resolve("commands.log");
        var shell = new ProcessBuilder("bash", "-exc", String.join("", blocks))
                .directory(in.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        shell.environment().merge("PATH", directory.resolve("bin").toString(), (usual, own) -> own + ":" + usual);
        shell.environment().put("SIGNING_PASSWORD", "for-this-test");
        var exit = shell.start().waitFor();
        var printed = Files.readString(output, StandardCharsets.UTF_8);
        assertThat(exit).as(printed).isZero();
        return printed;
    }

    private Path withAddedEntry(Path jar) throws IOException {
        var copy = Files.copy(jar, directory.resolve("added.jar"));
        try (var zip = FileSystems.newFileSystem(copy)) {
            Files.writeString(zip.getPath("added.txt"), "added");
        }
        return copy;
    }

    /** Links to what the user's local repository has of others. */
    private Path repositoryWithoutOurs() throws IOException {
        var local = Path.of(String.valueOf(System.getProperty("user.home")), ".m2", "repository");
        var repository = directory.resolve("repository");
        link(local, repository, "io");
        link(local.resolve("io"), repository.resolve("io"), "genericark");
        return repository;
    }

    private static void unlink(Path repository) throws IOException {
        try (var files = Files.walk(repository)) {
            for (var link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    private static void link(Path from, Path to, String but) throws IOException {
        Files.createDirectories(to);
        if (Files.isDirectory(from)) {
            try (var entries = Files.newDirectoryStream(from, entry -> !entry.endsWith(but))) {
                for (var entry : entries) {
                    Files.createSymbolicLink(to.resolve(from.relativize(entry)), entry);
                }
            }
        }
    }
}
