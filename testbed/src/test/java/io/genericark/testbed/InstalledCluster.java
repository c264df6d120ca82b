package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Debian machines that find the packages of this build in {@code /packages}, and are set up by the commands of docs/start/install.md. As an
 * extension of a test, it prints their journals after a failure.
 */
final class InstalledCluster implements AutoCloseable, TestExecutionExceptionHandler {
    static final Path PACKAGES = Path.of(Objects.requireNonNull(System.getProperty("ark.root")), "build", "packages");
    static final String INSTALL = "apt-get install -y /packages/generic-ark_*_amd64.deb";
    static final List<String> THREE = List.of("node-a", "node-b", "node-c");

    private static final String THIRD_NODE = "## A third node instead of a store";

    /** Makes this package with a lower version, and another name for a jar. */
    private static final String MAKE_PREVIOUS = """
            cd /previous
            dpkg-deb --raw-extract /packages/generic-ark_*_amd64.deb files
            sed -i 's/^Version: .*/Version: 0.0.1/' files/DEBIAN/control
            mv files/opt/ark/plugins/ip-address-*.jar files/opt/ark/plugins/ip-address-0.0.1.jar
            dpkg-deb -Znone --build files previous.deb
            rm -r files
            """;

    private final List<String> nodes;
    private @Nullable Machines machines;
    private @Nullable MachineClient client;

    /** Disturbs the cluster, and returns when that has had its effect. */
    interface Disturbance {
        void on(String owner) throws Exception;
    }

    InstalledCluster(List<String> nodes) {
        this.nodes = nodes;
    }

    /** @param options of {@code testbed/machines/boot} */
    void boot(String... options) throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of(options));
        words.add("--bind-ro=" + PACKAGES + ":/packages");
        nodes.forEach(node -> words.add(node + "=" + address(node)));
        machines = Machines.make(words.toArray(String[]::new));
        machines.on(nodes.toArray(String[]::new));
    }

    /** Boots minimal machines, and installs a package to upgrade from: the released one, or else one made of this build. */
    void bootWithPrevious(Path directory, Optional<Path> released)
            throws IOException, InterruptedException, ExecutionException {
        MinimalMachines.bootWithSshAndCurl(this, "--bind=" + directory + ":/previous");
        if (released.isPresent()) {
            Files.copy(released.get(), directory.resolve("previous.deb"));
        } else {
            on("node-a", MAKE_PREVIOUS);
        }
        onAll("apt-get install -y /previous/previous.deb");
    }

    String address(String node) {
        return "10.0.0." + (11 + nodes.indexOf(node));
    }

    Machines machines() {
        return Objects.requireNonNull(machines, "not booted");
    }

    MachineClient client() {
        return Objects.requireNonNull(client, "not watched");
    }

    /** All commands must succeed; returns what they said. */
    String on(String node, String commands) throws IOException, InterruptedException {
        return machines().paste(node, commands);
    }

    /** Runs commands on all machines at the same time, and returns their output. */
    String onAll(String commands) throws InterruptedException, ExecutionException {
        var runs = nodes.stream()
                .<Callable<String>>map(node -> () -> on(node, commands))
                .toList();
        var said = new StringBuilder();
        try (var threads = Executors.newCachedThreadPool()) {
            for (var run : threads.invokeAll(runs)) {
                said.append(run.get()).append('\n');
            }
        }
        return said.toString();
    }

    static String commandsForThreeNodes() throws IOException {
        return PageCommands.of("start/install.md")
                .between(THIRD_NODE, "A [witness]")
                .commands();
    }

    static String commandsForTheKit() throws IOException {
        return PageCommands.of("start/quickstart.md")
                .between("## 1. A kit", "## 2. ")
                .commands();
    }

    /** Puts the page of the quick start into service, with a virtual IP. */
    void serve() throws IOException, InterruptedException {
        awaitAllOnline();
        on("node-a", commandsForTheKit());
        on(
                "node-a",
                PageCommands.of("start/install.md")
                        .between("### 4. A service", THIRD_NODE)
                        .commands());
    }

    /** The process of the page on this node. */
    String servicePid(String node) throws IOException, InterruptedException {
        // the brackets keep grep from finding itself
        return on(node, "grep -lsax '/tmp/hello[.]" + node + ".web' -z /proc/[0-9]*/cmdline | cut -d/ -f3");
    }

    void watch(Duration interval, Path output) throws IOException {
        client = new MachineClient(machines(), nodes.stream().map(this::address).toList(), interval, output);
    }

    void awaitAllOnline() {
        eventually()
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(machines()
                                .run(nodes.getLast(), "ark node list")
                                .text()
                                .lines())
                        .filteredOn(line -> line.matches("node-. +online .*"))
                        .hasSameSizeAs(nodes));
    }

    /**
     * Waits until the node has made its last class-data archive. That is the large one of the kit-host, because the kit of
     * the address is a jar.
     */
    void awaitArchives(String node) {
        eventually()
                .atMost(Duration.ofMinutes(15))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(on(node, "ls /opt/ark/cds")).contains("kit-host.jsa"));
    }

    void assertArchivesAreUsed(String node) {
        eventually()
                .untilAsserted(() -> assertThat(on(
                                node,
                                "for pid in $(pgrep -x java); do grep -o '/opt/ark/cds/.*' /proc/$pid/maps || :; done"))
                        .contains("agent.jsa", "guard.jsa", "kit-host.jsa"));
    }

    /** Asserts that there were never two owners, prints how long clients waited, and returns the nodes that have served. */
    List<String> observe(String what, Disturbance disturbance) throws Exception {
        disturbance.on(client().forget());
        client().awaitAnswer();
        var answers = client().answers();
        assertThat(answers.ofFormerOwners()).as("two owners after: %s", what).isEmpty();
        System.out.printf(
                Locale.ROOT,
                "interruption: %5.2f s  %s (%s)%n",
                answers.longestGap().toMillis() / 1000.0,
                what,
                String.join(", then ", answers.nodes()));
        return answers.nodes();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        if (machines != null) {
            for (var node : nodes) {
                System.err.println("---- " + node);
                System.err.println(machines.run(node, "journalctl -u ark -n 60 -o short-precise --no-pager")
                        .text());
            }
        }
        throw failure;
    }

    @Override
    public void close() throws IOException {
        if (machines != null) {
            machines.close();
            machines = null;
        }
    }
}
