package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Attachment.Peering;
import io.genericark.aws.vip.topology.Attachment.ToVpc;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Firewalls;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteState;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Subnet;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.VpcId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where a table can route a VIP, where it does, and which tables come next. Pure. */
final class Hops {

    /** What to assume about a transit gateway in a place that could not be read. */
    enum Unseen {
        /** The path does not reach the owner. */
        LOST,
        /** The path reaches the owner. */
        LEADS
    }

    private final TopologyIndex index;
    private final Eni owner;
    private final Unseen unseen;
    private final Firewalls firewalls;

    Hops(TopologyIndex index, Eni owner, Unseen unseen) {
        this.index = index;
        this.owner = owner;
        this.unseen = unseen;
        firewalls = new Firewalls(index);
    }

    /** The possible targets for a table apart from firewalls, best first. */
    List<NextHop> nextHops(TableId id) {
        return index.routeTable(id)
                .map(this::nextHops)
                .or(() -> index.tgwTable(id).map(this::nextHops))
                .orElse(List.of());
    }

    private List<NextHop> nextHops(RouteTable table) {
        if (table.vpc().equals(owner.vpc())) {
            return List.of(new NextHop.ToEni(owner.id()));
        }
        return index.attachmentsOf(table.vpc()).stream()
                .filter(Hops::isAvailable)
                .map(ToVpc::tgw)
                .distinct()
                .sorted()
                .<NextHop>map(NextHop.ToTgw::new)
                .toList();
    }

    private List<NextHop> nextHops(TgwTable table) {
        Stream<AttachmentId> home = index.attachment(owner.vpc(), table.tgw()).map(ToVpc::id).stream();
        Stream<AttachmentId> peerings =
                index.peeringsOf(table.tgw()).stream().filter(Hops::isAvailable).map(Peering::id);
        return Stream.concat(home, peerings)
                .<NextHop>map(NextHop.ToAttachment::new)
                .toList();
    }

    /** The current targets of a table for this address; empty if there are none, or none that leads any further. */
    List<NextHop> current(TableId id, CidrBlock address) {
        return index.routeTable(id)
                .map(table -> current(table, address))
                .or(() -> index.tgwTable(id).map(table -> current(table, address)))
                .orElse(List.of());
    }

    private static List<NextHop> current(RouteTable table, CidrBlock address) {
        List<Route> routes = table.taken(address);
        List<NextHop> nextHops = routes.stream()
                .filter(route -> route.state() == RouteState.ACTIVE)
                .flatMap(route -> nextHop(route.target()).stream())
                .toList();
        return nextHops.size() == routes.size() ? nextHops : List.of();
    }

    private static Optional<NextHop> nextHop(Target target) {
        return switch (target) {
            case Target.Eni(var id) -> Optional.of(new NextHop.ToEni(id));
            case Target.Tgw(var id) -> Optional.of(new NextHop.ToTgw(id));
            case Target.Endpoint(var id) -> Optional.of(new NextHop.ToEndpoint(id));
            case Target.Local _ -> Optional.empty();
            case Target.Other _ -> Optional.empty();
        };
    }

    private List<NextHop> current(TgwTable table, CidrBlock address) {
        List<TgwRoute> routes = index.taken(table, address);
        boolean dropped = routes.stream()
                .anyMatch(route -> route.state() == RouteState.BLACKHOLE
                        || route.attachments().isEmpty());
        return dropped
                ? List.of()
                : routes.stream()
                        .flatMap(route -> route.attachments().stream())
                        .distinct()
                        .<NextHop>map(NextHop.ToAttachment::new)
                        .toList();
    }

    /** The tables that route packets to an address after this one; none if the owner is reached, empty if the path ends elsewhere. */
    Optional<List<TableId>> next(TableId from, NextHop nextHop, CidrBlock address) {
        return switch (nextHop) {
            case NextHop.ToEni(var eni)
            when eni.equals(owner.id()) -> isOfOwner(from) ? Optional.of(List.of()) : Optional.empty();
            case NextHop.ToEni _, NextHop.ToEndpoint _ ->
                index.routeTable(from)
                        .filter(_ -> firewall(from, nextHop).isPresent())
                        .flatMap(table -> afterFirewall(table.vpc(), Target.parse(nextHop.toString()), address));
            case NextHop.ToTgw(var tgw) -> index.routeTable(from).flatMap(table -> intoTgw(table, tgw));
            case NextHop.ToAttachment(var attachment) ->
                index.tgwTable(from).flatMap(table -> through(table.tgw(), attachment));
        };
    }

    /** The VPC or attachment in which this target is a firewall, if it is one. */
    Optional<String> firewall(TableId from, NextHop nextHop) {
        Optional<RouteTable> table = index.routeTable(from);
        return switch (nextHop) {
            case NextHop.ToEndpoint _ -> table.map(it -> it.vpc().value());
            case NextHop.ToEni(var id) ->
                table.filter(it -> index.eni(id)
                                .map(eni -> eni.node().isEmpty())
                                .orElse(it.routes().stream()
                                        .anyMatch(route -> route.target().equals(new Target.Eni(id))
                                                && firewalls.isTargetOf(route))))
                        .map(it -> it.vpc().value());
            case NextHop.ToTgw _ -> Optional.empty();
            case NextHop.ToAttachment(var id) ->
                index.attachment(id)
                        .filter(it ->
                                !(it instanceof ToVpc to && index.vpc(to.vpc()).isPresent()) && firewalls.areBehind(it))
                        .map(_ -> id.value());
        };
    }

