package io.genericark.crossregion;

import io.genericark.api.KitException;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.calls.WarmUpClients;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.observe.ObservationRequest;
import io.genericark.aws.vip.observe.ObservationRequest.NodeNames;
import io.genericark.aws.vip.observe.Purpose;
import io.genericark.aws.vip.observe.TopologyObserver;
import io.genericark.aws.vip.plan.Plan;
import io.genericark.aws.vip.plan.PlanRequest;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.topology.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Runs every call of this kit and its plan once, on fake replies. */
final class CrossRegionWarmUp {

    private static final CidrBlock VIP = CidrBlock.parse("198.51.100.1");
    private static final EniId OWN = new EniId("eni-00000000000000001");
    private static final String REGION = "us-east-1";
    private static final Duration AMPLE = Duration.ofMinutes(1);

    /** One reply with an object of every kind: each call parses its own part. */
    private static final String EVERYTHING = """
            <Response><requestId>1</requestId>
              <networkInterfaceSet><item>
                <networkInterfaceId>eni-00000000000000001</networkInterfaceId><vpcId>vpc-1</vpcId><subnetId>subnet-1</subnetId>
                <ownerId>1</ownerId><attachment><instanceId>i-00000000000000001</instanceId></attachment>
                <sourceDestCheck>true</sourceDestCheck><tagSet><item><key>ark:node</key><value>a</value></item></tagSet>
              </item></networkInterfaceSet>
              <vpcSet><item><vpcId>vpc-1</vpcId><ownerId>1</ownerId><cidrBlock>10.0.0.0/16</cidrBlock>
                <cidrBlockAssociationSet><item><cidrBlock>10.0.0.0/16</cidrBlock></item></cidrBlockAssociationSet>
              </item></vpcSet>
              <subnetSet><item><subnetId>subnet-1</subnetId><vpcId>vpc-1</vpcId><cidrBlock>10.0.1.0/24</cidrBlock>
                <availabilityZone>us-east-1a</availabilityZone><availabilityZoneId>use1-az1</availabilityZoneId></item></subnetSet>
              <routeTableSet><item><routeTableId>rtb-00000000000000001</routeTableId><vpcId>vpc-1</vpcId><ownerId>1</ownerId>
                <routeSet>
                  <item><destinationCidrBlock>10.0.0.0/16</destinationCidrBlock><gatewayId>local</gatewayId><state>active</state></item>
                  <item><destinationCidrBlock>198.51.100.1/32</destinationCidrBlock>
                    <networkInterfaceId>eni-00000000000000002</networkInterfaceId><state>active</state></item>
                  <item><destinationPrefixListId>pl-1</destinationPrefixListId><gatewayId>vpce-1</gatewayId><state>active</state></item>
                </routeSet>
                <associationSet><item><main>true</main></item></associationSet>
              </item></routeTableSet>
              <entrySet><item><cidr>192.0.2.0/24</cidr></item></entrySet>
              <transitGatewaySet><item><transitGatewayId>tgw-1</transitGatewayId><ownerId>1</ownerId><state>available</state></item>
              </transitGatewaySet>
              <transitGatewayAttachments><item>
                <transitGatewayAttachmentId>tgw-attach-1</transitGatewayAttachmentId><transitGatewayId>tgw-1</transitGatewayId>
                <resourceType>vpc</resourceType><resourceId>vpc-1</resourceId><state>available</state>
                <association><transitGatewayRouteTableId>tgw-rtb-1</transitGatewayRouteTableId><state>associated</state></association>
              </item></transitGatewayAttachments>
              <transitGatewayVpcAttachments><item>
                <transitGatewayAttachmentId>tgw-attach-1</transitGatewayAttachmentId><transitGatewayId>tgw-1</transitGatewayId>
                <vpcId>vpc-1</vpcId><state>available</state><subnetIds><item>subnet-1</item></subnetIds>
              </item></transitGatewayVpcAttachments>
              <transitGatewayPeeringAttachments><item>
                <transitGatewayAttachmentId>tgw-attach-2</transitGatewayAttachmentId><state>available</state>
                <requesterTgwInfo><transitGatewayId>tgw-1</transitGatewayId><ownerId>1</ownerId><region>us-east-1</region></requesterTgwInfo>
                <accepterTgwInfo><transitGatewayId>tgw-2</transitGatewayId><ownerId>1</ownerId><region>us-east-1</region></accepterTgwInfo>
              </item></transitGatewayPeeringAttachments>
              <transitGatewayRouteTables><item><transitGatewayRouteTableId>tgw-rtb-1</transitGatewayRouteTableId>
                <transitGatewayId>tgw-1</transitGatewayId><state>available</state></item></transitGatewayRouteTables>
              <routeSet><item><destinationCidrBlock>10.0.0.0/16</destinationCidrBlock><type>propagated</type><state>active</state>
                <transitGatewayAttachments><item><transitGatewayAttachmentId>tgw-attach-1</transitGatewayAttachmentId></item>
                </transitGatewayAttachments></item></routeSet>
              <additionalRoutesAvailable>false</additionalRoutesAvailable>
            </Response>""";

    private CrossRegionWarmUp() {}

    static void run(WarmUpClients aws) throws KitException {
        Plan plan = Plan.of(new PlanRequest(List.of(VIP), OWN, Scope.all(Scope.Missing.CREATE)), observe(aws));
        plan.changes().forEach(VipChange::step);
        Ec2Writes writes = new Ec2Writes(aws.ec2(REGION));
        for (VipChange change : plan.changes()) {
            aws.write(() -> writes.make(change));
        }
    }

    /** Reads in each way: for the first time, again, and after writing. */
    static Topology observe(WarmUpClients aws) throws KitException {
        ObservationRequest request = new ObservationRequest(
                List.of(VIP), OWN, "a", REGION, Set.of(REGION), List.of(), new NodeNames.Tagged("ark:node"));
        Ec2Calls ec2 = aws.ec2(REGION);
        TopologyObserver observer = new TopologyObserver();
        return aws.answered(EVERYTHING, () -> {
            observer.everything("vip", "warm-up", Purpose.TAKEOVER, request, where -> ec2, AMPLE);
            observer.everything("vip", "warm-up", Purpose.TAKEOVER, request, where -> ec2, AMPLE);
            return observer.routes("vip", request, where -> ec2, AMPLE).topology();
        });
    }
}
