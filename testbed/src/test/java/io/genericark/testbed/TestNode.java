package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminClient;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.codec.SubmitResult;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.demo.cluster.Installation;
import io.genericark.process.ClassArchives;
import io.genericark.process.ClassPath;
import io.genericark.process.Signals;
import io.genericark.process.Signals.Signal;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.command.NodeCommandClient;
import io.genericark.shell.interactive.LineRunner;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Time;
import io.genericark.testing.ChildEnvironment;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One node: {@code ark agent} in a process, its children, and its files. For one thread, but for {@link #submit}. */
final class TestNode {
    private static final long ANSWER_MILLIS = 60_000;

    private final NodeId id;
    private final String cluster;
    private final Path home;
    private final TextFile log;
    private final TextFile guardLog;
    private Optional<String> build = Optional.empty();
    private List<String> machine = List.of();
    private Optional<Path> launcher = Optional.empty();
    private Map<String, String> awsVariables = Map.of();
    private final Map<String, String> variables = new HashMap<>();
    private @Nullable Process process;
    private boolean isKilled;
    private boolean hasOwnSession;
    private boolean hasLoginVariables = true;

    TestNode(NodeId id, String cluster, Path home) {
        this.id = id;
        this.cluster = cluster;
        this.home = home;
        log = new TextFile(logFile());
        guardLog = new TextFile(guardLogFile());
        Starvation.OF_THIS_JVM.watch(logFile());
        Starvation.OF_THIS_JVM.watch(guardLogFile());
    }

    NodeId id() {
        return id;
    }

    Path home() {
        return home;
    }

    /** A stand-in, where a test puts one. */
    Path systemctl() {
        return home.resolve("systemd").resolve("systemctl");
    }

    Path stateDir() {
        return home.resolve("state");
    }

    Path logFile() {
        return home.resolve("node.log");
    }

    private Path guardLogFile() {
        return home.resolve("guard.log");
    }

    /** The node's own copy of the cluster's keys. */
    Path keyFile() {
        return home.resolve("cluster.key");
    }

    /** Writes the configuration; {@code shared} is what is the same on all nodes. */
    void configure(String shared) throws IOException {
        Files.createDirectories(home.resolve("scripts"));
        Files.createDirectories(home.resolve("plugins"));
        var python = System.getProperty("ark.python", id.equals(TestCluster.B) ? "system" : "auto");
        var unlessShared = "ark.kits { python = " + python + ", secrets-dir = secrets }\n";
        Files.writeString(home.resolve("node.conf"), unlessShared + shared + """
                ark.node { name = %s, state-dir = state, run-dir = run }
                ark.guard.log-file = guard.log
                ark.plugins-dir = plugins
                ark.standby.interval = 1 s
                ark.kits { ocf-root = ocf, systemctl = "%s" }
                """.formatted(id, systemctl()));
    }

    /** Adds settings, which replace those before them from the next start on. */
    void configureToo(String settings) throws IOException {
        Files.writeString(home.resolve("node.conf"), settings + "\n", StandardOpenOption.APPEND);
    }

    boolean isConfiguredWithStore() throws IOException {
        return Files.readAllLines(home.resolve("node.conf")).stream().anyMatch(line -> line.startsWith("ark.store "));
    }

    /** Sets the class path for the node's next start; without one it runs the current version. */
    void run(Optional<String> classPath) {
        build = classPath;
    }

    /** From its next start on, it lacks {@code HOME} and the user's name, as a system service does. */
    void runWithoutLoginVariables() {
        hasLoginVariables = false;
    }

    /** From its next start on, the node has the shipped script kits, as when it is installed, and runs as the arguments of this command. */
    void installIn(List<String> command) {
        machine = List.copyOf(command);
    }

    /**
     * From its next start on it leads a session, as under systemd. In the test's session, its priority leaves its kit-host hardly any of the
     * share that this session gets of a busy machine.
     */
    void runInOwnSession() {
        hasOwnSession = true;
    }

    /** From its next start on, the node is started by the launcher of this installation. */
    void runInstalled(Path ark) {
        launcher = Optional.of(ark);
    }

    /** Instead of the variables that this process has for AWS, from the next start on. */
    void awsVariables(Map<String, String> variables) {
        awsVariables = Map.copyOf(variables);
    }

    /** Further variables for the node and its children, from the next start on. */
    void variables(Map<String, String> more) {
        variables.putAll(more);
    }

    void start() throws IOException {
        if (isKilled) {
            eventually().until(() -> !isRunning());
            isKilled = false;
        }
        if (isRunning()) {
            return;
        }
        var command = new ArrayList<>(machine);
        command.add(Path.of(Objects.requireNonNull(System.getProperty("java.home")), "bin", "java")
                .toString());
        command.addAll(Installation.FLAGS);
        command.addAll(Installation.NODE_FLAGS);
        if (!machine.isEmpty()) {
            command.add("-Dark.home=" + System.getProperty("ark.root"));
        }
        distribution().filter(dist -> build.isEmpty()).ifPresent(dist -> {
            command.add("-Dark.dist=" + dist);
            command.addAll(ClassArchives.options(ClassArchives.Role.AGENT, dist));
        });
        command.addAll(build.isPresent() ? List.of("-cp", build.get()) : classPathOptions());
        command.addAll(List.of(
                "io.genericark.node.AgentMain",
                "agent",
                "--config",
                home.resolve("node.conf").toString()));
        launcher.ifPresent(ark -> {
            command.subList(0, command.indexOf("agent")).clear();
            command.addFirst(ark.toString());
        });
        if (hasOwnSession) {
            command.addFirst("setsid");
        }
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()));
        builder.environment().put("TMPDIR", home.toString()); // deleted after the tests
        ChildEnvironment.clean(builder).putAll(awsVariables);
        if (!hasLoginVariables) {
            builder.environment().keySet().removeAll(List.of("HOME", "USER", "LOGNAME"));
        }
        builder.environment().putAll(variables);
        process = builder.start();
    }

    /** The distribution that this build has made; empty in development. */
    static Optional<Path> distribution() {
        var root = System.getProperty("ark.root");
        return root == null
                ? Optional.empty()
                : Optional.of(Path.of(root, "build", "dist")).filter(dist -> Files.isDirectory(dist.resolve("lib")));
    }

    /** The jar of a shipped kit. Test nodes begin without any. */
    static Path kitJar(String kit) throws IOException {
        var dist = distribution();
        require(dist.isPresent(), "there is no distribution; mvn package makes it");
        try (var plugins = Files.newDirectoryStream(dist.orElseThrow().resolve("plugins"), kit + "-*.jar")) {
            return plugins.iterator().next();
        }
    }

    /** The class path options of a node: those of the distribution, or else the class path of the test. */
    private static List<String> classPathOptions() {
        var dist = distribution();
        return dist.isPresent()
                ? new Installation(dist.get(), dist.get()).nodeClassPathOptions()
                : List.of("-cp", ClassPath.forChildren());
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Fails with the exit code and the log if it was started and has ended. */
    void assertNotEnded() {
        if (process != null && !process.isAlive()) {
            throw new AssertionError(
                    id + " has ended with " + process.exitValue() + ":\n" + String.join("\n", log.lines()));
        }
    }

    Process process() {
        return Objects.requireNonNull(process, "never started");
    }

    // ---- its processes --------------------------------------------------------------------------------------------

    /** The mark that everything of this node carries. */
    String mark() {
        return cluster + "/" + id + "@" + stateDir().toAbsolutePath().normalize();
    }

    /** Kit-host, services and running actions. */
    List<Long> marked() {
        return ProcFiles.marked("ARK_GUARD", mark());
    }

    Optional<Long> kitHost() {
        return marked().stream()
                .filter(pid -> ProcFiles.commandLine(pid).contains("KitHostMain"))
                .findFirst();
    }

    /** Found by its command line, so that it is found after its node has ended too. */
    Optional<Long> guard() {
        return ProcessHandle.allProcesses()
                .map(ProcessHandle::pid)
                .filter(pid -> ProcFiles.isAlive(pid)
                        && ProcFiles.commandLine(pid).contains("GuardMain")
                        && ProcFiles.commandLine(pid).contains(guardLogFile().toString()))
                .findFirst();
    }

    /** Kills only the node process: its guard releases everything, and tells the other nodes. */
    void kill() {
        Starvation.OF_THIS_JVM.faultFollows();
        process().destroyForcibly();
        isKilled = true;
    }

    /** Kills the node and these helpers as if at the same instant: the node cannot replace a helper, and no helper sees the node die. */
    void killWith(long... helpers) {
        signal(Signal.STOP);
        for (var helper : helpers) {
            Signals.process(helper, Signal.KILL);
        }
        kill();
    }

    void signal(Signal signal) {
        Starvation.OF_THIS_JVM.faultFollows();
        Signals.process(process().pid(), signal);
    }

    /** Simulates a loss of power: nothing is released, and the other nodes get no last will. */
    void powerOff() {
        signal(Signal.STOP);
        guard().ifPresent(pid -> Signals.process(pid, Signal.KILL));
        marked().forEach(pid -> Signals.process(pid, Signal.KILL));
        endAll();
    }

    /** Ends everything that is or was of this node, in whatever state it is. Repeatable. */
    void endAll() {
        var pids = new ArrayList<Long>();
        if (isRunning()) {
            pids.add(process().pid());
        }
        guard().ifPresent(pids::add);
        pids.addAll(marked());
        pids.forEach(pid -> Signals.process(pid, Signal.KILL));
        marked().forEach(pid -> Signals.process(pid, Signal.KILL));
    }

    /** Whether nothing that is or was of this node runs. */
    boolean isGone() {
        return !isRunning() && marked().isEmpty() && guard().isEmpty();
    }

    // ---- what it says ---------------------------------------------------------------------------------------------

    TextFile log() {
        return log;
    }

    TextFile guardLog() {
        return guardLog;
    }

    AdminReply.Snapshot snapshot() throws IOException {
        var reply = ask(new AdminRequest.GetSnapshot());
        if (reply instanceof AdminReply.Snapshot answer) {
            return answer;
        }
        throw new IOException(reply.toString());
    }

    /** The text of {@code ark status}, as the node itself renders it. */
    String renderedStatus() throws IOException {
        var text = new StringWriter();
        var console = Console.plain(new PrintWriter(text), new PrintWriter(text), Time.SYSTEM);
        NodeCommandClient.run(console, Map.of("ARK_SOCKET", adminSocket().toString()), List.of("status"))
                .orElseThrow(() -> new IOException("the node did not run ark status"));
        return text.toString();
    }

    /** What became of a command; an exception when nobody knows, or when no quorum was reached. */
    SubmitResult submit(Command command) throws IOException {
        var reply = ask(new AdminRequest.Submit(command, ANSWER_MILLIS));
        if (reply instanceof AdminReply.Submitted submitted) {
            return submitted.outcome();
        }
        throw new IOException(reply.toString());
    }

    /** What an administrator reads at this node: data and messages of an {@code ark} command. */
    String ark(String... command) {
        var said = new StringWriter();
        var writer = new PrintWriter(said, true);
        ArkCommandLine.execute(
                Console.plain(writer, writer, Time.SYSTEM),
                Map.of("ARK_SOCKET", adminSocket().toString()),
                List.of(command));
        return said.toString();
    }

    /** Runs a file of commands as {@code ark -f} does; all of them must succeed. */
    void arkFile(Path commands) throws IOException {
        var said = new StringWriter();
        var writer = new PrintWriter(said, true);
        try (var lines = Files.newBufferedReader(commands)) {
            var code = new LineRunner(
                            Console.plain(writer, writer, Time.SYSTEM),
                            Map.of("ARK_SOCKET", adminSocket().toString()))
                    .script(lines);
            assertThat(code).as(said.toString()).isZero();
        }
    }

    Path adminSocket() {
        return home.resolve("run").resolve("admin.sock");
    }

    private AdminReply ask(AdminRequest request) throws IOException {
        try (var client = AdminClient.connect(adminSocket())) {
            return client.ask(request);
        }
    }
}
