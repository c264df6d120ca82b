package io.genericark.kithost.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.ToHost;
import io.genericark.kithost.KitJar;
import io.genericark.kithost.child.Children;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What runs next to an inspection that lasts until it is cancelled, for a kit that allows concurrent inspections and for one that does not. */
@Tag("ci")
class ConcurrentInspectionTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String TAG = "web";
    private static final long INSPECTION = -1;
    private static final long OTHER_INSPECTION = -2;
    private static final long ORDER = 1;

    private static final String SOURCE = """
            import io.genericark.api.*;
            import java.nio.file.*;
            import java.util.*;
            @org.pf4j.Extension
            public class NAME implements RecoveryKit, DeepCheck, Plannable, Traceable, Snapshottable, Preflight, StandbyCheck, ComparedFiles {
                public KitDescriptor descriptor() {
                    return new KitDescriptor("NAME", "1.0", "for a test", List.of(), ActionTimeouts.DEFAULT);
                }
                public Set<Ability> abilities() { return Ability.of(this, DECLARED); }
                private <T> T endless() {
                    try {
                        Files.writeString(Path.of("BEGUN"), "");
                        new java.util.concurrent.CountDownLatch(1).await();
                    } catch (java.io.IOException | InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                    return null;
                }
                public Health deepCheck(KitContext ctx) { return endless(); }
                public Plan plan(KitContext ctx) { return endless(); }
                public List<Trace> trace(KitContext ctx) { return endless(); }
                public String snapshot(KitContext ctx) { return endless(); }
                public List<Finding> preflight(KitContext ctx) { return endless(); }
                public List<Finding> standbyCheck(KitContext ctx) { return endless(); }
                public List<String> comparedFiles(KitContext ctx) { return endless(); }
                public void restore(KitContext ctx) { endless(); }
                public void remove(KitContext ctx) {}
                public Health quickCheck(KitContext ctx) { return Health.healthy(); }
                public void recover(KitContext ctx) {}
            }
            """;

    @TempDir
    private static Path directory;

    private static Catalogue catalogue;

    private final Map<Long, Outcome> outcomes = new ConcurrentHashMap<>();
    private final List<Long> ended = new CopyOnWriteArrayList<>();
    private final Set<Long> queued = ConcurrentHashMap.newKeySet();
    private final Set<Long> started = ConcurrentHashMap.newKeySet();
    private Host host;

    @BeforeAll
    static void buildKits() throws IOException {
        build("Concurrent", "Ability.EXTERNAL, Ability.CONCURRENT_INSPECTIONS");
        build("Serial", "Ability.EXTERNAL");
        var children = new Children(directory.resolve("output"), MarkedContext.hostMark(HostParts.HOST_ID));
        catalogue = Catalogue.of(new HostParts(directory).settings(), children);
        catalogue.load().join();
    }

    private static void build(String kit, String declared) throws IOException {
        var source = SOURCE.replace("NAME", kit).replace("DECLARED", declared).replace("BEGUN", begun().toString());
        var work = Files.createDirectory(directory.resolve(kit));
        KitJar.build(directory.resolve("plugins").resolve(kit + ".jar"), work, kit, source, kit + "\n");
    }

    private static Path begun() {
        return directory.resolve("begun");
    }

    @BeforeEach
    void startHost() throws IOException {
        Files.deleteIfExists(begun());
        host = new Host(new HostParts(directory).settings(), HostParts.HOST_ID, catalogue, this::receive, _ -> {});
        host.accept(new ToHost.Lease(Long.MAX_VALUE));
    }

    @AfterEach
    void endActions() {
        started.forEach(id -> host.accept(new ToHost.Cancel(id)));
        await().atMost(PATIENCE).until(() -> outcomes.keySet().containsAll(started));
    }

    static List<KitAction> inspections() {
        return List.of(KitAction.values()).stream()
                .filter(action -> action.inspects() && action != KitAction.QUICK_CHECK)
                .filter(action -> action != KitAction.REQUIREMENTS) // it calls no code of the kit
                .toList();
    }

    @ParameterizedTest
    @MethodSource("inspections")
    void aCheckNeitherWaitsForAConcurrentInspectionNorEndsIt(KitAction inspection) {
        begin(INSPECTION, "Concurrent", inspection);

        start(ORDER, "Concurrent", KitAction.QUICK_CHECK);
        await().atMost(PATIENCE).until(() -> outcomes.containsKey(ORDER) || queued.contains(ORDER));

        assertThat(outcomes).isEqualTo(Map.of(ORDER, Outcome.HEALTHY));
    }

    @Test
    void theCheckOfASuspectedResourceDoesNotEndAConcurrentInspection() {
        begin(INSPECTION, "Concurrent", KitAction.DEEP_CHECK);

        host.accept(new ToHost.CancelInspections(TAG));
        start(OTHER_INSPECTION, "Concurrent", KitAction.PLAN);
        awaitQueued(OTHER_INSPECTION);

        assertThat(outcomes).isEmpty();
    }

    @Test
    void aStopCancelsAConcurrentInspectionAndBeginsAfterIt() {
        begin(INSPECTION, "Concurrent", KitAction.DEEP_CHECK);

        start(ORDER, "Concurrent", KitAction.REMOVE);
        await().atMost(PATIENCE).until(() -> ended.size() == 2);

        assertThat(ended).containsExactly(INSPECTION, ORDER);
        assertThat(outcomes).isEqualTo(Map.of(INSPECTION, Outcome.CANCELLED, ORDER, Outcome.OK));
    }

    @Test
    void aConcurrentInspectionWaitsForAStart() throws IOException {
        begin(ORDER, "Concurrent", KitAction.RESTORE);
        Files.delete(begun());

        start(INSPECTION, "Concurrent", KitAction.PLAN);
        awaitQueued(INSPECTION);
        assertThat(begun()).doesNotExist();

        host.accept(new ToHost.Cancel(ORDER));
        await().atMost(PATIENCE).until(() -> Files.exists(begun()));
    }

    @Test
    void theActionsOfAKitWithoutTheDeclarationRunOneAtATime() {
        begin(INSPECTION, "Serial", KitAction.DEEP_CHECK);

        start(ORDER, "Serial", KitAction.QUICK_CHECK);
        awaitQueued(ORDER);
        assertThat(outcomes).isEmpty();

        host.accept(new ToHost.CancelInspections(TAG));
        await().atMost(PATIENCE).until(() -> ended.size() == 2);
        assertThat(ended).containsExactly(INSPECTION, ORDER);
    }

    private void begin(long id, String kit, KitAction action) {
        start(id, kit, action);
        await().atMost(PATIENCE).until(() -> Files.exists(begun()));
    }

    private void start(long id, String kit, KitAction action) {
        started.add(id);
        var timeout = Duration.ofHours(1).toMillis();
        host.accept(
                new ToHost.Start(new ActionRequest(id, TAG, "", kit, action, Map.of(), id > 0 ? 1 : 0, 1, timeout)));
    }

    private void awaitQueued(long id) {
        await().atMost(PATIENCE).until(() -> queued.contains(id));
    }

    private void receive(FromHost message) {
        if (message instanceof FromHost.Finished finished) {
            outcomes.put(finished.actionId(), finished.outcome());
            ended.add(finished.actionId());
        } else if (message instanceof FromHost.Queued(long id)) {
            queued.add(id);
        }
    }
}
