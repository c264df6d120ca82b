package io.genericark.crossregion;

import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressString;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Origin;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteState;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Subnet;
import io.genericark.aws.vip.topology.SubnetId;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.Vpc;
import io.genericark.aws.vip.topology.VpcId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The dumb packet walker that planning and walking are judged by. It shares no code with them but the records. It moves all
 * packets by one hop at a time; what still moves after as many hops as there can be places goes in circles.
 */
final class PacketOracle {
    enum End {
        LOOP,
        LOST,
        LEAVES,
        OTHER,
        UNKNOWN,
        OWNER
    }

    /** A packet in a subnet's or a transit gateway's table; a zone only where one is known; the VPCs whose firewalls it has passed. */
    private record Packet(
            @Nullable RouteTable vpc,
            @Nullable TgwTable tgw,
            @Nullable String zone,
            Set<VpcId> inspected) {}

    private static final int MOST_HOPS = 250;
    private static final Map<CidrBlock, IPAddress> PARSED = new HashMap<>(); // of one thread: parsing is slow

    private final Topology world;
    private final Map<SubnetId, Subnet> subnets = new HashMap<>();
    private final Map<SubnetId, VpcId> vpcOfSubnet = new HashMap<>();
    private final Map<AttachmentId, Attachment> attachments = new HashMap<>();
    private final Map<SubnetId, RouteTable> owns = new HashMap<>();
    private final Map<VpcId, RouteTable> mains = new HashMap<>();
    private final Set<TgwId> seen = new HashSet<>();
    private final Set<VpcId> vpcs = new HashSet<>();

    private final Map<TableId, List<Route>> chosenInVpc = new HashMap<>();
    private final Map<TableId, List<TgwRoute>> chosenInTgw = new HashMap<>();
    private IPAddress to = address(CidrBlock.parse("0.0.0.0"));
    private @Nullable Eni owner;
    private @Nullable VpcId home;
    private Set<End> ends = EnumSet.noneOf(End.class);
    private List<Packet> next = new ArrayList<>();
    private Set<VpcId> inspected = Set.of();
    private Set<Set<VpcId>> inspections = new HashSet<>();
    private boolean metAppliance;

    PacketOracle(Topology world) {
        this.world = world;
        for (Vpc vpc : world.vpcs()) {
            vpcs.add(vpc.id());
            for (Subnet subnet : vpc.subnets()) {
                subnets.put(subnet.id(), subnet);
                vpcOfSubnet.put(subnet.id(), vpc.id());
            }
        }
        world.routeTables().stream().filter(t -> t.use() == RouteTable.Use.MAIN).forEach(t -> mains.put(t.vpc(), t));
        world.routeTables().forEach(t -> t.subnets().forEach(s -> owns.put(s, t)));
        world.attachments().forEach(a -> attachments.put(a.id(), a));
        world.tgws().forEach(t -> seen.add(t.id()));
    }

    /** Where packets from a subnet to the VIP may end. */
    Set<End> toVip(SubnetId from, CidrBlock vip, EniId wanted) {
        owner = world.enis().stream()
                .filter(e -> e.id().equals(wanted))
                .findFirst()
                .orElseThrow();
        home = null;
        return follow(from, vip);
    }

    /** Where answers from the owner to a client's address may end; the owner stands for the client here. */
    Set<End> back(SubnetId from, CidrBlock client, VpcId clientVpc) {
        owner = null;
        home = clientVpc;
        return follow(from, client);
    }

    /** Where packets from a table of either kind to an address may end. */
    Set<End> fromTable(TableId id, CidrBlock address, VpcId vpcOfAddress) {
        owner = null;
        home = vpcOfAddress;
        return follow(address, () -> {
            world.routeTables().stream()
                    .filter(t -> t.id().equals(id))
                    .forEach(t -> zonesOf(t.vpc()).forEach(zone -> next.add(new Packet(t, null, zone, inspected))));
            world.tgwTables().stream()
                    .filter(t -> t.id().equals(id))
                    .forEach(t -> next.add(new Packet(null, t, null, inspected)));
        });
    }

    private List<String> zonesOf(VpcId vpc) {
        return subnets.keySet().stream()
                .filter(s -> vpc.equals(vpcOfSubnet.get(s)))
                .map(this::zone)
                .toList();
    }

    /** For each path that the last packet may have taken to its end, the VPCs whose firewalls it passed. */
    Set<Set<VpcId>> inspections() {
        return inspections;
    }

    /** Whether any packet so far was sent to an instance that is no node. */
    boolean metAppliance() {
        return metAppliance;
    }

    /** The target to which a table of a gateway sends an address; empty for none, and for a blackhole. */
    Optional<AttachmentId> target(TgwTable table, CidrBlock destination) {
        aim(destination);
        return choice(table).stream()
                .flatMap(route -> route.attachments().stream())
                .findFirst();
    }

