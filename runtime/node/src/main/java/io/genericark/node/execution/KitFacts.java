package io.genericark.node.execution;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.Ownership;
import io.genericark.api.ReplicaWatcher.Replica;
import io.genericark.api.Replicable;
import io.genericark.config.HostPort;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.replica.Duty;
import io.genericark.core.replication.Position;
import io.genericark.core.replication.Standby;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.DataMark;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Probe;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Tracking;
import io.genericark.core.rules.candidates.Patience;
import io.genericark.core.rules.data.DataMarks;
import io.genericark.core.rules.scheduler.PlannedMoves;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeAddress;
import io.genericark.kitclient.protocol.CheckFacts;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.MarkFacts;
import io.genericark.kitclient.protocol.MoveFacts;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.kitclient.protocol.ProbeFacts;
import io.genericark.kitclient.protocol.ServiceFacts;
import io.genericark.kitclient.protocol.WrittenMark;
import io.genericark.node.common.MemberAddresses;
import io.genericark.node.common.NodeSettings;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads from a state what kits are told about their resource. Pure. */
final class KitFacts {
    private KitFacts() {}

    static ClusterFacts of(NodeSettings settings, ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        if (resource == null) {
            return ClusterFacts.NONE;
        }
        return new ClusterFacts(
                ownership(state, tag),
                state.replicationOf(tag).isOn()
                        ? Optional.of(replication(settings, state, resource))
                        : Optional.empty(),
                replica(settings.self(), state, resource),
                target(state, tag).map(NodeId::value),
                new CheckFacts(
                        CheckFacts.Policy.valueOf(
                                resource.policy().checkAfterRemove().name()),
                        whenStopped(state.trackingOf(tag)),
                        state.trackingOf(tag).runsByProcesses(),
                        probe(resource.policy().probe()),
                        state.statusOf(tag, settings.self()).state() == ResourceState.OSF),
                lostNodes(settings, state, resource),
                Optional.of(timeouts(resource.policy())),
                ended(state, tag, LastOwner.Ending.STOPPED),
                move(state, tag),
                patience(settings, state, tag),
                Patience.isUntouched(state, tag),
                service(settings.self(), state, resource),
                ownAddresses(settings).map(InetAddress::getHostAddress).toList(),
                mark(settings.self(), state, tag));
    }

    private static Optional<MarkFacts> mark(NodeId self, ClusterState state, Tag tag) {
        if (!state.has(Feature.DATA_MARKS) || !DataMarks.apply(state, tag)) {
            return Optional.empty();
        }
        var mark = Optional.ofNullable(state.marks().get(tag));
        return Optional.of(new MarkFacts(
                mark.map(it -> new WrittenMark(it.text(), it.mountPoint())),
                mark.filter(it -> self.equals(it.acceptedOn())).isPresent()));
    }

    /** The report of a mark that the log lacks. Each check returns the mark again, so a lost report does no harm. */
    static Optional<Command> report(NodeId self, ClusterState state, ActionOrder order, WrittenMark mark) {
        return new DataMark(mark.text(), mark.mountPoint(), null)
                        .equals(state.marks().get(order.tag()))
                ? Optional.empty()
                : Optional.of(new Command.ReportMark(
                        self, order.incarnation(), order.epoch(), order.tag(), mark.text(), mark.mountPoint()));
    }

    private static Optional<ProbeFacts> probe(Probe probe) {
        return probe.exists()
                ? Optional.of(
                        new ProbeFacts(ProbeFacts.Kind.valueOf(probe.kind().name()), probe.target()))
                : Optional.empty();
    }

    private static Observation.Answer whenStopped(Tracking tracking) {
        return switch (tracking.whenStopped()) {
            case FAILED -> Observation.Answer.FAILED;
            case UNANSWERED -> Observation.Answer.UNANSWERED;
            case NOT_ASKED, HEALTHY, UNKNOWN -> Observation.Answer.NOT_ASKED;
        };
    }

    /** A service that moves because of its colocation is as forced and as urgent as the one that it follows. */
    static MoveFacts move(ClusterState state, Tag tag) {
        var restarts = state.placementOf(tag)
                .preparing()
                .filter(it -> it.kind() == PlannedMove.Kind.RESTART)
                .isPresent();
        return PlannedMoves.moving(state, tag)
                .flatMap(placement -> placement
                        .preparing()
                        .map(move -> new MoveFacts(
                                restarts,
                                isForced(state, placement, move.kind()),
                                move.kind().isUrgent())))
                .orElse(MoveFacts.NONE);
    }

    /** A drill must end where it began, even if the node that has the service meanwhile serves more clients. */
    private static boolean isForced(ClusterState state, Placement placement, PlannedMove.Kind kind) {
        return kind == PlannedMove.Kind.RETURN || (kind == PlannedMove.Kind.STANDBY && isDrainForced(state, placement));
    }

    private static boolean isDrainForced(ClusterState state, Placement drained) {
        return state.node(Objects.requireNonNull(drained.owner())).drain() == Drain.FORCED;
    }

    static ServiceFacts service(NodeId self, ClusterState state, Resource resource) {
        if (state.statusOf(resource.tag(), self).state().inService()) { // no check needs them
            return ServiceFacts.NONE;
        }
        var shared = new TreeMap<>(resource.parametersOn(self));
        resource.priorities()
                .keySet()
                .forEach(node ->
                        shared.entrySet().retainAll(resource.parametersOn(node).entrySet()));
        return new ServiceFacts(shared.keySet());
    }

