package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Switchback;
import io.genericark.core.state.MembershipState;
import io.genericark.demo.cluster.Installation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Three nodes on loopback with the script kits and the resources that a test gives them. For one test;
 * closing it ends the nodes and everything that carries their marks.
 */
final class ScriptCluster implements AutoCloseable {
    static final List<NodeId> NODES = List.of(TestCluster.A, TestCluster.B, TestCluster.C);

    private static final AtomicInteger PORTS = new AtomicInteger(8_400);
    static final Policy POLICY =
            new Policy(1_000, 1, 240_000, 60_000, 30_000, 240_000, LocalRecovery.ON, Switchback.INTELLIGENT);

    private final TreeMap<NodeId, TestNode> nodes = new TreeMap<>();
    private final TreeMap<NodeId, Integer> ports = new TreeMap<>();
    private final Path root;
    private final List<NodeId> first;
    private final String name = "services-" + ProcessHandle.current().pid();
    private final String settings;

    /**
     * Writes all files; {@link #start} starts the nodes.
     *
     * @param settings further lines for the configuration of every node
     */
    ScriptCluster(Path root, String settings) throws IOException {
        this(root, NODES, settings);
    }

    ScriptCluster(Path root, List<NodeId> ids, String settings) throws IOException {
        this.root = root;
        this.first = ids;
        this.settings = settings;
        var key = root.resolve("cluster.key");
        Files.writeString(key, "0123456789abcdef0123456789abcdef0123456789abcdef\n");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        ids.forEach(this::place);
        var shared = shared(ids) + settings;
        for (var id : ids) {
            var node = new TestNode(id, name, root.resolve(id.value()));
            node.configure(shared);
            nodes.put(id, node);
        }
    }

    /** A cluster with one of this project's sample kits, such as {@code nginx.mjs}. */
    static ScriptCluster withSample(String file, Path root, String settings) throws IOException {
        return withSample(file, root, NODES, settings);
    }

    /** A cluster of these nodes with one of this project's sample kits. */
    static ScriptCluster withSample(String file, Path root, List<NodeId> ids, String settings) throws IOException {
        var project = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
        var scripts =
                new Installation(project, project).withOnly(List.of(file), root).scripts();
        return new ScriptCluster(root, ids, "ark.scripts-dir = \"" + scripts + "\"\n" + settings);
    }

    /**
     * The configuration that all nodes share. Its lease is longer than the default, so that the kits can be tested on a
     * busy machine too.
     */
    private String shared(List<NodeId> listed) {
        var list = listed.stream().map(this::entry).collect(Collectors.joining());
        return """
                ark.cluster { name = %s, key-file = "%s" }
                ark.timing { heartbeat = 250 ms, lease = 4 s, fence = 1 s, election { min = 1 s, max = 2 s } }
                ark.nodes = [
                %s]
                """.formatted(name, root.resolve("cluster.key"), list);
    }

    /** Gives a node two consecutive ports that no other node has, for its consensus and its heartbeats. */
    private void place(NodeId id) {
        ports.put(id, PORTS.getAndAdd(2));
    }

    private String entry(NodeId id) {
        return "  { name = %s, address = \"%s\", paths = [\"%s\"] }%n".formatted(id, consensus(id), path(id));
    }

    /** Where its consensus listens. */
    String consensus(NodeId id) {
        return at(Objects.requireNonNull(ports.get(id)));
    }

    /** A node's address on the one communication path. */
    String path(NodeId id) {
        return at(Objects.requireNonNull(ports.get(id)) + 1);
    }

    private static String at(int port) {
        return TestCluster.address(ProcessHandle.current().pid()) + ":" + port;
    }

    /** An address for a service, at which no node listens. */
    static InetSocketAddress freeAddress() {
        return new InetSocketAddress(TestCluster.address(ProcessHandle.current().pid()), PORTS.getAndAdd(2));
    }

    /** Starts a new node that knows only itself and one other. */
    void begin(NodeId id, NodeId contact) throws IOException {
        nodes.put(id, new TestNode(id, name, root.resolve(id.value())));
        move(id, contact);
        node(id).start();
    }

    /** Reconfigures a node for its next start: it is at other ports, and its file names only one other node. */
    void move(NodeId id, NodeId contact) throws IOException {
        place(id);
        node(id).configure(shared(List.of(contact, id)) + settings);
    }

