package io.genericark.awssim.ec2;

import io.genericark.awssim.http.QueryParameters;
import io.genericark.awssim.http.Xml;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.Direction;
import io.genericark.awssim.model.NetworkAcl;
import io.genericark.awssim.model.ResourceId.NetworkAclId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.operations.NetworkAclOperations;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Network ACLs, their entries and their associations. */
final class NetworkAclActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "CreateNetworkAcl", NetworkAclActions::create,
            "DescribeNetworkAcls", NetworkAclActions::describe,
            "DeleteNetworkAcl", NetworkAclActions::delete,
            "CreateNetworkAclEntry", NetworkAclActions::createEntry,
            "DeleteNetworkAclEntry", NetworkAclActions::deleteEntry,
            "ReplaceNetworkAclAssociation", NetworkAclActions::associate);

    private NetworkAclActions() {}

    private static void create(Ec2Call call) {
        NetworkAcl acl = call.region().acls().create(new VpcId(call.get("VpcId")), call.newTags("network-acl"));
        call.xml().element("networkAcl", () -> write(call, acl));
    }

    private static void describe(Ec2Call call) {
        List<NetworkAcl> asked =
                call.asked("NetworkAclId", NetworkAclId::new, call.region().networkAcls());
        Filters<NetworkAcl> filters = new Filters<NetworkAcl>()
                .one("network-acl-id", acl -> acl.id().value())
                .one("vpc-id", acl -> acl.vpc().value())
                .one("default", acl -> String.valueOf(acl.use() == NetworkAcl.Use.DEFAULT))
                .many(
                        "association.subnet-id",
                        acl -> acl.associations().keySet().stream()
                                .map(SubnetId::value)
                                .toList());
        Page<NetworkAcl> page = Page.of(call, filters.apply(call.parameters(), asked));
        call.xml().set("networkAclSet", page.items(), acl -> write(call, acl));
        page.writeToken(call);
    }

    private static void delete(Ec2Call call) {
        call.region().acls().delete(id(call));
        call.done();
    }

    private static void createEntry(Ec2Call call) {
        QueryParameters given = call.parameters();
        NetworkAcl.Action action = switch (call.get("RuleAction").toLowerCase(Locale.ROOT)) {
            case "allow" -> NetworkAcl.Action.ALLOW;
            case "deny" -> NetworkAcl.Action.DENY;
            default -> throw AwsError.invalidValue("Invalid value '" + call.get("RuleAction") + "' for ruleAction.");
        };
        Traffic traffic = Traffic.of(
                call.get("Protocol"),
                given.integer("PortRange.From", Traffic.ANY),
                given.integer("PortRange.To", Traffic.ANY));
        Cidr block = Cidr.of(call.get(given.find("Ipv6CidrBlock").isPresent() ? "Ipv6CidrBlock" : "CidrBlock"));
        call.region()
                .acls()
                .add(
                        id(call),
                        new NetworkAcl.Entry(direction(call), given.integer("RuleNumber", 0), action, traffic, block));
        call.done();
    }

    private static void deleteEntry(Ec2Call call) {
        call.region().acls().remove(id(call), direction(call), call.parameters().integer("RuleNumber", 0));
        call.done();
    }

    private static void associate(Ec2Call call) {
        NetworkAclOperations acls = call.region().acls();
        call.xml().text("newAssociationId", acls.associate(id(call), acls.subnetOf(call.get("AssociationId"))));
    }

    private static NetworkAclId id(Ec2Call call) {
        return new NetworkAclId(call.get("NetworkAclId"));
    }

    private static Direction direction(Ec2Call call) {
        return Boolean.parseBoolean(call.get("Egress")) ? Direction.EGRESS : Direction.INGRESS;
    }

    private static void write(Ec2Call call, NetworkAcl acl) {
        Xml xml = call.xml();
        xml.text("networkAclId", acl.id())
                .text("vpcId", acl.vpc())
                .text("ownerId", call.ownerOf(acl.id()))
                .text("default", acl.use() == NetworkAcl.Use.DEFAULT)
                .set("entrySet", acl.entries(), entry -> write(xml, entry))
                .set(
                        "associationSet",
                        acl.associations().entrySet(),
                        association -> xml.text("networkAclAssociationId", association.getValue())
                                .text("networkAclId", acl.id())
                                .text("subnetId", association.getKey()));
        call.writeTags(acl.tags());
    }

    private static void write(Xml xml, NetworkAcl.Entry entry) {
        Traffic traffic = entry.traffic();
        xml.text("ruleNumber", entry.number())
                .text("protocol", traffic.protocol())
                .text("ruleAction", entry.action().name().toLowerCase(Locale.ROOT))
                .text("egress", entry.direction() == Direction.EGRESS)
                .text(entry.block().isIpv6() ? "ipv6CidrBlock" : "cidrBlock", entry.block());
        if (traffic.hasPorts()) {
            xml.element("portRange", () -> xml.text("from", traffic.fromPort()).text("to", traffic.toPort()));
        }
    }
}
