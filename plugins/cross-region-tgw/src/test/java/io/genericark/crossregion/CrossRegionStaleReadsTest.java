package io.genericark.crossregion;

import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.calls.RequestBudget;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.StaleReadsContract;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class CrossRegionStaleReadsTest extends StaleReadsContract {

    @Override
    protected List<Node> build() {
        SampleNet net =
                SampleNet.mesh(aws.sim().world(), operator, aws.endpoint()).leadingToA(SampleNet.VIP);
        return net.corners().stream()
                .map(corner -> new Node(
                        Map.of(
                                "vip",
                                SampleNet.VIP,
                                "imds",
                                aws.imds(corner.standIn()).toString()),
                        () -> net.targets(SampleNet.VIP).equals(net.allTo(corner))))
                .toList();
    }

    @Override
    protected RecoveryKit kit(AwsNode node, Pause pause) {
        return new CrossRegionKit(
                node, pause, () -> new RequestBudget(CrossRegionKit.WRITES_AT_ONCE, CrossRegionKit.WRITES_PER_SECOND));
    }
}
