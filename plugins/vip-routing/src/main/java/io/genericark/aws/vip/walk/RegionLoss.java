package io.genericark.aws.vip.walk;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.AppliedPlan;
import io.genericark.aws.vip.plan.Plan;
import io.genericark.aws.vip.plan.PlanRequest;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The clients outside a node's region that would be lost with it, although a node elsewhere has the VIP. Pure.
 *
 * <p>A network on premises is safe if one of its attachments leads to that other node and back without the region. Whether its routers
 * change to that attachment is beyond what AWS shows.
 */
public record RegionLoss(String region, List<Source> clients) {
    public RegionLoss {
        clients = List.copyOf(clients);
    }

    /** Whether the nodes are in several regions. */
    public static boolean isPossibleIn(Topology topology) {
        return nodeRegions(topology).size() > 1;
    }

    /** The losses for whichever node remains, one for each region. */
    public static List<RegionLoss> ofAllNodes(
            Topology topology, AccessRules rules, CidrBlock vip, Clients clients, Scope scope) {
        Map<String, List<RegionLoss>> byRegion = topology.enis().stream()
                .filter(eni -> eni.node().isPresent())
                .flatMap(survivor -> of(topology, rules, survivor, vip, clients, scope).stream())
                .collect(groupingBy(RegionLoss::region, TreeMap::new, toList()));
        return byRegion.entrySet().stream()
                .map(each -> new RegionLoss(
                        each.getKey(),
                        each.getValue().stream()
                                .flatMap(loss -> loss.clients().stream())
                                .distinct()
                                .toList()))
                .toList();
    }

    /** The losses if this node remains, and has taken the VIP. */
    public static List<RegionLoss> of(
            Topology topology, AccessRules rules, Eni survivor, CidrBlock vip, Clients clients, Scope scope) {
        if (!isPossibleIn(topology)) {
            return List.of();
        }
        Plan takeover = Plan.of(new PlanRequest(List.of(vip), survivor.id(), scope), topology);
        ReachabilityCheck walk = ReachabilityCheck.of(
                AppliedPlan.of(topology, takeover.changes()), rules, survivor.id(), vip, clients, scope);
        return nodeRegions(topology).stream()
                .filter(region -> !region.equals(survivor.place().region()))
                .map(region -> new RegionLoss(region, lostWith(region, walk, rules)))
                .filter(loss -> !loss.clients().isEmpty())
                .toList();
    }

    static List<String> nodeRegions(Topology topology) {
        return topology.enis().stream()
                .filter(eni -> eni.node().isPresent())
                .map(eni -> eni.place().region())
                .distinct()
                .sorted()
                .toList();
    }

    private static List<Source> lostWith(String region, ReachabilityCheck walk, AccessRules rules) {
        // if a link without the VIP's prefix works at all, it is by way of another transit gateway
        Set<Source> served = walk.served().stream()
                .filter(source -> !Announcements.lacksPrefix(walk.vip(), source, rules))
                .collect(toSet());
        List<Source> dependent = walk.ways().stream()
                .filter(path ->
                        path.hops().stream().anyMatch(hop -> hop.region().equals(region)))
                .map(PacketPath::source)
                .filter(served::contains)
                .distinct()
                .toList();
        List<Source> independent = new ArrayList<>(served);
        independent.removeAll(Set.copyOf(dependent));
        return dependent.stream()
                .filter(source -> switch (source) {
                    case Source.InVpc _ -> !source.place().region().equals(region);
                    case Source.OnPremises outside ->
                        independent.stream().noneMatch(other -> mayAlsoServe(other, outside));
                    case Source.Attached _, Source.Unread _, Source.NotFound _ -> false;
                })
                .toList();
    }

    /**
     * An attachment whose addresses are not known may lead to any network. Two attachments of one Direct Connect gateway are one link,
     * because only one can have the VIP's prefix; that holds even if the prefixes could not be read.
     */
    private static boolean mayAlsoServe(Source other, Source.OnPremises clients) {
        return other instanceof Source.OnPremises link
                && !(link.attachment().kind() == Attachment.Kind.DIRECT_CONNECT
                        && link.attachment()
                                .resource()
                                .equals(clients.attachment().resource()))
                && other.blocks().stream()
                        .allMatch(block -> clients.blocks().stream().allMatch(block::contains));
    }

    /** The first clause of a message. */
    public String what() {
        return "the loss of " + region + " would cut off "
                + clients.stream()
                        .map(source ->
                                source instanceof Source.InVpc in ? in.vpc().value() : source.toString())
                        .distinct()
                        .collect(joining(", "));
    }

    public String why() {
        return "their only path to the VIP in another region, or back, passes " + region;
    }

    public String remedy() {
        return clients.stream().anyMatch(Source.OnPremises.class::isInstance)
                ? "announce the VIP from each node's region, by a VPN or a Direct Connect gateway for that region alone:"
                        + " docs/guides/on-premises-regions.md"
                : "peer their transit gateway with that of each node's region, and route the nodes' own addresses that way";
    }
}