    /** Adds a node that knows only itself and one other, and waits until it has joined. */
    void add(NodeId id, NodeId contact) throws IOException {
        begin(id, contact);
        assertThat(node(contact)
                        .ark("node", "add", id.value(), path(id), "--consensus", consensus(id), "--timeout", "4m"))
                .contains(id + " is a node of the cluster");
    }

    void start() throws IOException {
        for (var node : nodes.values()) {
            node.start();
        }
        for (var node : nodes.values()) {
            eventually().until(() -> {
                var reply = node.snapshot();
                return reply.node().leaseLeftMillis() > 0
                        && reply.node().kitHost().startsWith("running")
                        && first.stream().allMatch(id -> {
                            var known = reply.state().nodes().get(id);
                            return known != null && known.presence() == MembershipState.JOINED;
                        });
            });
        }
    }

    TestNode node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    /** A node that runs. */
    TestNode anyNode() {
        return nodes.values().stream().filter(TestNode::isRunning).findFirst().orElseThrow();
    }

    /**
     * A resource with this policy, extended to these nodes in their order, with some parameters of its own on each; once all of
     * them have its kit, which a busy machine may load late.
     */
    void create(
            Tag tag,
            String kit,
            List<NodeId> where,
            SortedMap<String, String> parameters,
            SortedMap<NodeId, SortedMap<String, String>> ofNodes)
            throws IOException {
        awaitKit(kit, where);
        var priorities = new TreeMap<NodeId, Integer>();
        where.forEach(id -> priorities.put(id, priorities.size() + 1));
        var plain = Resource.of(tag, kit, tag.value(), parameters);
        accepted(
                anyNode(),
                new Command.CreateResource(new Resource(
                        tag,
                        kit,
                        tag.value(),
                        parameters,
                        ofNodes,
                        priorities,
                        POLICY,
                        plain.goal(),
                        plain.monitoring())));
    }

    /** The cluster knows that these nodes have the kit. */
    void awaitKit(String kit, List<NodeId> where) {
        for (var id : where) {
            eventually().until(() -> {
                var state = anyNode().snapshot().state();
                var node = state.nodes().get(id);
                var reported = node == null ? null : state.kits().reported(id, node.incarnation());
                var madeOnDemand = kit.contains(":");
                return reported != null && (madeOnDemand || reported.kits().containsKey(kit));
            });
        }
    }

    void restore(Tag tag, NodeId on) throws IOException {
        accepted(anyNode(), new Command.Restore(tag, on));
        awaitInService(tag, on);
    }

    void switchover(Tag tag, NodeId to) throws IOException {
        accepted(anyNode(), new Command.Switchover(tag, to, "the test wants it"));
        awaitInService(tag, to);
    }

    /** Waits until every running node says that the resource is in service on the owner, with or without a warning. */
    void awaitInService(Tag tag, NodeId owner) {
        awaitInService(tag, owner, first);
    }

    /** Waits until each of these nodes that runs says that the resource is in service on the owner. */
    void awaitInService(Tag tag, NodeId owner, List<NodeId> asked) {
        eventually().until(() -> {
            for (var id : asked) {
                var node = node(id);
                if (node.isRunning() && !isInService(node, tag, owner)) {
                    return false;
                }
            }
            return true;
        });
    }

    private static boolean isInService(TestNode by, Tag tag, NodeId owner) throws IOException {
        var state = by.snapshot().state();
        return owner.equals(state.placementOf(tag).owner())
                && state.statusOf(tag, owner).state().inService();
    }

    /** Waits until the resource is in service on the owner, without a warning. */
    void awaitHealthy(Tag tag, NodeId owner) {
        eventually().until(() -> {
            var state = anyNode().snapshot().state();
            return owner.equals(state.placementOf(tag).owner())
                    && state.statusOf(tag, owner).state() == ResourceState.ISP;
        });
    }

    /** What helps to understand a failure. */
    String tails() {
        var text = new StringBuilder();
        for (var node : nodes.values()) {
            var lines = node.log().lines();
            text.append("\n---- ").append(node.id()).append(" node.log\n");
            text.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 60), lines.size())));
        }
        try {
            text.append("\n---- events");
            anyNode()
                    .snapshot()
                    .state()
                    .events()
                    .forEach(event -> text.append('\n').append(event.text()));
        } catch (IOException | java.util.NoSuchElementException nobodyAnswers) {
            text.append(": nobody answers");
        }
        return text.toString();
    }

    @Override
    public void close() {
        eventually().until(() -> {
            nodes.values().forEach(TestNode::endAll); // again, because a process may fork just before its end
            return nodes.values().stream().allMatch(TestNode::isGone);
        });
    }
}
