package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Ownership;
import io.genericark.kitclient.KitHostClient;
import io.genericark.kitclient.KitHostLaunch;
import io.genericark.kitclient.KitHostListener;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.AdapterSettings;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MoveFacts;
import io.genericark.kitclient.protocol.PeerNode;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.kitclient.protocol.ServiceFacts;
import io.genericark.logging.LogLine;
import io.genericark.logging.OutputFiles;
import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.release.ReleaseFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A real kit-host process with everything that it says collected. Closing it ends all processes that carry its guard mark. */
final class HostUnderTest implements KitHostListener, AutoCloseable {

    static final Duration LONGEST_CALL = Duration.ofMillis(1_234);
    private static final long PATIENCE_SECONDS = 180;

    final ProcessMarker guard;
    final List<FromHost.LogLine> log = new CopyOnWriteArrayList<>();
    final List<Long> order = new CopyOnWriteArrayList<>();
    final CompletableFuture<String> death = new CompletableFuture<>();
    final KitHostClient client;
    private final Path directory;
    private final CompletableFuture<FromHost.Ready> ready = new CompletableFuture<>();
    private final Map<Long, CompletableFuture<FromHost.Finished>> answers = new ConcurrentHashMap<>();
    private final CompletableFuture<FromHost.Described> described = new CompletableFuture<>();
    private volatile FromHost.Ready latest = FromHost.Ready.NOTHING;
    private final AtomicLong ids = new AtomicLong();

    HostUnderTest(Path directory) throws IOException {
        this(directory, directory.resolve("scripts"));
    }

    HostUnderTest(Path directory, Path scripts) throws IOException {
        this(directory, scripts, Python.AUTO);
    }

    HostUnderTest(Path directory, Path scripts, Python python) throws IOException {
        this(directory, ScriptDirectories.only(scripts), python);
    }

    HostUnderTest(Path directory, ScriptDirectories scripts, Python python) throws IOException {
        this(directory, settings(directory, scripts, python, usualAdapters(directory)));
    }

    HostUnderTest(Path directory, List<String> jvmOptions) throws IOException {
        this(directory, settings(directory, directory.resolve("scripts"), Python.AUTO), jvmOptions);
    }

    private HostUnderTest(Path directory, HostSettings settings) throws IOException {
        this(directory, settings, List.of());
    }

    private HostUnderTest(Path directory, HostSettings settings, List<String> jvmOptions) throws IOException {
        this(
                directory,
                settings,
                jvmOptions,
                new ProcessMarker("ARK_GUARD", UUID.randomUUID().toString()));
    }

    /** The kit-host that replaces this one after its end, with the usual settings. */
    HostUnderTest successor() throws IOException {
        return new HostUnderTest(
                directory, settings(directory, directory.resolve("scripts"), Python.AUTO), List.of(), guard);
    }

    private HostUnderTest(Path directory, HostSettings settings, List<String> jvmOptions, ProcessMarker guard)
            throws IOException {
        this.directory = directory;
        this.guard = guard;
        client = KitHostClient.start(KitHostLaunch.ofThisJvm(settings, guard).with(jvmOptions), this);
        lease(Duration.ofHours(1));
    }

    /** A host with the OCF agents below this root instead of the machine's. */
    static HostUnderTest withAgents(Path directory, Path ocfRoot) throws IOException {
        AdapterSettings usual = usualAdapters(directory);
        var adapters = new AdapterSettings(ocfRoot, usual.systemctl(), usual.work(), usual.state());
        return new HostUnderTest(
                directory,
                settings(directory, ScriptDirectories.only(directory.resolve("scripts")), Python.AUTO, adapters));
    }

    static HostSettings settings(Path directory, Path scripts, Python python) {
        return settings(directory, ScriptDirectories.only(scripts), python, usualAdapters(directory));
    }

    private static AdapterSettings usualAdapters(Path directory) {
        return AdapterSettings.usual(directory.resolve("work"), directory.resolve("state"));
    }

    private static HostSettings settings(
            Path directory, ScriptDirectories scripts, Python python, AdapterSettings adapters) {
        return new HostSettings(
                "node-a",
                List.of(new PeerNode("node-b", "10.0.0.2"), new PeerNode("node-c", "10.0.0.3")),
                scripts,
                PluginDirectories.only(directory.resolve("plugins")),
                directory.resolve("work"),
                directory.resolve("letgo"),
                directory.resolve("secrets"),
                directory.resolve("state"),
                adapters,
                LONGEST_CALL,
                python);
    }

    List<List<String>> releaseSteps(String tag) throws IOException {
        return Objects.requireNonNull(release().read().get(tag), tag).commands();
    }

    ReleaseFiles release() {
        return new ReleaseFiles(directory.resolve("letgo"));
    }

    void lease(Duration fromNow) {
        client.leaseUntil(Boottime.nanos() + fromNow.toNanos());
    }

    FromHost.Ready ready() {
        return unlessDead(ready);
    }

    /** What the kit-host last said about its kits; nothing at first. */
    FromHost.Ready latest() {
        return latest;
    }

    /** Asks once for the description of a kit. */
    FromHost.Described describe(String kit) {
        client.describeKit(1, kit);
        return unlessDead(described);
    }

