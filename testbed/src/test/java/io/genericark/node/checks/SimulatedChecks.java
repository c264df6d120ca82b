package io.genericark.node.checks;

import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingSettings;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.rehearsal.RehearsalLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Gives a simulated node of the manual the real preflights, rehearsals and scheduled switchovers. Its kits answer at once. */
public final class SimulatedChecks implements CheckPort {
    private static final Duration PREFLIGHT_INTERVAL = Duration.ofHours(1);

    /** The node. */
    public interface Host {
        ClusterState state();

        long wallMillis();

        List<KitInfo> kits();

        /** What the preflight of the resource's kit finds here; empty if the kit has none. */
        Optional<List<Preflight.Finding>> preflight(Resource resource);

        void propose(Command command);
    }

    private final Host host;
    private final CheckScheduler scheduler;
    private final PreflightMonitor preflights;
    private final RehearsalMonitor rehearsals;
    private final SwitchoverTimer timer;

    public SimulatedChecks(NodeId self, Host host) {
        this.host = host;
        InstantSource clock = () -> Instant.ofEpochMilli(host.wallMillis());
        scheduler = new CheckScheduler(() -> host.wallMillis() * 1_000_000, Runnable::run);
        var checks = new ReadinessChecks(self, this, Optional::empty);
        preflights = new PreflightMonitor(checks, PREFLIGHT_INTERVAL, clock, scheduler);
        var schedule = new RehearsalMonitor.Schedule(
                CheckScheduler.AGAIN, Optional.empty(), () -> clock.instant().atZone(ZoneOffset.UTC));
        rehearsals = new RehearsalMonitor(checks, preflights, schedule, RehearsalLog.EMPTY, _ -> {}, scheduler);
        timer = new SwitchoverTimer(self, this, () -> Instant.ofEpochMilli(host.wallMillis()));
    }

    public PreflightMonitor preflights() {
        return preflights;
    }

    public RehearsalMonitor rehearsals() {
        return rehearsals;
    }

    public List<Diagnostic> problems() {
        return rehearsals.problems();
    }

    public void tick() {
        scheduler.tick();
        timer.tick();
    }

    @Override
    public ClusterState state() {
        return host.state();
    }

    @Override
    public List<KitInfo> kits() {
        return host.kits();
    }

    @Override
    public CompletableFuture<FromHost.Finished> inspect(
            KitAction action, Resource resource, Map<String, String> parameters, long timeoutMillis) {
        var found = host.preflight(resource).filter(_ -> action != KitAction.PLAN);
        return CompletableFuture.completedFuture(new FromHost.Finished(
                0,
                found.isPresent() ? Outcome.OK : Outcome.UNSUPPORTED,
                "",
                "",
                0,
                Optional.empty(),
                List.of(),
                found.orElse(List.of()),
                List.of(),
                "",
                List.of()));
    }

    @Override
    public CompletableFuture<FromHost.Finished> checkFencing(FencingSettings settings, NodeId target) {
        throw new UnsupportedOperationException("no fencing monitor runs");
    }

    @Override
    public void propose(Command command) {
        host.propose(command);
    }

    @Override
    public void report(String source, List<Diagnostic> problems) {
        throw new UnsupportedOperationException("no monitor runs that reports problems");
    }
}
