package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.topology.Attachment.Peering;
import io.genericark.aws.vip.topology.Attachment.ToVpc;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up the objects of a topology by id, and the route that a packet takes. Results are in canonical order. Thread-safe. */
public final class TopologyIndex {

    private final Topology topology;
    private final Map<VpcId, Vpc> vpcs;
    private final Map<SubnetId, Subnet> subnets = new HashMap<>();
    private final Map<TableId, RouteTable> routeTables;
    private final Map<VpcId, List<RouteTable>> tablesOfVpcs;
    private final Map<SubnetId, RouteTable> tableOfSubnets = new HashMap<>();
    private final Map<EniId, Eni> enis;
    private final Map<TgwId, Tgw> tgws;
    private final Map<AttachmentId, Attachment> attachments;
    private final Map<TgwId, List<Attachment>> attachmentsOfTgws = new HashMap<>();
    private final Map<VpcId, List<ToVpc>> attachmentsOfVpcs;
    private final Map<TableId, TgwTable> tgwTables;
    private final Map<TgwId, List<TgwTable>> tablesOfTgws;
    private final Map<Side, TgwTable> associations = new HashMap<>();

    /** Where the packets of an attachment enter a transit gateway. */
    private record Side(TgwId tgw, AttachmentId attachment) {}

    /** The index of a topology. */
    public TopologyIndex(Topology topology) {
        this.topology = topology;
        vpcs = by(topology.vpcs(), Vpc::id);
        routeTables = by(topology.routeTables(), RouteTable::id);
        tablesOfVpcs = grouped(topology.routeTables(), RouteTable::vpc);
        enis = by(topology.enis(), Eni::id);
        tgws = by(topology.tgws(), Tgw::id);
        attachments = by(topology.attachments(), Attachment::id);
        attachmentsOfVpcs = grouped(
                topology.attachments().stream()
                        .filter(ToVpc.class::isInstance)
                        .map(ToVpc.class::cast)
                        .toList(),
                ToVpc::vpc);
        tgwTables = by(topology.tgwTables(), TgwTable::id);
        tablesOfTgws = grouped(topology.tgwTables(), TgwTable::tgw);
        for (Attachment attachment : topology.attachments()) {
            for (TgwId tgw : attachment.gateways()) {
                attachmentsOfTgws.computeIfAbsent(tgw, t -> new ArrayList<>()).add(attachment);
            }
        }
        for (TgwTable table : topology.tgwTables()) {
            table.associations().forEach(a -> associations.put(new Side(table.tgw(), a), table));
        }
        topology.vpcs().forEach(this::readSubnets);
    }

    private void readSubnets(Vpc vpc) {
        vpc.subnets().forEach(subnet -> subnets.put(subnet.id(), subnet));
        List<RouteTable> tables = tablesOf(vpc.id());
        tables.stream()
                .filter(table -> table.use() == RouteTable.Use.MAIN)
                .forEach(main -> vpc.subnets().forEach(subnet -> tableOfSubnets.put(subnet.id(), main)));
        tables.forEach(table -> table.subnets().forEach(subnet -> tableOfSubnets.put(subnet, table)));
    }

    private static <K, V> Map<K, V> by(List<V> all, Function<V, K> id) {
        return all.stream().collect(Collectors.toMap(id, Function.identity(), (first, second) -> first));
    }

    private static <K, V> Map<K, List<V>> grouped(List<V> all, Function<V, K> of) {
        return all.stream().collect(Collectors.groupingBy(of));
    }

    public Topology topology() {
        return topology;
    }

    public Optional<Vpc> vpc(VpcId id) {
        return Optional.ofNullable(vpcs.get(id));
    }

    public Optional<Subnet> subnet(SubnetId id) {
        return Optional.ofNullable(subnets.get(id));
    }

    public Optional<Eni> eni(EniId id) {
        return Optional.ofNullable(enis.get(id));
    }

    public Optional<Tgw> tgw(TgwId id) {
        return Optional.ofNullable(tgws.get(id));
    }

    public Optional<RouteTable> routeTable(TableId id) {
        return Optional.ofNullable(routeTables.get(id));
    }

