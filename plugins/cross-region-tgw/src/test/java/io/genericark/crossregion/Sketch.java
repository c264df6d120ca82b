package io.genericark.crossregion;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Attachment.Peering;
import io.genericark.aws.vip.topology.Attachment.State;
import io.genericark.aws.vip.topology.Attachment.ToVpc;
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
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.UnreadPlace;
import io.genericark.aws.vip.topology.Vpc;
import io.genericark.aws.vip.topology.VpcId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A topology drawn by hand, each region by one letter. {@code region("a")} makes VPC {@code vpc-a} (10.A.0.0/16) with one
 * subnet in each of two zones and the table {@code rtb-a}, the gateway {@code tgw-a} with the table {@code tgw-rtb-a}, the attachment
 * {@code tgw-attach-a} in both zones, and node {@code node-a} with {@code eni-a}. Clients' answers find back by {@code 10.0.0.0/8}.
 */
final class Sketch {
    static final CidrBlock VIP = CidrBlock.parse("10.99.0.10");
    static final CidrBlock SIXTH = CidrBlock.parse("fd99::10");
    private static final String ACCOUNT = "111111111111";

    private final List<Place> read = new ArrayList<>();
    private final List<UnreadPlace> unread = new ArrayList<>();
    private final List<Vpc> vpcs = new ArrayList<>();
    private final List<RouteTable> tables = new ArrayList<>();
    private final List<Eni> enis = new ArrayList<>();
    private final List<Tgw> tgws = new ArrayList<>();
    private final List<Attachment> attachments = new ArrayList<>();
    private final List<TgwTable> tgwTables = new ArrayList<>();

    /** Two regions, a client region, a full mesh; the VIP at node-a. */
    static Sketch threeRegions() {
        return new Sketch()
                .region("a")
                .region("b")
                .region("c")
                .peering("a", "b")
                .peering("a", "c")
                .peering("b", "c")
                .vpcRoute("rtb-a", VIP, "eni-a")
                .vpcRoute("rtb-b", VIP, "tgw-b")
                .vpcRoute("rtb-c", VIP, "tgw-c")
                .tgwRoute("tgw-rtb-a", VIP, "tgw-attach-a")
                .tgwRoute("tgw-rtb-b", VIP, "tgw-attach-ab")
                .tgwRoute("tgw-rtb-c", VIP, "tgw-attach-ac")
                .answers("a", "b", "c");
    }

    /** Four regions in a row, a - b - c - d; the VIP at node-a. */
    static Sketch row() {
        return new Sketch()
                .region("a")
                .region("b")
                .region("c")
                .region("d")
                .peering("a", "b")
                .peering("b", "c")
                .peering("c", "d")
                .vpcRoute("rtb-a", VIP, "eni-a")
                .vpcRoute("rtb-b", VIP, "tgw-b")
                .vpcRoute("rtb-c", VIP, "tgw-c")
                .vpcRoute("rtb-d", VIP, "tgw-d")
                .tgwRoute("tgw-rtb-a", VIP, "tgw-attach-a")
                .tgwRoute("tgw-rtb-b", VIP, "tgw-attach-ab")
                .tgwRoute("tgw-rtb-c", VIP, "tgw-attach-bc")
                .tgwRoute("tgw-rtb-d", VIP, "tgw-attach-cd");
    }

    private static Place place(String letter) {
        return new Place("region-" + letter, ACCOUNT);
    }

    Sketch region(String letter) {
        read.add(place(letter));
        int number = letter.charAt(0) - 'a' + 1;
        List<SubnetId> subnets = List.of(subnet(letter, 1), subnet(letter, 2));
        vpcs.add(new Vpc(
                new VpcId("vpc-" + letter),
                place(letter),
                List.of(block("10." + number + ".0.0/16"), block("fd00:" + number + "::/48")),
                List.of(
                        new Subnet(
                                subnets.get(0),
                                letter + "-az1",
                                List.of(block("10." + number + ".1.0/24"), block("fd00:" + number + ":0:1::/64"))),
                        new Subnet(
                                subnets.get(1),
                                letter + "-az2",
                                List.of(block("10." + number + ".2.0/24"), block("fd00:" + number + ":0:2::/64"))))));
        table(letter, "rtb-" + letter, RouteTable.Use.MAIN);
        enis.add(new Eni(
                new EniId("eni-" + letter),
                place(letter),
                new VpcId("vpc-" + letter),
                subnets.getFirst(),
                Eni.SourceDestCheck.OFF,
                Optional.of("node-" + letter),
                Optional.empty(),
                Optional.empty()));
        tgws.add(new Tgw(new TgwId("tgw-" + letter), place(letter), Optional.empty()));
        AttachmentId attachment = new AttachmentId("tgw-attach-" + letter);
        attachments.add(new ToVpc(
                attachment, new TgwId("tgw-" + letter), new VpcId("vpc-" + letter), subnets, State.AVAILABLE));
        tgwTables.add(new TgwTable(
                new TableId("tgw-rtb-" + letter),
                new TgwId("tgw-" + letter),
                List.of(attachment),
                List.of(attachment),
                List.of(new TgwRoute(
                        new Destination.Block(block("10." + number + ".0.0/16")),
                        List.of(attachment),
                        RouteState.ACTIVE,
                        Origin.PROPAGATED))));
        return this;
    }

