package io.genericark.awssim.world;

import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.Direction;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.SecurityGroupId;
import io.genericark.awssim.model.SecurityGroup;
import io.genericark.awssim.model.Traffic;
import java.util.List;

/** A handle on one security group. Thread-safe. */
public record SimSecurityGroup(SimRegion region, SecurityGroupId id) {

    /** Lets this traffic in from a block of addresses. */
    public SimSecurityGroup allow(Traffic traffic, String block) {
        return allow(traffic, Cidr.of(block));
    }

    public SimSecurityGroup allow(Traffic traffic, SecurityGroup.Peer peer) {
        region.change(r -> r.security().authorize(id, new SecurityGroup.Rule(Direction.INGRESS, traffic, peer)));
        return this;
    }

    /** Becomes the only group of this instance's primary interface. */
    public SimSecurityGroup protect(SimInstance instance) {
        EniId eni = instance.eniId();
        region.change(r -> r.security().assign(eni, List.of(id)));
        return this;
    }
}
