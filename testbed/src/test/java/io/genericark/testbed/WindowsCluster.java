package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.process.Signals;
import io.genericark.testing.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.function.Executable;

/**
 * Nodes on one {@link Wine}, with a simulated AWS. {@code node-a} is the machine's service, set up by {@code install.cmd} and
 * {@code ark init}; the others run from directories of their own.
 */
final class WindowsCluster implements AutoCloseable {
    private static final int FIRST_PORT = 7401;
    private static final int LAST_LINES = 30;

    private final Path root;
    private final Wine wine;
    private final List<NodeId> ids;
    private final Set<NodeId> witnesses;
    private final Map<NodeId, TextFile> logs = new ConcurrentHashMap<>();

    /** A process of a node, by its main class. */
    enum Part {
        NODE("AgentMain"),
        GUARD("GuardMain"),
        KIT_HOST("KitHostMain");

        private final String main;

        Part(String main) {
            this.main = main;
        }
    }

    /** Makes nothing yet. */
    WindowsCluster(Path root, List<NodeId> ids) throws IOException {
        this(root, ids, Set.of());
    }

    WindowsCluster(Path root, List<NodeId> ids, Set<NodeId> witnesses) throws IOException {
        Prerequisites.requireProgram("curl", "curl");
        this.root = root;
        this.ids = ids;
        this.witnesses = witnesses;
        wine = new Wine(Files.createDirectory(root.resolve("wine")));
    }

    /** Starts the machine, and no node yet. */
    WineAws boot(String topology) throws IOException, InterruptedException {
        wine.start(WineAws.VARIABLES);
        return new WineAws(wine, topology, root.resolve("aws-sim.log"));
    }

    Wine wine() {
        return wine;
    }

    /**
     * Sets up and starts all nodes. The lease is long, because nine JVMs under Wine keep two cores busy.
     *
     * @param options further ones for {@code ark init}
     */
    void form(String... options) throws IOException, InterruptedException {
        var installed = wine.run("cmd", "/c", Wine.PROGRAM + "\\install.cmd");
        assertThat(installed.text()).contains("The service ark is installed. Next: ark init");
        var init = new ArrayList<>(List.of("init", "--cluster", "windows", "--timing", "wan", "--name", A.value()));
        for (var i = 0; i < ids.size(); i++) {
            var role = witnesses.contains(ids.get(i)) ? "--witness" : "--node";
            init.addAll(List.of(role, ids.get(i) + "=127.0.0." + (1 + i) + ":" + (FIRST_PORT + i)));
        }
        init.addAll(List.of(options));
        assertThat(ark(A, init.toArray(String[]::new))).contains("and its service runs");
        for (var id : ids.subList(1, ids.size())) {
            ark(A, "init", "--join", home(A) + "\\join.conf", "--name", id.value(), "--directory", home(id));
            start(id);
        }
        ids.stream().filter(id -> !witnesses.contains(id)).forEach(this::awaitReady);
        eventually().untilAsserted(() -> assertThat(wine.ark("status").text()).contains("quorum 3 of 3"));
    }

    /** Waits until a node that has started since its log was marked could take a service. */
    void awaitReady(NodeId id) {
        TestCluster.awaitLine(log(id), id + " holds a lease");
        eventually()
                .untilAsserted(
                        () -> assertThat(tryArk(id, "node", "show", id.value()).text())
                                .containsPattern("running, \\d+ kits"));
    }

    static String home(NodeId id) {
        return id.equals(A) ? "C:\\ProgramData\\ark" : "C:\\" + id;
    }

    static String scripts(NodeId id) {
        return home(id) + (id.equals(A) ? "\\state\\scripts" : "\\scripts");
    }

    /** Starts a node. Wine has no recovery actions, so the service is started by hand, too. */
    void start(NodeId id) throws IOException, InterruptedException {
        if (id.equals(A)) {
            assertThat(wine.run("net", "start", "ark").exitCode()).isZero();
        } else {
            var _ = wine.start(
                    Wine.arkCommand("agent", "--config", home(id) + "\\ark.conf"), root.resolve(id + ".log"));
        }
    }

    /** Runs a command at a node; it must succeed. */
    String ark(NodeId id, String... words) throws IOException, InterruptedException {
        var result = tryArk(id, words);
        assertThat(result.exitCode())
                .as("%s: %s", List.of(words), result.text())
                .isZero();
        return result.text();
    }

    Wine.Result tryArk(NodeId id, String... words) throws IOException, InterruptedException {
        var all = new ArrayList<>(List.of(words));
        if (!id.equals(A)) {
            all.addAll(0, List.of("--socket", home(id) + "\\run\\admin.sock"));
        }
        return wine.ark(all.toArray(String[]::new));
    }

    /** The Linux process ids of one part of a node. */
    List<Long> processes(NodeId id, Part part) {
        return wine.processes(part.main, part == Part.KIT_HOST ? "\"node\":\"" + id : home(id) + "\\");
    }

    /** Kills parts of a node. All are stopped first, so that none of them reacts to the death of another. */
    void kill(NodeId id, List<Part> parts) {
        var pids = parts.stream().flatMap(part -> processes(id, part).stream()).toList();
        assertThat(pids).as("%s of %s", parts, id).hasSameSizeAs(parts);
        pids.forEach(pid -> Signals.process(pid, Signals.Signal.STOP));
        pids.forEach(pid -> Signals.process(pid, Signals.Signal.KILL));
        eventually().until(() -> pids.stream().noneMatch(ProcFiles::isAlive));
    }

    TextFile log(NodeId id) {
        return logs.computeIfAbsent(id, _ -> new TextFile(wine.file(home(id) + "\\state\\ark.log")));
    }

    /** Runs a test, and shows what the nodes wrote if it fails. */
    void withTails(Executable test) throws Throwable {
        try {
            test.execute();
        } catch (Throwable failure) {
            System.err.println("---- the service\n" + new TextFile(wine.file(home(A) + "\\service.log")).text());
            for (var id : ids) {
                var lines = log(id).lines();
                System.err.println(lines.stream()
                        .skip(Math.max(0, lines.size() - LAST_LINES))
                        .collect(Collectors.joining("\n", "---- " + id + "\n", "")));
            }
            throw failure;
        }
    }

    @Override
    public void close() throws IOException {
        wine.close();
    }
}