    String death() {
        return get(death);
    }

    FromHost.Finished run(String kit, KitAction action, String tag) {
        return run(kit, action, tag, Map.of(), 1, 90_000);
    }

    FromHost.Finished run(
            String kit, KitAction action, String tag, Map<String, String> parameters, long epoch, long timeoutMillis) {
        return answer(start(kit, action, tag, parameters, epoch, timeoutMillis));
    }

    /** Runs an action in a cluster whose log says these facts about the resource. */
    FromHost.Finished run(String kit, KitAction action, String tag, String id, ClusterFacts facts) {
        return run(kit, action, tag, id, facts, 90_000);
    }

    FromHost.Finished run(String kit, KitAction action, String tag, String id, ClusterFacts facts, long timeoutMillis) {
        return run(kit, action, tag, id, Map.of(), facts, timeoutMillis);
    }

    FromHost.Finished run(
            String kit,
            KitAction action,
            String tag,
            String id,
            Map<String, String> parameters,
            ClusterFacts facts,
            long timeoutMillis) {
        long actionId = ids.incrementAndGet();
        answers.put(actionId, new CompletableFuture<>());
        client.start(new ActionRequest(actionId, tag, id, kit, action, parameters, 1, 7, timeoutMillis, 0, 0, facts));
        return answer(actionId);
    }

    /** The check during a stop, which has no epoch. */
    FromHost.Finished probe(String kit, String tag, ClusterFacts facts) {
        long actionId = ids.incrementAndGet();
        answers.put(actionId, new CompletableFuture<>());
        client.start(
                new ActionRequest(actionId, tag, "", kit, KitAction.QUICK_CHECK, Map.of(), 0, 7, 90_000, 0, 0, facts));
        return answer(actionId);
    }

    long start(
            String kit, KitAction action, String tag, Map<String, String> parameters, long epoch, long timeoutMillis) {
        long actionId = ids.incrementAndGet();
        answers.put(actionId, new CompletableFuture<>());
        client.start(new ActionRequest(actionId, tag, "", kit, action, parameters, epoch, 7, timeoutMillis));
        return actionId;
    }

    /** Runs an action as {@code ark kit run} does, with its calls in the log. */
    FromHost.Finished trace(String kit, KitAction action, String tag, Map<String, String> parameters) {
        long actionId = ids.incrementAndGet();
        answers.put(actionId, new CompletableFuture<>());
        client.start(new ActionRequest(actionId, tag, "", kit, action, parameters, 1, 7, 60_000).withTrace());
        return answer(actionId);
    }

    FromHost.Finished answer(long actionId) {
        CompletableFuture<FromHost.Finished> answer = answers.getOrDefault(actionId, new CompletableFuture<>());
        return unlessDead(answer);
    }

    /** What the actions of a resource logged last, for the message of a failed test. */
    String lastLinesOf(String tag) {
        List<String> lines = log.stream()
                .filter(line -> line.tag().equals(tag))
                .map(line -> "%.200s".formatted(line.text()))
                .toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
    }

    /** The last lines that the daemon of a resource has printed. */
    List<String> printedBy(String tag) {
        try {
            return OutputFiles.of(directory.resolve(OutputFiles.DIRECTORY), tag).after(0, 10_000).stream()
                    .map(LogLine::text)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Processes that some action of a resource started. */
    List<Long> processesOf(String tag) {
        List<Long> found = new ArrayList<>(MarkedProcesses.find(new ProcessMarker("ARK_TAG", tag)));
        found.retainAll(MarkedProcesses.find(guard)); // another build on this machine may use the same tag
        return found;
    }

    private <T> T unlessDead(CompletableFuture<T> future) {
        var _ = death.thenAccept(reason -> future.completeExceptionally(new IllegalStateException(reason)));
        return get(future);
    }

    private static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }

    @Override
    public void onReady(FromHost.Ready said) {
        latest = said;
        ready.complete(said);
    }

    @Override
    public void onDescribed(FromHost.Described said) {
        described.complete(said);
    }

    @Override
    public void onFinished(FromHost.Finished finished) {
        order.add(finished.actionId());
        answers.computeIfAbsent(finished.actionId(), id -> new CompletableFuture<>())
                .complete(finished);
    }

    @Override
    public void onLog(FromHost.LogLine line) {
        log.add(line);
    }

    @Override
    public void onDied(String reason) {
        death.complete(reason);
    }

    @Override
    public void close() {
        client.end();
        death();
        assertThat(MarkedProcesses.killAll(guard, Duration.ofSeconds(10)).left())
                .isEmpty();
    }

    /** The facts of a resource whose policy has these timeouts. */
    static ClusterFacts facts(Ownership ownership, ActionTimeouts timeouts) {
        return facts(ownership, timeouts, CheckFacts.NONE);
    }

    static ClusterFacts facts(Ownership ownership, ActionTimeouts timeouts, CheckFacts check) {
        return new ClusterFacts(
                ownership,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                check,
                Map.of(),
                Optional.of(timeouts),
                Optional.empty(),
                MoveFacts.NONE,
                Optional.empty(),
                false,
                ServiceFacts.NONE,
                List.of(),
                Optional.empty());
    }
}
