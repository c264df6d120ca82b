package io.genericark.awssim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Ec2Exception;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.IpPermission;
import software.amazon.awssdk.services.ec2.model.IpRange;
import software.amazon.awssdk.services.ec2.model.Ipv6Range;
import software.amazon.awssdk.services.ec2.model.RuleAction;
import software.amazon.awssdk.services.ec2.model.UserIdGroupPair;

/** Security groups, network ACLs and peerings of VPCs, through the SDK. */
class FilterActionsTest {
    private final OneVpc aws = new OneVpc();
    private final Ec2Client ec2 = aws.ec2();
    private final String vpc = aws.vpc.id().value();

    @AfterEach
    void stop() {
        ec2.close();
        aws.close();
    }

    private static void assertRefused(String code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        Ec2Exception.class,
                        e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo(code));
    }

    @Test
    void theRulesOfAGroupAreAddedListedAndRevoked() {
        String group = ec2.createSecurityGroup(
                        r -> r.vpcId(vpc).groupName("web").description("web"))
                .groupId();
        IpPermission permission = IpPermission.builder()
                .ipProtocol("tcp")
                .fromPort(80)
                .toPort(81)
                .ipRanges(IpRange.builder().cidrIp("10.0.0.0/8").build())
                .ipv6Ranges(Ipv6Range.builder().cidrIpv6("fd00::/8").build())
                .userIdGroupPairs(UserIdGroupPair.builder().groupId(group).build())
                .prefixListIds(List.of())
                .build();

        ec2.authorizeSecurityGroupIngress(r -> r.groupId(group).ipPermissions(permission));

        var described = ec2.describeSecurityGroups(r -> r.groupIds(group))
                .securityGroups()
                .getFirst();
        assertThat(described.ipPermissions()).containsExactly(permission);
        assertThat(described.ipPermissionsEgress())
                .extracting(IpPermission::ipProtocol)
                .containsExactly("-1");
        assertRefused(
                "InvalidPermission.Duplicate",
                () -> ec2.authorizeSecurityGroupIngress(r -> r.groupId(group).ipPermissions(permission)));
        ec2.revokeSecurityGroupIngress(r -> r.groupId(group).ipPermissions(permission));
        assertThat(ec2.describeSecurityGroups(r -> r.groupIds(group))
                        .securityGroups()
                        .getFirst()
                        .ipPermissions())
                .isEmpty();
    }

    @Test
    void anInterfaceHasTheDefaultGroupUntilItGetsOthersWhichCannotBeDeletedThen() {
        String eni = aws.nodeA.eniId().value();
        String group = ec2.createSecurityGroup(
                        r -> r.vpcId(vpc).groupName("web").description("web"))
                .groupId();
        assertThat(groupsOf(eni)).containsExactly("default");

        ec2.modifyNetworkInterfaceAttribute(r -> r.networkInterfaceId(eni).groups(group));

        assertThat(groupsOf(eni)).containsExactly("web");
        assertRefused("DependencyViolation", () -> ec2.deleteSecurityGroup(r -> r.groupId(group)));
        assertThat(groupsOf(ec2.createNetworkInterface(
                                r -> r.subnetId(aws.subnetA.id().value()).groups(group))
                        .networkInterface()
                        .networkInterfaceId()))
                .containsExactly("web");
    }

    private List<String> groupsOf(String eni) {
        return ec2
                .describeNetworkInterfaces(r -> r.networkInterfaceIds(eni))
                .networkInterfaces()
                .getFirst()
                .groups()
                .stream()
                .map(it -> it.groupName())
                .toList();
    }

    @Test
    void aSubnetMovesFromTheDefaultAclToOneThatDeniesWhatItDoesNotAllow() {
        String subnet = aws.subnetA.id().value();
        Filter ofSubnet =
                Filter.builder().name("association.subnet-id").values(subnet).build();
        var first =
                ec2.describeNetworkAcls(r -> r.filters(ofSubnet)).networkAcls().getFirst();
        String acl = ec2.createNetworkAcl(r -> r.vpcId(vpc)).networkAcl().networkAclId();
        ThrowingCallable add = () -> ec2.createNetworkAclEntry(r -> r.networkAclId(acl)
                .egress(false)
                .ruleNumber(10)
                .protocol("6")
                .portRange(ports -> ports.from(80).to(81))
                .cidrBlock("10.0.0.0/8")
                .ruleAction(RuleAction.ALLOW));

        assertThatCode(add).doesNotThrowAnyException();
        ec2.replaceNetworkAclAssociation(r -> r.networkAclId(acl)
                .associationId(first.associations().getFirst().networkAclAssociationId()));

        assertThat(first.isDefault()).isTrue();
        assertThat(ec2.describeNetworkAcls(r -> r.filters(ofSubnet))
                        .networkAcls()
                        .getFirst()
                        .entries())
                .extracting(
                        it -> it.ruleNumber() + " " + it.ruleActionAsString() + " " + it.protocol() + " " + it.egress())
                .containsExactly("10 allow 6 false", "32767 deny -1 false", "32767 deny -1 true");
        assertRefused("NetworkAclEntryAlreadyExists", add);
        assertRefused("DependencyViolation", () -> ec2.deleteNetworkAcl(r -> r.networkAclId(acl)));
    }

    @Test
    void aRouteToAPeeringIsABlackholeUntilTheOtherRegionAcceptsIt() {
        String far = aws.world.region("us-west-2").vpc("10.2.0.0/16").id().value();
        String peering = ec2.createVpcPeeringConnection(
                        r -> r.vpcId(vpc).peerVpcId(far).peerRegion("us-west-2"))
                .vpcPeeringConnection()
                .vpcPeeringConnectionId();
        ec2.createRoute(r -> r.routeTableId(aws.main.id().value())
                .destinationCidrBlock("10.2.0.0/16")
                .vpcPeeringConnectionId(peering));
        assertThat(aws.main.state("10.2.0.0/16")).contains(io.genericark.awssim.model.Route.State.BLACKHOLE);
        assertRefused(
                "OperationNotPermitted", () -> ec2.acceptVpcPeeringConnection(r -> r.vpcPeeringConnectionId(peering)));

        try (Ec2Client other = aws.ec2("us-west-2", OneVpc.CALLER)) {
            other.acceptVpcPeeringConnection(r -> r.vpcPeeringConnectionId(peering));
        }

        assertThat(aws.main.state("10.2.0.0/16")).contains(io.genericark.awssim.model.Route.State.ACTIVE);
    }

    @Test
    void vpcsWhoseAddressesOverlapCannotBePeered() {
        String twin = aws.world.region(OneVpc.REGION).vpc("10.1.128.0/20").id().value();

        assertThat(ec2.createVpcPeeringConnection(r -> r.vpcId(vpc).peerVpcId(twin))
                        .vpcPeeringConnection()
                        .status()
                        .codeAsString())
                .isEqualTo("failed");
    }
}
