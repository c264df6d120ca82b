package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.Sighting.Verdict;
import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.codec.FormatLevels;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node {@code b}, on which every check finds the resource running, unless a test says otherwise. */
class ResourceProbesTest implements StrictCheckPort {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Tag APP = new Tag("app");

    private final ResourceProbes probes = new ResourceProbes(B, this, () -> 0);
    private final List<KitAction> asked = new CopyOnWriteArrayList<>();
    private final List<Runnable> background = new ArrayList<>();
    private final List<Command> proposed = new ArrayList<>();
    private final MoveProbes moves = new MoveProbes(B, this, probes, background::add, proposed::add);
    private ClusterState state = ClusterState.EMPTY;
    private List<Finding> findings = List.of(new Finding(Severity.ERROR, "pid 42 runs", "", "kill 42"));
    private Outcome health = Outcome.HEALTHY;

    @BeforeEach
    void form() {
        apply(new Command.Form(
                "test",
                Timing.DEFAULT,
                new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER)),
                0,
                FormatLevels.NEWEST));
        apply(new Command.Join(A, 1));
        apply(new Command.Join(B, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "systemd:app, RUNNING, STANDBY_CHECK",
        "ocf:heartbeat:Filesystem, RUNNING, STANDBY_CHECK",
        "ocf:acme:App, HEALTHY, STANDBY_CHECK",
        "init-script, HEALTHY, STANDBY_CHECK",
        "declared, HEALTHY, QUICK_CHECK",
        "undeclared, NOT_ASKED,"
    })
    void beforeTheFirstStartOnlyADeclaredCheckIsAsked(String kit, Verdict verdict, String action) {
        create(kit);

        assertThat(probe()).isEqualTo(verdict);
        assertThat(asked).isEqualTo(action == null ? List.of() : List.of(KitAction.valueOf(action)));
    }

    @ParameterizedTest
    @CsvSource({
        "undeclared, UNDECLARED, FAILED, HEALTHY",
        "undeclared, UNDECLARED, HEALTHY, NOT_ASKED",
        "undeclared, UNDECLARED, NOT_ASKED, NOT_ASKED",
        "undeclared, PRESUMED_OFF, FAILED, NOT_ASKED",
        "init-script, PROMISED, FAILED, RUNNING",
        "init-script, PROMISED, NOT_ASKED, NOT_ASKED",
        "init-script, PROMISED, HEALTHY, NOT_ASKED",
        "ocf:heartbeat:Filesystem, PROMISED, HEALTHY, RUNNING"
    })
    void laterItCountsWhatTheCheckHasShown(String kit, Tracking.Check check, Tracking.Answer stopped, Verdict verdict) {
        create(kit);
        var tracking = new Tracking(Tracking.Processes.SEEN, false, check, stopped);
        state = state.withLastOwners(
                new TreeMap<>(Map.of(APP, new LastOwner(A, LastOwner.Ending.STOPPED, 1, tracking))));

        assertThat(probe()).isEqualTo(verdict);
        assertThat(asked.isEmpty()).isEqualTo(verdict == Verdict.NOT_ASKED);
    }

    @Test
    void aQuickCheckIsNotAskedWhileAnotherNodeServes() {
        create("declared");
        serveOnA();

        assertThat(probe()).isEqualTo(Verdict.NOT_ASKED);
    }

    @Test
    void aReplicaThatIsDownDoesNotRun() {
        create("mirror");
        assertThat(probe()).isEqualTo(Verdict.RUNNING);

        health = Outcome.FAILED;
        assertThat(probe()).isEqualTo(Verdict.STOPPED);
    }

    @Test
    void whatMayOnlyStartIsStoppedAndWhatCannotBeSeenIsUnknown() {
        create("systemd:app");
        findings = List.of(new Finding(Severity.WARNING, "it starts at boot", "", ""));
        assertThat(probe()).isEqualTo(Verdict.STOPPED);

        findings = List.of(new Finding(Severity.UNKNOWN, "no answer", "", ""));
        assertThat(probe()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void aMoveToThisNodeIsRefusedWithTheCommandThatStopsTheCopy() {
        var confirmation = moveHere("systemd:app");

        moves.propose(confirmation);
        moves.propose(new Command.Batch(List.of(confirmation)));
        assertThat(proposed).isEmpty();
        assertThat(background).hasSize(1);
        background.getFirst().run();

        apply(proposed.getFirst());
        assertThat(state.placementOf(APP).owner()).isEqualTo(A);
        assertThat(state.events().getLast().message().text())
                .contains("app already runs on b, outside of the cluster: pid 42 runs. Next: on b: kill 42");
    }

    @Test
    void aMoveIsConfirmedIfNothingRunsHere() {
        var confirmation = moveHere("systemd:app");
        findings = List.of();

        moves.propose(confirmation);
        background.getFirst().run();
        moves.propose(confirmation);

        assertThat(proposed).containsExactly(confirmation, confirmation);
    }

    @Test
    void aMoveWaitsForNoKitWithoutAStandbyCheck() {
        var confirmation = moveHere("declared");

        moves.propose(confirmation);

        assertThat(proposed).containsExactly(confirmation);
        assertThat(asked).isEmpty();
    }

    private Command moveHere(String kit) {
        create(kit);
        serveOnA();
        apply(new Command.Switchover(APP, B, ""));
        var since = state.placementOf(APP).preparing().orElseThrow().since();
        return new Command.MovePrepared(B, 1, APP, since, Message.of(""));
    }

    private void serveOnA() {
        apply(new Command.Restore(APP, A));
        apply(new Command.Report(A, 1, state.placementOf(APP).epoch(), APP, ResourceState.ISP, ""));
    }

    private Verdict probe() {
        return probes.probe(List.of(APP), Duration.ofMinutes(1)).getFirst().verdict();
    }

    private void create(String kit) {
        apply(new Command.CreateResource(
                Resource.of(APP, kit, "app", new TreeMap<>()).withPriorities(new TreeMap<>(Map.of(A, 1, B, 2)))));
    }

    private void apply(Command command) {
        var applied = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
        assertThat(applied.refusal()).isNull();
        state = applied.state();
    }

    private static KitInfo kit(String name, Ability... abilities) {
        return new KitInfo(
                new KitDescriptor(name, "1.0", name, List.of(), ActionTimeouts.DEFAULT),
                new TreeSet<>(List.of(abilities)),
                "/kits/" + name,
                "1",
                List.of(),
                "");
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public List<KitInfo> kits() {
        return List.of(
                kit("init-script", Ability.QUICK_CHECK, Ability.STANDBY_CHECK),
                kit("declared", Ability.QUICK_CHECK, Ability.CHECK_AFTER_REMOVE),
                kit("undeclared", Ability.QUICK_CHECK),
                kit(
                        "mirror",
                        Ability.QUICK_CHECK,
                        Ability.CHECK_AFTER_REMOVE,
                        Ability.STANDBY_CHECK,
                        Ability.DATA_CHECK));
    }

    @Override
    public CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis) {
        asked.add(action);
        var outcome = action == KitAction.QUICK_CHECK ? health : Outcome.OK;
        return CompletableFuture.completedFuture(new FromHost.Finished(
                1, outcome, "", "", 0, Optional.empty(), List.of(), findings, List.of(), "", List.of()));
    }
}
