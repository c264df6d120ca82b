package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.plan.NextHop;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.NetworkAcl;
import io.genericark.aws.vip.topology.PortRange;
import io.genericark.aws.vip.topology.TableId;

/** The commands of the AWS CLI that add what a path lacks. They are shown, never run. */
final class AwsCommands {
    private AwsCommands() {}

    static String createRoute(String region, TableId table, CidrBlock destination, NextHop to) {
        String inVpc = destination.isIpv6() ? " --destination-ipv6-cidr-block " : " --destination-cidr-block ";
        String ofVpc = ec2("create-route", region) + " --route-table-id " + table + inVpc + destination;
        return switch (to) {
            case NextHop.ToEni(var eni) -> ofVpc + " --network-interface-id " + eni;
            case NextHop.ToEndpoint(var endpoint) -> ofVpc + " --vpc-endpoint-id " + endpoint;
            case NextHop.ToTgw(var tgw) -> ofVpc + " --transit-gateway-id " + tgw;
            case NextHop.ToAttachment(var attachment) ->
                ec2("create-transit-gateway-route", region) + " --transit-gateway-route-table-id " + table
                        + " --destination-cidr-block " + destination + " --transit-gateway-attachment-id " + attachment;
        };
    }

    static String createBlackhole(String region, TableId table, CidrBlock destination) {
        return ec2("create-transit-gateway-route", region) + " --transit-gateway-route-table-id " + table
                + " --destination-cidr-block " + destination + " --blackhole";
    }

    static String enableApplianceMode(String region, AttachmentId attachment) {
        return ec2("modify-transit-gateway-vpc-attachment", region) + " --transit-gateway-attachment-id " + attachment
                + " --options ApplianceModeSupport=enable";
    }

    static String disableSourceDestCheck(String region, EniId eni) {
        return ec2("modify-network-interface-attribute", region) + " --network-interface-id " + eni
                + " --no-source-dest-check";
    }

    static String propagate(String region, TableId table, AttachmentId attachment) {
        return ec2("enable-transit-gateway-route-table-propagation", region) + " --transit-gateway-route-table-id "
                + table + " --transit-gateway-attachment-id " + attachment;
    }

    static String authorize(String region, String group, Flow flow) {
        PortRange ports = flow.ports();
        String start = ec2("authorize-security-group-ingress", region) + " --group-id " + group;
        if (flow.peers().isIpv6()) {
            return start + " --ip-permissions 'IpProtocol=" + ports.protocol().word() + ",FromPort=" + ports.from()
                    + ",ToPort=" + ports.to() + ",Ipv6Ranges=[{CidrIpv6=" + flow.peers() + "}]'";
        }
        return start + " --protocol " + ports.protocol().word() + " --port " + ports.from()
                + (ports.from() == ports.to() ? "" : "-" + ports.to()) + " --cidr " + flow.peers();
    }

    static String allow(NetworkAcl acl, NetworkAcl.Direction direction, int number, Flow flow) {
        PortRange ports = flow.ports();
        return ec2("create-network-acl-entry", acl.place().region()) + " --network-acl-id " + acl.id()
                + (direction == NetworkAcl.Direction.INBOUND ? " --ingress" : " --egress") + " --rule-number " + number
                + " --protocol " + ports.protocol().word() + " --port-range From=" + ports.from() + ",To=" + ports.to()
                + (flow.peers().isIpv6() ? " --ipv6-cidr-block " : " --cidr-block ") + flow.peers()
                + " --rule-action allow";
    }

    static String allowPrefix(String region, String association, CidrBlock prefix) {
        return "aws directconnect update-direct-connect-gateway-association --region " + region + " --association-id "
                + association + " --add-allowed-prefixes-to-direct-connect-gateway cidr=" + prefix;
    }

    private static String ec2(String operation, String region) {
        return "aws ec2 " + operation + " --region " + region;
    }
}
