package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import java.util.Comparator;
import java.util.List;

/**
 * A VPC with its subnets.
 *
 * @param blocks IPv4 and IPv6
 */
public record Vpc(VpcId id, Place place, List<CidrBlock> blocks, List<Subnet> subnets) {
    public Vpc {
        blocks = List.copyOf(blocks);
        subnets = subnets.stream().sorted(Comparator.comparing(Subnet::id)).toList();
    }
}
