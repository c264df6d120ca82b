package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.plan.PlanFinding.Kind;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Firewalls;
import io.genericark.aws.vip.topology.Origin;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a route for a VIP belongs to this cluster. Pure.
 *
 * <p>A route belongs to this cluster if this kit could have written it for some node: to a node's interface, to a transit
 * gateway, to a peering, to the attachment of a VPC with a node in it, to a firewall on the path to a node's own address; or if its
 * target no longer exists. All other routes are foreign. A node whose interface was deleted still counts while its VPC routes the
 * VIP to that interface.
 */
final class RouteOwnership {

    private final TopologyIndex index;
    private final CidrBlock vip;
    private final List<CidrBlock> movable;
    private final Firewalls firewalls;

    private final List<Eni> deletedNodes;

    /** @param movable the route of a prefix list is moved only if the list has no other entries than these */
    RouteOwnership(TopologyIndex index, CidrBlock vip, List<CidrBlock> movable) {
        this(index, vip, movable, deletedNodes(index, vip));
    }

    private RouteOwnership(TopologyIndex index, CidrBlock vip, List<CidrBlock> movable, List<Eni> deletedNodes) {
        this.movable = movable;
        this.deletedNodes = deletedNodes;
        this.index = index;
        this.vip = vip;
        firewalls = new Firewalls(index);
    }

    /** Stand-ins for deleted nodes, one in each subnet where they may have been. In an inspection VPC, a deleted interface was a firewall's. */
    private static List<Eni> deletedNodes(TopologyIndex index, CidrBlock vip) {
        Firewalls firewalls = new Firewalls(index);
        return index.topology().vpcs().stream()
                .filter(vpc -> index.hadNode(vpc.id(), vip)
                        && index.attachmentsOf(vpc.id()).stream().noneMatch(firewalls::isTransit))
                .flatMap(vpc -> vpc.subnets().stream()
                        .map(subnet -> new Eni(
                                new EniId("eni-deleted"),
                                vpc.place(),
                                vpc.id(),
                                subnet.id(),
                                Eni.SourceDestCheck.OFF,
                                Optional.of(Eni.UNNAMED),
                                Optional.empty(),
                                Optional.empty())))
                .toList();
    }

    /** Whether a table's route belongs to this cluster only because of a deleted node. */
    boolean dependsOnDeletedNode(TableId table) {
        return !deletedNodes.isEmpty()
                && !of(table).equals(new RouteOwnership(index, vip, movable, List.of()).of(table));
    }

    ExistingRoute of(TableId table) {
        return index.routeTable(table)
                .map(this::of)
                .or(() -> index.tgwTable(table).map(this::of))
                .orElseThrow();
    }

    private ExistingRoute of(RouteTable table) {
        Optional<CidrBlock> block = index.vpc(table.vpc()).stream()
                .flatMap(vpc -> vpc.blocks().stream())
                .filter(it -> it.contains(vip))
                .findFirst();
        if (block.isPresent()) {
            return foreign("belongs to " + table.vpc() + ", whose block " + block.get() + " contains the VIP");
        }
        List<Route> routes = table.taken(vip).stream()
                .filter(route -> isExact(route.destination()))
                .toList();
        return kept(routes.stream().map(Route::destination), routes.stream().map(Route::origin))
                .or(() -> routes.stream().map(route -> of(table, route)).findFirst())
                .orElse(new ExistingRoute.None());
    }

    private ExistingRoute of(RouteTable table, Route route) {
        return switch (route.target()) {
            case Target.Eni(var id)
            when firewalls.isTargetOf(route) && !leadsToNode(table.id(), new NextHop.ToEni(id)) ->
                foreign("sends the VIP to " + id + ", which is not a node's interface");
            case Target.Endpoint(var id) ->
                leadsToNode(table.id(), new NextHop.ToEndpoint(id))
                        ? ours(route, new NextHop.ToEndpoint(id))
                        : foreign("sends the VIP to the firewall " + id);
            case Target.Eni(var id) -> ours(route, new NextHop.ToEni(id));
            case Target.Tgw(var id) -> ours(route, new NextHop.ToTgw(id));
            case Target.Other(var id) -> foreign("sends the VIP to " + id);
            case Target.Local _ -> foreign("sends the VIP into the VPC itself");
        };
    }

    private static ExistingRoute ours(Route route, NextHop nextHop) {
        return new ExistingRoute.Ours(route.destination(), nextHop, route.shown(), route.state());
    }

    private ExistingRoute of(TgwTable table) {
        List<TgwRoute> routes = index.taken(table, vip).stream()
                .filter(route -> isExact(route.destination()))
                .toList();
        return kept(routes.stream().map(TgwRoute::destination), routes.stream().map(TgwRoute::origin))
                .or(() -> routes.stream().map(route -> of(table, route)).findFirst())
                .orElse(new ExistingRoute.None());
    }

