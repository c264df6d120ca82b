package io.genericark.awssim.world.operations;

import static io.genericark.awssim.model.TransitState.ASSOCIATED;
import static io.genericark.awssim.model.TransitState.ASSOCIATING;
import static io.genericark.awssim.model.TransitState.AVAILABLE;
import static io.genericark.awssim.model.TransitState.DISABLED;
import static io.genericark.awssim.model.TransitState.DISABLING;
import static io.genericark.awssim.model.TransitState.DISASSOCIATED;
import static io.genericark.awssim.model.TransitState.DISASSOCIATING;
import static io.genericark.awssim.model.TransitState.ENABLED;
import static io.genericark.awssim.model.TransitState.ENABLING;
import static io.genericark.awssim.model.TransitState.MODIFYING;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.PeeringSide;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.TransitTableId;
import io.genericark.awssim.model.TransitAttachment;
import io.genericark.awssim.model.TransitGateway;
import io.genericark.awssim.model.TransitRoute;
import io.genericark.awssim.model.TransitTable;
import io.genericark.awssim.world.Region;
import io.genericark.awssim.world.Transit;
import java.util.Optional;
import java.util.Set;

/** Associations, propagations and static routes of transit gateways' tables, with the checks that EC2 makes. */
public final class TransitRouteOperations {
    private static final int ROUTES_PER_GATEWAY = 10_000;

    /** AWS spells it so. */
    private static final String NOT_THERE = "InvalidparameterValue";

    private final Region region;
    private final Transit transit;

    public TransitRouteOperations(Region region) {
        this.region = region;
        this.transit = region.transit();
    }

    /** Associates an attachment with a table. It can have one table at most. */
    public TransitAttachment associate(TransitTableId tableId, TransitAttachmentId id) {
        TransitTable table = available(tableId);
        TransitAttachment attachment = carrying(table, id);
        if (transit.tableOf(table.gateway(), id).isPresent()) {
            throw AwsError.badRequest(
                    "Resource.AlreadyAssociated",
                    "Transit Gateway Attachment " + id + " is already associated to a route table.");
        }
        put(table.withAssociation(id, transit.course(ASSOCIATING, ASSOCIATED)));
        return attachment;
    }

    public TransitAttachment disassociate(TransitTableId tableId, TransitAttachmentId id) {
        TransitTable table = available(tableId);
        TransitAttachment attachment = transit.attachment(table.gateway(), id);
        if (!transit.associations(table).containsKey(id)) {
            throw AwsError.badRequest(
                    NOT_THERE, "Transit Gateway Attachment " + id + " is not associated to " + tableId + ".");
        }
        put(table.withAssociation(id, transit.course(DISASSOCIATING, DISASSOCIATED)));
        return attachment;
    }

    /** Adds routes for the blocks of an attached VPC or network to this table, for as long as it is attached. */
    public TransitAttachment propagate(TransitTableId tableId, TransitAttachmentId id) {
        TransitTable table = available(tableId);
        TransitAttachment attachment = carrying(table, id);
        if (attachment instanceof PeeringSide) {
            throw AwsError.invalidValue(
                    "Propagation is not supported for " + id + ": a peering attachment has static routes only.");
        }
        if (transit.propagations(table).containsKey(id)) {
            throw AwsError.badRequest(
                    "TransitGatewayRouteTablePropagation.Duplicate",
                    "Propagation " + id + " already exists in Transit Gateway Route Table " + tableId + ".");
        }
        put(table.withPropagation(id, transit.course(ENABLING, ENABLED)));
        return attachment;
    }

    public TransitAttachment stopPropagation(TransitTableId tableId, TransitAttachmentId id) {
        TransitTable table = available(tableId);
        TransitAttachment attachment = transit.attachment(table.gateway(), id);
        if (!transit.propagations(table).containsKey(id)) {
            throw AwsError.badRequest(
                    NOT_THERE, "Propagation " + id + " does not exist in Transit Gateway Route Table " + tableId + ".");
        }
        put(table.withPropagation(id, transit.course(DISABLING, DISABLED)));
        return attachment;
    }