    private Set<End> follow(SubnetId from, CidrBlock destination) {
        return follow(destination, () -> enter(from));
    }

    private void aim(CidrBlock destination) {
        if (!address(destination).equals(to)) {
            to = address(destination);
            chosenInVpc.clear();
            chosenInTgw.clear();
        }
    }

    private Set<End> follow(CidrBlock destination, Runnable start) {
        aim(destination);
        ends = EnumSet.noneOf(End.class);
        next = new ArrayList<>();
        inspected = Set.of();
        inspections = new HashSet<>();
        start.run();
        for (int hop = 0; hop < MOST_HOPS && !next.isEmpty(); hop++) {
            Set<Packet> now = new HashSet<>(next);
            next = new ArrayList<>();
            now.forEach(this::move);
        }
        if (!next.isEmpty()) {
            ends.add(End.LOOP);
        }
        return ends;
    }

    private void enter(SubnetId id) {
        @Nullable RouteTable table = owns.containsKey(id) ? owns.get(id) : mains.get(vpcOfSubnet.get(id));
        if (table == null) {
            ends.add(End.UNKNOWN);
        } else {
            next.add(new Packet(table, null, zone(id), inspected));
        }
    }

    private void move(Packet packet) {
        inspected = packet.inspected();
        if (packet.vpc() != null) {
            moveInVpc(packet.vpc(), packet.zone());
        } else if (packet.tgw() != null) {
            moveInTgw(packet.tgw(), packet.zone());
        }
    }

    private List<Route> choice(RouteTable table) {
        int best = Integer.MIN_VALUE;
        List<Route> chosen = new ArrayList<>();
        for (Route route : table.routes()) {
            int score = match(route.destination()) * 10
                    - (route.origin() == Origin.PROPAGATED ? 2 : 0)
                    - (route.origin() == Origin.STATIC && route.destination() instanceof Destination.PrefixList
                            ? 1
                            : 0);
            if (match(route.destination()) >= 0 && score >= best) {
                if (score > best) {
                    chosen.clear();
                }
                best = score;
                chosen.add(route);
            }
        }
        return chosen;
    }

    private void moveInVpc(RouteTable table, @Nullable String zone) {
        List<Route> chosen = chosenInVpc.computeIfAbsent(table.id(), t -> choice(table));
        if (chosen.isEmpty()) {
            ends.add(End.LOST);
        }
        for (Route route : chosen) {
            if (route.state() == RouteState.BLACKHOLE) {
                ends.add(End.LOST);
            } else if (route.target() instanceof Target.Other) {
                ends.add(End.LEAVES);
            } else if (route.target() instanceof Target.Endpoint(String id)) {
                world.enis().stream()
                        .filter(e -> e.endpoint().equals(Optional.of(id)))
                        .forEach(this::inspect);
            } else if (route.target() instanceof Target.Local) {
                inspections.add(inspected);
                ends.add(home == null ? End.LOST : table.vpc().equals(home) ? End.OWNER : End.OTHER);
            } else if (route.target() instanceof Target.Eni(EniId id)) {
                atInterface(id);
            } else if (route.target() instanceof Target.Tgw(TgwId id)) {
                leaveVpc(table.vpc(), zone, id);
            }
        }
    }

    private void inspect(Eni firewall) {
        Set<VpcId> before = inspected;
        inspected = Stream.concat(before.stream(), Stream.of(firewall.vpc())).collect(Collectors.toSet());
        enter(firewall.subnet());
        inspected = before;
    }

    private void atInterface(EniId id) {
        Optional<Eni> appliance = world.enis().stream()
                .filter(e -> e.id().equals(id) && e.node().isEmpty())
                .findFirst();
        if (appliance.isPresent()) {
            atAppliance(appliance.get());
            return;
        }
        inspections.add(inspected);
        if (owner == null) {
            ends.add(End.LEAVES);
            return;
        }
        if (id.equals(owner.id())) {
            ends.add(owner.sourceDestCheck() == Eni.SourceDestCheck.ON ? End.LOST : End.OWNER);
            return;
        }
        ends.add(End.OTHER);
    }

    private void atAppliance(Eni appliance) {
        metAppliance = true;
        RouteTable its =
                owns.containsKey(appliance.subnet()) ? owns.get(appliance.subnet()) : mains.get(appliance.vpc());
        if (appliance.sourceDestCheck() == Eni.SourceDestCheck.ON) {
            ends.add(End.LOST);
        } else if (its == null
                || choice(its).stream().anyMatch(route -> route.target().equals(new Target.Eni(appliance.id())))) {
            ends.add(End.UNKNOWN);
        } else {
            inspect(appliance);
        }
    }

