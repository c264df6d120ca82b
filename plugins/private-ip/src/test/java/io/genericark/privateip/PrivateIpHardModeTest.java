package io.genericark.privateip;

import io.genericark.aws.standin.HardAws;
import io.genericark.aws.standin.HardModeContract;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

@Tag("long")
final class PrivateIpHardModeTest extends HardModeContract {

    @Override
    protected List<Node> build(HardAws hard) {
        OneSubnet nodes = OneSubnet.in(hard.aws);
        nodes.assignTo(nodes.a());
        return Stream.of(nodes.a(), nodes.b())
                .map(node -> new Node(
                        node.id().value(),
                        new PrivateIpKit(hard.node(), hard::pass),
                        nodes.parameters(node),
                        () -> nodes.holder().equals(node.privateIp())))
                .toList();
    }
}
