package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.NetworkAcl;
import io.genericark.aws.vip.topology.NetworkAcl.Direction;
import io.genericark.aws.vip.topology.NetworkAcl.Entry;
import io.genericark.aws.vip.topology.PortRange;
import io.genericark.aws.vip.topology.SecurityGroup;
import io.genericark.aws.vip.topology.SubnetId;
import io.genericark.aws.vip.topology.VpcId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Applies network ACLs and the security groups of the active node to the packets between clients and a VIP. A check passes only if
 * every address and every port does. Pure.
 */
final class PacketFilters {
    /** The ports that Linux and Windows choose for clients. */
    private static final int FIRST_CLIENT_PORT = 32_768;

    /** What AWS recommends to open for replies; NAT gateways and load balancers use all of it. */
    private static final int FIRST_EPHEMERAL_PORT = 1_024;

    private static final int NUMBERS_APART = 10;

    private final AccessRules rules;
    private final Eni owner;
    private final CidrBlock vip;
    private final List<PortRange> ports;
    private final Map<SubnetId, NetworkAcl> acls = new HashMap<>();
    private final Map<String, VpcId> vpcsOfGroups = new HashMap<>();
    private final List<SecurityGroup> groups;

    /** A packet leaves or enters a subnet. */
    record Border(SubnetId subnet, String region, Direction direction) {}

    PacketFilters(AccessRules rules, Eni owner, CidrBlock vip, List<PortRange> ports) {
        this.rules = rules;
        this.owner = owner;
        this.vip = vip;
        this.ports = ports;
        rules.networkAcls().forEach(acl -> acl.subnets().forEach(subnet -> acls.put(subnet, acl)));
        rules.securityGroups().forEach(group -> vpcsOfGroups.put(group.id(), group.vpc()));
        groups = rules.securityGroups().stream()
                .filter(group -> group.members().contains(owner.id()))
                .toList();
    }

    /** Whether network ACLs and security groups let through the packets of clients that cross these borders. */
    Verdict there(Source source, List<Border> borders) {
        Verdict verdict = Verdict.passes(List.of());
        if (!ports.isEmpty() && source.blocks().isEmpty()) {
            return new Verdict(
                    Verdict.Kind.UNKNOWN,
                    "security groups and network ACLs cannot be checked without the clients' addresses");
        }
        for (CidrBlock clients : source.blocks()) {
            for (PortRange range : ports) {
                for (Border border : borders) {
                    verdict = verdict.and(acl(border, clients, vip, range, range));
                }
                verdict = verdict.and(groups(source, new Flow(clients, range)));
            }
        }
        return verdict;
    }

    /** Whether the replies get through. Security groups let them pass; network ACLs do not know that they are replies. */
    Verdict back(CidrBlock clients, List<Border> borders) {
        Verdict verdict = Verdict.passes(List.of());
        for (PortRange.Protocol protocol :
                ports.stream().map(PortRange::protocol).distinct().toList()) {
            PortRange needed = new PortRange(protocol, FIRST_CLIENT_PORT, PortRange.LAST);
            PortRange advised = new PortRange(protocol, FIRST_EPHEMERAL_PORT, PortRange.LAST);
            for (Border border : borders) {
                verdict = verdict.and(acl(border, vip, clients, needed, advised));
            }
        }
        return verdict;
    }

    private Verdict acl(Border border, CidrBlock from, CidrBlock to, PortRange needed, PortRange advised) {
        NetworkAcl acl = acls.get(border.subnet());
        if (acl == null) {
            return new Verdict(
                    Verdict.Kind.UNKNOWN,
                    rules.missing(AccessRules.Kind.NETWORK_ACLS, border.subnet().value(), border.region()));
        }
        Direction direction = border.direction();
        CidrBlock peers = direction == Direction.INBOUND ? from : to;
        List<Flow> undecided = List.of(new Flow(peers, needed));
        for (Entry entry : acl.entries(direction)) {
            Optional<Flow> matched = undecided.stream()
                    .flatMap(flow -> flow.within(entry.block(), entry.ports()).stream())
                    .findFirst();
            if (matched.isPresent()
                    && entry.action() == NetworkAcl.Action.DENY
                    && entry.number() <= NetworkAcl.LAST_NUMBER) {
                // what is denied by name may be so on purpose: open no more than is needed
                return Verdict.blocked(
                        "rule " + entry.number() + " of " + shown(acl, border) + " denies "
                                + shown(matched.get(), direction),
                        allow(acl, direction, entry.number(), matched.get()));
            }
            if (entry.action() == NetworkAcl.Action.ALLOW) {
                undecided = without(undecided, entry.block(), entry.ports());
            }
        }
        return undecided.isEmpty()
                ? Verdict.passes(List.of())
                : Verdict.blocked(
                        "no rule of " + shown(acl, border) + " allows "
                                + shown(undecided, new Flow(peers, needed), direction),
                        allow(acl, direction, NetworkAcl.LAST_NUMBER + 1, new Flow(peers, advised)));
    }

