package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import java.util.Comparator;
import java.util.List;

/**
 * A network ACL. The first entry that matches a packet decides; if none does, it is denied.
 *
 * @param place its region, and the account that can change it
 */
public record NetworkAcl(String id, Place place, List<SubnetId> subnets, List<Entry> entries) {
    /** The highest number that an entry can be given. */
    public static final int LAST_NUMBER = 32_766;

    /** The direction of a packet, seen from the subnet. */
    public enum Direction {
        /** Entries match the source address. */
        INBOUND,
        /** Entries match the destination address. */
        OUTBOUND
    }

    /** What an entry does. */
    public enum Action {
        ALLOW,
        DENY
    }

    /** One entry; its ports are those of the packet's destination. */
    public record Entry(Direction direction, int number, Action action, PortRange ports, CidrBlock block) {}

    /** Sorts the subnets by id, and the entries into the order in which they apply. */
    public NetworkAcl {
        subnets = subnets.stream().sorted().toList();
        entries = entries.stream()
                .sorted(Comparator.comparing(Entry::direction).thenComparingInt(Entry::number))
                .toList();
    }

    public List<Entry> entries(Direction direction) {
        return entries.stream().filter(entry -> entry.direction() == direction).toList();
    }
}