    private Optional<List<TableId>> afterFirewall(VpcId vpc, Target firewall, CidrBlock address) {
        return firewalls
                .exit(firewall, vpc, address)
                .flatMap(subnet -> index.tableOf(subnet.id()))
                .map(table -> List.of(table.id()))
                .or(() -> firewalls.returningAttachment(vpc).flatMap(by -> returned(by.tgw(), by)));
    }

    private Optional<List<TableId>> returned(TgwId tgw, Attachment from) {
        return index.association(tgw, from.id()).map(next -> List.of(next.id()));
    }

    boolean isOfOwner(TableId id) {
        return index.isTableOf(id, owner.vpc());
    }

    private Optional<List<TableId>> intoTgw(RouteTable table, TgwId tgw) {
        if (index.tgw(tgw).isEmpty()) {
            return hope(index.topology().unread().stream()
                    .anyMatch(it -> it.region().equals(table.place().region())));
        }
        return index.attachment(table.vpc(), tgw)
                .flatMap(attachment -> index.association(tgw, attachment.id()))
                .map(next -> List.of(next.id()));
    }

    private Optional<List<TableId>> through(TgwId from, AttachmentId id) {
        Optional<Attachment> attachment = index.attachment(id)
                .filter(Hops::isAvailable)
                .filter(it -> it.gateways().contains(from));
        if (attachment.isEmpty()) {
            return Optional.empty();
        }
        return switch (attachment.get()) {
            case Peering peering -> beyond(peering, from);
            case ToVpc to when to.vpc().equals(owner.vpc()) -> entered(to);
            case ToVpc to when !firewalls.areBehind(to) -> Optional.empty();
            case ToVpc to -> index.vpc(to.vpc()).isPresent() ? entered(to) : returned(from, to);
            case Attachment.End end -> firewalls.areBehind(end) ? returned(from, end) : Optional.empty();
        };
    }

    private Optional<List<TableId>> beyond(Peering peering, TgwId from) {
        Attachment.Side side = peering.beyond(from);
        if (index.tgw(side.tgw()).isEmpty()) {
            return hope(isUnread(side.place()));
        }
        return index.associationBeyond(peering, from).map(next -> List.of(next.id()));
    }

    /** The tables that packets meet in whichever VPC this target is attached to. A plan never chooses such a path. */
    Optional<List<TableId>> intoVpc(NextHop nextHop) {
        return nextHop instanceof NextHop.ToAttachment(var id)
                        && index.attachment(id).orElse(null) instanceof ToVpc to
                        && isAvailable(to)
                ? entered(to)
                : Optional.empty();
    }

    /**
     * The tables that may route the packets to an address after a NAT gateway; none unless this table sends them to one. Its subnet
     * is not read, so every table of the VPC counts but those that send the same destination to a NAT gateway themselves.
     */
    List<TableId> afterNat(TableId from, CidrBlock address) {
        return index.routeTable(from).stream()
                .flatMap(table -> table.taken(address).stream()
                        .filter(route -> route.state() == RouteState.ACTIVE && leadsToNat(route))
                        .flatMap(route -> index.tablesOf(table.vpc()).stream()
                                .filter(other -> mayHoldNat(other, route.destination()))))
                .map(RouteTable::id)
                .toList();
    }

    /** A regional NAT gateway has no subnet, but a gateway's table. */
    private boolean mayHoldNat(RouteTable table, Destination destination) {
        return (table.use() == RouteTable.Use.GATEWAY || !index.subnetsOf(table).isEmpty())
                && table.routes().stream()
                        .noneMatch(route -> route.destination().equals(destination) && leadsToNat(route));
    }

    private static boolean leadsToNat(Route route) {
        return route.target() instanceof Target.Other other && other.isNatGateway();
    }

    /** The tables of an attachment's subnets, in any of which a packet may arrive; empty unless all are known. */
    private Optional<List<TableId>> entered(ToVpc to) {
        List<TableId> tables = to.subnets().stream()
                .flatMap(subnet -> index.tableOf(subnet).stream())
                .map(RouteTable::id)
                .distinct()
                .sorted()
                .toList();
        boolean complete = !to.subnets().isEmpty()
                && to.subnets().stream()
                        .allMatch(subnet -> index.tableOf(subnet).isPresent());
        return complete ? Optional.of(tables) : Optional.empty();
    }

    private boolean isUnread(Place place) {
        return index.unread(place).isPresent();
    }

    private Optional<List<TableId>> hope(boolean mayBe) {
        return mayBe && unseen == Unseen.LEADS ? Optional.of(List.of()) : Optional.empty();
    }

    private static boolean isAvailable(Attachment attachment) {
        return attachment.state() == Attachment.State.AVAILABLE;
    }

    /** The subnets of a table from which these targets are unreachable, because no attachment serves their zone. */
    List<Subnet> unserved(RouteTable table, List<NextHop> nextHops) {
        List<String> zones = nextHops.stream()
                .flatMap(nextHop -> nextHop instanceof NextHop.ToTgw(var tgw)
                        ? index.attachment(table.vpc(), tgw).stream()
                        : Stream.empty())
                .flatMap(attachment -> index.zonesOf(attachment).stream())
                .toList();
        return index.subnetsOf(table).stream()
                .filter(subnet -> !zones.contains(subnet.zone()))
                .toList();
    }
}
