package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.Direction;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.SecurityGroupId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.SecurityGroup;
import io.genericark.awssim.model.SecurityGroup.Rule;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.Region;
import java.util.List;
import java.util.stream.Stream;

/** Creates, changes and deletes security groups, with the checks that EC2 makes. */
public final class SecurityGroupOperations {
    private static final Rule ALL_OUT = new Rule(Direction.EGRESS, Traffic.ALL, Cidr.of("0.0.0.0/0"));

    private final Region region;

    public SecurityGroupOperations(Region region) {
        this.region = region;
    }

    /** A new group, which lets nothing in and everything out. */
    public SecurityGroup create(VpcId vpc, String name, String text, Tags tags) {
        region.vpcs().get(vpc);
        if (of(vpc).anyMatch(group -> group.name().equalsIgnoreCase(name))) {
            throw AwsError.badRequest(
                    "InvalidGroup.Duplicate", "The security group '" + name + "' already exists for VPC '" + vpc + "'");
        }
        SecurityGroupId id = new SecurityGroupId(region.newIds().next("sg"));
        return put(new SecurityGroup(id, vpc, name, text, List.of(ALL_OUT), tags));
    }

    /** The group of interfaces that name none; it lets in its own members. */
    void createDefault(VpcId vpc) {
        SecurityGroupId id = create(vpc, SecurityGroup.DEFAULT, "default VPC security group", Tags.NONE)
                .id();
        authorize(id, new Rule(Direction.INGRESS, Traffic.ALL, id));
    }

    public SecurityGroup defaultOf(VpcId vpc) {
        return of(vpc).filter(SecurityGroup::isDefault).findFirst().orElseThrow();
    }

    Stream<SecurityGroup> of(VpcId vpc) {
        return region.securityGroups().all().stream()
                .filter(group -> group.vpc().equals(vpc));
    }

    public SecurityGroup authorize(SecurityGroupId id, Rule rule) {
        SecurityGroup group = region.securityGroups().get(id);
        switch (rule.peer()) {
            case Cidr _ -> {}
            case PrefixListId list -> region.prefixLists().get(list);
            case SecurityGroupId other -> region.securityGroups().get(other);
        }
        if (group.rules().contains(rule)) {
            throw AwsError.badRequest(
                    "InvalidPermission.Duplicate", "the specified rule \"peer: " + rule.peer() + "\" already exists");
        }
        return put(group.withRules(
                Stream.concat(group.rules().stream(), Stream.of(rule)).toList()));
    }

    public SecurityGroup revoke(SecurityGroupId id, Rule rule) {
        SecurityGroup group = region.securityGroups().get(id);
        if (!group.rules().contains(rule)) {
            throw AwsError.badRequest(
                    "InvalidPermission.NotFound", "The specified rule does not exist in this security group.");
        }
        return put(group.withRules(
                group.rules().stream().filter(other -> !other.equals(rule)).toList()));
    }

    /** Replaces the groups of an interface. */
    public NetworkInterface assign(EniId id, List<SecurityGroupId> groups) {
        NetworkInterface eni = region.interfaces().get(id);
        for (SecurityGroupId group : groups) {
            if (!region.securityGroups().get(group).vpc().equals(eni.vpc())) {
                throw AwsError.badRequest(
                        "InvalidGroup.NotFound", "You have specified two resources that belong to different networks.");
            }
        }
        return region.networking().put(eni.withGroups(groups));
    }

    /** Deletes a group that no interface and no other group uses. */
    public void delete(SecurityGroupId id) {
        if (region.securityGroups().get(id).isDefault()) {
            throw AwsError.badRequest(
                    "CannotDelete",
                    "the specified group: \"" + id + "\" name: \"default\" cannot be deleted by a user");
        }
        region.securityGroups().remove(id);
        if (isPeer(id)
                || region.interfaces().all().stream()
                        .anyMatch(eni -> eni.groups().contains(id))) {
            throw AwsError.inUse("security group", id);
        }
    }

    /** Whether a rule of any group names it. */
    boolean isPeer(SecurityGroup.Peer peer) {
        return region.securityGroups().all().stream()
                .flatMap(group -> group.rules().stream())
                .anyMatch(rule -> rule.peer().equals(peer));
    }

    private SecurityGroup put(SecurityGroup group) {
        region.securityGroups().put(group.id(), group);
        return group;
    }
}
