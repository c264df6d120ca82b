package io.genericark.aws.vip.observe;

import io.genericark.aws.calls.VpcRoute;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.Names;
import io.genericark.aws.network.VpcBlocks;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Attachment.Kind;
import io.genericark.aws.vip.topology.Attachment.Side;
import io.genericark.aws.vip.topology.Attachment.State;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Origin;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteState;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Subnet;
import io.genericark.aws.vip.topology.SubnetId;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Vpc;
import io.genericark.aws.vip.topology.VpcId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.PeeringTgwInfo;
import software.amazon.awssdk.services.ec2.model.RouteTableAssociation;
import software.amazon.awssdk.services.ec2.model.SubnetCidrBlockStateCode;
import software.amazon.awssdk.services.ec2.model.SubnetIpv6CidrBlockAssociation;
import software.amazon.awssdk.services.ec2.model.TransitGateway;
import software.amazon.awssdk.services.ec2.model.TransitGatewayAttachment;
import software.amazon.awssdk.services.ec2.model.TransitGatewayPeeringAttachment;
import software.amazon.awssdk.services.ec2.model.TransitGatewayRoute;
import software.amazon.awssdk.services.ec2.model.TransitGatewayRouteAttachment;
import software.amazon.awssdk.services.ec2.model.TransitGatewayRouteState;
import software.amazon.awssdk.services.ec2.model.TransitGatewayRouteTable;
import software.amazon.awssdk.services.ec2.model.TransitGatewayRouteType;
import software.amazon.awssdk.services.ec2.model.TransitGatewayVpcAttachment;

/**
 * Converts EC2's replies to values of the topology. Pure.
 *
 * @param region the region that sent the replies
 * @param entries the blocks of each prefix list that a route uses
 */
record TopologyMapper(String region, Map<String, List<CidrBlock>> entries) {

    private static final Set<String> CARRYING = Set.of("available", "modifying");
    private static final Set<String> COMING =
            Set.of("initiating", "initiatingRequest", "pendingAcceptance", "pending", "rollingBack");

    /** How the description of an endpoint's interface begins. The endpoint's id follows. */
    static final String ENDPOINT = "VPC Endpoint Interface ";

    Place place(@Nullable String owner) {
        return new Place(region, String.valueOf(owner));
    }

    Vpc vpc(
            software.amazon.awssdk.services.ec2.model.Vpc vpc,
            List<software.amazon.awssdk.services.ec2.model.Subnet> all) {
        return new Vpc(
                new VpcId(vpc.vpcId()),
                place(vpc.ownerId()),
                VpcBlocks.of(vpc),
                all.stream()
                        .filter(subnet -> vpc.vpcId().equals(subnet.vpcId()))
                        .map(TopologyMapper::subnet)
                        .toList());
    }

    private static Subnet subnet(software.amazon.awssdk.services.ec2.model.Subnet subnet) {
        Stream<String> ipv6 = subnet.ipv6CidrBlockAssociationSet().stream()
                .filter(TopologyMapper::isThere)
                .map(SubnetIpv6CidrBlockAssociation::ipv6CidrBlock);
        return new Subnet(
                new SubnetId(subnet.subnetId()),
                Names.firstOf(subnet.availabilityZoneId(), subnet.availabilityZone()),
                Stream.concat(Stream.ofNullable(subnet.cidrBlock()), ipv6)
                        .map(CidrBlock::parse)
                        .toList());
    }

    private static boolean isThere(SubnetIpv6CidrBlockAssociation block) {
        return block.ipv6CidrBlockState() == null
                || (block.ipv6CidrBlockState().state() != SubnetCidrBlockStateCode.DISASSOCIATED
                        && block.ipv6CidrBlockState().state() != SubnetCidrBlockStateCode.FAILED);
    }

    RouteTable routeTable(software.amazon.awssdk.services.ec2.model.RouteTable table) {
        return new RouteTable(
                new TableId(table.routeTableId()),
                place(table.ownerId()),
                new VpcId(table.vpcId()),
                use(table.associations()),
                table.associations().stream()
                        .flatMap(association -> Stream.ofNullable(association.subnetId()))
                        .map(SubnetId::new)
                        .toList(),
                table.routes().stream().flatMap(route -> route(route).stream()).toList());
    }

    private static RouteTable.Use use(List<RouteTableAssociation> associations) {
        if (associations.stream().anyMatch(association -> Boolean.TRUE.equals(association.main()))) {
            return RouteTable.Use.MAIN;
        }
        return associations.stream().anyMatch(association -> association.gatewayId() != null)
                ? RouteTable.Use.GATEWAY
                : RouteTable.Use.SUBNETS;
    }

