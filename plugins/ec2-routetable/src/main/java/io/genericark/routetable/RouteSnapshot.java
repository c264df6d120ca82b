package io.genericark.routetable;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.aws.calls.CallBounds;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.observe.AccessObserver;
import io.genericark.aws.vip.observe.Observation;
import io.genericark.aws.vip.observe.ObservationRequest;
import io.genericark.aws.vip.observe.Purpose;
import io.genericark.aws.vip.observe.RegionAccess;
import io.genericark.aws.vip.observe.TopologyObserver;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.snapshot.Snapshot;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.walk.Clients;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The network around the VIPs for {@code ark vip}: this VPC, and whatever transit gateways connect with it. A takeover needs none of
 * these reads, nor their permissions.
 */
final class RouteSnapshot {
    static final String NODE_TAG = "ark:node";

    private RouteSnapshot() {}

    /** Blocks for the reads. {@code observed} tells which tables the kit manages. */
    static Snapshot take(KitContext ctx, AwsNode node, RouteTableSettings settings, ObservedRoutes observed)
            throws KitException {
        CallBounds bounds = CallBounds.of(ctx);
        Function<RegionAccess, Ec2Calls> calls =
                where -> node.ec2(settings.node(), where.region(), where.role(), bounds);
        ObservationRequest request = new ObservationRequest(
                settings.vips(),
                observed.own().id(),
                ctx.node(),
                observed.region(),
                Set.of(),
                settings.role().stream()
                        .map(role -> new ObservationRequest.Account(role, Optional.empty()))
                        .toList(),
                new ObservationRequest.NodeNames.Tagged(NODE_TAG));
        Observation seen =
                new TopologyObserver().everything(ctx.tag(), ctx, Purpose.SNAPSHOT, request, calls, ctx.timeLeft());
        AccessRules access = new AccessObserver(
                        seen,
                        calls,
                        where -> node.directConnect(
                                settings.node(),
                                settings.directConnect(),
                                where.region(),
                                where.role(),
                                CallBounds.of(ctx)))
                .read(EnumSet.allOf(AccessRules.Kind.class), ctx.timeLeft().dividedBy(2));
        Topology topology = withNodes(seen.topology(), settings.vips(), observed.own(), ctx.node());
        return new Snapshot(
                settings.vips(), scope(settings, observed, topology), Clients.UNSPECIFIED, topology, access);
    }

    private static Scope scope(RouteTableSettings settings, ObservedRoutes observed, Topology topology) {
        String account = settings.role()
                .map(role -> role.account())
                .orElse(observed.own().account());
        Set<String> managed = observed.tables().stream()
                .filter(table ->
                        settings.tables().includes(table) && table.account().equals(account))
                .map(table -> table.id().value())
                .collect(Collectors.toSet());
        return new Scope(
                Set.of(),
                Set.of(),
                new TopologyIndex(topology)
                        .tables().stream()
                                .filter(table -> !managed.contains(table.value()))
                                .collect(Collectors.toSet()),
                settings.missing() == RouteTableSettings.Missing.CREATE ? Scope.Missing.CREATE : Scope.Missing.LEAVE,
                Optional.of(new Scope.Direct(
                        settings.check() == RouteTableSettings.Check.KEEP
                                ? Scope.Check.KEEP
                                : Scope.Check.SWITCH_OFF)));
    }

    /**
     * This kit needs no tags: it takes every interface with a VIP's route for a node's. Tagged interfaces in other VPCs, and others with
     * this node's name, belong to other clusters.
     */
    private static Topology withNodes(
            Topology topology, List<CidrBlock> vips, ObservedRoutes.Interface own, String name) {
        Set<Target> routed = topology.routeTables().stream()
                .flatMap(table -> table.routes().stream())
                .filter(route -> route.destination().isOfAny(vips))
                .map(route -> route.target())
                .collect(Collectors.toSet());
        return topology.withEnis(topology.enis().stream()
                .map(eni -> {
                    boolean here = eni.vpc().value().equals(own.vpc());
                    Optional<String> node = eni.node()
                            .filter(it -> here && (eni.id().equals(own.id()) || !it.equals(name)))
                            .or(() -> Optional.of(Eni.UNNAMED)
                                    .filter(_ -> here && routed.contains(new Target.Eni(eni.id()))));
                    return eni.of(node);
                })
                .toList());
    }
}