    private ExistingRoute of(TgwTable table, TgwRoute route) {
        if (route.attachments().isEmpty()) {
            return foreign("drops the VIP, on purpose or because its attachment was deleted");
        }
        if (route.attachments().size() > 1) {
            return new ExistingRoute.Kept(Kind.AMBIGUOUS, "sends the VIP to several attachments, " + route.shown());
        }
        var id = route.attachments().getFirst();
        NextHop nextHop = new NextHop.ToAttachment(id);
        Attachment attachment = index.attachment(id).orElse(null);
        boolean onTheWay = attachment != null && firewalls.areBehind(attachment) && leadsToNode(table.id(), nextHop);
        if (!onTheWay && attachment instanceof Attachment.End end) {
            return foreign("sends the VIP to " + id + ", the " + end.kind().shown() + " " + end.resource());
        }
        if (!onTheWay && attachment instanceof Attachment.ToVpc to && !mayHaveNode(to)) {
            return foreign("sends the VIP to " + id + " of " + to.vpc()
                    + (index.vpc(to.vpc()).isPresent()
                            ? ", which has no node"
                            : ", which was not read and may have a firewall"));
        }
        return new ExistingRoute.Ours(route.destination(), nextHop, route.shown(), route.state());
    }

    /**
     * A VPC that was not read may have the former owner, unless it gets the packets of other networks, or could pass the VIP on
     * as a firewall does. That needs evidence: its whole place does not respond, or its own table sends the VIP back to it.
     */
    private boolean mayHaveNode(Attachment.ToVpc to) {
        if (index.hasNode(to.vpc())) {
            return true;
        }
        if (index.vpc(to.vpc()).isPresent()) {
            return deletedNodes.stream().anyMatch(node -> node.vpc().equals(to.vpc()));
        }

        String region = index.tgw(to.tgw()).map(tgw -> tgw.place().region()).orElse("");
        boolean silent = index.topology().unread().stream()
                .filter(unread -> index.topology().read().stream().noneMatch(unread::is))
                .anyMatch(unread -> to.account()
                        .map(account -> unread.is(new Place(region, account)))
                        .orElse(unread.region().equals(region)));
        boolean ends = index.association(to.tgw(), to.id()).stream()
                .flatMap(table -> index.taken(table, vip).stream())
                .anyMatch(route -> route.attachments().contains(to.id()));
        boolean passesOn = index.attachmentsOf(to.vpc()).stream().anyMatch(this::mayPassOn);
        return !firewalls.isTransit(to) && (to.state() == Attachment.State.GONE || ((silent || ends) && !passesOn));
    }

    /** Whether packets to the VIP that leave a VPC by this attachment may get anywhere else. */
    private boolean mayPassOn(Attachment.ToVpc from) {
        return from.state() != Attachment.State.GONE
                && index.association(from.tgw(), from.id())
                        .map(table -> index.taken(table, vip).stream()
                                .flatMap(route -> route.attachments().stream())
                                .anyMatch(next -> !next.equals(from.id())))
                        .orElse(true);
    }

    /** Whether a table sends a node's own address to this target, or addresses of a place that does not respond and may have a node. */
    private boolean leadsToNode(TableId table, NextHop target) {
        List<Eni> nodes = Stream.concat(index.topology().enis().stream(), deletedNodes.stream())
                .filter(eni -> eni.node().isPresent())
                .toList();
        return nodes.stream().anyMatch(node -> {
            DesignedPaths.Path path = new DesignedPaths(index, node, vip).of(table);
            Hops hops = new Hops(index, node, Hops.Unseen.LOST);
            return (path.end() != DesignedPaths.End.NOWHERE && path.nextHop().equals(Optional.of(target)))
                    || unreadAddresses()
                            .anyMatch(block -> hops.current(table, block).contains(target));
        });
    }

    private Stream<CidrBlock> unreadAddresses() {
        return index.topology().tgwTables().stream()
                .flatMap(table -> table.routes().stream()
                        .filter(route -> route.attachments().stream()
                                .anyMatch(id -> index.attachment(id).orElse(null) instanceof Attachment.Peering peering
                                        && index.unread(peering.beyond(table.tgw())
                                                        .place())
                                                .isPresent())))
                .flatMap(route -> route.destination().blocks().stream())
                .filter(block -> block.isIpv6() == vip.isIpv6() && !block.equals(vip));
    }

    private boolean isExact(Destination destination) {
        return destination.isOf(vip);
    }

    /** Reasons to keep routes regardless of their targets. */
    private Optional<ExistingRoute> kept(Stream<Destination> destinations, Stream<Origin> origins) {
        List<Destination> exact = destinations.toList();
        if (origins.anyMatch(Origin.PROPAGATED::equals)) {
            return Optional.of(foreign("has a propagated route for the VIP: something else announces it"));
        }
        if (exact.size() > 1) {
            return Optional.of(
                    new ExistingRoute.Kept(Kind.AMBIGUOUS, "has several routes for the VIP: " + shown(exact)));
        }
        return exact.stream()
                .filter(destination -> !movable.containsAll(destination.blocks()))
                .<ExistingRoute>map(list -> new ExistingRoute.Kept(
                        Kind.AMBIGUOUS, "has the VIP in " + list + ", which also contains other addresses"))
                .findFirst();
    }

    private static String shown(List<Destination> destinations) {
        return destinations.stream().map(Destination::toString).collect(Collectors.joining(", "));
    }

    private static ExistingRoute foreign(String why) {
        return new ExistingRoute.Kept(Kind.FOREIGN, why);
    }
}
