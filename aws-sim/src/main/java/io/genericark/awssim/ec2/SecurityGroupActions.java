package io.genericark.awssim.ec2;

import io.genericark.awssim.http.QueryParameters;
import io.genericark.awssim.http.Xml;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.Direction;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.SecurityGroupId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.SecurityGroup;
import io.genericark.awssim.model.SecurityGroup.Rule;
import io.genericark.awssim.model.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Security groups and their rules. */
final class SecurityGroupActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "CreateSecurityGroup", SecurityGroupActions::create,
            "DescribeSecurityGroups", SecurityGroupActions::describe,
            "DeleteSecurityGroup", SecurityGroupActions::delete,
            "AuthorizeSecurityGroupIngress", call -> authorize(call, Direction.INGRESS),
            "AuthorizeSecurityGroupEgress", call -> authorize(call, Direction.EGRESS),
            "RevokeSecurityGroupIngress", call -> revoke(call, Direction.INGRESS),
            "RevokeSecurityGroupEgress", call -> revoke(call, Direction.EGRESS));

    private SecurityGroupActions() {}

    private static void create(Ec2Call call) {
        SecurityGroup group = call.region()
                .security()
                .create(
                        new VpcId(call.get("VpcId")),
                        call.get("GroupName"),
                        call.get("GroupDescription"),
                        call.newTags("security-group"));
        call.xml().text("groupId", group.id());
        call.writeTags(group.tags());
    }

    private static void describe(Ec2Call call) {
        List<SecurityGroup> asked =
                call.asked("GroupId", SecurityGroupId::new, call.region().securityGroups());
        Filters<SecurityGroup> filters = new Filters<SecurityGroup>()
                .one("group-id", group -> group.id().value())
                .one("group-name", SecurityGroup::name)
                .one("vpc-id", group -> group.vpc().value())
                .one("owner-id", group -> call.ownerOf(group.id()));
        Page<SecurityGroup> page = Page.of(call, filters.apply(call.parameters(), asked));
        call.xml().set("securityGroupInfo", page.items(), group -> write(call, group));
        page.writeToken(call);
    }

    private static void delete(Ec2Call call) {
        call.region().security().delete(id(call));
        call.done();
    }

    private static void authorize(Ec2Call call, Direction direction) {
        rules(call.parameters(), direction)
                .forEach(rule -> call.region().security().authorize(id(call), rule));
        call.done();
    }

    private static void revoke(Ec2Call call, Direction direction) {
        rules(call.parameters(), direction)
                .forEach(rule -> call.region().security().revoke(id(call), rule));
        call.done();
    }

    private static SecurityGroupId id(Ec2Call call) {
        return new SecurityGroupId(call.get("GroupId"));
    }

    /** Gives an interface the groups of this list parameter, if the call has it. */
    static void assign(Ec2Call call, EniId eni, String parameter) {
        List<SecurityGroupId> groups = call.parameters().list(parameter).stream()
                .map(SecurityGroupId::new)
                .toList();
        if (!groups.isEmpty()) {
            call.region().security().assign(eni, groups);
        }
    }

    private static List<Rule> rules(QueryParameters parameters, Direction direction) {
        List<Rule> rules = new ArrayList<>();
        parameters
                .find("CidrIp")
                .ifPresent(block -> rules.add(new Rule(direction, traffic(parameters), Cidr.of(block))));
        for (QueryParameters permission : parameters.structures("IpPermissions")) {
            peers(permission).forEach(peer -> rules.add(new Rule(direction, traffic(permission), peer)));
        }
        if (rules.isEmpty()) {
            throw AwsError.missingParameter("source group or CIDR");
        }
        return rules;
    }

    private static Traffic traffic(QueryParameters given) {
        return Traffic.of(
                given.get("IpProtocol"), given.integer("FromPort", Traffic.ANY), given.integer("ToPort", Traffic.ANY));
    }

    private static List<SecurityGroup.Peer> peers(QueryParameters permission) {
        List<SecurityGroup.Peer> peers = new ArrayList<>();
        permission.structures("IpRanges").forEach(it -> peers.add(Cidr.of(it.get("CidrIp"))));
        permission.structures("Ipv6Ranges").forEach(it -> peers.add(Cidr.of(it.get("CidrIpv6"))));
        permission.structures("PrefixListIds").forEach(it -> peers.add(new PrefixListId(it.get("PrefixListId"))));
        permission.structures("Groups").forEach(it -> peers.add(new SecurityGroupId(it.get("GroupId"))));
        return peers;
    }

    private static void write(Ec2Call call, SecurityGroup group) {
        call.xml()
                .text("groupId", group.id())
                .text("groupName", group.name())
                .text("groupDescription", group.text())
                .text("vpcId", group.vpc())
                .text("ownerId", call.ownerOf(group.id()));
        write(call, "ipPermissions", group.rules(Direction.INGRESS));
        write(call, "ipPermissionsEgress", group.rules(Direction.EGRESS));
        call.writeTags(group.tags());
    }

    /** EC2 lists the rules for the same traffic as one permission. */
    private static void write(Ec2Call call, String name, List<Rule> rules) {
        Xml xml = call.xml();
        xml.set(name, rules.stream().map(Rule::traffic).distinct().toList(), traffic -> {
            xml.text("ipProtocol", traffic.protocolName());
            if (traffic.hasPorts()) {
                xml.text("fromPort", traffic.fromPort()).text("toPort", traffic.toPort());
            }
            Map<Listing, List<SecurityGroup.Peer>> peers = rules.stream()
                    .filter(rule -> rule.traffic().equals(traffic))
                    .map(Rule::peer)
                    .collect(Collectors.groupingBy(Listing::of));
            for (Listing listing : Listing.values()) {
                xml.set(listing.set, peers.getOrDefault(listing, List.of()), peer -> xml.text(listing.field, peer));
            }
        });
    }

    /** Where a permission lists each kind of peer. */
    private enum Listing {
        IPV4("ipRanges", "cidrIp"),
        IPV6("ipv6Ranges", "cidrIpv6"),
        PREFIX_LIST("prefixListIds", "prefixListId"),
        GROUP("groups", "groupId");

        private final String set;
        private final String field;

        Listing(String set, String field) {
            this.set = set;
            this.field = field;
        }

        static Listing of(SecurityGroup.Peer peer) {
            return switch (peer) {
                case Cidr block -> block.isIpv6() ? IPV6 : IPV4;
                case PrefixListId _ -> PREFIX_LIST;
                case SecurityGroupId _ -> GROUP;
            };
        }
    }
}
