package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Resumes the history on a node that has missed a part of the log, from the state that the missed commands led to. An operation that is
 * under way in that state and was not known begins there, so its id may differ from that on other nodes. One that has ended meanwhile gets
 * the result {@code UNKNOWN}.
 */
final class MissedCommands {
    private final ClusterState state;
    private final UnclaimedOperations unclaimed;
    private final List<Operation> open = new ArrayList<>();
    private int begun;

    private MissedCommands(OpenOperations known, ClusterState state) {
        this.state = state;
        unclaimed = new UnclaimedOperations(known.operations());
    }

    static HistoryUpdate resume(OpenOperations known, ClusterState state, long atMillis) {
        var missed = new MissedCommands(known, state);
        missed.nodes();
        missed.hierarchies();
        var ended = missed.unclaimed.rest().stream()
                .map(operation -> operation.at(operation.endMillis(), OperationResult.UNKNOWN))
                .toList();
        return new HistoryUpdate(
                new OpenOperations(
                        state.index(), atMillis, missed.open, new TreeMap<>(), known.repetitions(), List.of()),
                ended);
    }

    private void nodes() {
        for (var node : state.nodes().values()) {
            if (NodeOperations.isUnsettled(node)) {
                var known = unclaimed.claim(node.id());
                open.add(
                        known != null
                                ? known
                                : begin(
                                        NodeOperations.kind(node),
                                        node.id().value(),
                                        new TreeSet<>(),
                                        Route.on(node.id()),
                                        node.cause(),
                                        node.sinceMillis()));
            }
        }
    }

    private void hierarchies() {
        for (var hierarchy : Hierarchies.all(state)) {
            if (!ServiceOperations.isInDesiredState(state, hierarchy)) {
                var now = state.placementOf(hierarchy.key());
                var known = unclaimed.claim(hierarchy);
                var operation = ServiceOperations.placed(known != null ? known : begin(hierarchy), hierarchy, now);
                operation = operation.withPartial(PartialOutage.of(state, hierarchy, operation));
                open.add(operation.at(operation.endMillis(), ServiceOperations.result(operation, now)));
            }
        }
    }

    private Operation begin(Hierarchy hierarchy) {
        var placement = state.placementOf(hierarchy.key());
        return begin(
                state.anyWanted(hierarchy) ? OperationKind.RESTORE : OperationKind.REMOVE,
                hierarchy.name().value(),
                hierarchy.members(),
                Route.NONE,
                placement.cause(),
                placement.sinceMillis());
    }

    private Operation begin(
            OperationKind kind, String subject, SortedSet<Tag> tags, Route route, Message cause, long sinceMillis) {
        var why = new ClusterEvent(state.index(), sinceMillis, Severity.INFO, subject, cause, "");
        return new Operation(
                new OperationId(state.index(), ++begun),
                kind,
                subject,
                tags,
                route,
                "",
                sinceMillis,
                0,
                sinceMillis,
                OperationResult.IN_PROGRESS,
                1,
                Steps.of(List.of(why)),
                PartialOutage.NONE);
    }
}
