package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.aws.vip.observe.CallBatch.Reply;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TgwTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.PeeringTgwInfo;
import software.amazon.awssdk.services.ec2.model.TransitGateway;
import software.amazon.awssdk.services.ec2.model.TransitGatewayAttachment;
import software.amazon.awssdk.services.ec2.model.TransitGatewayPeeringAttachment;
import software.amazon.awssdk.services.ec2.model.TransitGatewayRouteTable;
import software.amazon.awssdk.services.ec2.model.TransitGatewayVpcAttachment;

/** The lists of the transit gateways of one place, of their attachments and of their tables. If one fails, all are empty. For one thread. */
final class Gateways {
    private static final Set<String> EXISTING = Set.of("available", "modifying", "pending");

    private final Reply<List<TransitGateway>> tgws;
    private final Reply<List<TransitGatewayAttachment>> attachments;
    private final Reply<List<TransitGatewayVpcAttachment>> ofVpcs;
    private final Reply<List<TransitGatewayPeeringAttachment>> peerings;
    private final Reply<List<TransitGatewayRouteTable>> tables;

    /** Requests the transit gateways of a place and their attachments in this batch. */
    Gateways(CallBatch batch, CallBatch.Need need, RegionAccess where, Ec2Reads ec2) {
        tgws = batch.add("the transit gateways in " + where, need, ec2::transitGateways);
        attachments = batch.add("the attachments in " + where, need, ec2::attachments);
        ofVpcs = batch.add("the attachments of VPCs in " + where, need, ec2::vpcAttachments);
        peerings = batch.add("the peerings in " + where, need, ec2::peerings);
        tables = batch.add("the tables of transit gateways in " + where, need, ec2::transitTables);
    }

    Optional<KitException> failure() {
        return Stream.of(tgws, attachments, ofVpcs, peerings, tables)
                .flatMap(reply -> reply.failure().stream())
                .findFirst();
    }

    private <T> List<T> all(Reply<List<T>> reply) {
        return failure().isPresent() ? List.of() : reply.find().orElseThrow();
    }

    /** The gateways at both sides of each peering. */
    Stream<PeeringTgwInfo> peers() {
        return all(peerings).stream().flatMap(TopologyMapper::sides).filter(side -> side.transitGatewayId() != null);
    }

    /** The gateways that may connect something with a node: those of these VPCs, those with a peering, and those that accounts share. */
    Set<String> connected(Set<String> vpcs) {
        Map<String, String> owners = new HashMap<>();
        all(tgws).forEach(tgw -> owners.put(tgw.transitGatewayId(), tgw.ownerId()));
        return Stream.concat(
                        peers().map(PeeringTgwInfo::transitGatewayId),
                        all(ofVpcs).stream()
                                .filter(it -> vpcs.contains(it.vpcId())
                                        || !Objects.equals(it.vpcOwnerId(), owners.get(it.transitGatewayId())))
                                .map(TransitGatewayVpcAttachment::transitGatewayId))
                .collect(Collectors.toSet());
    }

    /** The VPCs that are attached to some of the gateways. */
    Stream<String> vpcsOf(Predicate<String> gateways) {
        return all(ofVpcs).stream()
                .filter(it -> gateways.test(it.transitGatewayId()))
                .map(TransitGatewayVpcAttachment::vpcId);
    }

    List<Tgw> tgws(TopologyMapper mapper) {
        return all(tgws).stream()
                .filter(tgw -> EXISTING.contains(String.valueOf(tgw.stateAsString())))
                .map(tgw -> mapper.tgw(tgw, all(attachments)))
                .toList();
    }

    List<Attachment> attachments() {
        return TopologyMapper.attachments(all(ofVpcs), all(peerings), all(attachments));
    }

    /** The tables, still without routes. */
    List<TgwTable> tables() {
        return all(tables).stream()
                .filter(table -> EXISTING.contains(String.valueOf(table.stateAsString())))
                .map(table -> TopologyMapper.tgwTable(table, all(attachments)))
                .toList();
    }
}
