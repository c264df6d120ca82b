package io.genericark.aws.vip.topology;

import java.util.Comparator;
import java.util.List;

/**
 * Everything that packets to a VIP may pass, as observed. Immutable and in canonical order, so that equal topologies are equal.
 *
 * <p><b>Duties of the observer.</b> Every table of every VPC and transit gateway listed here is complete, including propagated routes. Only a
 * transit gateway's table with more routes than EC2 returns may lack some, but never those of the VIPs.
 * All existing interfaces to which routes of a VIP point are included, and so are the interfaces of all nodes, with the node's name:
 * a route to an interface that belongs to no node is never changed. All existing attachments to which routes point are included.
 * What could not be read is left out as a whole: a place, its gateways, a table of one, or a VPC. Its place is listed as unread.
 *
 * <p>Objects of an {@linkplain #unread unread place} are missing here. A peering, or an attachment to a VPC of another account, is
 * known from the side that was read.
 *
 * @param read the regions and accounts that were read
 * @param unread those that could not be read, or not completely
 */
public record Topology(
        List<Place> read,
        List<UnreadPlace> unread,
        List<Vpc> vpcs,
        List<RouteTable> routeTables,
        List<Eni> enis,
        List<Tgw> tgws,
        List<Attachment> attachments,
        List<TgwTable> tgwTables) {

    public Topology {
        read = read.stream().sorted().toList();
        unread = unread.stream()
                .sorted(Comparator.comparing(UnreadPlace::toString))
                .toList();
        vpcs = vpcs.stream().sorted(Comparator.comparing(Vpc::id)).toList();
        routeTables = routeTables.stream()
                .sorted(Comparator.comparing(RouteTable::id))
                .toList();
        enis = enis.stream()
                .sorted(Comparator.comparing(eni -> eni.id().value()))
                .toList();
        tgws = tgws.stream().sorted(Comparator.comparing(Tgw::id)).toList();
        attachments = attachments.stream()
                .sorted(Comparator.comparing(Attachment::id))
                .toList();
        tgwTables =
                tgwTables.stream().sorted(Comparator.comparing(TgwTable::id)).toList();
    }

    /** A copy with different route tables of VPCs and transit gateways. */
    public Topology with(List<RouteTable> ofVpcs, List<TgwTable> ofGateways) {
        return new Topology(read, unread, vpcs, ofVpcs, enis, tgws, attachments, ofGateways);
    }

    /** A copy with different network interfaces. */
    public Topology withEnis(List<Eni> others) {
        return new Topology(read, unread, vpcs, routeTables, others, tgws, attachments, tgwTables);
    }
}