    static SubnetId subnet(String letter, int zone) {
        return new SubnetId("subnet-" + letter + zone);
    }

    private static CidrBlock block(String text) {
        return CidrBlock.parse(text);
    }

    /** A further table of a region's VPC, for these zones of it. */
    Sketch table(String letter, String id, RouteTable.Use use, int... zones) {
        int number = letter.charAt(0) - 'a' + 1;
        List<SubnetId> subnets = new ArrayList<>();
        for (int zone : zones) {
            subnets.add(subnet(letter, zone));
        }
        tables.add(new RouteTable(
                new TableId(id),
                place(letter),
                new VpcId("vpc-" + letter),
                use,
                subnets,
                List.of(new Route(
                        new Destination.Block(block("10." + number + ".0.0/16")),
                        new Target.Local(),
                        RouteState.ACTIVE,
                        Origin.STATIC))));
        return this;
    }

    /** A peering {@code tgw-attach-XY}, at both sides associated with the first table. */
    Sketch peering(String one, String other) {
        AttachmentId id = new AttachmentId("tgw-attach-" + one + other);
        attachments.add(new Peering(
                id,
                new Attachment.Side(new TgwId("tgw-" + one), place(one)),
                new Attachment.Side(new TgwId("tgw-" + other), place(other)),
                State.AVAILABLE));
        return associate("tgw-rtb-" + one, id.value()).associate("tgw-rtb-" + other, id.value());
    }

    /** A further table of a region's gateway, without associations. */
    Sketch tgwTable(String letter, String id) {
        tgwTables.add(new TgwTable(new TableId(id), new TgwId("tgw-" + letter), List.of(), List.of(), List.of()));
        return this;
    }

    /** A VPN that is attached to a region's gateway as {@code tgw-attach-vpn-X}. */
    Sketch vpn(String letter) {
        attachments.add(new Attachment.End(
                new AttachmentId("tgw-attach-vpn-" + letter),
                new TgwId("tgw-" + letter),
                Attachment.Kind.VPN,
                "vpn-" + letter,
                State.AVAILABLE));
        return this;
    }

    /** Takes an attachment away from the table of the same gateway that it is associated with, and gives it to this one. */
    Sketch associate(String table, String attachment) {
        AttachmentId id = new AttachmentId(attachment);
        TgwId tgw = tgwTables.stream()
                .filter(t -> t.id().value().equals(table))
                .findFirst()
                .orElseThrow()
                .tgw();
        tgwTables.replaceAll(t -> {
            if (!t.tgw().equals(tgw)) {
                return t;
            }
            List<AttachmentId> all = new ArrayList<>(t.associations());
            all.remove(id);
            if (t.id().value().equals(table)) {
                all.add(id);
            }
            return new TgwTable(t.id(), t.tgw(), all, t.propagations(), t.routes());
        });
        return this;
    }

    /** Attaches a region's VPC to its gateway in one zone only. */
    Sketch onlyZone(String letter, int zone) {
        attachments.replaceAll(a -> a instanceof ToVpc to && to.id().value().equals("tgw-attach-" + letter)
                ? new ToVpc(to.id(), to.tgw(), to.vpc(), List.of(subnet(letter, zone)), to.state())
                : a);
        return this;
    }

