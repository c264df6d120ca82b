package io.genericark.node.checks;

import io.genericark.core.Diagnostic;
import io.genericark.core.Tag;
import io.genericark.node.common.NodeContext;
import io.genericark.node.common.NodeProblems;
import io.genericark.node.common.Ports;
import io.genericark.node.execution.KitHosts;
import io.genericark.process.Threads;
import io.genericark.rehearsal.RehearsalFile;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Schedules the periodic checks. Operators can ask for those of readiness, too. */
public record ChecksWiring(ReadinessScheduler readiness, ResourceProbes probes) {

    /** The log for the core's proposals, which refuses a planned move to this node if a resource runs here already. */
    public static Ports.Log probingMoves(NodeContext node, KitHosts kitHosts, Ports.Log log) {
        var port = new NodeCheckPort(node, kitHosts);
        return new MoveProbes(node.self(), port, probes(node, port), Thread::startVirtualThread, log);
    }

    private static ResourceProbes probes(NodeContext node, CheckPort port) {
        return new ResourceProbes(node.self(), port, node.clocks()::bootNanos);
    }

    /** Call it before the node reports its problems for the first time, or those of the last run would count as solved. */
    private static void monitorStandbys(NodeContext node, CheckPort port, Consumer<Tag> preflight) {
        var interval = node.settings().standbyInterval();
        if (interval.isZero()) {
            return;
        }
        var standbys = new StandbyMonitor(node.self(), interval, port, node.clocks()::bootNanos, preflight);
        node.every(interval, "standby checks", standbys::tick);
        node.every(NodeProblems.INTERVAL, "standby problems", standbys::forgetUnwatched);
        node.problems().ask(standbys::problems);
        node.problems().askStrays(standbys::strays);
    }

    public static ChecksWiring open(
            NodeContext node, KitHosts kitHosts, MoveGate gate, Supplier<Optional<Diagnostic>> tryStore) {
        var self = node.self();
        var settings = node.settings();
        var port = new NodeCheckPort(node, kitHosts);
        InstantSource clock = () -> Instant.ofEpochMilli(node.clocks().wallMillis());
        var file = new RehearsalFile(node.directory());
        var thread = Executors.newSingleThreadExecutor(
                Thread.ofVirtual().name("readiness check").factory());
        node.open(thread::shutdownNow);
        var schedule = new ReadinessScheduler.Schedule(
                settings.preflightInterval(),
                settings.rehearsalTime(),
                node.clocks()::bootNanos,
                () -> clock.instant().atZone(ZoneId.systemDefault()));
        var readiness = new ReadinessScheduler(
                new ReadinessChecks(self, port, tryStore),
                schedule,
                file.read(),
                log -> file.write(log, node.state().formatLevel()),
                thread);

        monitorStandbys(node, port, readiness::preflightSoon);

        var unknown = new UnknownChecks(self, node.clocks()::bootNanos);
        node.problems().ask(() -> unknown.problems(node.state()));
        var data = new DataMonitor(self, port);
        node.every(DataMonitor.INTERVAL, "data checks", data::tick);
        var fencing = new FencingMonitor(self, settings.preflightInterval(), port, node.clocks()::bootNanos);
        node.every(settings.preflightInterval(), "fencing checks", fencing::tick);
        var checks = new HealthChecks(node, kitHosts);
        var health = new HealthMonitor(
                self,
                settings.health(),
                checks,
                gate,
                port,
                check -> Threads.start("health check", check),
                node.clocks()::bootNanos,
                clock);
        var timer = new SwitchoverTimer(self, port, clock);
        var ticks = node.every(HealthMonitor.TICK, "health checks", () -> {
            timer.tick();
            health.tick();
        });
        health.askForTicks(ticks::runSoon);

        node.problems().ask(readiness::problems);
        node.every(
                settings.preflightInterval().isZero() ? ReadinessScheduler.AGAIN : settings.preflightInterval(),
                "readiness checks",
                readiness::tick);
        return new ChecksWiring(readiness, probes(node, port));
    }
}