    /** Applies the default association and propagation of the gateway's options to a new attachment. */
    void joinDefaults(TransitGateway gateway, TransitAttachment attachment) {
        gateway.associationTable()
                .map(transit::table)
                .ifPresent(it -> put(it.withAssociation(attachment.id(), transit.course(ASSOCIATING, ASSOCIATED))));
        if (!(attachment instanceof PeeringSide)) {
            gateway.propagationTable()
                    .map(transit::table)
                    .ifPresent(it -> put(it.withPropagation(attachment.id(), transit.course(ENABLING, ENABLED))));
        }
    }

    /** A new static route; without an attachment it drops packets. It takes precedence over a propagated one. */
    public TransitRoute create(TransitTableId tableId, Cidr destination, Optional<TransitAttachmentId> attachment) {
        TransitTable table = available(tableId);
        if (table.route(destination).isPresent()) {
            throw AwsError.badRequest(
                    "RouteAlreadyExists",
                    "Route " + destination + " already exists in Transit Gateway Route Table " + tableId + ".");
        }
        refuseAboveQuota(table);
        return put(table, destination, attachment);
    }

    private void refuseAboveQuota(TransitTable table) {
        int all = transit.tables(table.gateway()).stream()
                .mapToInt(it -> it.routes().size() + transit.propagations(it).size() + listed(it))
                .sum();
        if (all >= ROUTES_PER_GATEWAY) {
            throw AwsError.badRequest(
                    "RouteLimitExceeded", "The maximum number of routes has been reached for " + table.gateway() + ".");
        }
    }

    /** A prefix list counts with all the entries that it may have. */
    private int listed(TransitTable table) {
        return transit.references(table).keySet().stream()
                .mapToInt(list -> region.prefixLists().get(list).maxEntries())
                .sum();
    }

    /** Leads a route elsewhere. A route that does not exist is created. */
    public TransitRoute replace(TransitTableId tableId, Cidr destination, Optional<TransitAttachmentId> attachment) {
        TransitTable table = available(tableId);
        if (table.route(destination).isEmpty()) {
            refuseAboveQuota(table);
        }
        return put(table, destination, attachment);
    }

    /** Deletes a static route and returns it. */
    public TransitRoute delete(TransitTableId tableId, Cidr destination) {
        TransitTable table = available(tableId);
        TransitRoute route = table.route(destination).orElseThrow(() -> noRoute(tableId, destination));
        put(table.withoutRoute(destination));
        return route;
    }

    /** AWS's error for a static route that does not exist. */
    public static AwsError noRoute(TransitTableId table, Cidr destination) {
        return AwsError.badRequest(
                "InvalidRoute.NotFound",
                "Route " + destination + " does not exist in Transit Gateway Route Table " + table + ".");
    }

    private TransitRoute put(TransitTable table, Cidr destination, Optional<TransitAttachmentId> attachment) {
        attachment.ifPresent(id -> carrying(table, id));
        TransitRoute route = new TransitRoute(destination, attachment.orElse(null), TransitRoute.Type.STATIC);
        put(table.withRoute(route));
        return route;
    }

    /** The attachment, if it belongs to the table's gateway and is available. */
    TransitAttachment carrying(TransitTable table, TransitAttachmentId id) {
        TransitAttachment attachment = transit.attachment(table.gateway(), id);
        transit.require(id, attachment.course(), Set.of(AVAILABLE, MODIFYING));
        return attachment;
    }

    private TransitTable available(TransitTableId id) {
        TransitTable table = transit.table(id);
        transit.require(id, table.course(), Set.of(AVAILABLE));
        return table;
    }

    private void put(TransitTable table) {
        region.transitTables().put(table.id(), table);
    }
}