    /** A second gateway {@code tgw-X2} of a region, to which its VPC is attached in both zones, with the table {@code tgw-rtb-X2}. */
    Sketch secondGateway(String letter) {
        tgws.add(new Tgw(new TgwId("tgw-" + letter + "2"), place(letter), Optional.empty()));
        AttachmentId id = new AttachmentId("tgw-attach-" + letter + "2");
        attachments.add(new ToVpc(
                id,
                new TgwId("tgw-" + letter + "2"),
                new VpcId("vpc-" + letter),
                List.of(subnet(letter, 1), subnet(letter, 2)),
                State.AVAILABLE));
        tgwTables.add(new TgwTable(
                new TableId("tgw-rtb-" + letter + "2"),
                new TgwId("tgw-" + letter + "2"),
                List.of(id),
                List.of(),
                List.of()));
        return this;
    }

    Sketch state(String attachment, State state) {
        attachments.replaceAll(a -> !a.id().value().equals(attachment)
                ? a
                : switch (a) {
                    case ToVpc to -> new ToVpc(to.id(), to.tgw(), to.vpc(), to.subnets(), state);
                    case Peering p -> new Peering(p.id(), p.requester(), p.accepter(), state);
                    case Attachment.End e -> new Attachment.End(e.id(), e.tgw(), e.kind(), e.resource(), state);
                });
        return this;
    }

    Sketch check(String eni, Eni.SourceDestCheck check) {
        enis.replaceAll(e -> e.id().value().equals(eni) ? e.with(check) : e);
        return this;
    }

