package io.genericark.node.checks;

import io.genericark.admin.AdminReply;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.node.common.NodeContext;
import io.genericark.node.common.Ports;
import io.genericark.node.execution.KitHosts;
import io.genericark.process.Threads;
import io.genericark.rehearsal.RehearsalFile;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Schedules the periodic checks. Operators can ask for preflights and rehearsals, too. */
public record ChecksWiring(
        CheckScheduler scheduler, PreflightMonitor preflights, RehearsalMonitor rehearsals, ResourceProbes probes) {

    /** The log for the core's proposals, which refuses a planned move to this node if a resource runs here already. */
    public static Ports.Log probingMoves(NodeContext node, KitHosts kitHosts, Ports.Log log) {
        var port = new NodeCheckPort(node, kitHosts);
        return new MoveProbes(node.self(), port, probes(node, port), Thread::startVirtualThread, log);
    }

    private static ResourceProbes probes(NodeContext node, CheckPort port) {
        return new ResourceProbes(node.self(), port, node.clocks()::bootNanos);
    }

    /** Call it before the node reports its problems for the first time, or those of the last run would count as solved. */
    public static ChecksWiring open(
            NodeContext node,
            KitHosts kitHosts,
            MoveGate gate,
            Supplier<Optional<Diagnostic>> tryStore,
            Function<NodeId, AdminReply> secretsOf) {
        var self = node.self();
        var settings = node.settings();
        var port = new NodeCheckPort(node, kitHosts);
        InstantSource clock = () -> Instant.ofEpochMilli(node.clocks().wallMillis());
        var scheduler = scheduler(node);

        var readiness = new ReadinessChecks(self, port, tryStore);
        var preflights = new PreflightMonitor(readiness, settings.preflightInterval(), clock, scheduler);
        var file = new RehearsalFile(node.directory());
        var rehearsals = new RehearsalMonitor(
                readiness,
                preflights,
                new RehearsalMonitor.Schedule(
                        CheckScheduler.again(settings.preflightInterval()),
                        settings.rehearsalTime(),
                        () -> clock.instant().atZone(ZoneId.systemDefault())),
                file.read(),
                log -> file.write(log, node.state().formatLevel()),
                scheduler);
        node.problems().ask(rehearsals::problems);

        var interval = settings.standbyInterval();
        if (interval.isPositive()) {
            var standbys = new StandbyMonitor(self, interval, port, node.clocks()::bootNanos, preflights::checkSoon);
            scheduler.add(standbys);
            node.problems().ask(standbys::problems);
            node.problems().askStrays(standbys::strays);
            scheduler.add(new RequirementsMonitor(self, interval, port, secretsOf));
        }
        scheduler.add(new DataMonitor(self, port));
        if (settings.preflightInterval().isPositive()) {
            scheduler.add(new FencingMonitor(self, settings.preflightInterval(), port));
        }
        var unknown = new UnknownChecks(self, node.clocks()::bootNanos);
        node.problems().ask(() -> unknown.problems(node.state()));
        watchHealth(node, kitHosts, gate, port, clock);
        return new ChecksWiring(scheduler, preflights, rehearsals, probes(node, port));
    }

    private static CheckScheduler scheduler(NodeContext node) {
        var threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("check").factory());
        node.open(threads::shutdownNow);
        var scheduler = new CheckScheduler(node.clocks()::bootNanos, task -> threads.execute(Threads.round(task)));
        var tick = Stream.of(
                        CheckScheduler.TICK,
                        node.settings().standbyInterval(),
                        node.settings().preflightInterval())
                .filter(Duration::isPositive)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        node.every(tick, "checks", scheduler::tick);
        return scheduler;
    }

    /** The health of the machine moves services, so it has a timer of its own, which no question about a standby can delay. */
    private static void watchHealth(
            NodeContext node, KitHosts kitHosts, MoveGate gate, CheckPort port, InstantSource clock) {
        var self = node.self();
        var settings = node.settings();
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
    }
}
