package io.genericark.privateip;

import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.StaleReadsContract;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class PrivateIpStaleReadsTest extends StaleReadsContract {

    @Override
    protected List<Node> build() {
        OneSubnet nodes = OneSubnet.in(aws);
        nodes.assignTo(nodes.a());
        return Stream.of(nodes.a(), nodes.b())
                .map(node ->
                        new Node(nodes.parameters(node), () -> nodes.holder().equals(node.privateIp())))
                .toList();
    }

    @Override
    protected RecoveryKit kit(AwsNode node, Pause pause) {
        return new PrivateIpKit(node, pause);
    }
}
