package io.genericark.awssim.world;

import io.genericark.awssim.world.ResourceId.PrefixListId;
import io.genericark.awssim.world.ResourceId.SecurityGroupId;
import io.genericark.awssim.world.ResourceId.VpcId;
import java.util.List;

/** A security group: what the interfaces in it may receive and send. Replies always pass. */
public record SecurityGroup(SecurityGroupId id, VpcId vpc, String name, String text, List<Rule> rules, Tags tags)
        implements Resource {
    static final String DEFAULT = "default";

    /** Who is at the other end. */
    public sealed interface Peer permits Cidr, PrefixListId, SecurityGroupId {}

    /** One permission. */
    public record Rule(Direction direction, Traffic traffic, Peer peer) {}

    public SecurityGroup {
        rules = List.copyOf(rules);
    }

    public List<Rule> rules(Direction direction) {
        return rules.stream().filter(rule -> rule.direction() == direction).toList();
    }

    boolean isDefault() {
        return name.equals(DEFAULT);
    }

    SecurityGroup withRules(List<Rule> changed) {
        return new SecurityGroup(id, vpc, name, text, changed, tags);
    }

    @Override
    public SecurityGroup withTags(Tags changed) {
        return new SecurityGroup(id, vpc, name, text, rules, changed);
    }
}
