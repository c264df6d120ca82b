package io.genericark.node.execution;

import io.genericark.api.ActionTimeouts;
import io.genericark.core.Tag;
import io.genericark.core.kit.OperatingSystem;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.releases.UnreleasedResources;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.guard.Guard;
import io.genericark.kitclient.KitHostLaunch;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.node.common.NodeContext;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.common.TimingInForce;
import io.genericark.node.common.WarmUp;
import io.genericark.node.execution.FormerOwnerChecks.Machines;
import io.genericark.process.Boottime;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.Platform;
import io.genericark.timing.DelayMeter;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** Starts the guard and the kit-host, and keeps both in line with the replicated state. */
public record ExecutionWiring(NodeExecutor executor, KitReporter kitReporter) {

    public static ExecutionWiring open(NodeContext node, DelayMeter meter) throws IOException {
        Files.createDirectories(node.settings().runDir());
        ReleaseDirectory.prepare(node.settings());
        KitHostLaunch.prepareFirstStart(ChildProcessSettings.host(node.settings()));
        ChildProcessSettings.kitHost(node.settings())
                .describeToGuard(); // the first release may precede the first kit-host
        var reporter = new KitReporter(node.events()::post, system(node.settings()));
        var notices = new GuardNotices(node.clocks());
        var executor = node.open(executor(node, reporter, notices, meter));

        executor.kitHosts().factsFrom(tag -> KitFacts.of(node.settings(), node.state(), new Tag(tag)));
        var last = new AtomicReference<>(ClusterState.EMPTY);
        node.replicatedState().onState(state -> follow(node.settings(), executor, last.getAndSet(state), state));
        node.problems().ask(notices::problems);
        node.problems().ask(executor::problems);
        node.problems().ask(() -> executor.kitHosts().problems(node.self()));
        node.every(StarvationMonitor.TICK, "starvation", new StarvationMonitor(executor.kitHosts())::tick);
        watchStops(node, executor.kitHosts());
        executor.kitHosts()
                .onAnswer((order, answer) -> answer.mark()
                        .flatMap(mark -> KitFacts.report(node.self(), node.state(), order, mark))
                        .ifPresent(node.log()::propose));
        WarmUp.schedule(node, executor::isGuarded, tag -> {
            var _ = RequestWarmUp.run(KitFacts.of(node.settings(), node.state(), tag));
            MarkedProcesses.catchUp();
        });
        return new ExecutionWiring(executor, reporter);
    }

    private static void watchStops(NodeContext node, KitHosts kitHosts) {
        var unconfirmed = new UnconfirmedRemoves(kitHosts::probe);
        var former = new FormerOwnerChecks(
                new UnremovedResources(node.settings().runDir()),
                resource -> kitHosts.inspect(
                        resource.tag().value(),
                        resource.id(),
                        resource.kit(),
                        KitAction.QUICK_CHECK,
                        resource.parametersOn(node.self()),
                        ActionTimeouts.DEFAULT.quickCheck().toMillis()),
                machines(node.settings()));
        var slow = new SlowStops();
        kitHosts.onAnswer((order, answer) -> unconfirmed.finished(order, answer, Boottime.nanos()));
        kitHosts.onAnswer((order, answer) -> former.finished(order, answer, Boottime.nanos()));
        kitHosts.onAnswer(slow::finished);
        node.problems().ask(() -> unconfirmed.problems(node.state(), node.self(), Boottime.nanos()));
        node.problems().ask(() -> former.problems(node.state(), node.self(), Boottime.nanos()));
        node.problems().ask(() -> slow.problems(node.state(), node.self()));
    }

    private static Machines machines(NodeSettings settings) {
        return KitFacts.ownAddresses(settings).anyMatch(InetAddress::isLoopbackAddress)
                ? Machines.ONE
                : Machines.SEVERAL;
    }

    /** The operating system that this node reports. A witness runs no kits, so it reports Linux, which nodes of every version can read. */
    private static OperatingSystem system(NodeSettings settings) {
        return Platform.isWindows() && settings.members().get(settings.self()) != NodeRole.WITNESS
                ? OperatingSystem.WINDOWS
                : OperatingSystem.LINUX;
    }

    public KitHosts kitHosts() {
        return executor.kitHosts();
    }

    private static NodeExecutor executor(NodeContext node, KitReporter reporter, GuardNotices notices, DelayMeter meter)
            throws IOException {
        var settings = node.settings();
        var events = node.events();
        var guard = ChildProcessSettings.guard(settings);
        var kitHost = ChildProcessSettings.kitHost(settings);
        if (settings.members().get(settings.self()) == NodeRole.WITNESS) {
            reporter.ready(FromHost.Ready.NOTHING);
            return new WitnessExecutor(
                    new KitHosts(
                            kitHost,
                            GuardedExecutor.OWN_THREAD,
                            Guard.withoutNode(guard),
                            () -> Long.MIN_VALUE,
                            events::post,
                            reporter::ready),
                    events::post);
        }
        return new GuardedExecutor(
                guard,
                settings.standInFile().map(StandInFile::new),
                kitHost,
                GuardedExecutor.OWN_THREAD,
                events::post,
                reporter::ready,
                notices::add,
                meter::guardWasLate);
    }

    /** Passes the timing in the log on to the guard and the kits, and warms up the kits of the state's resources. */
    private static void follow(NodeSettings settings, NodeExecutor executor, ClusterState before, ClusterState state) {
        var timing = TimingInForce.allowed(settings, state);
        executor.timing(timing, TimingInForce.longestCallMillis(settings, timing));
        executor.blocked(
                UnreleasedResources.on(state, settings.self()).map(Tag::value).collect(Collectors.toSet()));
        if (state.resources().equals(before.resources()) && Objects.equals(state.fencing(), before.fencing())) {
            return;
        }
        var kits = state.resources().values().stream()
                .filter(r -> r.priorities().containsKey(settings.self()))
                .map(r -> KitCompatibility.baseName(r.kit()))
                .collect(Collectors.toCollection(TreeSet::new));
        if (state.fencing() != null) {
            kits.add(KitCompatibility.baseName(state.fencing().settings().kit()));
        }
        executor.kitHosts().prepare(kits);
    }
}
