package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import java.util.List;

/**
 * A subnet.
 *
 * @param zone the id of its availability zone, such as {@code apne1-az4}: zone names differ between accounts
 * @param blocks IPv4 and IPv6
 */
public record Subnet(SubnetId id, String zone, List<CidrBlock> blocks) {
    public Subnet {
        blocks = List.copyOf(blocks);
    }
}
