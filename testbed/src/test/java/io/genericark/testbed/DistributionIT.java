package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.authoring.template.ApiRepository;
import io.genericark.demo.cluster.Installation;
import io.genericark.kitclient.plugins.PluginApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the build has put on the class path of a node, and what it has kept from there. */
class DistributionIT {
    private static final String[] FOR_TRIALS = {"awssim", "demo", "benchmark"};

    @Test
    void aNodeHasNoSimulatorDemoOrBenchmarkOnItsClassPath() throws IOException {
        var dist = TestNode.distribution().orElseThrow();

        assertThat(ownPackages(dist.resolve("lib"))).contains("node", "shell").doesNotContain(FOR_TRIALS);
        assertThat(ownPackages(dist.resolve("demo"))).containsExactlyInAnyOrder(FOR_TRIALS);
    }

    @Test
    void pluginApiAndTheShippedKitsHaveTheVersionOfTheProduct() throws IOException {
        var dist = TestNode.distribution().orElseThrow();
        var version = new ApiRepository(dist.resolve("maven")).version().orElseThrow();

        assertThat(PluginApi.VERSION).isEqualTo(version.replace("-SNAPSHOT", ""));
        var versions = new ArrayList<String>();
        try (var kits = Files.newDirectoryStream(dist.resolve("plugins"), "*-" + version + ".jar")) {
            for (var file : kits) {
                try (var jar = new JarFile(file.toFile())) {
                    var manifest = Objects.requireNonNull(jar.getManifest());
                    versions.add(String.valueOf(manifest.getMainAttributes().getValue("Plugin-Version")));
                }
            }
        }
        assertThat(versions).containsOnly(PluginApi.VERSION);
    }

    @Test
    void twoBuildsOfOneVersionHaveDifferentBuildIds(@TempDir Path other) throws Exception {
        var dist = TestNode.distribution().orElseThrow();
        var version = new ApiRepository(dist.resolve("maven")).version().orElseThrow();
        Debian.must(List.of("cp", "-r", dist + "/lib", dist + "/plugins", other.toString()));
        var identify = List.of(dist.resolve("../../dist/build-id").toString(), other.toString(), version);

        Debian.must(identify);
        var first = arkVersion(other);
        assertThat(first).matches(Pattern.quote(version) + "\\+[0-9a-f]{7}").isEqualTo(arkVersion(dist));

        Files.writeString(other.resolve("plugins/route53-kit-" + version + ".jar"), "changed");
        Debian.must(identify);
        assertThat(arkVersion(other)).startsWith(version + "+").isNotEqualTo(first);
    }

    private static String arkVersion(Path dist) throws IOException, InterruptedException {
        var java = Path.of(Objects.requireNonNull(System.getProperty("java.home")), "bin", "java");
        var command = new ArrayList<>(List.of(java.toString()));
        command.addAll(Installation.FLAGS);
        command.addAll(List.of("-cp", dist + "/lib/*", "io.genericark.shell.ArkMain", "version", "-o", "name"));
        return Debian.run(120, command).text().strip();
    }

    /** The packages {@code io.genericark.*} in the jars of a directory. */
    private static Set<String> ownPackages(Path directory) throws IOException {
        var packages = new TreeSet<String>();
        try (var jars = Files.newDirectoryStream(directory, "*.jar")) {
            for (var file : jars) {
                try (var jar = new JarFile(file.toFile())) {
                    jar.stream()
                            .map(JarEntry::getName)
                            .filter(name -> name.startsWith("io/genericark/") && name.endsWith(".class"))
                            .forEach(name -> packages.add(name.split("/", -1)[2]));
                }
            }
        }
        return packages;
    }
}