    public Optional<TgwTable> tgwTable(TableId id) {
        return Optional.ofNullable(tgwTables.get(id));
    }

    public Optional<Attachment> attachment(AttachmentId id) {
        return Optional.ofNullable(attachments.get(id));
    }

    /** The table of a subnet: its own, or else the main one of its VPC. */
    public Optional<RouteTable> tableOf(SubnetId subnet) {
        return Optional.ofNullable(tableOfSubnets.get(subnet));
    }

    public List<RouteTable> tablesOf(VpcId vpc) {
        return tablesOfVpcs.getOrDefault(vpc, List.of());
    }

    public List<TgwTable> tablesOf(TgwId tgw) {
        return tablesOfTgws.getOrDefault(tgw, List.of());
    }

    /** The subnets whose packets a table routes. */
    public List<Subnet> subnetsOf(RouteTable table) {
        return vpc(table.vpc()).map(Vpc::subnets).orElse(List.of()).stream()
                .filter(subnet -> tableOf(subnet.id()).filter(table::equals).isPresent())
                .toList();
    }

    /** The attachments of a VPC, in any state. */
    public List<ToVpc> attachmentsOf(VpcId vpc) {
        return attachmentsOfVpcs.getOrDefault(vpc, List.of());
    }

    /** The available attachment between a VPC and a transit gateway, if any. */
    public Optional<ToVpc> attachment(VpcId vpc, TgwId tgw) {
        return attachmentsOf(vpc).stream()
                .filter(a -> a.tgw().equals(tgw) && a.state() == Attachment.State.AVAILABLE)
                .findFirst();
    }

    /** The peerings of a transit gateway, in any state, under the ids that its own routes must use. */
    public List<Peering> peeringsOf(TgwId tgw) {
        return allPeeringsOf(tgw)
                .filter(peering -> !isOfOtherSide(peering, tgw))
                .toList();
    }

    private Stream<Peering> allPeeringsOf(TgwId tgw) {
        return attachmentsOf(tgw).stream().filter(Peering.class::isInstance).map(Peering.class::cast);
    }

    /** The same peering under its other id, if it has two. AWS allows only one peering between two gateways. */
    private Optional<Peering> twin(Peering peering) {
        return allPeeringsOf(peering.requester().tgw())
                .filter(other ->
                        !other.id().equals(peering.id()) && other.gateways().containsAll(peering.gateways()))
                .filter(other -> other.state() != Attachment.State.GONE && peering.state() != Attachment.State.GONE)
                .findFirst();
    }

    /**
     * Whether this id of a peering with two ids belongs to the other gateway. Associations tell which is whose; without
     * any, the peering carries no packets.
     */
    private boolean isOfOtherSide(Peering peering, TgwId tgw) {
        return twin(peering)
                .filter(twin -> association(tgw, twin.id()).isPresent()
                        || association(peering.beyond(tgw).tgw(), peering.id()).isPresent())
                .isPresent();
    }

    /** The table that routes the packets that a gateway sends into a peering. */
    public Optional<TgwTable> associationBeyond(Peering peering, TgwId from) {
        return association(
                peering.beyond(from).tgw(), twin(peering).orElse(peering).id());
    }

    /** Whether a policy table, which is not read, routes the packets that an attachment hands to a gateway. */
    public boolean hasPolicyTable(TgwId tgw, AttachmentId attachment) {
        List<AttachmentId> all = tgw(tgw).flatMap(Tgw::withPolicyTable).orElse(List.of());
        return all.contains(attachment)
                || (attachment(attachment).orElse(null) instanceof Peering peering
                        && twin(peering).filter(twin -> all.contains(twin.id())).isPresent());
    }

    /** Whether a node is known to be in a VPC. */
    public boolean hasNode(VpcId vpc) {
        return topology.enis().stream()
                .anyMatch(eni -> eni.node().isPresent() && eni.vpc().equals(vpc));
    }

    /** Whether a node was in a VPC until its interface was deleted, as it is when its instance is terminated. */
    public boolean hadNode(VpcId vpc, CidrBlock vip) {
        return tablesOf(vpc).stream().anyMatch(table -> routesToDeletedNode(table.id(), vip));
    }

