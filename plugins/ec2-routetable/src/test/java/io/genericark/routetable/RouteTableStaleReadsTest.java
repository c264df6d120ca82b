package io.genericark.routetable;

import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.StaleReadsContract;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class RouteTableStaleReadsTest extends StaleReadsContract {

    @Override
    protected List<Node> build() {
        SampleVpc vpc = SampleVpc.build(ec2());
        vpc.leadingTo(vpc.a());
        return Stream.of(vpc.a(), vpc.b())
                .map(node -> new Node(
                        Map.of(
                                "vip",
                                SampleVpc.VIP,
                                "imds",
                                aws.imds(node.standIn()).toString()),
                        () -> vpc.targets().stream().allMatch(node.eni().value()::equals)))
                .toList();
    }

    @Override
    protected RecoveryKit kit(AwsNode node, Pause pause) {
        return new RouteTableKit(node, pause);
    }
}
