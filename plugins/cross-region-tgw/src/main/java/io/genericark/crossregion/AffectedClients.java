package io.genericark.crossregion;

import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.UnreadPlace;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells which clients may be affected by a place that was not read or written. Pure. */
final class AffectedClients {

    private static final int MOST_NAMED = 5;

    private AffectedClients() {}

    /** A copy of the place whose reason also names the networks that the gateways which were read route to it. */
    static UnreadPlace named(UnreadPlace place, Topology topology) {
        List<String> networks = topology.read().stream().anyMatch(place::is) ? List.of() : networks(place, topology);
        return new UnreadPlace(
                place.region(),
                place.account(),
                place.reason() + "; clients there" + listed(networks) + " may not reach this node");
    }

    /** Names the regions in which these changes are pending, with the blocks of their VPCs. */
    static String ofPending(List<VipChange> pending, Topology topology) {
        return pending.stream()
                .map(change -> change.place().region())
                .distinct()
                .sorted()
                .map(region -> region + listed(blocks(region, topology)))
                .collect(Collectors.joining(" and ", "clients in ", " may not reach this node"));
    }

    private static List<String> blocks(String region, Topology topology) {
        return topology.vpcs().stream()
                .filter(vpc -> vpc.place().region().equals(region))
                .flatMap(vpc -> vpc.blocks().stream())
                .map(Object::toString)
                .distinct()
                .sorted()
                .toList();
    }

    private static String listed(List<String> networks) {
        String more = networks.size() > MOST_NAMED ? " and " + (networks.size() - MOST_NAMED) + " more" : "";
        return networks.isEmpty()
                ? ""
                : networks.stream().limit(MOST_NAMED).collect(Collectors.joining(", ", " (", more + ")"));
    }

    /**
     * The networks that are routed to an unread place. Default routes are left out because they name no network, and host
     * routes because they are VIPs.
     */
    private static List<String> networks(UnreadPlace place, Topology topology) {
        Set<AttachmentId> peerings = topology.attachments().stream()
                .filter(it -> it instanceof Attachment.Peering peering
                        && (place.is(peering.requester().place())
                                || place.is(peering.accepter().place())))
                .map(Attachment::id)
                .collect(Collectors.toSet());
        return topology.tgwTables().stream()
                .flatMap(table -> table.routes().stream())
                .filter(route -> route.attachments().stream().anyMatch(peerings::contains))
                .flatMap(route -> route.destination().blocks().stream())
                .filter(block -> block.prefix() > 0 && block.prefix() < (block.isIpv6() ? 128 : 32))
                .map(Object::toString)
                .distinct()
                .sorted()
                .toList();
    }
}
