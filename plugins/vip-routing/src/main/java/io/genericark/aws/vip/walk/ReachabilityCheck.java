package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.PortRange;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.VpcId;
import io.genericark.aws.vip.walk.Verdict.Kind;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The paths of packets to a VIP from everywhere, and of the replies. Deterministic: the same arguments give the same result.
 *
 * @param owner the interface that the VIP should reach, for messages
 * @param ports for which security groups and network ACLs were checked
 * @param ways the path there and back for each source
 * @param skippedEgress the egress VPCs from which no packets were followed
 * @param regionLosses empty unless they were {@linkplain #with added}
 */
public record ReachabilityCheck(
        CidrBlock vip,
        String owner,
        List<PortRange> ports,
        List<PacketPath> ways,
        List<VpcId> skippedEgress,
        List<RegionLoss> regionLosses) {
    public ReachabilityCheck {
        ports = List.copyOf(ports);
        ways = List.copyOf(ways);
        skippedEgress = List.copyOf(skippedEgress);
        regionLosses = List.copyOf(regionLosses);
    }

    /** Follows packets from everywhere through the route tables alone. */
    public static ReachabilityCheck of(Topology topology, EniId owner, CidrBlock vip) {
        return of(topology, AccessRules.NONE, owner, vip, Clients.UNSPECIFIED);
    }

    /**
     * Follows the packets of these clients.
     *
     * @throws IllegalArgumentException if the owner's interface is not in the topology
     */
    public static ReachabilityCheck of(
            Topology topology, AccessRules rules, EniId owner, CidrBlock vip, Clients clients) {
        return of(topology, rules, owner, vip, clients, Scope.all(Scope.Missing.LEAVE));
    }

    /** Checks a VIP of a resource with this scope: the tables that it lists may route the VIP although they isolate the owner. */
    public static ReachabilityCheck of(
            Topology topology, AccessRules rules, EniId owner, CidrBlock vip, Clients clients, Scope scope) {
        TopologyIndex index = new TopologyIndex(topology);
        Eni eni = index.eni(owner)
                .orElseThrow(() ->
                        new IllegalArgumentException("interface " + owner + " was not found; specify an existing one"));
        PacketPaths paths = new PacketPaths(index, rules, eni, vip, clients, scope.include());
        Sources sources = new Sources(index, eni, vip, clients);
        return new ReachabilityCheck(
                vip,
                eni.shown(),
                clients.ports(),
                sources.all().stream()
                        .flatMap(source -> Announcements.entry(vip, source, rules, index).stream())
                        .distinct()
                        .flatMap(source -> paths.of(source).stream())
                        .toList(),
                sources.skippedEgress(),
                List.of());
    }

    /** A copy that also says who would be lost with a region. */
    public ReachabilityCheck with(List<RegionLoss> losses) {
        return new ReachabilityCheck(vip, owner, ports, ways, skippedEgress, losses);
    }

    /** A copy with only the paths of sources that have one of these {@linkplain Source#names names}. */
    public ReachabilityCheck from(Collection<String> names) {
        Predicate<Source> isNamed = source -> !Collections.disjoint(source.names(), names);
        return new ReachabilityCheck(
                vip,
                owner,
                ports,
                ways.stream().filter(path -> isNamed.test(path.source())).toList(),
                skippedEgress.stream()
                        .filter(vpc -> names.contains(vpc.value()))
                        .toList(),
                regionLosses.stream()
                        .map(loss -> new RegionLoss(
                                loss.region(),
                                loss.clients().stream().filter(isNamed).toList()))
                        .filter(loss -> !loss.clients().isEmpty())
                        .toList());
    }

    /** The first failing path of each source that works in this walk, or may, and does not in a later one. */
    public List<PacketPath> lostIn(ReachabilityCheck later) {
        return later.losing(served());
    }

    /** The first failing path of each of these sources. The shell and the target of a planned move both judge its paths by this. */
    public List<PacketPath> losing(Set<Source> served) {
        return failures().stream()
                .filter(path -> served.contains(path.source()))
                .toList();
    }

    /** The sources whose packets arrive and return, or may. */
    public Set<Source> served() {
        Set<Source> served = ways.stream().map(PacketPath::source).collect(Collectors.toCollection(HashSet::new));
        failures().forEach(path -> served.remove(path.source()));
        return served;
    }

    /** The first failing path of each source. */
    public List<PacketPath> failures() {
        Set<Source> met = new HashSet<>();
        return ways.stream()
                .filter(path -> path.verdict().isFailure() && met.add(path.source()))
                .toList();
    }

    /** Whether every packet arrives, there and back, but for those of isolated networks, which stay out. These alone are not good. */
    public boolean isGood() {
        Set<Kind> kinds = ways.stream().map(path -> path.verdict().kind()).collect(Collectors.toSet());
        return Set.of(Kind.ARRIVES, Kind.ISOLATED).containsAll(kinds) && !kinds.equals(Set.of(Kind.ISOLATED));
    }
}
