package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.drill.Drills;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NetworkFailure;
import io.genericark.core.state.NodeRole;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Records the time in which a hierarchy was in service on a node whose network check failed. That is an unplanned outage, but an uncertain
 * one: a gateway can fail while clients are served. The command that ends such a period records it.
 *
 * <pre>
 * it ends with                                              it is
 * a failure of the hierarchy, or the loss of its node       the beginning of that failover or recovery, if it may be its cause
 * a move to a node whose network works, whoever wants it    the beginning of that move, which is then a failover
 * anything else, such as a check that passes                an operation of its own, UNREACHABLE
 * </pre>
 */
final class NetworkOutages {
    /** A shorter period is only the gap between two reports of the owner. */
    private static final long SHORTEST_MILLIS = 1_000;

    /** A service that has outlived the check's failure by so long fails for another reason, and its alert must not count that time. */
    private static final long LONGEST_BEFORE_FAILURE_MILLIS = 300_000;

    private record Period(NodeId node, String check, long sinceMillis) {
        Steps steps(AppliedCommand applied, long atMillis) {
            var text = Message.of(MessageId.NETWORK_CHECK_FAILS, check, node);
            return Steps.of(
                    List.of(new ClusterEvent(applied.index(), atMillis, Severity.WARNING, node.value(), text, "")));
        }
    }

    private NetworkOutages() {}

    /** Lets the operation of a hierarchy begin with the period that it ends in this step, if there is one. */
    static Operation datedBack(HistoryStep step, Hierarchy hierarchy, Operation operation) {
        var applied = step.applied;
        var period = ended(applied, hierarchy).orElse(null);
        var isFailure = operation.kind().isFailure();
        if (period == null
                || !(isFailure
                        ? mayBeCause(applied.before(), period, operation)
                        : isEscape(applied.after(), hierarchy, operation))) {
            return operation;
        }
        step.datedBack.add(hierarchy.key());
        var surelyDown = isFailure ? operation.atMillis() + operation.uncertainMillis() : applied.atMillis();
        var from = Math.min(period.sinceMillis(), operation.atMillis());
        var steps = operation.steps();
        return operation
                .with()
                .kind(isFailure ? operation.kind() : OperationKind.FAILOVER)
                .atMillis(from)
                .uncertainMillis(Math.max(0, surelyDown - from))
                .steps(
                        steps.leftOut() == 0
                                ? period.steps(applied, operation.noticedMillis())
                                        .plus(steps.kept())
                                : steps)
                .build();
    }

    /** Records the periods that end in this step, and that no other operation covers. */
    static void derive(HistoryStep step) {
        var applied = step.applied;
        for (var hierarchy : step.hierarchies) {
            ended(applied, hierarchy)
                    .filter(period -> applied.atMillis() - period.sinceMillis() >= SHORTEST_MILLIS
                            && !step.datedBack.contains(hierarchy.key()))
                    .ifPresent(period -> step.put(unreachable(step, hierarchy, period), OperationResult.DONE));
        }
    }

    private static Operation unreachable(HistoryStep step, Hierarchy hierarchy, Period period) {
        var applied = step.applied;
        return step.begin(
                        step.nextId(),
                        OperationKind.UNREACHABLE,
                        hierarchy.name().value(),
                        hierarchy.members(),
                        Route.from(period.node(), null).to(period.node()),
                        period.steps(applied, period.sinceMillis()))
                .withBy("")
                .withUncertainMillis(applied.atMillis() - period.sinceMillis());
    }

    /** Whether the period and the failure may be one outage. A check that fails on all nodes says more about its target than about the owner. */
    private static boolean mayBeCause(ClusterState before, Period period, Operation failure) {
        return failure.atMillis() - period.sinceMillis() <= LONGEST_BEFORE_FAILURE_MILLIS
                && !isShared(before, node -> !node.equals(period.node()));
    }

    /** Whether a network check fails on each of these nodes that could run a service, and there is one. */
    private static boolean isShared(ClusterState state, Predicate<NodeId> among) {
        var nodes = state.nodes().values().stream()
                .filter(node -> node.role() == NodeRole.VOTER && node.presence().mayAct() && among.test(node.id()))
                .toList();
        return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.health().network() != null);
    }

    /** Whether a planned move takes the hierarchy away from the fault. It does not if its targets have that fault too. */
    private static boolean isEscape(ClusterState after, Hierarchy hierarchy, Operation operation) {
        var now = after.placementOf(hierarchy.key());
        return (operation.kind() == OperationKind.SWITCHOVER || operation.kind() == OperationKind.SWITCHBACK)
                && now.phase() == Phase.RELEASING
                && !isShared(after, node -> now.next() == null ? !node.equals(now.owner()) : node.equals(now.next()))
                && !after.isStopped()
                && !Drills.isActor(operation.by());
    }

    private static Optional<Period> ended(AppliedCommand applied, Hierarchy hierarchy) {
        var before = period(applied.before(), hierarchy);
        if (before.isEmpty()) {
            return reportedLate(applied, hierarchy);
        }
        return before.equals(period(applied.after(), hierarchy)) ? Optional.empty() : before;
    }

    /** The owner reports its network and its health at the same moment, so the move that the second causes can overtake the first. */
    private static Optional<Period> reportedLate(AppliedCommand applied, Hierarchy hierarchy) {
        var placement = applied.after().placementOf(hierarchy.key());
        var owner = placement.owner();
        if (owner == null
                || placement.phase() != Phase.RELEASING
                || failure(applied.before(), owner).isPresent()) {
            return Optional.empty();
        }
        return failure(applied.after(), owner).map(late -> new Period(owner, late.check(), late.sinceMillis()));
    }

    private static Optional<NetworkFailure> failure(ClusterState state, NodeId node) {
        return Optional.ofNullable(state.nodes().get(node))
                .map(known -> known.health().network());
    }

    /** A period begins no earlier than the owner's last report, because that has ended the one before, or the hierarchy's start. */
    private static Optional<Period> period(ClusterState state, Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        var owner = placement.owner() == null ? null : state.nodes().get(placement.owner());
        var failure = owner == null ? null : owner.health().network();
        if (owner == null
                || failure == null
                || placement.phase() != Phase.PLACED
                || !state.anyWanted(hierarchy)
                || !Hierarchies.isInService(state, hierarchy, owner.id())) {
            return Optional.empty();
        }
        var reported = hierarchy.members().stream()
                .mapToLong(tag -> state.statusOf(tag, owner.id()).sinceMillis())
                .max()
                .orElse(0);
        return Optional.of(new Period(owner.id(), failure.check(), Math.max(failure.sinceMillis(), reported)));
    }
}
