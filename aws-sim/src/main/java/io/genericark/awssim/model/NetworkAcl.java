package io.genericark.awssim.model;

import inet.ipaddr.IPAddress;
import io.genericark.awssim.model.ResourceId.NetworkAclId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.VpcId;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A network ACL: what may cross the borders of its subnets. Replies need entries of their own.
 *
 * @param entries in the order of their numbers, in which they apply
 * @param associations its subnets, with the id of each association
 */
public record NetworkAcl(
        NetworkAclId id, VpcId vpc, Use use, List<Entry> entries, Map<SubnetId, String> associations, Tags tags)
        implements Resource {

    /** Whether new subnets of the VPC get it. */
    public enum Use {
        DEFAULT,
        CUSTOM
    }

    /** What an entry does with a packet. */
    public enum Action {
        ALLOW,
        DENY
    }

    /** One entry; {@code block} has the sources of ingress and the destinations of egress. */
    public record Entry(Direction direction, int number, Action action, Traffic traffic, Cidr block) {}

    public NetworkAcl {
        entries =
                entries.stream().sorted(Comparator.comparingInt(Entry::number)).toList();
        associations = Collections.unmodifiableMap(new LinkedHashMap<>(associations));
    }

    public boolean allows(Direction direction, Traffic traffic, IPAddress peer) {
        return entries.stream()
                .filter(entry -> entry.direction() == direction)
                .filter(entry ->
                        entry.traffic().contains(traffic) && entry.block().contains(peer))
                .findFirst()
                .filter(entry -> entry.action() == Action.ALLOW)
                .isPresent();
    }

    public NetworkAcl withEntries(List<Entry> changed) {
        return new NetworkAcl(id, vpc, use, changed, associations, tags);
    }

    public NetworkAcl withAssociations(Map<SubnetId, String> changed) {
        return new NetworkAcl(id, vpc, use, entries, changed, tags);
    }

    @Override
    public NetworkAcl withTags(Tags changed) {
        return new NetworkAcl(id, vpc, use, entries, associations, changed);
    }
}
