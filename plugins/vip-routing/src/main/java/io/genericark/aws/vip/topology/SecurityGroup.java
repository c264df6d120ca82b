package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import java.util.List;

/**
 * A security group in the VPC of a node, with its inbound rules. Replies pass regardless of the outbound ones.
 *
 * @param members those of the nodes' interfaces that have it
 */
public record SecurityGroup(String id, VpcId vpc, List<EniId> members, List<Rule> inbound) {

    /** Allows ports for addresses, and for the members of other groups. */
    public record Rule(PortRange ports, List<CidrBlock> blocks, List<String> groups) {
        public Rule {
            blocks = List.copyOf(blocks);
            groups = List.copyOf(groups);
        }
    }

    public SecurityGroup {
        members = List.copyOf(members);
        inbound = List.copyOf(inbound);
    }
}
