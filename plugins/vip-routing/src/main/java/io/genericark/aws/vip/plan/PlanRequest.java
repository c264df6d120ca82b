package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import java.util.List;

/**
 * The requested state.
 *
 * @param vips single addresses, IPv4 or IPv6, outside all VPCs
 * @param owner the interface of the active node
 */
public record PlanRequest(List<CidrBlock> vips, EniId owner, Scope scope) {
    /** @throws IllegalArgumentException when a VIP is not a single address */
    public PlanRequest {
        vips = List.copyOf(vips);
        vips.stream().filter(vip -> !vip.isAddress()).findFirst().ifPresent(vip -> {
            throw new IllegalArgumentException(vip + " is not a single address; specify an address, a /32 or a /128");
        });
    }
}
