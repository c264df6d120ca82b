package io.genericark.demo.cluster;

import io.genericark.admin.AdminReply;
import io.genericark.admin.NodeReport;
import io.genericark.core.NodeId;
import io.genericark.core.state.MembershipState;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A cluster of real nodes on this machine, with a client and a watcher, and all that can be done to it. Lives in a
 * temporary directory; {@link #close} ends every process and removes the directory, unless {@link #keepFiles} was called.
 */
public final class DemoCluster implements AutoCloseable {
    private static final Duration DEATH = Duration.ofSeconds(10);
    private static final int NEED_A_STORE = 2;
    private static final List<String> SCRIPTS = List.of("http-echo", "demo-disk", "http-service.js");
    private static final Pattern VOTE_IDLE = Pattern.compile(": (idle|answers slowly)");

    private final Timeline timeline;
    private final List<NodeId> nodes;
    private final Path directory;
    private final ProcessMarker mark =
            new ProcessMarker("ARK_DEMO", Long.toString(ProcessHandle.current().pid()));
    private final Map<NodeId, NodeProcess> processes = new LinkedHashMap<>();
    private final Map<NodeId, Integer> servicePorts = new LinkedHashMap<>();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final ClientPath clientPath;
    private final AwsPlace aws;
    private final Network network;
    private final EventFollower events;
    private final ServiceClient client;
    private final OwnerWatch watch;
    private final Admin admin;
    private final Orders orders;
    private final boolean hasStore;
    private boolean filesKept;
    private boolean ended;

    private interface Service {
        void begin(DemoCluster cluster) throws IOException;
    }

    /** What the nodes run; it may keep files in the directory of the cluster. */
    private interface Program {
        Installation in(Path directory) throws IOException;
    }

    private DemoCluster(
            List<NodeId> nodes,
            ClientPath clientPath,
            String moreSettings,
            Program program,
            Timeline timeline,
            boolean hasStore)
            throws IOException {
        this.timeline = timeline;
        this.clientPath = clientPath;
        this.hasStore = hasStore;
        this.nodes = List.copyOf(nodes);
        directory = Files.createTempDirectory("ark-demo-");
        var installation = program.in(directory);
        var ports = new FreePorts();
        nodes.forEach(node -> servicePorts.put(node, ports.next()));
        network = open(Network.open(nodes, ports));
        aws = open(new AwsPlace(nodes, ports));
        events = open(new EventFollower(timeline));
        client = open(new ServiceClient(
                clientPath.asked(aws), clientPath.from(aws), clientPath.tries(aws), servicePorts, timeline));
        watch = open(new OwnerWatch(servicePorts, timeline));
        var key = NodeFiles.writeKey(directory);
        var settings = (hasStore ? NodeFiles.makeStore(directory) : clientPath.settings()) + moreSettings;
        for (var node : nodes) {
            var files = NodeFiles.of(directory, node);
            files.write(node, nodes, network, installation, key, settings);
            processes.put(node, new NodeProcess(node, files, installation, environment(node), mark));
        }
        admin = new Admin(nodes.stream().collect(Collectors.toMap(node -> node, this::adminSocket)));
        orders = new Orders(admin, this::adminSocket, timeline);
    }

    /** What tells a node where its AWS is. */
    private Map<String, String> environment(NodeId node) {
        return Map.of(
                "AWS_ENDPOINT_URL", aws.endpoint().toString(),
                "AWS_EC2_METADATA_SERVICE_ENDPOINT",
                        aws.imds(clientPath.instance(aws, node)).toString());
    }

    /**
     * Starts all nodes, creates the resources and brings them in service; returns when its clients are answered. Two nodes have a store as their
     * third vote. Of the script kits, the nodes have only those that the scenarios use.
     */
    public static DemoCluster start(
            List<NodeId> nodes, ClientPath clientPath, Installation installation, Timeline timeline)
            throws IOException {
        return start(nodes, clientPath, "", installation, timeline);
    }

    /** Starts a cluster with further lines in the configuration of each node. */
    public static DemoCluster start(
            List<NodeId> nodes, ClientPath clientPath, String settings, Installation installation, Timeline timeline)
            throws IOException {
        Program program = directory -> installation.withOnly(SCRIPTS, directory);
        return start(nodes, clientPath, settings, program, timeline, nodes.size() == NEED_A_STORE, DemoCluster::serve);
    }

    /** Starts a cluster with all kits of the installation, including those that are added to it later. */
    public static DemoCluster startWithAllKits(
            List<NodeId> nodes, ClientPath clientPath, Installation installation, Timeline timeline)
            throws IOException {
        return start(
                nodes, clientPath, "", _ -> installation, timeline, nodes.size() == NEED_A_STORE, DemoCluster::serve);
    }

    /** Starts all nodes, without a store; returns when they have joined. */
    public static DemoCluster startWithoutResources(List<NodeId> nodes, Installation installation, Timeline timeline)
            throws IOException {
        return start(nodes, ClientPath.ROUTE_TABLE, "", _ -> installation, timeline, false, cluster -> {});
    }

    private static DemoCluster start(
            List<NodeId> nodes,
            ClientPath clientPath,
            String settings,
            Program program,
            Timeline timeline,
            boolean hasStore,
            Service then)
            throws IOException {
        var cluster = new DemoCluster(nodes, clientPath, settings, program, timeline, hasStore);
        var hook = new Thread(cluster::close, "demo-end");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            cluster.form();
            then.begin(cluster);
            return cluster;
        } catch (ScenarioFailed e) {
            cluster.keepFiles();
            cluster.close();
            throw new ScenarioFailed(
                    "the cluster did not come up: " + e.getMessage() + "; logs are kept in " + cluster.directory);
        }
    }

    private void form() throws IOException {
        timeline.add("demo", "starting " + nodes + " in " + directory);
        for (var process : processes.values()) {
            run(process);
            events.follow(process.node(), process.files().adminSocket());
        }
        client.start();
        watch.start();
        Waiting.until("all nodes join the cluster", () -> nodes.stream().allMatch(this::isHealthy));
    }

    private void serve() throws IOException {
        new DemoResources(nodes, servicePorts).create(orders, clientPath.kit(), clientPath.inTheDemo(aws, directory));
        awaitService();
    }

    /** Waits until the VIP answers and goes on answering, and the restore that led to it has ended. */
    public NodeId awaitService() {
        var enough = client.answered() + 20;
        return Waiting.untilPresent(
                clientPath.asked(aws) + " answers, and its node says that it is in service",
                () -> client.answered() < enough
                        ? Optional.empty()
                        : client.answeredBy().filter(this::reportsInService));
    }

    private boolean reportsInService(NodeId node) {
        return admin.snapshot(node)
                .filter(reply ->
                        reply.state().statusOf(DemoResources.WEB, node).state().inService())
                .isPresent();
    }

    /** Whether this node is joined, holds a lease, and knows that all nodes are joined. */
    private boolean isHealthy(NodeId node) {
        requireAlive(node);
        return admin.snapshot(node)
                .filter(reply -> reply.node().quorum() == NodeReport.Quorum.YES)
                .filter(DemoCluster::allJoined)
                .isPresent();
    }

    private void requireAlive(NodeId node) {
        if (!process(node).isRunning()) {
            throw new ScenarioFailed(
                    node + " has ended; its log: " + process(node).files().log());
        }
    }

    private static boolean allJoined(AdminReply.Snapshot reply) {
        return reply.state().isFormed()
                && reply.state().nodes().values().stream().allMatch(node -> node.presence() == MembershipState.JOINED);
    }

    private <T extends AutoCloseable> T open(T part) {
        opened.push(part);
        return part;
    }

    private NodeProcess process(NodeId node) {
        var process = processes.get(node);
        if (process == null) {
            throw new IllegalArgumentException("there is no node " + node + "; there are " + nodes);
        }
        return process;
    }

    public List<NodeId> nodes() {
        return nodes;
    }

    public AwsPlace aws() {
        return aws;
    }

    public ServiceClient client() {
        return client;
    }

    public OwnerWatch watch() {
        return watch;
    }

    public Admin admin() {
        return admin;
    }

    public Timeline timeline() {
        return timeline;
    }

    public ClientPath clientPath() {
        return clientPath;
    }

    public Path directory() {
        return directory;
    }

    public Path adminSocket(NodeId node) {
        return process(node).files().adminSocket();
    }

    /** Whether the cluster has told of an event with this text in it. */
    public boolean hasEventWith(String text) {
        return events.hasEventWith(text);
    }

    /** Waits until every node that runs is joined, and says so of all. */
    public void awaitAllJoined() {
        Waiting.until("all nodes are joined again", () -> nodes.stream().allMatch(this::isHealthy));
    }

    /** Waits until a running node says that another one is lost. */
    public void awaitLost(NodeId lost, NodeId says) {
        Waiting.until(
                says + " says that " + lost + " is lost",
                () -> admin.snapshot(says)
                        .map(reply -> reply.state().nodes().get(lost))
                        .filter(node -> node.presence() == MembershipState.LOST)
                        .isPresent());
    }

    /** Waits until a node has loaded the kits of all resources: until it can take them over at once. */
    public void awaitKits(NodeId node) {
        orders.awaitKits(node, DemoResources.kits(clientPath.kit()));
    }

    /**
     * With a store, waits until the other node can take over at once: it has loaded the kits, and the vote rests. Otherwise there are further
     * nodes, and no vote to wait for.
     */
    public void awaitSuccessorOf(NodeId owner) {
        if (hasStore) {
            nodes.stream().filter(node -> !node.equals(owner)).forEach(node -> {
                awaitKits(node);
                Waiting.until(
                        "the vote of the store rests",
                        () -> admin.snapshot(node)
                                .filter(reply -> VOTE_IDLE
                                        .matcher(reply.node().store().text())
                                        .find())
                                .isPresent());
            });
        }
    }

    /** The ids of all processes of a node: the node, its kit-host, its guard, services, actions under way. */
    public List<Long> processes(NodeId node) {
        return process(node).processes();
    }

    public void start(NodeId node) throws IOException {
        timeline.add("demo", "starting " + node);
        run(process(node));
    }

    /** Starts a node with further variables in its environment. */
    public void start(NodeId node, Map<String, String> variables) throws IOException {
        process(node).variables(variables);
        start(node);
    }

    /** Starts nothing any more when all this is being taken apart. */
    private synchronized void run(NodeProcess process) throws IOException {
        if (ended) {
            throw new ScenarioFailed("the demo is ending");
        }
        process.start();
    }

    /** SIGKILL to node, kit-host, guard and services, as when a machine loses power. */
    public void kill(NodeId node) {
        timeline.add("demo", "SIGKILL to everything of " + node + ": node, kit-host, guard, service");
        process(node).killEverything();
    }

    /** SIGKILL to the service, and nothing else. */
    public void killService(NodeId node) {
        var servers = process(node).servicesWith(DemoResources.SERVER);
        if (servers.isEmpty()) {
            throw new ScenarioFailed("no service runs on " + node);
        }
        timeline.add("demo", "SIGKILL to the service on " + node + ", pid " + servers);
        servers.forEach(pid -> Signals.process(pid, Signals.Signal.KILL));
    }

    /** Whether its node process runs and is not frozen. */
    public boolean isAwake(NodeId node) {
        return process(node).isAwake();
    }

    public void freeze(NodeId node) {
        timeline.add("demo", "SIGSTOP to the node process of " + node);
        process(node).freeze();
    }

    public void thaw() {
        timeline.add("demo", "SIGCONT to every node");
        processes.values().forEach(NodeProcess::thaw);
    }

    /** Gives a command of {@code ark} at a node until the cluster's state has its effect. Blocks. */
    public void order(NodeId through, String line) {
        orders.give(through, line);
    }

    /** Gives a command of {@code ark} at a node once, and shows what it prints. Blocks. */
    public CommandOutput ask(NodeId through, String line) {
        timeline.add("demo", line);
        var said = orders.ask(through, line);
        said.text().lines().forEach(printed -> timeline.add(through.value(), printed));
        return said;
    }

    public NodeFiles files(NodeId node) {
        return process(node).files();
    }

    /** The port at which the service of a node listens. */
    public int servicePort(NodeId node) {
        return Objects.requireNonNull(servicePorts.get(node));
    }

    /** Heartbeats and consensus of this node reach nobody, and nobody's reach it. */
    public void partition(NodeId node) {
        timeline.add("demo", "cutting " + node + " off from the other nodes");
        network.cutOff(node);
    }

    /** Undoes partitions and faults of AWS. */
    public void heal() {
        timeline.add("demo", "network and AWS are whole again");
        network.repair();
        aws.liftFaults();
    }

    /** Leaves configuration, state and logs behind when this ends; what fails because of the end is not worth it. */
    public synchronized void keepFiles() {
        filesKept = !ended;
    }

    /** The witnesses go first: the end of the demo is no outage. */
    @Override
    public synchronized void close() {
        ended = true;
        watch.close();
        client.close();
        events.close();
        processes.values().forEach(NodeProcess::thaw);
        MarkedProcesses.killAll(mark, DEATH);
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception e) {
                timeline.add("demo", "while ending: " + e);
            }
        }
        if (!filesKept) {
            delete(directory);
        }
    }

    private static void delete(Path directory) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " could not be removed", e);
        }
    }
}