    /** The command for an entry before that number; none if all numbers before it are taken. */
    private static List<String> allow(NetworkAcl acl, Direction direction, int before, Flow flow) {
        NavigableSet<Integer> taken =
                acl.entries(direction).stream().map(Entry::number).collect(Collectors.toCollection(TreeSet::new));
        int wanted = Objects.requireNonNullElse(taken.lower(before), 0) + NUMBERS_APART;
        return IntStream.iterate(Math.min(wanted, before - 1), number -> number > 0, number -> number - 1)
                .filter(number -> !taken.contains(number))
                .limit(1)
                .mapToObj(number -> AwsCommands.allow(acl, direction, number, flow))
                .toList();
    }

    private Verdict groups(Source source, Flow flow) {
        if (groups.isEmpty()) {
            return new Verdict(
                    Verdict.Kind.UNKNOWN,
                    rules.missing(
                            AccessRules.Kind.SECURITY_GROUPS,
                            owner.shown(),
                            owner.place().region()));
        }
        List<SecurityGroup.Rule> inbound =
                groups.stream().flatMap(group -> group.inbound().stream()).toList();
        List<Flow> denied = List.of(flow);
        for (SecurityGroup.Rule rule : inbound) {
            for (CidrBlock block : rule.blocks()) {
                denied = without(denied, block, rule.ports());
            }
        }
        if (denied.isEmpty()) {
            return Verdict.passes(List.of());
        }
        List<String> named = inbound.stream()
                .filter(rule -> flow.ports().within(rule.ports()).equals(Optional.of(flow.ports())))
                .flatMap(rule -> rule.groups().stream())
                .filter(group -> mayHaveMembersIn(source, group))
                .distinct()
                .toList();
        if (!named.isEmpty()) {
            return Verdict.passes(List.of("the clients are members of " + String.join(" or ", named)
                    + (isInOwnVpc(source) ? "" : ", and the transit gateway supports references to security groups")));
        }
        String ids = groups.stream().map(SecurityGroup::id).collect(Collectors.joining(", "));
        return Verdict.blocked(
                "no rule of the security " + (groups.size() == 1 ? "group " : "groups ") + ids + " of " + owner.shown()
                        + " allows " + shown(denied, flow, Direction.INBOUND),
                List.of(AwsCommands.authorize(
                        owner.place().region(), groups.getFirst().id(), flow)));
    }

    /**
     * Whether clients of a source may be in a security group. A reference to a group works within one region, and only the
     * groups of the nodes' VPCs are known.
     */
    private boolean mayHaveMembersIn(Source source, String group) {
        if (!(source instanceof Source.InVpc clients)
                || !clients.place().region().equals(owner.place().region())) {
            return false;
        }
        VpcId vpc = vpcsOfGroups.get(group);
        return vpc == null ? !isInOwnVpc(source) : vpc.equals(clients.vpc());
    }

    private boolean isInOwnVpc(Source source) {
        return source instanceof Source.InVpc clients && clients.vpc().equals(owner.vpc());
    }

    private static List<Flow> without(List<Flow> flows, CidrBlock block, PortRange ports) {
        return flows.stream()
                .flatMap(flow -> flow.without(block, ports).stream())
                .toList();
    }

    private static String shown(NetworkAcl acl, Border border) {
        return "the network ACL " + acl.id() + " of " + border.subnet();
    }

    private static String shown(List<Flow> denied, Flow whole, Direction direction) {
        return shown(denied.getFirst(), direction)
                + (denied.contains(whole) ? "" : ", a part of " + shown(whole, direction));
    }

    private static String shown(Flow flow, Direction direction) {
        return flow.ports() + (direction == Direction.INBOUND ? " from " : " to ") + flow.peers();
    }
}