    private void leaveVpc(VpcId vpc, @Nullable String zone, TgwId tgw) {
        if (!seen.contains(tgw)) {
            ends.add(End.UNKNOWN);
            return;
        }
        for (Attachment attachment : world.attachments()) {
            if (attachment instanceof Attachment.ToVpc a
                    && a.vpc().equals(vpc)
                    && a.tgw().equals(tgw)
                    && a.state() == Attachment.State.AVAILABLE) {
                boolean served = a.subnets().stream().anyMatch(s -> zone(s).equals(zone));
                if (served) {
                    arrive(tgw, a.id(), zone);
                } else {
                    ends.add(End.LOST);
                }
                return;
            }
        }
        ends.add(End.LOST);
    }

    private void arrive(TgwId tgw, AttachmentId by, @Nullable String zone) {
        for (TgwTable table : world.tgwTables()) {
            if (table.tgw().equals(tgw) && table.associations().contains(by)) {
                next.add(new Packet(null, table, zone, inspected));
                return;
            }
        }
        ends.add(End.LOST);
    }

    private List<TgwRoute> choice(TgwTable table) {
        int best = Integer.MIN_VALUE;
        List<TgwRoute> chosen = new ArrayList<>();
        for (TgwRoute route : table.routes()) {
            int score = match(route.destination()) * 10 - penalty(route);
            if (match(route.destination()) >= 0 && score >= best) {
                if (score > best) {
                    chosen.clear();
                }
                best = score;
                chosen.add(route);
            }
        }
        return chosen;
    }

    private void moveInTgw(TgwTable table, @Nullable String zone) {
        List<TgwRoute> chosen = chosenInTgw.computeIfAbsent(table.id(), t -> choice(table));
        if (chosen.isEmpty()) {
            ends.add(End.LOST);
        }
        for (TgwRoute route : chosen) {
            if (route.state() == RouteState.BLACKHOLE || route.attachments().isEmpty()) {
                ends.add(End.LOST);
            } else {
                route.attachments().forEach(a -> leaveTgw(table.tgw(), a, zone));
            }
        }
    }

    private int penalty(TgwRoute route) {
        if (route.origin() == Origin.STATIC) {
            return route.destination() instanceof Destination.PrefixList ? 1 : 0;
        }
        int least = 9;
        for (AttachmentId id : route.attachments()) {
            if (attachments.get(id) instanceof Attachment.ToVpc) {
                least = Math.min(least, 2);
            } else if (attachments.get(id) instanceof Attachment.End end) {
                least = Math.min(least, end.kind() == Attachment.Kind.VPN ? 5 : 3);
            }
        }
        return least;
    }

    private void leaveTgw(TgwId from, AttachmentId id, @Nullable String zone) {
        Attachment attachment = attachments.get(id);
        if (attachment == null) {
            ends.add(End.UNKNOWN);
        } else if (attachment.state() != Attachment.State.AVAILABLE) {
            ends.add(End.LOST);
        } else if (attachment instanceof Attachment.End) {
            ends.add(End.LEAVES);
        } else if (attachment instanceof Attachment.Peering peering) {
            TgwId other = peering.requester().tgw().equals(from)
                    ? peering.accepter().tgw()
                    : peering.requester().tgw();
            if (seen.contains(other)) {
                arrive(other, id, null);
            } else {
                ends.add(End.UNKNOWN);
            }
        } else if (attachment instanceof Attachment.ToVpc a) {
            enterVpc(a, zone);
        }
    }

    private void enterVpc(Attachment.ToVpc a, @Nullable String zone) {
        if (!vpcs.contains(a.vpc())) {
            ends.add(End.UNKNOWN);
            return;
        }
        if (a.subnets().isEmpty()) {
            ends.add(End.LOST);
        }
        boolean same = !a.applianceMode().equals(Optional.of(Attachment.ApplianceMode.ON))
                && a.subnets().stream().anyMatch(s -> zone(s).equals(zone));
        for (SubnetId subnet : a.subnets()) {
            if (!same || zone(subnet).equals(zone)) {
                enter(subnet);
            }
        }
    }

    private String zone(SubnetId id) {
        Subnet subnet = subnets.get(id);
        return subnet == null ? "nowhere" : subnet.zone();
    }

    /** How long a prefix of the destination matches; -1 for none. */
    private int match(Destination destination) {
        List<CidrBlock> blocks = destination instanceof Destination.PrefixList list
                ? list.entries()
                : destination instanceof Destination.Block block ? List.of(block.block()) : List.of();
        int longest = -1;
        for (CidrBlock block : blocks) {
            if (address(block).contains(to)) {
                longest = Math.max(longest, block.prefix());
            }
        }
        return longest;
    }

    private static IPAddress address(CidrBlock block) {
        return PARSED.computeIfAbsent(
                block, b -> new IPAddressString(b.toString()).getAddress().toPrefixBlock());
    }
}
