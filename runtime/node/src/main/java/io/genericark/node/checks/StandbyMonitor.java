package io.genericark.node.checks;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeMode;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitDiagnostics;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Has the kits check whether resources run on this node that it does not own: a unit that systemd started at boot, or a file system that
 * was mounted by hand. Reports each with the command that stops it, and changes nothing. A problem lasts until a check disproves it or the
 * resource is in service here, also while the resource moves between other nodes, and across a restart of this node.
 *
 * <p>Skips a resource while its hierarchy moves and shortly after, and all resources while a hierarchy moves to this node.
 * {@link #problems} and {@link #strays} are thread-safe.
 */
final class StandbyMonitor implements PeriodicCheck<Tag> {
    /** This long after a placement has changed, its release or restore is done. */
    private static final Duration SETTLED = Duration.ofSeconds(10);

    private final NodeId self;
    private final Duration interval;
    private final CheckPort outside;
    private final LongSupplier nanoTime;
    private final ResourceProbes probes;
    private final Consumer<Tag> preflight;
    private final Set<Tag> inconclusive = new HashSet<>();
    private final Map<Tag, Placed> placed = new HashMap<>();

    /** The last conclusive answer for each resource that has had one since this node started. */
    private final Map<Tag, List<Diagnostic>> answers = new HashMap<>();

    /** Where a hierarchy is, and since when this node has seen it there. */
    private record Placed(Placement at, long sinceNanos) {}

    /** @param preflight asks for an early preflight of a resource */
    StandbyMonitor(NodeId self, Duration interval, CheckPort outside, LongSupplier nanoTime, Consumer<Tag> preflight) {
        this.preflight = preflight;
        this.self = self;
        this.interval = interval;
        this.outside = outside;
        this.nanoTime = nanoTime;
        probes = new ResourceProbes(self, outside, nanoTime);
    }

    @Override
    public void settle() {
        var state = outside.state();
        placed.keySet().retainAll(state.resources().keySet());
        inconclusive.retainAll(state.resources().keySet());
        for (var tag : state.resources().keySet()) {
            var now = state.placementOf(tag);
            var before = placed.get(tag);
            if (before == null || !isSame(before.at(), now)) {
                placed.put(tag, new Placed(now, nanoTime.getAsLong()));
            }
        }
        forgetUnwatched(state);
    }

    @Override
    public Collection<Tag> subjects() {
        var state = outside.state();
        return state.resources().values().stream()
                .filter(resource -> isSettledStandby(state, resource))
                .map(Resource::tag)
                .toList();
    }

    @Override
    public Duration run(Tag tag) throws InterruptedException {
        var state = outside.state();
        var resource = state.resources().get(tag);
        if (resource == null || !isSettledStandby(state, resource)) {
            return Duration.ZERO;
        }
        var rule = ProbeRule.of(state, resource, outside.kits());
        if (!rule.mayHaveStandbyCheck()) {
            remember(tag, List.of());
        } else if (rule.hasStandbyCheck() && !isReceiving(state)) {
            check(resource);
        } else {
            return Duration.ZERO; // it has to wait, or its kit is not loaded yet
        }
        return pause(tag);
    }

    private static boolean isSame(Placement one, Placement other) {
        return one.epoch() == other.epoch() && one.phase() == other.phase();
    }

    /** Whether the resource should not run here. That holds for its owner too, until the restore has succeeded. */
    private boolean isWatched(ClusterState state, Resource resource) {
        var node = state.nodes().get(self);
        var isOwner = self.equals(state.placementOf(resource.tag()).owner());
        return node != null
                && node.mode() != NodeMode.MAINTENANCE
                && resource.monitoring() == Monitoring.ON
                && resource.priorities().containsKey(self)
                && !(isOwner
                        && (!resource.wanted()
                                || state.statusOf(resource.tag(), self).state().inService()));
    }

    private boolean isSettledStandby(ClusterState state, Resource resource) {
        var placement = state.placementOf(resource.tag());
        return isWatched(state, resource)
                && state.node(self).presence().mayAct()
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

    private void check(Resource resource) throws InterruptedException {
        var tag = resource.tag();
        var timeoutMillis = resource.policy().checkTimeoutMillis();
        var finished = KitAnswers.await(
                outside.inspect(KitAction.STANDBY_CHECK, resource, resource.parametersOn(self), timeoutMillis),
                timeoutMillis);
        var found = KitDiagnostics.problems(finished.findings()).toList();
        var end = nanoTime.getAsLong() + Duration.ofMillis(timeoutMillis).toNanos();
        var isOnlyAReplica = found.stream().anyMatch(each -> each.severity() == Severity.ERROR)
                && probes.isOnlyAReplica(resource, end);
        var problems =
                found.stream().map(each -> problem(tag, each, isOnlyAReplica)).toList();
        // a check that has overlapped a move may have seen the restore
        if (isSettledStandby(outside.state(), resource)
                && (!problems.isEmpty() || ResourceProbes.isConclusive(finished))) {
            remember(tag, problems);
        }
        // What keeps a check from answering may block a restore too, so the preflight does not wait for its time.
        var hasChanged = ResourceProbes.isConclusive(finished) ? inconclusive.remove(tag) : inconclusive.add(tag);
        if (hasChanged && StandbyPreflights.isDeclaredStandalone(resource, outside.kits())) {
            preflight.accept(tag);
        }
    }

    private synchronized void remember(Tag tag, List<Diagnostic> problems) {
        answers.put(tag, problems);
    }

    /** Varies by node and resource, so that they do not all check at once. */
    private Duration pause(Tag tag) {
        return interval.dividedBy(100).multipliedBy(90 + Math.floorMod((self + "/" + tag).hashCode(), 20));
    }

    private Diagnostic problem(Tag tag, Diagnostic found, boolean isOnlyAReplica) {
        return new Diagnostic(
                found.severity(),
                title(tag, found.severity(), isOnlyAReplica),
                ResourceProbes.detail(found),
                found.advice().isEmpty() ? Message.EMPTY : Message.of("on {}: {}", self, found.advice()));
    }

    /** It names no owner: a problem is known by its title, and one whose title changes counts as solved. */
    private static Message title(Tag tag, Severity severity, boolean isOnlyAReplica) {
        if (severity != Severity.ERROR) {
            return Message.of(MessageId.MAY_START_ON_STANDBY, tag);
        }
        return Message.of(isOnlyAReplica ? MessageId.COPY_NOT_READY : MessageId.RUNS_ON_STANDBY, tag);
    }

    private static boolean hasTitle(Diagnostic problem, Tag tag, boolean isOnlyAReplica) {
        return problem.isAbout(new Diagnostic(
                problem.severity(), title(tag, problem.severity(), isOnlyAReplica), Message.EMPTY, Message.EMPTY));
    }

    /** Forgets what was found of resources that are in service here, deleted or in maintenance. */
    private synchronized void forgetUnwatched(ClusterState state) {
        answers.keySet().retainAll(state.resources().keySet());
        for (var resource : state.resources().values()) {
            if (answers.containsKey(resource.tag()) && !isWatched(state, resource)) {
                answers.put(resource.tag(), List.of());
            }
        }
    }

    List<Diagnostic> problems() {
        return known(outside.state()).values().stream().flatMap(List::stream).toList();
    }

    /** The resources that a trusted check has found running here. */
    SortedSet<Tag> strays() {
        var state = outside.state();
        var strays = new TreeSet<Tag>();
        known(state).forEach((tag, problems) -> {
            var resource = state.resources().get(tag);
            if (resource != null
                    && problems.stream()
                            .anyMatch(problem -> problem.severity() == Severity.ERROR && hasTitle(problem, tag, false))
                    && !state.replicationOf(tag).isOn()
                    && ProbeRule.of(state, resource, outside.kits()).trustsStandbyCheck()) {
                strays.add(tag);
            }
        });
        return strays;
    }

    private synchronized SortedMap<Tag, List<Diagnostic>> known(ClusterState state) {
        var known = new TreeMap<Tag, List<Diagnostic>>();
        state.resources().forEach((tag, resource) -> {
            var answer = answers.get(tag);
            var problems = answer == null ? reportedEarlier(state, tag) : answer;
            if (!problems.isEmpty() && isWatched(state, resource)) {
                known.put(tag, problems);
            }
        });
        return known;
    }

    /** What the cluster has from before this node's restart. */
    private List<Diagnostic> reportedEarlier(ClusterState state, Tag tag) {
        var node = state.nodes().get(self);
        return node == null
                ? List.of()
                : node.problems().stream()
                        .filter(problem -> hasTitle(problem, tag, false) || hasTitle(problem, tag, true))
                        .toList();
    }
}
