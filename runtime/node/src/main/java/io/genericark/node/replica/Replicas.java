package io.genericark.node.replica;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.NodeView;
import io.genericark.core.replica.Duty;
import io.genericark.core.replica.ReplicaEffect;
import io.genericark.core.replica.ReplicaReconciler;
import io.genericark.core.replica.ReplicaResult;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.node.common.NodeContext;
import io.genericark.node.execution.KitDiagnostics;
import io.genericark.node.execution.KitHosts;
import io.genericark.process.Threads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link ReplicaReconciler} for each replicated resource, on one thread that sleeps while there is none. Thread-safe; never blocks. */
public final class Replicas implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);
    private static final long TICK_MILLIS = 250;

    private final NodeContext node;
    private final KitHosts kitHosts;
    private final Supplier<NodeView> view;
    private final ScheduledExecutorService thread = Threads.timer("replicas");

    private final SortedMap<Tag, ReplicaReconciler> reconcilers = new TreeMap<>();
    private final Map<ReplicaReconciler, Long> actions = new HashMap<>();
    private long ownIncarnation;
    private long releaseNumber;
    private boolean isTickDue;

    private Replicas(NodeContext node, KitHosts kitHosts, Supplier<NodeView> view) {
        this.node = node;
        this.kitHosts = kitHosts;
        this.view = view;
    }

    public static void open(NodeContext node, KitHosts kitHosts, Supplier<NodeView> view) {
        var replicas = node.open(new Replicas(node, kitHosts, view));
        node.replicatedState().onState(state -> {
            if (!state.replication().isEmpty()) {
                replicas.soon(() -> {});
            }
        });
        replicas.soon(() -> {});
        node.every(ReplicaWatchers.INTERVAL, "replica-watchers", new ReplicaWatchers(node, kitHosts)::tick);
    }

    private void soon(Runnable first) {
        thread.execute(() -> {
            try {
                first.run();
                step();
            } catch (RuntimeException bug) {
                LOG.error("the replication of this node failed; this is a bug, please report it with the log", bug);
            }
        });
    }

    private void step() {
        var state = node.state();
        var own = view.get();
        var now = node.clocks().bootNanos();
        if (ownIncarnation != own.incarnation()) { // the guard has ended whatever the last one ran
            ownIncarnation = own.incarnation();
            reconcilers.clear();
        }
        if (releaseNumber != own.releaseNumber()) {
            releaseNumber = own.releaseNumber();
            reconcilers.values().forEach(each -> each.released(now));
        }
        reconcilers
                .entrySet()
                .removeIf(entry -> !state.replicationOf(entry.getKey()).isOn()
                        && entry.getValue().isIdle());
        state.replication().forEach((tag, replication) -> {
            if (replication.isOn()) {
                reconcilers.computeIfAbsent(tag, _ -> new ReplicaReconciler(tag, node.self(), ownIncarnation));
            }
        });
        if (!reconcilers.isEmpty() && !isTickDue) {
            isTickDue = true;
            var _ = thread.schedule(() -> soon(() -> isTickDue = false), TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
        reconcilers.values().forEach(each -> each.step(state, now).forEach(effect -> perform(each, state, effect)));
        node.problems().report("replicas", problems());
    }

    private void perform(ReplicaReconciler reconciler, ClusterState state, ReplicaEffect effect) {
        switch (effect) {
            case ReplicaEffect.Start start -> start(reconciler, state, start);
            case ReplicaEffect.Cancel() -> kitHosts.cancel(Objects.requireNonNull(actions.get(reconciler)));
            case ReplicaEffect.Propose(Command command) -> node.log().propose(command);
        }
    }

    private void start(ReplicaReconciler reconciler, ClusterState state, ReplicaEffect.Start start) {
        var resource = start.resource();
        var answer = new CompletableFuture<FromHost.Finished>();
        var parameters = state.placementOf(resource.tag()).parametersOn(node.self(), resource);
        actions.put(
                reconciler,
                kitHosts.replicate(
                        resource,
                        ReplicaActions.of(start.duty()),
                        parameters,
                        start.epoch(),
                        start.timeoutMillis(),
                        answer));
        var _ = answer.whenComplete((finished, noAnswer) -> soon(() -> {
            actions.remove(reconciler);
            var result = result(start.duty(), finished, noAnswer);
            if (result instanceof ReplicaResult.Failed(String reason) && !reason.equals(reconciler.problem())) {
                LOG.warn(
                        "{}: {} failed: {}",
                        resource.tag(),
                        ReplicaActions.of(start.duty()).word(),
                        reason);
            }
            var warning = finished == null ? "" : KitDiagnostics.cut(finished.warning());
            if (!warning.isEmpty() && !warning.equals(reconciler.problem()) && !(start.duty() instanceof Duty.Lead)) {
                reportAtOnce(problem(resource.tag(), start.duty(), warning));
            }
            reconciler.finished(result, node.clocks().bootNanos());
        }));
    }

    private static ReplicaResult result(Duty duty, FromHost.@Nullable Finished finished, @Nullable Throwable noAnswer) {
        if (finished == null) { // the node has no lease, or its kit-host has ended: both are reported elsewhere
            LOG.debug("{} did not run: {}", ReplicaActions.of(duty).word(), String.valueOf(noAnswer));
            return new ReplicaResult.Interrupted();
        }
        try {
            return ReplicaActions.result(duty, finished);
        } catch (IllegalArgumentException e) {
            return new ReplicaResult.Failed("the kit's answer is invalid: " + e.getMessage());
        }
    }

    private List<Diagnostic> problems() {
        return problems(reconcilers);
    }

    static List<Diagnostic> problems(SortedMap<Tag, ReplicaReconciler> reconcilers) {
        var problems = new ArrayList<Diagnostic>();
        reconcilers.forEach((tag, reconciler) -> {
            if (reconciler.isUnprotected()) {
                problems.add(Diagnostic.error(
                        Message.of(MessageId.WOULD_NOT_FAIL_OVER, tag),
                        Message.unstructured(reconciler.problem()),
                        Message.EMPTY));
            } else if (!reconciler.problem().isEmpty() && !(reconciler.duty() instanceof Duty.Report)) {
                problems.add(problem(tag, reconciler.duty(), reconciler.problem()));
            }
        });
        return problems;
    }

    /** Publishes a warning immediately. One such as that of a killed server must become an event even if the next action has no warning. */
    private void reportAtOnce(Diagnostic warning) {
        var others = problems().stream().filter(each -> !each.isAbout(warning));
        node.problems()
                .report("replicas", Stream.concat(others, Stream.of(warning)).toList());
        node.problems().reportChanges();
    }

    private static Diagnostic problem(Tag tag, Duty duty, String text) {
        return Diagnostic.warning(
                Message.of(
                        MessageId.REPLICA_NEEDS_ATTENTION,
                        ReplicaActions.of(duty).word(),
                        tag),
                Message.unstructured(text),
                Diagnostic.hasAdvice(text) ? Message.EMPTY : Message.of("ark logs --tag {}", tag));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
