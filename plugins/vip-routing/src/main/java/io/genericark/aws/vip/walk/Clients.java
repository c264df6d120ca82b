package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.PortRange;
import java.util.List;

/**
 * Who needs a VIP, and for what.
 *
 * @param blocks their addresses; if empty, they are in every VPC and behind every attachment
 * @param ports what they connect to; if empty, security groups and network ACLs are not checked
 */
public record Clients(List<CidrBlock> blocks, List<PortRange> ports) {
    public static final Clients UNSPECIFIED = new Clients(List.of(), List.of());

    public Clients {
        blocks = blocks.stream().distinct().toList();
        ports = ports.stream().distinct().toList();
    }

    /** The addresses of clients within a block. */
    List<CidrBlock> within(CidrBlock block) {
        return blocks.isEmpty()
                ? List.of(block)
                : blocks.stream()
                        .flatMap(own -> own.intersection(block).stream())
                        .distinct()
                        .toList();
    }
}
