package io.genericark.node.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminJson;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Preflight;
import io.genericark.codec.SubmitResult;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.PluginTrial;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** Nodes in one process, with real files and the real replicated machine. A jar's manifest stands for its one kit. */
final class PluginCluster implements AutoCloseable {
    /** The version of a jar whose kit lacks a class. */
    static final String INCOMPLETE = "9";

    private static final Preflight.Finding MISSING_CLASS =
            new Preflight.Finding(Preflight.Severity.ERROR, "it needs Words", "missing", "shade it");

    private final Path directory;
    private final Map<NodeId, Node> nodes = new ConcurrentSkipListMap<>();
    private volatile ClusterState state = ClusterState.EMPTY;

    /** What happens to a command of a node on its way to the log. */
    volatile Function<Command, CompletableFuture<SubmitResult>> log =
            command -> CompletableFuture.completedFuture(apply(command));

    PluginCluster(Path directory, int formatLevel, Map<NodeId, NodeRole> members) {
        this.directory = directory;
        accept(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(members), 0, formatLevel));
        members.keySet().forEach(id -> nodes.put(id, new Node(id)));
        nodes.values().forEach(Node::start);
    }

    Node node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    ClusterState state() {
        return state;
    }

    synchronized SubmitResult apply(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        state = applied.state();
        var refusal = applied.refusal();
        return refusal == null
                ? new SubmitResult.Accepted(state.index(), applied.events())
                : new SubmitResult.Refused(state.index(), refusal);
    }

    void accept(Command command) {
        assertThat(apply(command)).isInstanceOf(SubmitResult.Accepted.class);
    }

    /** A jar of several parts, with one kit that is called like the plugin and requires one number. */
    Path jar(String id, String version, String parameter) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Plugin-Id", id);
        manifest.getMainAttributes().putValue("Plugin-Version", version);
        manifest.getMainAttributes().putValue("Parameter", parameter);
        var file = directory.resolve(id + "-" + version + ".jar");
        try (var out = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            var filling = new byte[2 * JarStore.PART_BYTES];
            new Random(1).nextBytes(filling);
            out.putNextEntry(new JarEntry("filling"));
            out.write(filling);
        }
        return file;
    }

    /** Delivers a request through the wire format. A node reconciles once before it reports its progress. */
    private AdminReply ask(AdminRequest.ToNode request) {
        var service = node(request.node()).service;
        if (service == null) {
            return new AdminReply.Failed(
                    AdminReply.Failure.UNAVAILABLE, Message.of("{} does not answer", request.node()));
        }
        if (request instanceof AdminRequest.PluginInUse) {
            service.reconcile();
        }
        var step = (AdminRequest.PluginStep) AdminJson.request(AdminJson.line(request));
        return AdminJson.reply(AdminJson.line(service.answer(step)));
    }

    @Override
    public void close() {
        nodes.values().forEach(Node::crash);
    }

    /** Runs during a trial. */
    interface Trial {
        void run() throws RefusedChangeException;
    }

    final class Node implements PluginPorts.Cluster, PluginPorts.Hosts {
        private final NodeId id;
        private volatile @Nullable PluginService service;
        private final AtomicLong incarnation = new AtomicLong();
        private volatile FromHost.Ready loaded = FromHost.Ready.NOTHING;
        volatile Trial onTrial = () -> {};
        volatile boolean canRenew = true;

        /** What the node has applied, if that is not the newest state. */
        volatile Optional<ClusterState> replayed = Optional.empty();

        private Node(NodeId id) {
            this.id = id;
        }

        Path home() {
            return directory.resolve(id.value());
        }

        PluginDirectories directories() {
            return new PluginDirectories(home().resolve("plugins"), Optional.of(directory.resolve("program")));
        }

        void start() {
            incarnation.incrementAndGet();
            load();
            try {
                var started = new PluginService(this, this, directories(), Files.createDirectories(home()));
                started.askPeersWith(PluginCluster.this::ask);
                service = started;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            accept(new Command.Join(id, incarnation.get()));
        }

        void kill() {
            crash();
            accept(new Command.ReportDeath(id, incarnation.get()));
        }

        private void crash() {
            var running = service;
            service = null;
            if (running != null) {
                running.close();
            }
        }

        PluginService service() {
            return Objects.requireNonNull(service, "it is not running");
        }

        /** The kits that its kit-host runs, with their versions. */
        String running() {
            return String.join(
                    ", ",
                    loaded.kits().stream()
                            .map(kit -> kit.descriptor().name() + " "
                                    + kit.descriptor().version())
                            .toList());
        }

        private void load() {
            try {
                var kits = new PluginFiles(directories())
                        .list().stream()
                                .filter(file -> file.state() == PluginFiles.State.ENABLED)
                                .map(Node::kit)
                                .toList();
                loaded = new FromHost.Ready(kits, List.of(), List.of(), List.of());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static KitInfo kit(PluginFile file) {
            try (var jar = new JarFile(file.path().toFile())) {
                var manifest = Objects.requireNonNull(jar.getManifest());
                var name = String.valueOf(manifest.getMainAttributes().getValue("Parameter"));
                var parameters = List.of(ParameterSpec.required(name, ParameterType.INTEGER, "a number"));
                return new KitInfo(
                        new KitDescriptor(file.id(), file.version(), "a kit", parameters, ActionTimeouts.DEFAULT),
                        new TreeSet<>(),
                        file.path().toString(),
                        "",
                        List.of(),
                        "",
                        file.version().equals(INCOMPLETE) ? List.of(MISSING_CLASS) : List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public NodeId self() {
            return id;
        }

        @Override
        public ClusterState state() {
            return replayed.orElse(state);
        }

        @Override
        public boolean hasJoined(ClusterState applied) {
            return applied.isCurrent(id, incarnation.get());
        }

        @Override
        public void awaitApplied(long index) {}

        @Override
        public CompletableFuture<SubmitResult> submit(Command command, String by) {
            return log.apply(command);
        }

        @Override
        public FromHost.Ready kits() {
            return loaded;
        }

        @Override
        public CompletableFuture<?> renew() {
            if (!canRenew) {
                return CompletableFuture.failedFuture(new IOException("out of memory"));
            }
            load();
            return CompletableFuture.completedFuture(loaded);
        }

        @Override
        public List<KitInfo> tryOut(PluginFile file, PluginTrial.Origin origin, List<PluginFile> installed)
                throws RefusedChangeException {
            onTrial.run();
            return List.of(kit(file));
        }
    }
}
