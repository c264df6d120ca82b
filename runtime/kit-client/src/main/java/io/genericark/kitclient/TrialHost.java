package io.genericark.kitclient;

import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.SignaturePolicy;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.AdapterSettings;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A kit-host without node and cluster, for testing kits. Its methods wait for the answer. Its actions may write until
 * {@link #lease} says otherwise. Closing it kills the process and everything that it has started.
 *
 * <p>For one thread, except for {@link #log()}.
 */
public final class TrialHost implements AutoCloseable {

    private static final Duration START = Duration.ofMinutes(2);
    private static final Duration AFTER_A_TIMEOUT = Duration.ofSeconds(30);
    private static final int LOAD_ATTEMPTS = 3;
    private static final Duration END = Duration.ofSeconds(10);
    private static final Duration LONGEST_CALL = Duration.ofSeconds(1);

    private final Inbox inbox = new Inbox();
    private final Place place;
    private final KitHostClient client;
    private boolean leavesService;

    /**
     * The directories and settings of a trial.
     *
     * @param scripts directory of script kits; need not exist
     * @param plugins directory of kit jars; need not exist
     * @param secrets directory of secrets; need not exist
     * @param directory where it keeps the output of scripts, release steps and the state of resources
     * @param guard the mark that it and everything that it starts carries
     * @param python the interpreter for Python files
     * @param wanted the kits or files to load; empty for all
     */
    public record Place(
            Path scripts,
            Path plugins,
            Path secrets,
            Path directory,
            ProcessMarker guard,
            Python python,
            Set<String> wanted) {

        public Place {
            wanted = Set.copyOf(wanted);
        }

        /** A place with a unique mark. */
        public static Place of(Path scripts, Path plugins, Path secrets, Path directory) {
            return of(scripts, plugins, secrets, directory, Python.AUTO);
        }

        /** A place with a unique mark and a given interpreter for Python files. */
        public static Place of(Path scripts, Path plugins, Path secrets, Path directory, Python python) {
            ProcessMarker guard = new ProcessMarker("ARK_GUARD", "trial-" + UUID.randomUUID());
            return new Place(scripts, plugins, secrets, directory, guard, python, Set.of());
        }

        /** Returns this place, of which only these kits or files are loaded. */
        public Place only(Set<String> kits) {
            return new Place(scripts, plugins, secrets, directory, guard, python, kits);
        }

        /** Returns this place with a mark that its directory determines, so that a later trial there finds what this one has left running. */
        public Place resumable() {
            UUID id = UUID.nameUUIDFromBytes(directory.toString().getBytes(StandardCharsets.UTF_8));
            return new Place(
                    scripts,
                    plugins,
                    secrets,
                    directory,
                    new ProcessMarker(guard.name(), "trial-" + id),
                    python,
                    wanted);
        }

        /** The node's name, as kits see it. */
        public String node() {
            return "trial";
        }

        /** The directory of release steps. */
        public Path releaseDir() {
            return directory.resolve("letgo");
        }

        /** The directory for the output of scripts. */
        public Path work() {
            return directory.resolve("work");
        }
    }

    /** The process has ended or does not answer. */
    public static final class Lost extends Exception {
        private static final long serialVersionUID = 1L;

        Lost(String reason) {
            super(reason);
        }
    }

    private TrialHost(Place place, PluginDirectories plugins, String node, List<String> jvmOptions) throws IOException {
        this.place = place;
        this.client = KitHostClient.start(
                KitHostLaunch.ofThisJvm(
                                new HostSettings(
                                        node,
                                        List.of(),
                                        new ScriptDirectories(place.scripts(), Optional.empty(), place.wanted()),
                                        plugins,
                                        place.work(),
                                        place.releaseDir(),
                                        place.secrets(),
                                        place.directory().resolve("state"),
                                        AdapterSettings.usual(
                                                place.work(), place.directory().resolve("state")),
                                        LONGEST_CALL,
                                        place.python()),
                                place.guard())
                        .with(jvmOptions),
                inbox);
    }

    /**
     * Starts a kit-host for a trial in this place.
     *
     * @throws IOException when the process cannot be started
     */
    public static TrialHost start(Place place) throws IOException {
        return start(place, PluginDirectories.only(place.plugins()));
    }

    /** Starts one that also searches the jars for mistakes, and checks their signatures if there is a policy. */
    public static TrialHost inspect(Place place, Optional<SignaturePolicy> signatures) throws IOException {
        return start(
                place,
                new PluginDirectories(
                        place.plugins(), Optional.empty(), signatures, PluginDirectories.Loading.INSPECTED));
    }

    /** Starts a kit-host that stands in for a node, without a lease: its actions may not write. */
    public static TrialHost readOnly(Place place, String node, List<String> jvmOptions) throws IOException {
        return new TrialHost(place, PluginDirectories.only(place.plugins()), node, jvmOptions);
    }

    private static TrialHost start(Place place, PluginDirectories plugins) throws IOException {
        TrialHost host = new TrialHost(place, plugins, place.node(), List.of());
        host.lease(Duration.ofDays(1));
        return host;
    }

    public long pid() {
        return client.pid();
    }

    /** Waits until the kits are loaded, and returns them. */
    public FromHost.Ready ready() throws Lost, InterruptedException {
        return await(inbox.ready, START);
    }

    /** Reads the directories again, and describes one kit, also one that is made on demand. */
    public FromHost.Described describe(String kit) throws Lost, InterruptedException {
        CompletableFuture<FromHost.Described> answer = new CompletableFuture<>();
        inbox.described = answer;
        client.describeKit(1, kit);
        return await(answer, START);
    }

    /** What the kit-host last said about its kits. After {@link #describe}, that is as new as its answer. */
    public FromHost.Ready latest() {
        return inbox.latest;
    }

    /** Sets the listener for what kits log. It is called on another thread. */
    public void onLog(Consumer<FromHost.LogLine> listener) {
        inbox.listener = listener;
    }

    /** Allows actions to write for this time; zero revokes the permission. */
    public void lease(Duration fromNow) {
        client.leaseUntil(fromNow.isZero() ? 0 : Boottime.nanos() + fromNow.toNanos());
    }

    /** Warms up this kit in the background, as a node does for the kits of its resources. */
    public void prepare(String kit) {
        client.prepare(new TreeSet<>(Set.of(kit)));
    }

    /**
     * Runs an action.
     *
     * @throws Lost when the process ends, or does not answer long after the action's timeout
     */
    public FromHost.Finished run(ActionRequest request) throws Lost, InterruptedException {
        CompletableFuture<FromHost.Finished> answer = new CompletableFuture<>();
        inbox.answers.put(request.actionId(), answer);
        client.start(request);
        return await(answer, Duration.ofMillis(request.timeoutMillis()).plus(AFTER_A_TIMEOUT));
    }

    /** Everything that kits have logged so far. */
    public List<FromHost.LogLine> log() {
        return List.copyOf(inbox.log);
    }

    /** Whether the process has ended. */
    public boolean isDead() {
        return inbox.death.isDone();
    }

    /** Kills the process and waits for its end; what it put in service keeps running, also after {@link #close}. */
    public void kill() throws Lost, InterruptedException {
        leavesService = true;
        client.end();
        await(inbox.death, END);
    }

    /** Closes it without ending what it has put in service. Waits until the processes of running actions are gone. */
    public void leave() {
        leavesService = true;
        client.end();
        var _ = inbox.death
                .copy()
                .completeOnTimeout("", END.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private <T> T await(CompletableFuture<T> answer, Duration longest) throws Lost, InterruptedException {
        var _ = inbox.death.thenAccept(reason -> answer.completeExceptionally(new Lost(reason)));
        try {
            return answer.get(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new Lost(
                    String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()));
        } catch (TimeoutException e) {
            throw new Lost("no answer from the kit-host within " + longest.toSeconds() + " s");
        }
    }

    @Override
    public void close() {
        client.end();
        if (!leavesService) {
            MarkedProcesses.killAll(place.guard(), END);
        }
    }

    /** What the kit-host has said. */
    static final class Inbox implements KitHostListener {
        final CompletableFuture<FromHost.Ready> ready = new CompletableFuture<>();
        private final CompletableFuture<String> death = new CompletableFuture<>();
        private final Map<Long, CompletableFuture<FromHost.Finished>> answers = new ConcurrentHashMap<>();
        private final List<FromHost.LogLine> log = new CopyOnWriteArrayList<>();

        private volatile CompletableFuture<FromHost.Described> described = new CompletableFuture<>();
        private volatile FromHost.Ready latest = FromHost.Ready.NOTHING;
        private volatile Consumer<FromHost.LogLine> listener = _ -> {};
        private int timeouts;

        /**
         * Completes once no kit is still to be loaded. A node continues with its other kits while one loads slowly, but a
         * trial of one kit has to wait.
         */
        @Override
        public void onReady(FromHost.Ready said) {
            latest = said;
            if (said.refused().stream().anyMatch(file -> file.cause() == RefusedFile.Cause.PYTHON_STARTING)) {
                return;
            }
            if (said.refused().stream().noneMatch(RefusedFile::willBeRetried) || ++timeouts == LOAD_ATTEMPTS) {
                ready.complete(said);
            }
        }

        @Override
        public void onDescribed(FromHost.Described said) {
            described.complete(said);
        }

        @Override
        public void onFinished(FromHost.Finished finished) {
            CompletableFuture<FromHost.Finished> answer = answers.remove(finished.actionId());
            if (answer != null) {
                answer.complete(finished);
            }
        }

        @Override
        public void onLog(FromHost.LogLine line) {
            log.add(line);
            listener.accept(line);
        }

        @Override
        public void onDied(String reason) {
            death.complete(reason);
        }
    }
}
