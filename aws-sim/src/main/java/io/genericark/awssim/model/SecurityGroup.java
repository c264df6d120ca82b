package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.SecurityGroupId;
import io.genericark.awssim.model.ResourceId.VpcId;
import java.util.List;

/** A security group: what the interfaces in it may receive and send. Replies always pass. */
public record SecurityGroup(SecurityGroupId id, VpcId vpc, String name, String text, List<Rule> rules, Tags tags)
        implements Resource {
    public static final String DEFAULT = "default";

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

    public boolean isDefault() {
        return name.equals(DEFAULT);
    }

    public SecurityGroup withRules(List<Rule> changed) {
        return new SecurityGroup(id, vpc, name, text, changed, tags);
    }

    @Override
    public SecurityGroup withTags(Tags changed) {
        return new SecurityGroup(id, vpc, name, text, rules, changed);
    }
}