    /** An interface of no node, in the first subnet of a region. */
    Sketch appliance(String letter, String eni) {
        enis.add(new Eni(
                new EniId(eni),
                place(letter),
                new VpcId("vpc-" + letter),
                subnet(letter, 1),
                Eni.SourceDestCheck.OFF,
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
        return this;
    }

    Sketch vpcRoute(String table, CidrBlock destination, String target) {
        return vpcRoute(table, new Destination.Block(destination), target, Origin.STATIC);
    }

    /** A target with {@code !} behind it is a blackhole. */
    Sketch vpcRoute(String table, Destination destination, String target, Origin origin) {
        RouteState state = target.endsWith("!") ? RouteState.BLACKHOLE : RouteState.ACTIVE;
        Route route = new Route(destination, Target.parse(target.replace("!", "")), state, origin);
        tables.replaceAll(t -> {
            if (!t.id().value().equals(table)) {
                return t;
            }
            List<Route> all = new ArrayList<>(t.routes());
            all.removeIf(r -> r.destination().equals(destination) && r.origin() == origin);
            all.add(route);
            return t.with(all);
        });
        return this;
    }

    Sketch tgwRoute(String table, CidrBlock destination, String attachment) {
        return tgwRoute(table, new Destination.Block(destination), attachment, Origin.STATIC);
    }

    /** An attachment with {@code !} behind it is a blackhole, {@code !} alone drops packets. */
    Sketch tgwRoute(String table, Destination destination, String attachment, Origin origin) {
        RouteState state = attachment.endsWith("!") ? RouteState.BLACKHOLE : RouteState.ACTIVE;
        String id = attachment.replace("!", "");
        TgwRoute route =
                new TgwRoute(destination, id.isEmpty() ? List.of() : List.of(new AttachmentId(id)), state, origin);
        tgwTables.replaceAll(t -> {
            if (!t.id().value().equals(table)) {
                return t;
            }
            List<TgwRoute> all = new ArrayList<>(t.routes());
            all.removeIf(r -> r.destination().equals(destination) && r.origin() == origin);
            all.add(route);
            return t.with(all);
        });
        return this;
    }

    Sketch without(String table, CidrBlock destination) {
        Destination block = new Destination.Block(destination);
        tables.replaceAll(t -> t.id().value().equals(table)
                ? t.with(t.routes().stream()
                        .filter(r -> !r.destination().equals(block))
                        .toList())
                : t);
        tgwTables.replaceAll(t -> t.id().value().equals(table)
                ? t.with(t.routes().stream()
                        .filter(r -> !r.destination().equals(block))
                        .toList())
                : t);
        return this;
    }

    /** Routes by which answers find back between regions that are peered with each other. */
    Sketch answers(String... letters) {
        for (String from : letters) {
            vpcRoute("rtb-" + from, block("10.0.0.0/8"), "tgw-" + from);
            for (String to : letters) {
                if (!from.equals(to)) {
                    int number = to.charAt(0) - 'a' + 1;
                    String peering = from.compareTo(to) < 0 ? from + to : to + from;
                    tgwRoute("tgw-rtb-" + from, block("10." + number + ".0.0/16"), "tgw-attach-" + peering);
                }
            }
        }
        return this;
    }

    /** A VPC {@code vpc-NAME} (10.NUMBER.0.0/16) with one subnet, attached as {@code tgw-attach-NAME}; {@code rtb-NAME} sends all to the gateway. */
    Sketch spoke(String letter, String name, int number) {
        SubnetId subnet = subnet(name, 1);
        addVpc(
                letter,
                name,
                number,
                List.of(new Subnet(subnet, letter + "-az1", List.of(block("10." + number + ".1.0/24")))),
                List.of(subnet));
        return addTable(letter, name, number, "rtb-" + name, List.of(), "tgw-" + letter);
    }

    /**
     * An inspection VPC in appliance mode. In each zone Z, {@code rtb-NAME-inZ} of the attachment's subnet sends all to {@code vpce-NAMEZ},
     * and {@code rtb-NAME} of the endpoints' subnets sends it back to the gateway.
     */
    Sketch inspection(String letter, String name, int number) {
        List<Subnet> subnets = new ArrayList<>();
        for (int zone = 1; zone <= 2; zone++) {
            SubnetId in = subnet(name + "-in", zone);
            subnets.add(new Subnet(in, letter + "-az" + zone, List.of(block("10." + number + "." + zone + ".0/24"))));
            subnets.add(new Subnet(
                    subnet(name, zone), letter + "-az" + zone, List.of(block("10." + number + ".1" + zone + ".0/24"))));
            addTable(letter, name, number, "rtb-" + name + "-in" + zone, List.of(in), "vpce-" + name + zone);
            endpoint(letter, name, subnet(name, zone), "vpce-" + name + zone);
        }
        addVpc(letter, name, number, subnets, List.of(subnet(name + "-in", 1), subnet(name + "-in", 2)));
        return addTable(letter, name, number, "rtb-" + name, List.of(), "tgw-" + letter)
                .applianceMode(name, Optional.of(Attachment.ApplianceMode.ON));
    }

    /** The interface of a firewall endpoint in {@code vpc-NAME}. */
    Sketch endpoint(String letter, String name, SubnetId subnet, String id) {
        enis.add(new Eni(
                new EniId("eni-" + id),
                place(letter),
                new VpcId("vpc-" + name),
                subnet,
                Eni.SourceDestCheck.OFF,
                Optional.empty(),
                Optional.empty(),
                Optional.of(id)));
        return this;
    }

    /** Removes the interfaces of endpoints, which a snapshot of the second format lacks. */
    Sketch withoutEndpointInterfaces() {
        enis.removeIf(eni -> eni.endpoint().isPresent());
        return this;
    }

    Sketch applianceMode(String name, Optional<Attachment.ApplianceMode> mode) {
        attachments.replaceAll(a -> a instanceof ToVpc to && to.vpc().value().equals("vpc-" + name)
                ? new ToVpc(to.id(), to.tgw(), to.vpc(), to.subnets(), to.state(), to.account(), mode)
                : a);
        return this;
    }

    private void addVpc(String letter, String name, int number, List<Subnet> subnets, List<SubnetId> attached) {
        VpcId vpc = new VpcId("vpc-" + name);
        vpcs.add(new Vpc(vpc, place(letter), List.of(block("10." + number + ".0.0/16")), subnets));
        attachments.add(new ToVpc(
                new AttachmentId("tgw-attach-" + name), new TgwId("tgw-" + letter), vpc, attached, State.AVAILABLE));
    }

    private Sketch addTable(
            String letter, String name, int number, String id, List<SubnetId> subnets, String everything) {
        tables.add(new RouteTable(
                new TableId(id),
                place(letter),
                new VpcId("vpc-" + name),
                subnets.isEmpty() ? RouteTable.Use.MAIN : RouteTable.Use.SUBNETS,
                subnets,
                List.of()));
        return route(id, "10." + number + ".0.0/16", "local").route(id, "0.0.0.0/0", everything);
    }

    /** A static route in a table of either kind. */
    Sketch route(String table, String destination, String target) {
        return table.startsWith("tgw-")
                ? tgwRoute(table, block(destination), target)
                : vpcRoute(table, block(destination), target);
    }

    /** A further table of a region's gateway, for the packets of these attachments. */
    Sketch segment(String letter, String id, String... associated) {
        tgwTable(letter, id);
        List.of(associated).forEach(attachment -> associate(id, attachment));
        return this;
    }

    /** A further node in the second subnet of a region. */
    Sketch node(String letter, String name) {
        enis.add(new Eni(
                new EniId("eni-" + name),
                place(letter),
                new VpcId("vpc-" + letter),
                subnet(letter, 2),
                Eni.SourceDestCheck.OFF,
                Optional.of("node-" + name),
                Optional.empty(),
                Optional.empty()));
        return this;
    }

    /** An interface {@code eni-NAME} in the first subnet of {@code vpc-NAME}: that of a node, or else of an appliance. */
    Sketch instanceIn(String letter, String name, Optional<String> node) {
        enis.add(new Eni(
                new EniId("eni-" + name),
                place(letter),
                new VpcId("vpc-" + name),
                subnet(name, 1),
                Eni.SourceDestCheck.OFF,
                node,
                Optional.empty(),
                Optional.empty()));
        return this;
    }

    /** A table of {@code vpc-NAME} without subnets and routes. */
    Sketch unusedTable(String letter, String name, String id) {
        tables.add(new RouteTable(
                new TableId(id),
                place(letter),
                new VpcId("vpc-" + name),
                RouteTable.Use.SUBNETS,
                List.of(),
                List.of()));
        return this;
    }

    /** Associates an attachment with a policy table of a region's gateway, instead of its route table. */
    Sketch policyTable(String letter, String attachment) {
        tgws.replaceAll(tgw -> tgw.id().value().equals("tgw-" + letter)
                ? new Tgw(tgw.id(), tgw.place(), Optional.of(List.of(new AttachmentId(attachment))))
                : tgw);
        segment(letter, "tgw-rtb-policy", attachment);
        tgwTables.removeLast();
        return this;
    }

    Sketch attached(Attachment attachment) {
        attachments.add(attachment);
        return this;
    }

    /** A peering of two gateways for which each has an id of its own, {@code tgw-attach-of-X}. */
    Sketch peeringWithTwoIds(String one, String other) {
        for (String side : List.of(one, other)) {
            attachments.add(new Peering(
                    new AttachmentId("tgw-attach-of-" + side),
                    new Attachment.Side(new TgwId("tgw-" + one), place(one)),
                    new Attachment.Side(new TgwId("tgw-" + other), place(other)),
                    State.AVAILABLE));
            associate("tgw-rtb-" + side, "tgw-attach-of-" + side);
        }
        return this;
    }

    /** Gives {@code vpc-NAME} to account 222222222222, which is not read: only its attachment remains. */
    Sketch ofAnotherAccount(String name) {
        VpcId vpc = new VpcId("vpc-" + name);
        vpcs.removeIf(it -> it.id().equals(vpc));
        tables.removeIf(it -> it.vpc().equals(vpc));
        enis.removeIf(it -> it.vpc().equals(vpc));
        attachments.replaceAll(a -> a instanceof ToVpc to && to.vpc().equals(vpc)
                ? new ToVpc(
                        to.id(),
                        to.tgw(),
                        vpc,
                        to.subnets(),
                        to.state(),
                        Optional.of("222222222222"),
                        to.applianceMode())
                : a);
        return this;
    }

    /** Account 222222222222 has a role, which does not respond in a region. */
    Sketch silentAccount(String letter) {
        unread.add(new UnreadPlace("region-" + letter, Optional.of("222222222222"), "it did not answer"));
        return this;
    }

    /** A region that could not be read. */
    Sketch dead(String letter, String reason) {
        read.remove(place(letter));
        unread.add(new UnreadPlace("region-" + letter, Optional.empty(), reason));
        vpcs.removeIf(v -> v.place().equals(place(letter)));
        tables.removeIf(t -> t.place().equals(place(letter)));
        enis.removeIf(e -> e.place().equals(place(letter)));
        tgws.removeIf(t -> t.place().equals(place(letter)));
        tgwTables.removeIf(t -> t.id().value().startsWith("tgw-rtb-" + letter));
        attachments.removeIf(a ->
                a.gateways().stream().noneMatch(g -> tgws.stream().anyMatch(t -> t.id().equals(g))));
        return this;
    }

    Topology topology() {
        return new Topology(read, unread, vpcs, tables, enis, tgws, attachments, tgwTables);
    }
}