    /** Whether a table has the VIP's own route to an interface that no longer exists. */
    public boolean routesToDeletedNode(TableId id, CidrBlock vip) {
        return routeTable(id).stream()
                .flatMap(table -> table.routes().stream())
                .anyMatch(route -> route.destination().blocks().equals(List.of(vip))
                        && route.state() == RouteState.BLACKHOLE
                        && route.target() instanceof Target.Eni(var eni)
                        && eni(eni).isEmpty());
    }

    /** Whether an attachment of a gateway may be associated with a table that could not be read. */
    public boolean mayLackTables(TgwId id) {
        return tgw(id).flatMap(it -> unread(it.place())).isPresent()
                && attachmentsOf(id).stream()
                        .anyMatch(it -> it.state() == Attachment.State.AVAILABLE
                                && association(id, it.id()).isEmpty());
    }

    /** Whether an attachment of any gateway may be associated with a table that could not be read. */
    public boolean mayLackTables() {
        return tgws.keySet().stream().anyMatch(this::mayLackTables);
    }

    /** An interface's own address in the family of a VIP, or else its subnet's block of that family. */
    public Optional<CidrBlock> addressOf(Eni eni, CidrBlock vip) {
        return Stream.concat(
                        eni.address().stream(), subnet(eni.subnet()).stream().flatMap(it -> it.blocks().stream()))
                .filter(block -> block.isIpv6() == vip.isIpv6())
                .findFirst();
    }

    /** The attachments of a transit gateway, in any state. */
    public List<Attachment> attachmentsOf(TgwId tgw) {
        return attachmentsOfTgws.getOrDefault(tgw, List.of());
    }

    /** The table that routes packets from an attachment into a transit gateway. */
    public Optional<TgwTable> association(TgwId tgw, AttachmentId attachment) {
        return Optional.ofNullable(associations.get(new Side(tgw, attachment)));
    }

    /** The zones that an attachment serves. */
    public List<String> zonesOf(ToVpc attachment) {
        return attachment.subnets().stream()
                .flatMap(id -> subnet(id).stream())
                .map(Subnet::zone)
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * The routes that a packet to this address may take at a transit gateway. The longest prefix wins; for equal ones, the order is
     * static routes, prefix lists, then routes announced by VPCs, Direct Connect, Connect, VPN, and others.
     */
    public List<TgwRoute> taken(TgwTable table, CidrBlock address) {
        return Preference.first(table.routes(), address, TgwRoute::destination, this::rank);
    }

    private int rank(TgwRoute route) {
        if (route.origin() == Origin.STATIC) {
            return route.destination() instanceof Destination.Block ? 0 : 1;
        }
        return route.attachments().stream()
                .flatMap(id -> attachment(id).stream())
                .mapToInt(TopologyIndex::rank)
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    private static int rank(Attachment attachment) {
        return switch (attachment) {
            case ToVpc _ -> 2;
            case Peering _ -> 7;
            case Attachment.End end ->
                switch (end.kind()) {
                    case DIRECT_CONNECT -> 3;
                    case CONNECT -> 4;
                    case VPN -> 5;
                    case NETWORK_FUNCTION, OTHER -> 6;
                };
        };
    }

    /** Why an object of this place is missing in the topology; empty if the place was read. */
    public Optional<UnreadPlace> unread(Place place) {
        return topology.unread().stream().filter(unread -> unread.is(place)).findFirst();
    }

    /** All route tables, those of VPCs first. */
    public Collection<TableId> tables() {
        List<TableId> all = new ArrayList<>();
        topology.routeTables().forEach(table -> all.add(table.id()));
        topology.tgwTables().forEach(table -> all.add(table.id()));
        return all;
    }

    /** The place of a table; empty if there is no such table, or its transit gateway was not read. */
    public Optional<Place> placeOf(TableId table) {
        return routeTable(table)
                .map(RouteTable::place)
                .or(() -> tgwTable(table).flatMap(it -> tgw(it.tgw())).map(Tgw::place));
    }

    /** Whether this is a table of the VPC. */
    public boolean isTableOf(TableId id, VpcId vpc) {
        return routeTable(id).filter(table -> table.vpc().equals(vpc)).isPresent();
    }
}
