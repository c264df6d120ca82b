package io.genericark.crossregion;

import io.genericark.aws.calls.RequestBudget;
import io.genericark.aws.standin.HardAws;
import io.genericark.aws.standin.HardModeContract;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import software.amazon.awssdk.services.ec2.model.AddPrefixListEntry;

@Tag("long")
final class CrossRegionHardModeTest extends HardModeContract {

    @Override
    protected List<Node> build(HardAws hard) {
        SampleNet net =
                SampleNet.mesh(hard.world(), hard.operator, hard.aws.endpoint()).leadingToA(SampleNet.VIP);
        String list = hard.ec2()
                .createManagedPrefixList(r -> r.prefixListName("vip")
                        .addressFamily("IPv4")
                        .maxEntries(1)
                        .entries(
                                AddPrefixListEntry.builder().cidr(SampleNet.VIP).build()))
                .prefixList()
                .prefixListId();
        String table = net.a.transitTable().deleteRoute(SampleNet.VIP).id().value();
        hard.ec2()
                .createTransitGatewayPrefixListReference(r -> r.transitGatewayRouteTableId(table)
                        .prefixListId(list)
                        .transitGatewayAttachmentId(net.a.attachment().value()));
        return net.corners().stream()
                .map(corner -> new Node(
                        corner.node().id().value(),
                        new CrossRegionKit(
                                hard.node(),
                                hard::pass,
                                () -> new RequestBudget(
                                        CrossRegionKit.WRITES_AT_ONCE, CrossRegionKit.WRITES_PER_SECOND)),
                        Map.of("vip", SampleNet.VIP),
                        () -> net.targets(SampleNet.VIP).equals(net.allTo(corner))))
                .toList();
    }
}