    private static Optional<Duration> patience(NodeSettings settings, ClusterState state, Tag tag) {
        if (state.statusOf(tag, settings.self())
                .state()
                .inService()) { // which spares each check the search for candidates
            return Optional.empty();
        }
        var millis = Patience.millis(state, tag);
        return millis.isPresent() ? Optional.of(Duration.ofMillis(millis.getAsLong())) : Optional.empty();
    }

    private static Optional<NodeId> target(ClusterState state, Tag tag) {
        return state.placementOf(tag).phase() == Phase.RELEASING
                        && state.replicationOf(tag).isOn()
                ? Duty.successor(state, tag)
                : PlannedMoves.target(state, tag);
    }

    private static ActionTimeouts timeouts(Policy policy) {
        Function<Action, Duration> of = action -> Duration.ofMillis(Math.max(1, policy.timeoutMillis(action)));
        return new ActionTimeouts(
                of.apply(Action.RESTORE),
                of.apply(Action.REMOVE),
                of.apply(Action.QUICK_CHECK),
                of.apply(Action.RECOVER),
                Duration.ofMillis(Math.max(0, policy.releaseMillis())));
    }

    private static Map<String, List<String>> lostNodes(NodeSettings settings, ClusterState state, Resource resource) {
        var lost = new TreeMap<String, List<String>>();
        for (var node : state.nodes().values()) {
            if (node.presence() == MembershipState.LOST && resource.priorities().containsKey(node.id())) {
                var address = MemberAddresses.inForce(settings, state).get(node.id());
                lost.put(node.id().value(), address == null ? List.of() : hosts(address));
            }
        }
        return lost;
    }

    /** Looks up no name: the paths are numeric, and consensus listens on each of them. */
    static Stream<InetAddress> ownAddresses(NodeSettings settings) {
        return Stream.concat(
                        settings.paths().stream().map(path -> path.local()),
                        Stream.ofNullable(settings.consensus().get(settings.self())))
                .flatMap(socket -> Stream.ofNullable(socket.getAddress()))
                .distinct();
    }

    private static List<String> hosts(NodeAddress address) {
        return Stream.concat(address.paths().stream(), Stream.of(address.consensus()))
                .map(end -> HostPort.parse(end).host())
                .distinct()
                .toList();
    }

    /** The local replica of the database that a resource needs; of several, a stopped one or the one with the most lag. */
    private static Optional<Replica> replica(NodeId self, ClusterState state, Resource resource) {
        if (state.replication().isEmpty()) {
            return Optional.empty();
        }
        return Hierarchies.withDescendants(state, resource.tag()).stream()
                .filter(tag -> state.replicationOf(tag).isOn())
                .map(tag -> {
                    var report = state.replicationOf(tag).report();
                    var follows = resource.wanted()
                            && Duty.of(state, tag, self) instanceof Duty.Follow follow
                            && follow.rebuild() == 0
                            && report.standby(self).link() == Standby.Link.FOLLOWING;
                    var lag = report.replayLag(self).isPresent() ? report.replayLag(self) : report.lag(self);
                    return follows ? new Replica(true, lag) : Replica.STOPPED;
                })
                .max(Comparator.comparing((Replica replica) -> !replica.following())
                        .thenComparingLong(replica -> replica.lag().orElse(Long.MAX_VALUE)));
    }

    private static Ownership ownership(ClusterState state, Tag tag) {
        var owner = Optional.ofNullable(state.placementOf(tag).owner());
        var last = Optional.ofNullable(state.lastOwners().get(tag));
        return new Ownership(
                owner.map(NodeId::value),
                last.map(known -> known.node().value()),
                ended(state, tag, LastOwner.Ending.FAILED),
                last.map(known -> cause(known, owner)).orElse(Ownership.Cause.START));
    }

    private static Optional<Instant> ended(ClusterState state, Tag tag, LastOwner.Ending how) {
        return Optional.ofNullable(state.lastOwners().get(tag))
                .filter(last -> last.ending() == how)
                .map(last -> Instant.ofEpochMilli(last.endedMillis()));
    }

    private static Ownership.Cause cause(LastOwner last, Optional<NodeId> owner) {
        var isSameNode = owner.filter(last.node()::equals).isPresent();
        return switch (last.ending()) {
            case STOPPED -> Ownership.Cause.START;
            case NOT_YET -> Ownership.Cause.RESTART;
            case MOVED -> isSameNode ? Ownership.Cause.RESTART : Ownership.Cause.SWITCHOVER;
            case FAILED -> isSameNode ? Ownership.Cause.RESTART : Ownership.Cause.FAILOVER;
        };
    }

    private static Replicable.Context replication(NodeSettings settings, ClusterState state, Resource resource) {
        var self = settings.self();
        var tag = resource.tag();
        var replication = state.replicationOf(tag);
        var nodes = resource.priorities().keySet();
        var addresses = new TreeMap<String, String>();
        MemberAddresses.inForce(settings, state).forEach((node, address) -> {
            if (nodes.contains(node)) {
                addresses.put(node.value(), HostPort.parse(address.consensus()).host());
            }
        });
        var told = replication.acknowledgers();
        var acknowledgers = self.equals(state.placementOf(tag).owner())
                ? told.nodes().stream()
                : nodes.stream().filter(replication.witnesses()::allows);
        return new Replicable.Context(
                addresses,
                replication.term(),
                new Replicable.Acknowledgers(acknowledgers.map(NodeId::value).toList(), told.count()),
                Optional.ofNullable(replication.floor())
                        .filter(_ -> replication.isIdentified())
                        .map(floor -> new Replicable.Position(floor.identity(), floor.epoch(), floor.offset())),
                Position.EMPTY.equals(replication.floor()),
                replication.rebuilds().containsKey(self),
                settings.keys().signing().secretFor(tag.value()),
                replication.accepted());
    }
}
