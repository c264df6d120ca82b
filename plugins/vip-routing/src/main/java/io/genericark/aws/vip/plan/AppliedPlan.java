package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.plan.VipChange.RouteChange;
import io.genericark.aws.vip.plan.VipChange.SourceDestCheckOff;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Origin;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteState;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Applies changes to a topology in memory. Pure; writes nothing. */
public final class AppliedPlan {

    private AppliedPlan() {}

    /** The topology once these changes have been made, in this order. */
    public static Topology of(Topology topology, List<VipChange> changes) {
        Topology after = topology;
        for (VipChange change : changes) {
            after = switch (change) {
                case SourceDestCheckOff off -> withCheckOff(after, off.eni());
                case RouteChange route -> withRoute(after, route.table(), route.destination(), route.to());
            };
        }
        return after;
    }

    /** The topology once the source/dest check of an interface is off. */
    public static Topology withCheckOff(Topology topology, EniId id) {
        return topology.withEnis(topology.enis().stream()
                .map(eni -> eni.id().equals(id) ? eni.with(Eni.SourceDestCheck.OFF) : eni)
                .toList());
    }

    /** The topology once a table has this static route. */
    public static Topology withRoute(Topology topology, TableId id, Destination destination, NextHop to) {
        return to instanceof NextHop.ToAttachment(var attachment)
                ? ofGateway(
                        topology, id, new TgwRoute(destination, List.of(attachment), RouteState.ACTIVE, Origin.STATIC))
                : ofVpc(
                        topology,
                        id,
                        new Route(destination, Target.parse(to.toString()), RouteState.ACTIVE, Origin.STATIC));
    }

    /** The topology once a gateway's table drops the packets to this address. */
    public static Topology withBlackhole(Topology topology, TableId id, CidrBlock address) {
        return ofGateway(
                topology,
                id,
                new TgwRoute(new Destination.Block(address), List.of(), RouteState.BLACKHOLE, Origin.STATIC));
    }

    private static Topology ofVpc(Topology topology, TableId id, Route route) {
        List<RouteTable> tables = topology.routeTables().stream()
                .map(table ->
                        table.id().equals(id) ? table.with(put(table.routes(), route, Route::destination)) : table)
                .toList();
        return topology.with(tables, topology.tgwTables());
    }

    private static Topology ofGateway(Topology topology, TableId id, TgwRoute route) {
        List<TgwTable> tables = topology.tgwTables().stream()
                .map(table ->
                        table.id().equals(id) ? table.with(put(table.routes(), route, TgwRoute::destination)) : table)
                .toList();
        return topology.with(topology.routeTables(), tables);
    }

    /** Puts the route in the position of the one that it replaces, or at the end. */
    private static <R> List<R> put(List<R> routes, R route, Function<R, Destination> destination) {
        List<R> all = new ArrayList<>(routes);
        for (int i = 0; i < all.size(); i++) {
            if (destination.apply(all.get(i)).equals(destination.apply(route))) {
                all.set(i, route);
                return all;
            }
        }
        all.add(route);
        return all;
    }
}
