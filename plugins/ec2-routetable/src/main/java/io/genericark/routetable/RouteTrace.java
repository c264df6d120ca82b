package io.genericark.routetable;

import io.genericark.api.Preflight;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Traceable.Hop;
import io.genericark.api.Traceable.Trace;
import io.genericark.api.Traceable.Verdict;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.routetable.ObservedRoutes.Route;
import io.genericark.routetable.ObservedRoutes.SourceDestCheck;
import io.genericark.routetable.ObservedRoutes.State;
import io.genericark.routetable.ObservedRoutes.Table;
import io.genericark.routetable.ObservedRoutes.Target;
import java.util.List;
import java.util.Optional;

/** Traces where each route table of the VPC sends packets to the VIP: longest prefix, then the target's state. Pure. */
final class RouteTrace {

    private RouteTrace() {}

    static List<Trace> of(List<CidrBlock> vips, ObservedRoutes observed) {
        return vips.stream()
                .flatMap(vip -> of(vip, observed).stream()
                        .map(trace -> vips.size() == 1
                                ? trace
                                : new Trace(
                                        trace.from() + " to " + vip, trace.hops(), trace.verdict(), trace.reason())))
                .toList();
    }

    /** The tables whose packets to a VIP go to no network interface. A blackhole is left out: a restore replaces it. */
    static List<Finding> unrouted(List<CidrBlock> vips, ObservedRoutes observed) {
        return vips.stream()
                .flatMap(vip -> observed.tables().stream()
                        .filter(table -> table.longestMatch(vip)
                                .filter(route ->
                                        route.state() == State.BLACKHOLE || route.target() instanceof Target.Eni)
                                .isEmpty())
                        .map(table -> new Finding(
                                Preflight.Severity.WARNING,
                                vip + " does not arrive from " + table.id(),
                                trace(vip, observed.own(), table).reason() + "; the table serves " + table.users(),
                                "aws ec2 " + verb(vip, table) + " --region " + observed.region() + " --route-table-id "
                                        + table.id()
                                        + (vip.isIpv6()
                                                ? " --destination-ipv6-cidr-block "
                                                : " --destination-cidr-block ")
                                        + vip + " --network-interface-id " + activeInterface(vip, observed))))
                .toList();
    }

    /** The CLI command that sets the VIP's route: a replacement if there is a static one, because AWS refuses a second. */
    private static String verb(CidrBlock vip, Table table) {
        return table.route(vip)
                        .filter(route -> route.origin() == ObservedRoutes.Origin.STATIC)
                        .isPresent()
                ? "replace-route"
                : "create-route";
    }

    /** Where the other tables send the VIP. This node may not be the active one. */
    private static String activeInterface(CidrBlock vip, ObservedRoutes observed) {
        List<String> targets = observed.tables().stream()
                .flatMap(table -> table.longestMatch(vip).stream())
                .filter(route -> route.state() != State.BLACKHOLE && route.target() instanceof Target.Eni)
                .map(route -> route.target().toString())
                .distinct()
                .toList();
        return targets.size() == 1 ? targets.getFirst() : "ENI-OF-THE-ACTIVE-NODE";
    }

    private static List<Trace> of(CidrBlock vip, ObservedRoutes observed) {
        return observed.tables().stream()
                .map(table -> trace(vip, observed.own(), table))
                .toList();
    }

    private static Trace trace(CidrBlock vip, ObservedRoutes.Interface own, Table table) {
        String from = table.id() + " (" + table.users() + ")";
        Optional<Route> match = table.longestMatch(vip);
        if (match.isEmpty()) {
            return new Trace(from, List.of(), Verdict.LOST, "no route matches " + vip);
        }
        Route route = match.get();
        Hop hop = new Hop(
                table.id().value(),
                route.target().toString(),
                route.destination() + (route.state() == State.BLACKHOLE ? ", blackhole" : ", active"));
        return ended(from, hop, own, route);
    }

    private static Trace ended(String from, Hop hop, ObservedRoutes.Interface own, Route route) {
        List<Hop> hops = List.of(hop);
        if (route.state() == State.BLACKHOLE) {
            return new Trace(from, hops, Verdict.LOST, "the route is a blackhole: its target is deleted or detached");
        }
        return switch (route.target()) {
            case Target.Foreign(String id) ->
                new Trace(from, hops, Verdict.UNKNOWN, "goes to " + id + ", which this kit does not follow");
            case Target.Eni(EniId eni) -> atInterface(from, hops, own, eni);
        };
    }

    private static Trace atInterface(String from, List<Hop> hops, ObservedRoutes.Interface own, EniId eni) {
        if (!eni.equals(own.id())) {
            return new Trace(
                    from, hops, Verdict.REACHES_ANOTHER, "goes to " + eni + " instead of this node's " + own.id());
        }
        return own.sourceDestCheck() == SourceDestCheck.ON
                ? new Trace(from, hops, Verdict.LOST, "the source/dest check of " + own.id() + " drops it")
                : new Trace(from, hops, Verdict.REACHES_THIS_NODE, "reaches this node's " + own.id());
    }
}
