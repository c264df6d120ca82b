package io.genericark.node.checks;

import io.genericark.api.Ability;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeMode;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.KitDiagnostics;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Has the kits check whether resources run on this node that it does not own: a unit that systemd started at boot, or a file system that
 * was mounted by hand. Reports each with the command that stops it, and changes nothing.
 *
 * <p>Skips a resource while its hierarchy moves and shortly after, and all resources while a hierarchy moves to this node. For one thread;
 * blocks as long as the kits do.
 */
final class StandbyMonitor {
    /** This long after a placement has changed, its release or restore is done. */
    private static final Duration SETTLED = Duration.ofSeconds(10);

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final NodeId self;
    private final Duration interval;
    private final CheckPort outside;
    private final LongSupplier nanoTime;
    private final Map<Tag, Placed> placed = new HashMap<>();
    private final Map<Tag, Checked> checked = new HashMap<>();

    /** Where a hierarchy is, and since when this node has seen it there. */
    private record Placed(Placement at, long sinceNanos) {}

    private record Checked(long dueNanos, List<Diagnostic> problems) {}

    StandbyMonitor(NodeId self, Duration interval, CheckPort outside, LongSupplier nanoTime) {
        this.self = self;
        this.interval = interval;
        this.outside = outside;
        this.nanoTime = nanoTime;
    }

    /** Checks what is due, and reports what is known. */
    void tick() throws InterruptedException {
        var state = outside.state();
        observe(state);
        for (var resource : state.resources().values()) {
            var now = outside.state();
            if (!isReceiving(now) && isStandby(now, resource) && isDue(resource.tag()) && hasCheck(resource)) {
                check(resource);
            }
        }
        report();
    }

    private void observe(ClusterState state) {
        placed.keySet().retainAll(state.resources().keySet());
        for (var tag : state.resources().keySet()) {
            var now = state.placementOf(tag);
            var before = placed.get(tag);
            if (before == null || !isSame(before.at(), now)) {
                placed.put(tag, new Placed(now, nanoTime.getAsLong()));
            }
        }
    }

    private static boolean isSame(Placement one, Placement other) {
        return one.epoch() == other.epoch() && one.phase() == other.phase();
    }

    /** Whether the resource should not run here, and has not been moving for a while. */
    private boolean isStandby(ClusterState state, Resource resource) {
        var node = state.nodes().get(self);
        var placement = state.placementOf(resource.tag());
        return node != null
                && node.presence().mayAct()
                && node.mode() != NodeMode.MAINTENANCE
                && resource.monitoring() == Monitoring.ON
                && resource.priorities().containsKey(self)
                && !self.equals(placement.owner())
                && isSettled(resource.tag(), placement);
    }

    /** Whether a hierarchy has just moved to this node: checks must not slow down its restore. */
    private boolean isReceiving(ClusterState state) {
        return state.resources().keySet().stream()
                .anyMatch(
                        tag -> self.equals(state.placementOf(tag).owner()) && !isSettled(tag, state.placementOf(tag)));
    }

    private boolean isSettled(Tag tag, Placement now) {
        var seen = placed.get(tag);
        return seen != null && isSame(seen.at(), now) && nanoTime.getAsLong() - seen.sinceNanos() >= SETTLED.toNanos();
    }

    private boolean isDue(Tag tag) {
        var last = checked.get(tag);
        return last == null || nanoTime.getAsLong() - last.dueNanos() >= 0;
    }

    /** Whether the kit has a standby check. Kits that are made on demand decide that themselves. */
    private boolean hasCheck(Resource resource) {
        var tracking = outside.state().trackingOf(resource.tag());
        if (tracking.check() == Tracking.Check.PROMISED
                && !tracking.mayProbe(resource.policy().checkAfterRemove())) {
            return false; // its standby check is the quickCheck, which says healthy for a stopped service
        }
        var name = KitCompatibility.baseName(resource.kit());
        return name.indexOf(':') >= 0
                || outside.kits().stream()
                        .filter(kit -> kit.descriptor().name().equals(name))
                        .anyMatch(kit -> kit.abilities().contains(Ability.STANDBY_CHECK));
    }

    private void check(Resource resource) throws InterruptedException {
        var problems =
                checked.getOrDefault(resource.tag(), new Checked(0, List.of())).problems();
        try {
            var timeoutMillis = resource.policy().checkTimeoutMillis();
            var finished = outside.inspect(
                            KitAction.STANDBY_CHECK, resource, resource.parametersOn(self), timeoutMillis)
                    .get(timeoutMillis + PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            if (finished.outcome() == Outcome.OK) {
                problems = KitDiagnostics.problems(finished.findings())
                        .map(found -> problem(resource.tag(), found))
                        .toList();
            }
        } catch (TimeoutException | ExecutionException e) {
            // keep the last known result
        }
        checked.put(resource.tag(), new Checked(nanoTime.getAsLong() + pause(resource.tag()), problems));
    }

    /** Varies by node and resource, so that they do not all check at once. */
    private long pause(Tag tag) {
        return interval.toNanos() / 100 * (90 + Math.floorMod((self + "/" + tag).hashCode(), 20));
    }

    private Diagnostic problem(Tag tag, Diagnostic found) {
        var owner = outside.state().placementOf(tag).owner();
        var runs = found.severity() == Severity.ERROR;
        return new Diagnostic(
                found.severity(),
                owner == null
                        ? Message.of(runs ? MessageId.RUNS_WITHOUT_OWNER : MessageId.MAY_START_WITHOUT_OWNER, tag)
                        : Message.of(runs ? MessageId.RUNS_ON_STANDBY : MessageId.MAY_START_ON_STANDBY, tag, owner),
                found.reason().isEmpty() ? found.title() : Message.of("{}, {}", found.title(), found.reason()),
                found.advice().isEmpty() ? Message.EMPTY : Message.of("on {}: {}", self, found.advice()));
    }

    /** Reports all results, and drops those from before a move. */
    private void report() {
        var state = outside.state();
        checked.keySet().removeIf(tag -> {
            var resource = state.resources().get(tag);
            return resource == null || !isStandby(state, resource);
        });
        outside.report(
                "standby",
                checked.entrySet().stream()
                        .sorted(Map.Entry.comparingByKey())
                        .flatMap(each -> each.getValue().problems().stream())
                        .toList());
    }
}
