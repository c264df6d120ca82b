package io.genericark.demo.cluster;

import io.genericark.kitclient.plugins.ShippedImports;
import io.genericark.node.AgentMain;
import io.genericark.process.ClassArchives;
import io.genericark.process.ClassPath;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The program that the nodes run: the one that this process belongs to.
 *
 * @param home the checkout or the unpacked distribution; has {@code scripts}
 * @param dist has {@code lib}, {@code plugins}, and perhaps class-data archives
 */
public record Installation(Path home, Path dist) {
    /** Flags of the launcher for every role; the same as in {@code ark}. */
    public static final List<String> FLAGS = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dpolyglot.engine.WarnInterpreterOnly=false",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xlog:disable",
            "-Xlog:all=error:stderr");

    /** The JVM options that the launcher adds for a node. */
    public static final List<String> NODE_FLAGS = List.of(
            "-Xmx64m",
            "-Xms16m",
            "-XX:MaxNewSize=4m",
            "-XX:MetaspaceSize=64m",
            "-Xss512k",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:AsyncDeflationInterval=0",
            "-Dorg.apache.ratis.thirdparty.io.netty.allocator.maxOrder=5",
            "-Dorg.apache.ratis.thirdparty.io.netty.leakDetection.level=disabled");

    private static final Pattern FIRST_JARS =
            Pattern.compile("/(core(?!-js)|jackson|jline|picocli|plugin-api|runtime|shell)-[^/]*$");
    private static final Pattern SCRIPT_JARS = Pattern.compile(
            "/(httpc|(ec2|elasticloadbalancingv2|iam|route53|sns|core-js|icu4j|js|python|regex|truffle)-)[^/]*$");

    /** The installation that the launcher {@code ark} has named to this process. */
    public static Installation ofThisProcess() {
        var home = told("ark.home").orElse(Path.of("")).toAbsolutePath();
        return new Installation(
                home,
                told("ark.dist").orElse(home.resolve("build").resolve("dist")).toAbsolutePath());
    }

    private static Optional<Path> told(String name) {
        return Optional.ofNullable(System.getProperty(name)).map(Path::of);
    }

    /**
     * A command line that runs one of our main classes.
     *
     * @param options for its JVM, beside those of every role
     */
    public List<String> command(List<String> options, String mainClass, List<String> arguments) {
        return command(options, List.of("-cp", classPath()), mainClass, arguments);
    }

    /** The command line of {@code ark agent}. */
    public List<String> nodeCommand(Path configuration) {
        var options = new ArrayList<>(NODE_FLAGS);
        options.addAll(ClassArchives.options(ClassArchives.Role.AGENT, dist));
        return command(
                options,
                nodeClassPathOptions(),
                AgentMain.class.getName(),
                List.of("agent", "--config", configuration.toString()));
    }

    private List<String> command(
            List<String> options, List<String> classPath, String mainClass, List<String> arguments) {
        var command = new ArrayList<String>();
        command.add(java().toString());
        command.addAll(FLAGS);
        command.addAll(options);
        command.add("-Dark.home=" + home);
        command.add("-Dark.dist=" + dist);
        command.addAll(classPath);
        command.add(mainClass);
        command.addAll(arguments);
        return command;
    }

    /** A copy with another home directory, whose scripts it runs. */
    public Installation withHome(Path other) {
        return new Installation(other, dist);
    }

    /**
     * The same program with a new home that has copies of only these entries of {@code scripts}. To read the others, each node would start
     * Python and JavaScript, which costs more CPU than the rest of its start.
     */
    public Installation withOnly(List<String> entries, Path newHome) throws IOException {
        var smaller = withHome(newHome);
        Files.createDirectories(smaller.scripts());
        for (var entry : entries) {
            if (Files.notExists(scripts().resolve(entry))) {
                throw new IOException(scripts().resolve(entry) + " is missing, and the demo needs this kit."
                        + " Next: copy it back from the distribution, or restore it with git");
            }
            try (var files = Files.walk(scripts().resolve(entry))) {
                for (var file : files.toList()) {
                    var copy = smaller.scripts().resolve(scripts().relativize(file));
                    Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
            for (var helper : ShippedImports.of(scripts().resolve(entry))) {
                var copy = smaller.scripts().resolve(scripts().relativize(helper));
                Files.createDirectories(copy.resolveSibling(""));
                Files.copy(helper, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return smaller;
    }

    /** The class path of kit-host and shell, in the order of the launcher; the demo itself has more on its own. */
    public String classPath() {
        return jars(_ -> true);
    }

    /** The JVM options that give a node its {@link ClassPath}. */
    public List<String> nodeClassPathOptions() {
        return List.of("-D" + ClassPath.SCRIPT_JARS + "=" + jars(SCRIPT_JARS.asPredicate()), "-cp", nodeClassPath());
    }

    /** The jars that the node's own process opens. */
    public String nodeClassPath() {
        return jars(SCRIPT_JARS.asPredicate().negate());
    }

    private String jars(Predicate<String> wanted) {
        try (var files = Files.list(dist.resolve("lib"))) {
            return files.map(Path::toString)
                    .filter(file -> file.endsWith(".jar"))
                    .filter(wanted)
                    .sorted(Comparator.comparing(
                                    (String jar) -> !FIRST_JARS.matcher(jar).find())
                            .thenComparing(jar -> SCRIPT_JARS.matcher(jar).find())
                            .thenComparing(Comparator.naturalOrder()))
                    .collect(Collectors.joining(File.pathSeparator));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The JDK of this process. */
    public Path jdk() {
        return Path.of(Objects.requireNonNull(System.getProperty("java.home"), "java.home"));
    }

    /** The path of the {@code java} program that this installation uses. */
    public Path java() {
        return jdk().resolve("bin").resolve("java");
    }

    /** The script kits. */
    public Path scripts() {
        return home.resolve("scripts");
    }

    /** The kit jars. */
    public Path plugins() {
        return dist.resolve("plugins");
    }

    /** What is missing for a demo, in a sentence for the operator; empty when nothing is. */
    public String missing() {
        if (!Files.isDirectory(scripts())) {
            return "there is no directory " + scripts() + ". Start the demo by the launcher: ./ark demo";
        }
        if (!Files.isDirectory(plugins())) {
            return "there is no directory " + plugins() + ". Start the demo by the launcher: ./ark demo";
        }
        return "";
    }
}
