package io.genericark.awssim.world;

import inet.ipaddr.IPAddress;
import io.genericark.awssim.model.Direction;
import io.genericark.awssim.model.ExternalAttachment;
import io.genericark.awssim.model.FirewallEndpoint;
import io.genericark.awssim.model.Instance;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.PeeringSide;
import io.genericark.awssim.model.ResolverEndpoint;
import io.genericark.awssim.model.ResourceId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.ResourceId.VpcPeeringId;
import io.genericark.awssim.model.Route;
import io.genericark.awssim.model.RouteTable;
import io.genericark.awssim.model.RouteTarget;
import io.genericark.awssim.model.SourceDestCheck;
import io.genericark.awssim.model.Subnet;
import io.genericark.awssim.model.TransitOptions;
import io.genericark.awssim.model.TransitRoute;
import io.genericark.awssim.model.TransitState;
import io.genericark.awssim.model.TransitTable;
import io.genericark.awssim.model.VpcAttachment;
import io.genericark.awssim.model.VpcPeering;
import io.genericark.awssim.world.PacketResult.Cause;
import io.genericark.awssim.world.PacketResult.Delivered;
import io.genericark.awssim.world.PacketResult.Dropped;
import io.genericark.awssim.world.PacketResult.LeavesVpc;
import io.genericark.awssim.world.PacketResult.Lookup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The path of one packet from a subnet through the routers of VPCs and transit gateways in all regions. Only the longest match
 * counts: a blackhole does not fall back to a shorter one. It notes the borders of subnets at which network ACLs apply; {@link ConnectionWalk} applies them.
 */
final class PacketWalk {
    private final DataPlane plane;
    private final IPAddress to;
    private final List<Lookup> passed = new ArrayList<>();
    private final Set<Place> seen = new HashSet<>();
    private final List<Border> borders = new ArrayList<>();
    private final Set<ResourceId> firewalls = new HashSet<>();
    private Optional<Receiver> receiver = Optional.empty();

    private Optional<Translation> translation = Optional.empty();

    /** The first NAT gateway on the path, with the borders and firewalls before it. */
    record Translation(Receiver gateway, List<Border> borders, Set<ResourceId> firewalls) {}

    /** The packet leaves or enters a subnet. */
    record Border(String region, SubnetId subnet, Direction direction) {}

    /** The interface that takes the packet. */
    record Receiver(String region, NetworkInterface eni) {}

    PacketWalk(DataPlane plane, IPAddress to) {
        this.plane = plane;
        this.to = to;
    }

    /** A position on the path; a packet that returns to the same position is in a loop. */
    private sealed interface Place {
        record InSubnet(String region, SubnetId subnet) implements Place {}

        record InGateway(String region, TransitGatewayId gateway, TransitAttachmentId by, String zone)
                implements Place {}
    }

    List<Border> borders() {
        return List.copyOf(borders);
    }

    /** The firewall endpoints that the packet has passed. */
    Set<ResourceId> firewalls() {
        return Set.copyOf(firewalls);
    }

    Optional<Translation> translation() {
        return translation;
    }

    Optional<Receiver> receiver() {
        return receiver;
    }

    /** The path of a packet from the network behind an attachment. */
    PacketResult from(String regionName, TransitAttachmentId id) {
        ExternalAttachment attachment =
                plane.now(regionName).externalAttachments().get(id);
        return attachment.attracts(to)
                ? inGateway(regionName, attachment.gateway(), id, "")
                : dropped(Cause.NOT_ANNOUNCED, "no allowed prefix of " + attachment.resource() + " covers " + to);
    }

    /** The path of a packet that leaves the subnet. */
    PacketResult from(String regionName, SubnetId id) {
        if (!seen.add(new Place.InSubnet(regionName, id))) {
            return loop(id);
        }
        Region region = plane.now(regionName);
        Subnet subnet = region.subnets().get(id);
        Region routed = routedOr(region, subnet);
        RouteTable table = routed.tableOf(subnet);
        Optional<Route> match = LongestMatch.of(routed.routesOf(table), Route::destination, to);
        if (match.isEmpty()) {
            return noRoute(table.id());
        }
        Route route = match.get();
        Route.State state = region.stateOf(table, route);
        Lookup lookup = lookUp(new Lookup(
                regionName, table.id(), route.destination(), route.target().toString(), state));
        if (state == Route.State.BLACKHOLE) {
            return blackhole(lookup);
        }
        return switch (route.target()) {
            case RouteTarget.Local local -> local(region, subnet.vpc(), egress(region, subnet));
            case RouteTarget.Eni eni ->
                through(region, region.interfaces().get(eni.id()), egress(region, subnet), lookup);
            case RouteTarget.Firewall firewall ->
                inspect(region, subnet, region.firewalls().get(firewall.id()));
            case RouteTarget.Nat nat ->
                translate(region, subnet, region.interfaces().get(nat.eni()));
            case RouteTarget.Gateway gateway -> new LeavesVpc(gateway.id(), leads(lookup), List.copyOf(passed));
            case RouteTarget.VpcPeering peering -> toPeer(region, subnet, peering.id());
            case RouteTarget.TransitGateway gateway -> enter(region, subnet, gateway.id());
        };
    }

