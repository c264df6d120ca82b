package io.genericark.routetable;

import io.genericark.aws.MoveTrial;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.routetable.ObservedRoutes.Route;
import io.genericark.routetable.ObservedRoutes.SourceDestCheck;
import io.genericark.routetable.ObservedRoutes.Table;
import io.genericark.routetable.ObservedRoutes.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The writes that a restore makes if another node has the VIP: for dry runs, and against old answers. Pure. */
final class RouteTrial {

    /** A placeholder for another interface; no interface has this id. */
    private static final EniId ELSEWHERE = new EniId("eni-00000000");

    private RouteTrial() {}

    /** The writes needed if every route pointed elsewhere and this node's source/dest check were on. */
    static List<RouteChange> writes(RouteTableSettings wanted, ObservedRoutes observed) {
        ObservedRoutes.Interface own = new ObservedRoutes.Interface(
                observed.own().id(),
                observed.own().vpc(),
                observed.own().account(),
                SourceDestCheck.ON,
                observed.own().attachment());
        List<Table> tables = observed.tables().stream()
                .map(table -> new Table(
                        table.id(),
                        table.account(),
                        table.use(),
                        table.users(),
                        table.tags(),
                        table.routes().stream()
                                .map(route -> elsewhere(route, own.id()))
                                .toList()))
                .toList();
        return RoutePlan.of(wanted, new ObservedRoutes(observed.region(), own, observed.vpcBlocks(), tables))
                .changes();
    }

    /** The replacement that each takeover will make of a route that this write creates. */
    static Optional<RouteChange> replacement(RouteChange write) {
        return write instanceof RouteChange.CreateRoute it
                ? Optional.of(new RouteChange.ReplaceRoute(
                        it.region(),
                        it.table(),
                        it.vip(),
                        new Route(it.vip(), new Target.Eni(ELSEWHERE), ObservedRoutes.State.ACTIVE),
                        it.to()))
                : Optional.empty();
    }

    /** The trial writes to the routes that seem to lead to this node already. */
    static List<RouteChange> rewrites(RouteTableSettings wanted, ObservedRoutes observed) {
        return writes(wanted, observed).stream()
                .<RouteChange>flatMap(write -> write instanceof RouteChange.ReplaceRoute it
                                && it.from().target().equals(new Target.Eni(ELSEWHERE))
                        ? Stream.of(new RouteChange.ReplaceRoute(
                                it.region(), it.table(), it.vip(), it.from().to(it.to()), it.to()))
                        : Stream.empty())
                .toList();
    }

    /** The write with the target that the clients have now, so that it moves nothing on a server that ignores {@code DryRun}. */
    static RouteChange harmless(RouteChange write, ObservedRoutes observed) {
        return switch (write) {
            case RouteChange.ReplaceRoute it ->
                new RouteChange.ReplaceRoute(
                        it.region(), it.table(), it.vip(), it.from(), present(write, it.vip(), observed));
            case RouteChange.CreateRoute it ->
                new RouteChange.CreateRoute(it.region(), it.table(), it.vip(), present(write, it.vip(), observed));
            case RouteChange.SwitchOffSourceDestCheck _ -> write;
        };
    }

    /** The interface to which the write's table leads the VIP, or else another table. If none does, no client can be lost. */
    private static EniId present(RouteChange write, CidrBlock vip, ObservedRoutes observed) {
        return Stream.concat(table(write, observed).stream(), observed.tables().stream())
                .flatMap(table -> table.route(vip).stream())
                .flatMap(route ->
                        route.state() == ObservedRoutes.State.ACTIVE && route.target() instanceof Target.Eni(EniId eni)
                                ? Stream.of(eni)
                                : Stream.empty())
                .findFirst()
                .orElse(observed.own().id());
    }

    /** The table that a write changes, if any. */
    static Optional<Table> table(RouteChange write, ObservedRoutes observed) {
        return observed.tables().stream()
                .filter(table -> switch (write) {
                    case RouteChange.ReplaceRoute it -> it.table().equals(table.id());
                    case RouteChange.CreateRoute it -> it.table().equals(table.id());
                    case RouteChange.SwitchOffSourceDestCheck _ -> false;
                })
                .findFirst();
    }

    static MoveTrial.Permission permission(RouteChange write, ObservedRoutes observed) {
        String operation = write instanceof RouteChange.CreateRoute ? "CreateRoute" : "ReplaceRoute";
        return table(write, observed)
                .map(table -> new MoveTrial.Permission(
                        write.region(), table.account(), operation, "route-table/" + table.id()))
                .orElse(new MoveTrial.Permission(
                        write.region(),
                        observed.own().account(),
                        "ModifyNetworkInterfaceAttribute",
                        "network-interface/" + observed.own().id()));
    }

    private static Route elsewhere(Route route, EniId own) {
        return route.target().equals(new Target.Eni(own)) ? route.to(ELSEWHERE) : route;
    }

    /** The action and its target, as a preflight shows them, with the VIP if there are several. */
    static String name(RouteTableSettings wanted, RouteChange write) {
        return switch (write) {
            case RouteChange.ReplaceRoute route -> "ec2:ReplaceRoute in " + route.table() + suffix(wanted, route.vip());
            case RouteChange.CreateRoute route -> "ec2:CreateRoute in " + route.table() + suffix(wanted, route.vip());
            case RouteChange.SwitchOffSourceDestCheck check -> "ec2:ModifyNetworkInterfaceAttribute of " + check.eni();
        };
    }

    private static String suffix(RouteTableSettings wanted, CidrBlock vip) {
        return wanted.vips().size() == 1 ? "" : " for " + vip;
    }
}