    private Optional<Route> route(software.amazon.awssdk.services.ec2.model.Route route) {
        return Stream.of(route.destinationCidrBlock(), route.destinationIpv6CidrBlock())
                .filter(Objects::nonNull)
                .findFirst()
                .<Destination>map(block -> new Destination.Block(CidrBlock.parse(block)))
                .or(() -> prefixList(route.destinationPrefixListId()))
                .map(destination -> new Route(
                        destination,
                        target(route),
                        VpcRoute.isActive(route) ? RouteState.ACTIVE : RouteState.BLACKHOLE,
                        VpcRoute.isStatic(route) ? Origin.STATIC : Origin.PROPAGATED));
    }

    private Optional<Destination> prefixList(@Nullable String id) {
        return Optional.ofNullable(id)
                .map(list -> new Destination.PrefixList(list, entries.getOrDefault(list, List.of())));
    }

    private static Target target(software.amazon.awssdk.services.ec2.model.Route route) {
        if (route.networkInterfaceId() != null) {
            return new Target.Eni(new EniId(route.networkInterfaceId()));
        }
        if (route.transitGatewayId() != null) {
            return new Target.Tgw(new TgwId(route.transitGatewayId()));
        }
        return Target.parse(VpcRoute.targetOf(route));
    }

    Eni eni(NetworkInterface eni, Optional<String> node) {
        return new Eni(
                new EniId(eni.networkInterfaceId()),
                place(eni.ownerId()),
                new VpcId(eni.vpcId()),
                new SubnetId(eni.subnetId()),
                Boolean.FALSE.equals(eni.sourceDestCheck()) ? Eni.SourceDestCheck.OFF : Eni.SourceDestCheck.ON,
                node,
                Optional.ofNullable(eni.privateIpAddress()).map(CidrBlock::parse),
                Optional.ofNullable(eni.description())
                        .filter(text -> text.startsWith(ENDPOINT))
                        .map(text -> text.substring(ENDPOINT.length())));
    }

    /** A gateway; {@code all} are the attachments of its place. An association that names no route table is with a policy table. */
    Tgw tgw(TransitGateway tgw, List<TransitGatewayAttachment> all) {
        List<AttachmentId> withPolicyTable = all.stream()
                .filter(it -> tgw.transitGatewayId().equals(it.transitGatewayId())
                        && it.association() != null
                        && "associated".equals(it.association().stateAsString())
                        && it.association().transitGatewayRouteTableId() == null)
                .map(it -> new AttachmentId(it.transitGatewayAttachmentId()))
                .toList();
        return new Tgw(new TgwId(tgw.transitGatewayId()), place(tgw.ownerId()), Optional.of(withPolicyTable));
    }

    /** The attachments of all kinds; {@code all} adds those that cannot be followed. */
    static List<Attachment> attachments(
            List<TransitGatewayVpcAttachment> ofVpcs,
            List<TransitGatewayPeeringAttachment> peerings,
            List<TransitGatewayAttachment> all) {
        Map<AttachmentId, Attachment> byId = new LinkedHashMap<>();
        Stream.of(
                        ofVpcs.stream().map(TopologyMapper::toVpc),
                        peerings.stream().flatMap(TopologyMapper::peering),
                        all.stream().filter(TopologyMapper::isEnd).map(TopologyMapper::end))
                .flatMap(attachments -> attachments)
                .forEach(attachment -> byId.putIfAbsent(attachment.id(), attachment));
        return List.copyOf(byId.values());
    }

    /**
     * Whether an attachment is not followed any further. That includes a peering with anything but a transit gateway, such
     * as a core network of Cloud WAN.
     */
    private static boolean isEnd(TransitGatewayAttachment it) {
        String type = String.valueOf(it.resourceTypeAsString());
        boolean followed = type.equals("vpc")
                || (type.equals("peering") && !String.valueOf(it.resourceId()).startsWith("core-network-"));
        return !followed && it.transitGatewayId() != null;
    }

    private static Attachment toVpc(TransitGatewayVpcAttachment it) {
        return new Attachment.ToVpc(
                new AttachmentId(it.transitGatewayAttachmentId()),
                new TgwId(it.transitGatewayId()),
                new VpcId(it.vpcId()),
                it.subnetIds().stream().map(SubnetId::new).toList(),
                state(it.stateAsString()),
                Optional.ofNullable(it.vpcOwnerId()),
                Optional.ofNullable(it.options())
                        .map(options -> "enable".equals(options.applianceModeSupportAsString())
                                ? Attachment.ApplianceMode.ON
                                : Attachment.ApplianceMode.OFF));
    }

