package io.genericark.elasticip;

import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.SampleNodes;
import io.genericark.aws.standin.StaleReadsContract;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class ElasticIpStaleReadsTest extends StaleReadsContract {

    @Override
    protected List<Node> build() {
        SampleNodes nodes = SampleNodes.build(ec2());
        SampleAddress eip = SampleAddress.allocate(ec2(), "vip").leadingTo(nodes.a());
        return Stream.of(nodes.a(), nodes.b())
                .map(node -> new Node(
                        Map.of("eip", eip.publicIp(), "imds", aws.imds(node).toString()),
                        () -> eip.target().startsWith(node.eni())))
                .toList();
    }

    @Override
    protected RecoveryKit kit(AwsNode node, Pause pause) {
        return new ElasticIpKit(node, pause);
    }
}
