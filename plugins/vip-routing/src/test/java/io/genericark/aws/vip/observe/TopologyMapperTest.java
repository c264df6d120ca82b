package io.genericark.aws.vip.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.TgwId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.model.TransitGateway;
import software.amazon.awssdk.services.ec2.model.TransitGatewayAttachment;
import software.amazon.awssdk.services.ec2.model.TransitGatewayPeeringAttachment;

class TopologyMapperTest {

    private static TransitGatewayAttachment listed(String id, String type, String resource) {
        return TransitGatewayAttachment.builder()
                .transitGatewayAttachmentId(id)
                .transitGatewayId("tgw-a")
                .resourceType(type)
                .resourceId(resource)
                .state("available")
                .build();
    }

    private static Attachment end(String id, Attachment.Kind kind, String resource) {
        return new Attachment.End(new AttachmentId(id), new TgwId("tgw-a"), kind, resource, Attachment.State.AVAILABLE);
    }

    @Test
    @DisplayName("an association that names no route table is with a policy table")
    void policyTable() {
        List<TransitGatewayAttachment> all = List.of(
                listed("tgw-attach-1", "vpc", "vpc-1").toBuilder()
                        .association(it -> it.state("associated"))
                        .build(),
                listed("tgw-attach-2", "vpc", "vpc-2").toBuilder()
                        .association(it -> it.state("associated").transitGatewayRouteTableId("tgw-rtb-a"))
                        .build(),
                listed("tgw-attach-3", "vpc", "vpc-3"));
        TransitGateway gateway =
                TransitGateway.builder().transitGatewayId("tgw-a").ownerId("1").build();

        assertThat(new TopologyMapper("region-a", Map.of()).tgw(gateway, all).withPolicyTable())
                .contains(List.of(new AttachmentId("tgw-attach-1")));
    }

    @Test
    @DisplayName("a peering with Cloud WAN and a kind that AWS adds later are ends that are not followed")
    void otherKinds() {
        TransitGatewayPeeringAttachment cloudWan = TransitGatewayPeeringAttachment.builder()
                .transitGatewayAttachmentId("tgw-attach-1")
                .state("available")
                .requesterTgwInfo(side -> side.coreNetworkId("core-network-1"))
                .accepterTgwInfo(side ->
                        side.transitGatewayId("tgw-a").region("region-a").ownerId("1"))
                .build();

        assertThat(TopologyMapper.attachments(
                        List.of(),
                        List.of(cloudWan),
                        List.of(
                                listed("tgw-attach-1", "tgw-peering", "core-network-1"),
                                listed("tgw-attach-2", "of-tomorrow", "new-1"),
                                listed("tgw-attach-3", "network-function", "firewall-1"))))
                .containsExactly(
                        end("tgw-attach-1", Attachment.Kind.OTHER, "core-network-1"),
                        end("tgw-attach-2", Attachment.Kind.OTHER, "new-1"),
                        end("tgw-attach-3", Attachment.Kind.NETWORK_FUNCTION, "firewall-1"));
    }
}
