package io.genericark.aws.vip.observe;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Origin;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Names the deleted attachment of a static route to a VIP. Sources disagree on whether EC2 still does; without an attachment, a route looks
 * like one that drops packets on purpose, which is never overwritten.
 *
 * <p>If the route was seen before, that tells which it is. Otherwise it is taken to have led to a deleted peering of its gateway, or to a deleted
 * attachment of a node's VPC, if EC2 still lists one.
 *
 * <p>In memory only. Thread-safe.
 */
final class LastAttachments {
    /** The attachment to which each route last led; empty for a route that drops packets on purpose. */
    private final Map<RouteId, Optional<AttachmentId>> last = new ConcurrentHashMap<>();

    private record RouteId(TableId table, Destination destination) {}

    /** The topology in which routes to these VIPs name their deleted attachments. */
    Topology named(Topology seen, List<CidrBlock> vips) {
        TopologyIndex index = new TopologyIndex(seen);
        return seen.with(
                seen.routeTables(),
                seen.tgwTables().stream()
                        .map(table -> named(table, vips, index))
                        .toList());
    }

    private TgwTable named(TgwTable table, List<CidrBlock> vips, TopologyIndex index) {
        return table.with(table.routes().stream()
                .map(route ->
                        route.origin() == Origin.STATIC && route.destination().isOfAny(vips)
                                ? named(table, route, vips, index)
                                : route)
                .toList());
    }

    private TgwRoute named(TgwTable table, TgwRoute route, List<CidrBlock> vips, TopologyIndex index) {
        RouteId id = new RouteId(table.id(), route.destination());
        if (!route.attachments().isEmpty()) {
            last.put(id, Optional.of(route.attachments().getFirst()));
            return route;
        }
        return last.computeIfAbsent(id, _ -> deleted(table.tgw(), vips, index))
                .filter(before -> index.attachment(before).stream().allMatch(it -> it.state() == Attachment.State.GONE))
                .map(before -> new TgwRoute(route.destination(), List.of(before), route.state(), route.origin()))
                .orElse(route);
    }

    private static Optional<AttachmentId> deleted(TgwId tgw, List<CidrBlock> vips, TopologyIndex index) {
        return index.attachmentsOf(tgw).stream()
                .filter(attachment -> attachment.state() == Attachment.State.GONE)
                .filter(attachment -> switch (attachment) {
                    case Attachment.Peering _ -> true;
                    case Attachment.ToVpc to ->
                        index.hasNode(to.vpc()) || vips.stream().anyMatch(vip -> index.hadNode(to.vpc(), vip));
                    case Attachment.End _ -> false;
                })
                .map(Attachment::id)
                .findFirst();
    }
}
