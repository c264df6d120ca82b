package io.genericark.awssim.world;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.PeeringSide;
import io.genericark.awssim.model.ResourceId;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import io.genericark.awssim.model.ResourceId.TransitTableId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.Route;
import io.genericark.awssim.model.TimedState;
import io.genericark.awssim.model.TransitAttachment;
import io.genericark.awssim.model.TransitGateway;
import io.genericark.awssim.model.TransitOptions;
import io.genericark.awssim.model.TransitReference;
import io.genericark.awssim.model.TransitRoute;
import io.genericark.awssim.model.TransitState;
import io.genericark.awssim.model.TransitTable;
import io.genericark.awssim.model.Vpc;
import io.genericark.awssim.model.VpcAttachment;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The current state of a region's transit gateways: states, attachments of all kinds, and routes. */
public final class Transit {
    private final Region region;
    private final Instant now;

    Transit(Region region) {
        this.region = region;
        this.now = region.clock().instant();
    }

    public TransitState state(TimedState course) {
        return course.at(now);
    }

    /** The gateway, or AWS's error when it is deleted or never was. */
    public TransitGateway gateway(TransitGatewayId id) {
        return region.transitGateways()
                .find(id)
                .filter(it -> !state(it.course()).isGone())
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidTransitGatewayID.NotFound",
                        "Transit Gateway " + id + " was deleted or does not exist."));
    }

    /** The table, or AWS's error when it is deleted or never was. */
    public TransitTable table(TransitTableId id) {
        return region.transitTables()
                .find(id)
                .filter(it -> !state(it.course()).isGone())
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidRouteTableID.NotFound",
                        "Transit Gateway Route Table " + id + " was deleted or does not exist."));
    }

    /** The tables of a gateway that are not deleted. */
    public List<TransitTable> tables(TransitGatewayId gateway) {
        return region.transitTables().all().stream()
                .filter(it ->
                        it.gateway().equals(gateway) && !state(it.course()).isGone())
                .toList();
    }

    /** All attachments, deleted ones too; a peering of two gateways of this region is there twice. */
    public List<TransitAttachment> attachments() {
        return Stream.of(
                        region.vpcAttachments().all(),
                        peerings(),
                        region.externalAttachments().all())
                .<TransitAttachment>flatMap(List::stream)
                .toList();
    }

    /** This region's sides of its peerings, deleted ones too. */
    public List<PeeringSide> peerings() {
        return region.backbone().sidesIn(region.name(), now);
    }

    /** The attachment of that id at the gateway, deleted or not. */
    public Optional<TransitAttachment> find(TransitGatewayId gateway, TransitAttachmentId id) {
        return Stream.<TransitAttachment>concat(
                        Stream.concat(
                                region.vpcAttachments().find(id).stream(),
                                region.externalAttachments().find(id).stream()),
                        region.backbone().find(id).stream().flatMap(it -> it.sidesIn(region.name(), now)))
                .filter(it -> it.gateway().equals(gateway) && it.id().equals(id))
                .findFirst();
    }

    /** The attachment of that id at the gateway, or AWS's error when it is deleted or never was. */
    public TransitAttachment attachment(TransitGatewayId gateway, TransitAttachmentId id) {
        return find(gateway, id).filter(it -> !state(it.course()).isGone()).orElseThrow(() -> noAttachment(id));
    }

    /** AWS's error for an attachment that is deleted or never was. */
    public static AwsError noAttachment(TransitAttachmentId id) {
        return AwsError.badRequest(
                "InvalidTransitGatewayAttachmentID.NotFound",
                "Transit Gateway Attachment " + id + " was deleted or does not exist.");
    }

    /** The attachments of a gateway that are not deleted, rejected or failed. */
    public List<TransitAttachment> attachments(TransitGatewayId gateway) {
        return attachments().stream()
                .filter(it ->
                        it.gateway().equals(gateway) && !state(it.course()).isGone())
                .toList();
    }

    /** The attachment by which a VPC's packets get to the gateway now. */
    public Optional<VpcAttachment> way(VpcId vpc, TransitGatewayId gateway) {
        return region.vpcAttachments().all().stream()
                .filter(it -> it.vpc().equals(vpc) && it.gateway().equals(gateway))
                .filter(it -> state(it.course()).carries())
                .findFirst();
    }

    /** The table that an attachment is associated with, or becomes so. */
    public Optional<TransitTable> tableOf(TransitGatewayId gateway, TransitAttachmentId attachment) {
        return tables(gateway).stream()
                .filter(it -> associations(it).containsKey(attachment))
                .findFirst();
    }

    /** The associations of a table with attachments that are not gone, with their states. */
    public Map<TransitAttachmentId, TransitState> associations(TransitTable table) {
        return standing(table, table.associations(), TransitState.ASSOCIATING);
    }

    /** The attachments that propagate their routes to a table, or become so, with the states of it. */
    public Map<TransitAttachmentId, TransitState> propagations(TransitTable table) {
        return standing(table, table.propagations(), TransitState.ENABLING);
    }

    /** An association or propagation exists only as long as its attachment does. */
    private Map<TransitAttachmentId, TransitState> standing(
            TransitTable table, Map<TransitAttachmentId, TimedState> ties, TransitState beforehand) {
        Map<TransitAttachmentId, TransitState> standing =
                new TreeMap<>(Comparator.comparing(TransitAttachmentId::value));
        ties.forEach((id, course) -> find(table.gateway(), id)
                .map(it -> state(it.course()))
                .filter(state -> !state.isGone() && !state(course).isGone())
                .ifPresent(state -> standing.put(id, state.carries() ? state(course) : beforehand)));
        return standing;
    }

    /** The references of a table to prefix lists that are not deleted. */
    public Map<PrefixListId, TransitReference> references(TransitTable table) {
        Map<PrefixListId, TransitReference> standing = new LinkedHashMap<>(table.references());
        standing.values().removeIf(it -> state(it.course()).isGone());
        return standing;
    }

    /** The effective routes of a table, ordered by destination. For one destination a static route goes before that of a prefix list, and both before a propagated one. */
    public List<TransitRoute> routes(TransitTable table) {
        Map<Cidr, TransitRoute> all = new TreeMap<>(table.routes());
        references(table).values().stream().flatMap(this::entries).forEach(it -> all.putIfAbsent(it.destination(), it));
        propagations(table).forEach((id, state) -> {
            if (state == TransitState.ENABLED) {
                propagated(id).forEach(route -> all.putIfAbsent(route.destination(), route));
            }
        });
        return List.copyOf(all.values());
    }

    private Stream<TransitRoute> entries(TransitReference reference) {
        return region.prefixLists().get(reference.list()).entries().stream()
                .map(entry -> new TransitRoute(
                        entry.cidr(), reference.attachment(), TransitRoute.Type.PROPAGATED, reference.list()));
    }

    private List<TransitRoute> propagated(TransitAttachmentId id) {
        Stream<Cidr> ofVpc = region.vpcAttachments().find(id).stream()
                .flatMap(attachment -> region.vpcs().get(attachment.vpc()).blocks().stream()
                        .map(Vpc.Block::cidr)
                        .filter(block -> !block.isIpv6() || attachment.options().isEnabled(TransitOptions.IPV6)));
        Stream<Cidr> announced =
                region.externalAttachments().find(id).stream().flatMap(attachment -> attachment.networks().stream());
        return Stream.concat(ofVpc, announced)
                .map(block -> new TransitRoute(block, id, TransitRoute.Type.PROPAGATED))
                .toList();
    }

    /** Whether the target of the route can receive packets now. */
    public Route.State stateOf(TransitTable table, TransitRoute route) {
        TransitAttachmentId id = route.attachment();
        boolean carried = id != null
                && find(table.gateway(), id)
                        .filter(it -> state(it.course()).carries())
                        .isPresent();
        return carried ? Route.State.ACTIVE : Route.State.BLACKHOLE;
    }

    /** Throws AWS's error unless the state is {@code available} or being modified. */
    public void require(ResourceId id, TimedState course, Collection<TransitState> allowed) {
        if (!allowed.contains(state(course))) {
            throw AwsError.badRequest("IncorrectState", id + " is in invalid state");
        }
    }

    /** A state change that starts now and takes as long as states last in this world. */
    public TimedState course(TransitState first, TransitState then) {
        return TimedState.of(first, then, now, region.backbone().settling());
    }

    public Instant now() {
        return now;
    }
}
