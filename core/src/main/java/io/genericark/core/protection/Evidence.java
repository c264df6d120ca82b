package io.genericark.core.protection;

import io.genericark.core.NodeId;
import io.genericark.core.drill.DrillResult;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.core.history.OperationResult;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Something that was tried on a standby, and has succeeded.
 *
 * @param atMillis when, by the wall clock
 */
public record Evidence(Kind kind, long atMillis) {
    /** What was tried, from the strongest evidence to the weakest. */
    public enum Kind {
        /** A drill has moved the service there, and has passed. */
        DRILL,
        /** The service was in service there. */
        RAN_THERE,
        REHEARSAL,
        PREFLIGHT;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * The latest evidence of each kind, strongest first; empty if nothing is known to have been tried.
     *
     * @param history any operations; the state forgets where a service ran when that node restarts
     * @param ofStandby the rehearsals and preflights that have passed, which only the standby knows
     */
    public static List<Evidence> of(
            ClusterState state,
            Hierarchy hierarchy,
            NodeId standby,
            List<Operation> history,
            List<Evidence> ofStandby) {
        var latest = new EnumMap<Kind, Long>(Kind.class);
        Stream.of(drills(state, hierarchy, standby), runs(state, hierarchy, standby, history), ofStandby.stream())
                .flatMap(found -> found)
                .forEach(each -> latest.merge(each.kind, each.atMillis, Math::max));
        return latest.entrySet().stream()
                .map(each -> new Evidence(each.getKey(), each.getValue()))
                .toList();
    }

    private static Stream<Evidence> drills(ClusterState state, Hierarchy hierarchy, NodeId standby) {
        return state.drills().finished().stream()
                .filter(drill -> drill.result() == DrillResult.PASSED
                        && hierarchy.members().contains(drill.plan().tag())
                        && drill.steps().stream().anyMatch(step -> standby.equals(step.to())))
                .map(drill -> new Evidence(Kind.DRILL, drill.endedMillis()));
    }

    /** Only a run of the service's top resource counts, because that needs all the others. */
    private static Stream<Evidence> runs(
            ClusterState state, Hierarchy hierarchy, NodeId standby, List<Operation> history) {
        var name = Hierarchies.wantedTop(state, hierarchy);
        var arrivals = history.stream()
                .filter(operation -> operation.result() == OperationResult.DONE
                        && ENDS_IN_SERVICE.contains(operation.kind())
                        && operation.tags().contains(name)
                        && standby.equals(operation.route().to()))
                .map(Operation::endMillis);
        var last = Stream.ofNullable(state.lastOwners().get(name))
                .filter(owner -> owner.node().equals(standby) && owner.endedMillis() > 0)
                .map(LastOwner::endedMillis);
        return Stream.concat(arrivals, last).map(millis -> new Evidence(Kind.RAN_THERE, millis));
    }

    private static final Set<OperationKind> ENDS_IN_SERVICE = Set.of(
            OperationKind.FAILOVER,
            OperationKind.RECOVERY,
            OperationKind.SWITCHOVER,
            OperationKind.SWITCHBACK,
            OperationKind.RESTORE,
            OperationKind.RESTART);
}