    /** A peering of two gateways under each of its ids, or else an end at the side that is a gateway. */
    private static Stream<Attachment> peering(TransitGatewayPeeringAttachment it) {
        List<PeeringTgwInfo> sides = sides(it).toList();
        List<PeeringTgwInfo> gateways =
                sides.stream().filter(side -> side.transitGatewayId() != null).toList();
        State state = state(it.stateAsString());
        if (gateways.size() == 2) {
            return Stream.of(it.transitGatewayAttachmentId(), it.accepterTransitGatewayAttachmentId())
                    .filter(id -> id != null && !id.isEmpty())
                    .map(id -> new Attachment.Peering(
                            new AttachmentId(id), side(gateways.getFirst()), side(gateways.getLast()), state));
        }
        String peer = sides.stream()
                .flatMap(side -> Stream.ofNullable(side.coreNetworkId()))
                .findFirst()
                .orElse(it.transitGatewayAttachmentId());
        return gateways.stream()
                .map(side -> new Attachment.End(
                        new AttachmentId(it.transitGatewayAttachmentId()),
                        new TgwId(side.transitGatewayId()),
                        Kind.OTHER,
                        peer,
                        state));
    }

    /** The sides of a peering that EC2 names, the requester first. */
    static Stream<PeeringTgwInfo> sides(TransitGatewayPeeringAttachment peering) {
        return Stream.of(peering.requesterTgwInfo(), peering.accepterTgwInfo()).filter(Objects::nonNull);
    }

    private static Side side(PeeringTgwInfo end) {
        return new Side(new TgwId(end.transitGatewayId()), new Place(end.region(), end.ownerId()));
    }

    private static Attachment end(TransitGatewayAttachment it) {
        return new Attachment.End(
                new AttachmentId(it.transitGatewayAttachmentId()),
                new TgwId(it.transitGatewayId()),
                kind(String.valueOf(it.resourceTypeAsString())),
                Names.firstOf(it.resourceId(), it.transitGatewayAttachmentId()),
                state(it.stateAsString()));
    }

    private static Kind kind(String type) {
        return switch (type) {
            case "vpn" -> Kind.VPN;
            case "direct-connect-gateway" -> Kind.DIRECT_CONNECT;
            case "connect" -> Kind.CONNECT;
            case "network-function" -> Kind.NETWORK_FUNCTION;
            default -> Kind.OTHER;
        };
    }

    private static State state(@Nullable String state) {
        String known = String.valueOf(state);
        return CARRYING.contains(known) ? State.AVAILABLE : COMING.contains(known) ? State.PENDING : State.GONE;
    }

    /** A table without its routes; {@code all} are the attachments of its place. */
    static TgwTable tgwTable(TransitGatewayRouteTable table, List<TransitGatewayAttachment> all) {
        String id = table.transitGatewayRouteTableId();
        List<AttachmentId> associations = all.stream()
                .filter(it -> it.association() != null
                        && id.equals(it.association().transitGatewayRouteTableId())
                        && "associated".equals(it.association().stateAsString()))
                .map(it -> new AttachmentId(it.transitGatewayAttachmentId()))
                .toList();
        return new TgwTable(new TableId(id), new TgwId(table.transitGatewayId()), associations, List.of(), List.of());
    }

    TgwTable withRoutes(TgwTable table, List<TransitGatewayRoute> its) {
        List<TgwRoute> routes = routes(its);
        List<AttachmentId> propagations = routes.stream()
                .filter(route -> route.origin() == Origin.PROPAGATED)
                .flatMap(route -> route.attachments().stream())
                .distinct()
                .toList();
        return new TgwTable(table.id(), table.tgw(), table.associations(), propagations, routes);
    }

    /** Combines the entries of a prefix list, which EC2 returns one by one, into one route. Skips routes that are being deleted. */
    private List<TgwRoute> routes(List<TransitGatewayRoute> routes) {
        return routes.stream()
                .filter(route -> route.state() != TransitGatewayRouteState.DELETING
                        && route.state() != TransitGatewayRouteState.DELETED)
                .flatMap(route -> tgwRoute(route).stream())
                .distinct()
                .toList();
    }

    private Optional<TgwRoute> tgwRoute(TransitGatewayRoute route) {
        return prefixList(route.prefixListId())
                .or(() -> Optional.ofNullable(route.destinationCidrBlock())
                        .map(block -> new Destination.Block(CidrBlock.parse(block))))
                .map(destination -> new TgwRoute(
                        destination,
                        route.transitGatewayAttachments().stream()
                                .map(TransitGatewayRouteAttachment::transitGatewayAttachmentId)
                                .filter(Objects::nonNull)
                                .map(AttachmentId::new)
                                .toList(),
                        route.state() == TransitGatewayRouteState.BLACKHOLE ? RouteState.BLACKHOLE : RouteState.ACTIVE,
                        route.type() == TransitGatewayRouteType.PROPAGATED ? Origin.PROPAGATED : Origin.STATIC));
    }
}