    /** The packet goes on from the endpoint's own subnet. */
    private PacketResult inspect(Region region, Subnet from, FirewallEndpoint firewall) {
        SubnetId own = region.interfaces().get(firewall.eni()).subnet();
        firewalls.add(firewall.id());
        borders.add(egress(region, from));
        borders.add(new Border(region.name(), own, Direction.INGRESS));
        return from(region.name(), own);
    }

    /** The packet goes on from the NAT gateway's own subnet. */
    private PacketResult translate(Region region, Subnet from, NetworkInterface nat) {
        borders.add(egress(region, from));
        borders.add(new Border(region.name(), nat.subnet(), Direction.INGRESS));
        if (translation.isEmpty()) {
            translation = Optional.of(new Translation(new Receiver(region.name(), nat), borders(), firewalls()));
        }
        return from(region.name(), nat.subnet());
    }

    /** The state known to the routers, or the current state for a VPC that they do not know yet. */
    private Region routedOr(Region region, Subnet subnet) {
        Region routed = plane.routed(region.name());
        return routed.vpcs().find(subnet.vpc()).isPresent() ? routed : region;
    }

    private static Border egress(Region region, Subnet subnet) {
        return new Border(region.name(), subnet.id(), Direction.EGRESS);
    }

    /** Delivers the packet to an interface, and records the subnet borders that it crosses. Within one subnet, no ACL applies. */
    private void deliver(Border from, Region region, NetworkInterface eni) {
        if (!from.subnet().equals(eni.subnet())) {
            borders.add(from);
            borders.add(new Border(region.name(), eni.subnet(), Direction.INGRESS));
        }
        receiver = Optional.of(new Receiver(region.name(), eni));
    }

    /** The tables of the other VPC are not asked: only its own addresses can be reached. */
    private PacketResult toPeer(Region region, Subnet from, VpcPeeringId id) {
        VpcPeering.End peer = region.vpcPeering().beyond(id, from.vpc()).orElseThrow();
        return isCutOff(region.name(), peer.region())
                ? cut(id, region.name(), peer.region())
                : local(plane.now(peer.region()), peer.vpc(), egress(region, from));
    }

    private PacketResult local(Region region, VpcId vpc, Border from) {
        Optional<NetworkInterface> holder = region.interfaces().all().stream()
                .filter(e -> e.vpc().equals(vpc) && holds(e))
                .findFirst();
        if (holder.isEmpty()) {
            return dropped(Cause.NO_SUCH_ADDRESS, "no interface of " + vpc + " has " + to);
        }
        NetworkInterface eni = holder.get();
        Optional<ResolverEndpoint> resolver = region.resolvers().behind(eni.id());
        if (resolver.isPresent()) {
            deliver(from, region, eni);
            return new PacketResult.AtResolver(resolver.get(), eni.id() + " has " + to, List.copyOf(passed));
        }
        Optional<Instance> instance = region.runningInstanceBehind(eni.id());
        if (isNatGateway(region, eni)) {
            deliver(from, region, eni);
            return dropped(Cause.NOT_RUNNING, eni.id() + " is a NAT gateway's, which takes only replies");
        }
        if (instance.isEmpty()) {
            return dropped(Cause.NOT_RUNNING, "no running instance is behind " + eni.id());
        }
        deliver(from, region, eni);
        return new Delivered(instance.get().id(), eni.id(), eni.id() + " has " + to, List.copyOf(passed));
    }

    private static boolean isNatGateway(Region region, NetworkInterface eni) {
        return region.routeTables().all().stream()
                .flatMap(table -> table.routes().stream())
                .anyMatch(route -> route.target() instanceof RouteTarget.Nat nat
                        && nat.eni().equals(eni.id()));
    }

    private PacketResult through(Region region, NetworkInterface eni, Border from, Lookup lookup) {
        if (eni.sourceDestCheck() == SourceDestCheck.ON && !holds(eni)) {
            return dropped(Cause.SOURCE_DEST_CHECK, "the source/dest check of " + eni.id() + " drops packets to " + to);
        }
        Instance instance = region.runningInstanceBehind(eni.id())
                .orElseThrow(() -> new IllegalStateException("active route to " + eni.id() + " without instance"));
        deliver(from, region, eni);
        return new Delivered(instance.id(), eni.id(), leads(lookup), List.copyOf(passed));
    }

