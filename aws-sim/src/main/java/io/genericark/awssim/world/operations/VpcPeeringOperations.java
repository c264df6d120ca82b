package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.ResourceId.VpcPeeringId;
import io.genericark.awssim.model.Vpc;
import io.genericark.awssim.model.VpcPeering;
import io.genericark.awssim.model.VpcPeering.End;
import io.genericark.awssim.model.VpcPeering.Status;
import io.genericark.awssim.world.Region;
import java.util.List;
import java.util.Optional;

/** Peerings of VPCs: requested in one region, accepted in the other, deleted in either. */
public final class VpcPeeringOperations {
    private final Region region;

    public VpcPeeringOperations(Region region) {
        this.region = region;
    }

    /** Requests a peering. It has failed if the other VPC does not exist or its addresses overlap; the call itself succeeds. */
    public VpcPeering create(VpcId id, End peer) {
        Vpc own = region.vpcs().get(id);
        boolean possible = region.other(peer.region())
                .flatMap(other -> other.vpcs()
                        .find(peer.vpc())
                        .filter(vpc -> other.ownership().of(vpc.id()).equals(peer.account())))
                .filter(vpc -> !vpc.overlaps(own))
                .isPresent();
        return put(new VpcPeering(
                new VpcPeeringId(region.newIds().next("pcx")),
                new End(region.name(), region.ownership().of(id), id),
                peer,
                possible ? Status.PENDING_ACCEPTANCE : Status.FAILED));
    }

    public VpcPeering accept(VpcPeeringId id, String account) {
        VpcPeering peering = get(id, account);
        if (!isHere(peering.accepter(), account)) {
            throw AwsError.badRequest(
                    "OperationNotPermitted", "Only the accepter can accept " + id + ", in the region of its VPC");
        }
        if (peering.status() == Status.FAILED || peering.status() == Status.DELETED) {
            throw AwsError.badRequest(
                    "InvalidStateTransition",
                    "Invalid state transition for " + id + ", attempted to transition from "
                            + peering.status().wireName() + " to active");
        }
        return put(peering.with(Status.ACTIVE));
    }

    public VpcPeering delete(VpcPeeringId id, String account) {
        return put(get(id, account).with(Status.DELETED));
    }

    /** The peerings of an account with an end in this region. */
    public List<VpcPeering> of(String account) {
        return region.backbone().vpcPeerings().values().stream()
                .filter(peering -> peering.ends().anyMatch(end -> isHere(end, account)))
                .toList();
    }

    /** The peering with this id that the account can see; throws AWS's error if there is none. */
    public VpcPeering get(VpcPeeringId id, String account) {
        return of(account).stream()
                .filter(peering -> peering.id().equals(id))
                .findFirst()
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidVpcPeeringConnectionID.NotFound",
                        "The vpcPeeringConnection ID '" + id + "' does not exist"));
    }

    /** Where packets of this VPC arrive by a peering now; empty unless it is active. */
    public Optional<End> beyond(VpcPeeringId id, VpcId from) {
        return Optional.ofNullable(region.backbone().vpcPeerings().get(id))
                .filter(peering -> peering.status() == Status.ACTIVE)
                .flatMap(peering -> peering.beyond(from));
    }

    private boolean isHere(End end, String account) {
        return end.region().equals(region.name()) && end.account().equals(account);
    }

    private VpcPeering put(VpcPeering peering) {
        region.backbone().vpcPeerings().put(peering.id(), peering);
        return peering;
    }
}
