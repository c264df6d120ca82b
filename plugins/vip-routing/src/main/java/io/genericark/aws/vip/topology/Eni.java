package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import java.util.Optional;

/**
 * A network interface.
 *
 * @param node the cluster node that it belongs to, if any
 * @param address its primary IPv4 address, if that is known
 * @param endpoint the firewall endpoint that it belongs to, {@code vpce-...}, if any
 */
public record Eni(
        EniId id,
        Place place,
        VpcId vpc,
        SubnetId subnet,
        SourceDestCheck sourceDestCheck,
        Optional<String> node,
        Optional<CidrBlock> address,
        Optional<String> endpoint) {

    /** Stands for the name of a node whose interface has no tag. */
    public static final String UNNAMED = "an untagged node";

    /** Whether it drops packets that are not addressed to it. */
    public enum SourceDestCheck {
        ON,
        OFF
    }

    /** A copy with this source/dest check. */
    public Eni with(SourceDestCheck other) {
        return new Eni(id, place, vpc, subnet, other, node, address, endpoint);
    }

    /** A copy that belongs to the given node, or to none. */
    public Eni of(Optional<String> other) {
        return new Eni(id, place, vpc, subnet, sourceDestCheck, other, address, endpoint);
    }

    /** The interface's id, followed by its node's name if it has one. */
    public String shown() {
        return node.map(name -> id + " of " + name).orElse(id.value());
    }
}
