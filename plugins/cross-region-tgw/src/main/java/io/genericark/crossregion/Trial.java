package io.genericark.crossregion;

import io.genericark.aws.calls.DryRuns;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.observe.Observation;
import io.genericark.aws.vip.plan.NextHop;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.plan.VipChange.RouteChange;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteState;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects writes for the dry runs: of all writes that a restore may need, one of each operation for each VPC and each transit
 * gateway, because dry runs count towards EC2's request quota, too. Pure.
 */
record Trial(CrossRegionSettings wanted, Observation seen, Eni own) {

    /** A placeholder for another interface; no interface has this id. */
    private static final EniId ELSEWHERE = new EniId("eni-00000000");

    /** A placeholder for the target of a route that does not exist yet. */
    private static final Optional<String> NOT_CREATED = Optional.of("not created");

    private record Alike(Place place, String operation, String of) {}

    /** The writes needed if every route pointed elsewhere and this node's source/dest check were on. */
    List<VipChange> writes() {
        Map<String, String> owners = new HashMap<>();
        seen.topology()
                .routeTables()
                .forEach(table -> owners.put(table.id().value(), table.vpc().value()));
        seen.topology()
                .tgwTables()
                .forEach(table -> owners.put(table.id().value(), table.tgw().value()));
        List<VipChange> chosen = new ArrayList<>();
        Set<Alike> met = new HashSet<>();
        for (VipChange change : Decision.of(wanted, seen, own, elsewhere(seen.topology())).plan().changes().stream()
                .flatMap(Trial::withReplacement)
                .toList()) {
            String of = change instanceof RouteChange route
                    ? owners.getOrDefault(route.table().value(), "")
                    : own.id().value();
            if (met.add(new Alike(change.place(), change.operation(), of))) {
                chosen.add(change);
            }
        }
        return chosen;
    }

    /** What to try before a planned move. Clients need one write of each list: to the node's VPC, to its gateways, and to its interface. */
    static List<List<VipChange>> beforeMove(List<VipChange> needed) {
        return List.of(
                needed.stream()
                        .filter(it -> it instanceof RouteChange route && route.to() instanceof NextHop.ToEni)
                        .toList(),
                needed.stream()
                        .filter(it -> it instanceof RouteChange route && route.to() instanceof NextHop.ToAttachment)
                        .toList(),
                needed.stream()
                        .filter(VipChange.SourceDestCheckOff.class::isInstance)
                        .toList());
    }

    /** A change, followed by the replacement of the route if it creates one: a route is created once, and replaced by each takeover. */
    private static Stream<VipChange> withReplacement(VipChange change) {
        if (!(change instanceof RouteChange it) || it.from().isPresent()) {
            return Stream.of(change);
        }
        return Stream.of(
                it,
                new RouteChange(
                        it.place(),
                        it.table(),
                        it.destination(),
                        NOT_CREATED,
                        it.to(),
                        it.stage(),
                        it.necessity(),
                        it.after(),
                        it.why()));
    }

    /** The codes with which EC2 may answer the dry run of a write that is not due yet. */
    static Set<String> expected(VipChange change) {
        return change instanceof RouteChange it && it.from().equals(NOT_CREATED) ? DryRuns.NO_ROUTE_YET : Set.of();
    }

    /** The action and its place, as a preflight shows them. */
    static String name(VipChange change) {
        String what = change instanceof RouteChange route
                ? route.table().value()
                : change.step().target();
        return "ec2:" + change.operation() + " in " + what + " (" + change.place() + ")";
    }

    private Topology elsewhere(Topology topology) {
        List<RouteTable> ofVpcs = topology.routeTables().stream()
                .map(table ->
                        table.with(table.routes().stream().map(this::elsewhere).toList()))
                .toList();
        List<TgwTable> ofGateways = topology.tgwTables().stream()
                .map(table ->
                        table.with(table.routes().stream().map(this::elsewhere).toList()))
                .toList();
        return topology.with(ofVpcs, ofGateways)
                .withEnis(topology.enis().stream().map(this::checking).collect(Collectors.toList()));
    }

    private Eni checking(Eni eni) {
        return eni.id().equals(own.id()) ? eni.with(Eni.SourceDestCheck.ON) : eni;
    }

    private Route elsewhere(Route route) {
        if (!route.destination().isOfAny(wanted.vips())) {
            return route;
        }
        return switch (route.target()) {
            case Target.Eni(var id)
            when id.equals(own.id()) ->
                new Route(route.destination(), new Target.Eni(ELSEWHERE), RouteState.ACTIVE, route.origin());
            case Target.Tgw _, Target.Endpoint _ ->
                new Route(route.destination(), route.target(), RouteState.BLACKHOLE, route.origin());
            case Target.Eni _, Target.Local _, Target.Other _ -> route;
        };
    }

    private TgwRoute elsewhere(TgwRoute route) {
        return route.destination().isOfAny(wanted.vips())
                ? new TgwRoute(route.destination(), route.attachments(), RouteState.BLACKHOLE, route.origin())
                : route;
    }
}
