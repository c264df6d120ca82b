package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import io.genericark.awssim.model.ResourceId.VpcId;
import java.time.Instant;
import java.util.List;

/**
 * A VPC attached to a transit gateway.
 *
 * @param subnets at most one in each zone; packets enter and leave the VPC through them, and other zones have no access
 */
public record VpcAttachment(
        TransitAttachmentId id,
        TransitGatewayId gateway,
        VpcId vpc,
        List<SubnetId> subnets,
        TransitOptions options,
        Instant created,
        TimedState course,
        Tags tags)
        implements TransitAttachment {

    public VpcAttachment {
        subnets = List.copyOf(subnets);
    }

    @Override
    public String type() {
        return "vpc";
    }

    @Override
    public VpcId resource() {
        return vpc;
    }

    public VpcAttachment withSubnets(List<SubnetId> changed) {
        return new VpcAttachment(id, gateway, vpc, changed, options, created, course, tags);
    }

    public VpcAttachment withOptions(TransitOptions changed) {
        return new VpcAttachment(id, gateway, vpc, subnets, changed, created, course, tags);
    }

    public VpcAttachment withCourse(TimedState changed) {
        return new VpcAttachment(id, gateway, vpc, subnets, options, created, changed, tags);
    }

    @Override
    public VpcAttachment withTags(Tags changed) {
        return new VpcAttachment(id, gateway, vpc, subnets, options, created, course, changed);
    }
}
