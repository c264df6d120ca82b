package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Gateway;
import io.genericark.awssim.model.ResourceId.GatewayId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.world.Region;
import java.util.Optional;

/** Creates, attaches, detaches and deletes internet gateways, with the checks that EC2 makes. */
public final class GatewayOperations {
    private final Region region;

    public GatewayOperations(Region region) {
        this.region = region;
    }

    /** Deletes a detached gateway. */
    public void delete(GatewayId id) {
        if (region.gateways().get(id).attachedTo() != null) {
            throw AwsError.inUse("internetGateway", id);
        }
        region.gateways().remove(id);
    }

    public Gateway create(Tags tags) {
        return put(new Gateway(new GatewayId(region.newIds().next("igw")), null, tags));
    }

    public void attach(GatewayId gatewayId, VpcId vpcId) {
        Gateway gateway = region.gateways().get(gatewayId);
        region.vpcs().get(vpcId);
        if (gateway.attachedTo() != null) {
            throw AwsError.badRequest(
                    "Resource.AlreadyAssociated",
                    "resource " + gatewayId + " is already attached to network " + gateway.attachedTo());
        }
        if (region.gateways().all().stream().anyMatch(it -> vpcId.equals(it.attachedTo()))) {
            throw AwsError.invalidValue("Network " + vpcId + " already has an internet gateway attached");
        }
        put(gateway.withAttachedTo(vpcId));
    }

    public void detach(GatewayId gatewayId, VpcId vpcId) {
        Gateway gateway = region.gateways().get(gatewayId);
        if (!vpcId.equals(gateway.attachedTo())) {
            throw AwsError.badRequest(
                    "Gateway.NotAttached", "resource " + gatewayId + " is not attached to network " + vpcId);
        }
        boolean mapped = region.elasticIps().all().stream()
                .flatMap(address -> Optional.ofNullable(address.association()).stream())
                .anyMatch(it -> region.interfaces().get(it.eni()).vpc().equals(vpcId));
        if (mapped) {
            throw AwsError.badRequest(
                    "DependencyViolation",
                    "Network " + vpcId + " has some mapped public address(es). Please unmap those public address(es)"
                            + " before detaching the gateway.");
        }
        put(gateway.withAttachedTo(null));
    }

    private Gateway put(Gateway gateway) {
        region.gateways().put(gateway.id(), gateway);
        return gateway;
    }
}
