package io.genericark.awssim.world;

import inet.ipaddr.IPAddress;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.Direction;
import io.genericark.awssim.model.NetworkAcl;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.ResourceId;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.SecurityGroupId;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.PacketResult.Cause;
import io.genericark.awssim.world.PacketResult.Dropped;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The first packet of a connection and its reply, through route tables, firewalls, network ACLs and security groups. A rule that names a group
 * applies within its VPC only.
 */
final class ConnectionWalk {
    /** The source port of simulated connections, from the range that clients on both Linux and Windows use. */
    private static final int CLIENT_PORT = 50_000;

    private final DataPlane plane;
    private final Client client;
    private final IPAddress server;
    private final Traffic traffic;

    ConnectionWalk(DataPlane plane, Client client, IPAddress server, Traffic traffic) {
        this.plane = plane;
        this.client = client;
        this.server = server;
        this.traffic = traffic;
    }

    /** Where the first packet ends; dropped if it or its reply is. */
    PacketResult open() {
        PacketWalk there = new PacketWalk(plane, server);
        PacketResult result = switch (client) {
            case Client.InVpc(var region, var eni) ->
                there.from(region, plane.now(region).interfaces().get(eni).subnet());
            case Client.OnPremises(var region, var attachment, var _) -> there.from(region, attachment);
        };
        return there.receiver()
                .flatMap(receiver -> there.translation().isPresent()
                        ? translated(there.translation().get())
                        : groups(receiver)
                                .or(() -> acls(there.borders(), traffic, address(), server))
                                .or(() -> reply(receiver, there.firewalls())))
                .<PacketResult>map(drop -> new Dropped(drop.cause(), drop.reason(), result.passed()))
                .orElse(result);
    }

    private record Drop(Cause cause, String reason) {}

    /** A NAT gateway opens a connection of its own, and passes the reply on. */
    private Optional<Drop> translated(PacketWalk.Translation by) {
        PacketWalk.Receiver nat = by.gateway();
        Client onwards = new Client.InVpc(nat.region(), nat.eni().id());
        return sender().flatMap(eni -> groups(client.region(), eni, Direction.EGRESS, server, Optional.empty()))
                .or(() -> acls(by.borders(), traffic, address(), server))
                .or(() -> new ConnectionWalk(plane, onwards, server, traffic).open() instanceof Dropped dropped
                        ? Optional.of(new Drop(dropped.cause(), dropped.reason()))
                        : reply(nat, by.firewalls()));
    }

    private Optional<NetworkInterface> sender() {
        return client instanceof Client.InVpc(var region, var eni)
                ? Optional.of(plane.now(region).interfaces().get(eni))
                : Optional.empty();
    }

    private IPAddress address() {
        return Cidr.address(
                client instanceof Client.OnPremises outside
                        ? outside.address()
                        : sender().orElseThrow().primaryIp());
    }

    private Optional<Drop> groups(PacketWalk.Receiver receiver) {
        return sender().flatMap(
                        eni -> groups(client.region(), eni, Direction.EGRESS, server, Optional.of(receiver.eni())))
                .or(() -> groups(receiver.region(), receiver.eni(), Direction.INGRESS, address(), sender()));
    }

    private Optional<Drop> groups(
            String regionName,
            NetworkInterface eni,
            Direction direction,
            IPAddress peer,
            Optional<NetworkInterface> other) {
        Region region = plane.now(regionName);
        boolean allowed = eni.groups().stream()
                .flatMap(id -> region.securityGroups().get(id).rules(direction).stream())
                .filter(rule -> rule.traffic().contains(traffic))
                .anyMatch(rule -> switch (rule.peer()) {
                    case Cidr block -> block.contains(peer);
                    case PrefixListId list ->
                        region.prefixLists().get(list).entries().stream()
                                .anyMatch(entry -> entry.cidr().contains(peer));
                    case SecurityGroupId group ->
                        other.filter(it -> it.vpc().equals(eni.vpc())
                                        && it.groups().contains(group))
                                .isPresent();
                });
        return allowed
                ? Optional.empty()
                : Optional.of(new Drop(Cause.SECURITY_GROUP, "no rule of " + eni.groups() + " allows " + peer));
    }

    private Optional<Drop> acls(List<PacketWalk.Border> borders, Traffic sent, IPAddress from, IPAddress to) {
        for (PacketWalk.Border border : borders) {
            NetworkAcl acl =
                    plane.now(border.region()).acls().of(border.subnet()).orElseThrow();
            IPAddress peer = border.direction() == Direction.INGRESS ? from : to;
            if (!acl.allows(border.direction(), sent, peer)) {
                return Optional.of(new Drop(
                        Cause.NETWORK_ACL,
                        acl.id() + " of " + border.subnet() + " denies the packet from " + from + " to " + to));
            }
        }
        return Optional.empty();
    }

    /** Whether a reply leaves by another link to the client's network, which routers accept. */
    private boolean announcesClient(PacketResult.LeavesVpc leaves) {
        return plane.now(leaves.passed().getLast().region()).externalAttachments().all().stream()
                .filter(link -> link.id().equals(leaves.gateway()))
                .flatMap(link -> link.networks().stream())
                .anyMatch(network -> network.contains(address()));
    }

    private Optional<Drop> reply(PacketWalk.Receiver receiver, Set<ResourceId> firewalls) {
        PacketWalk back = new PacketWalk(plane, address());
        PacketResult result = back.from(receiver.region(), receiver.eni().subnet());
        boolean arrives = switch (client) {
            case Client.InVpc(var _, var eni) ->
                back.receiver().filter(it -> it.eni().id().equals(eni)).isPresent();
            case Client.OnPremises(var _, var attachment, var _) ->
                result instanceof PacketResult.LeavesVpc leaves
                        && (leaves.gateway().equals(attachment) || announcesClient(leaves));
        };
        if (arrives && !back.firewalls().equals(firewalls)) {
            return Optional.of(new Drop(
                    Cause.ASYMMETRIC_FLOW, "the request passes " + firewalls + ", the reply " + back.firewalls()));
        }
        return arrives
                ? acls(back.borders(), new Traffic(traffic.protocol(), CLIENT_PORT, CLIENT_PORT), server, address())
                : Optional.of(new Drop(Cause.NO_WAY_BACK, "the reply does not arrive: " + result.reason()));
    }
}