    private PacketResult enter(Region region, Subnet from, TransitGatewayId gateway) {
        VpcAttachment attachment = region.transit()
                .way(from.vpc(), gateway)
                .orElseThrow(() -> new IllegalStateException("active route to " + gateway + " without attachment"));
        Optional<SubnetId> transit = subnetIn(region, attachment, from.zone());
        if (transit.isEmpty()) {
            return dropped(
                    Cause.NO_ATTACHMENT_IN_ZONE,
                    attachment.id() + " has no subnet in " + from.zone() + ", where " + from.id() + " is");
        }
        borders.add(egress(region, from));
        borders.add(new Border(region.name(), transit.get(), Direction.INGRESS));
        return inGateway(region.name(), gateway, attachment.id(), from.zone());
    }

    private PacketResult inGateway(String regionName, TransitGatewayId gateway, TransitAttachmentId by, String zone) {
        if (!seen.add(new Place.InGateway(regionName, gateway, by, zone))) {
            return loop(gateway);
        }
        Transit routed = plane.routed(regionName).transit();
        Optional<TransitTable> associated =
                routed.tableOf(gateway, by).filter(it -> routed.associations(it).get(by) == TransitState.ASSOCIATED);
        if (associated.isEmpty()) {
            return dropped(Cause.NO_ASSOCIATION, by + " is associated with no route table of " + gateway);
        }
        TransitTable table = associated.get();
        Optional<TransitRoute> match = LongestMatch.of(routed.routes(table), TransitRoute::destination, to);
        if (match.isEmpty()) {
            return noRoute(table.id());
        }
        TransitRoute route = match.get();
        Region region = plane.now(regionName);
        TransitAttachmentId next = route.attachment();
        Route.State state = region.transit().stateOf(table, route);
        Lookup lookup = lookUp(new Lookup(
                regionName, table.id(), route.destination(), next == null ? "blackhole" : next.value(), state));
        if (state == Route.State.BLACKHOLE || next == null) {
            return blackhole(lookup);
        }
        return switch (region.transit().attachment(gateway, next)) {
            case VpcAttachment vpc -> arrive(region, vpc, zone);
            case PeeringSide side -> cross(side);
            case ExternalAttachment outside -> new LeavesVpc(outside.id(), leads(lookup), List.copyOf(passed));
        };
    }

    /**
     * In the zone of the sender when the attachment is there too, else in any; there the subnet's own table decides. In appliance mode, the
     * sender's zone does not count, so both directions take the same subnet.
     */
    private PacketResult arrive(Region region, VpcAttachment attachment, String zone) {
        Optional<SubnetId> near = subnetIn(region, attachment, zone)
                .filter(_ -> !attachment.options().isEnabled(TransitOptions.APPLIANCE_MODE));
        SubnetId subnet = near.isPresent() ? near.get() : attachment.subnets().getFirst();
        return from(region.name(), subnet);
    }

    private PacketResult cross(PeeringSide side) {
        String here = side.own().region();
        String there = side.other().region();
        TransitAttachmentId beyond = side.peering().idAt(side.other());
        return isCutOff(here, there)
                        || plane.outages().isCut(here, side.id())
                        || plane.outages().isCut(here, beyond)
                ? cut(side.id(), here, there)
                : inGateway(there, side.other().gateway(), beyond, "");
    }

    private boolean isCutOff(String here, String there) {
        return !here.equals(there)
                && (plane.outages().isIsolated(here) || plane.outages().isIsolated(there));
    }

    private PacketResult cut(ResourceId peering, String here, String there) {
        return dropped(
                Cause.PEERING_CUT, "a fault keeps packets from crossing " + peering + " from " + here + " to " + there);
    }

    private static Optional<SubnetId> subnetIn(Region region, VpcAttachment attachment, String zone) {
        return attachment.subnets().stream()
                .filter(id -> region.subnets().get(id).zone().equals(zone))
                .findFirst();
    }

    private Lookup lookUp(Lookup lookup) {
        passed.add(lookup);
        return lookup;
    }

    private PacketResult loop(ResourceId place) {
        return dropped(Cause.LOOP, "the packet to " + to + " comes to " + place + " again");
    }

    private PacketResult noRoute(ResourceId table) {
        return dropped(Cause.NO_ROUTE, "no route of " + table + " covers " + to);
    }

    private PacketResult blackhole(Lookup lookup) {
        return dropped(Cause.BLACKHOLE, leads(lookup) + ", which takes no packets (blackhole)");
    }

    private static String leads(Lookup lookup) {
        return lookup.match() + " of " + lookup.table() + " leads to " + lookup.target();
    }

    private PacketResult dropped(Cause cause, String reason) {
        return new Dropped(cause, reason, List.copyOf(passed));
    }

    private boolean holds(NetworkInterface eni) {
        return eni.privateIps().contains(to.toCanonicalString());
    }
}
