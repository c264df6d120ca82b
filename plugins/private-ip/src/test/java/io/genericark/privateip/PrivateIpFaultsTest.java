package io.genericark.privateip;

import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.FaultsContract;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("long")
final class PrivateIpFaultsTest extends FaultsContract {

    private final OneSubnet nodes = OneSubnet.in(aws);

    @Override
    protected Map<String, String> build(AwsClients operator) {
        nodes.assignTo(nodes.b());
        return nodes.parameters(nodes.a());
    }

    @Override
    protected RecoveryKit kit(AwsClients clients, Pause pause) {
        return new PrivateIpKit(new AwsNode(clients, Map.of()), pause);
    }

    @Override
    protected String target() {
        return nodes.holder();
    }

    @Override
    protected String readAction() {
        return "DescribeNetworkInterfaces";
    }

    @Override
    protected String write() {
        return "AssignPrivateIpAddresses";
    }

    @Override
    protected String trial() {
        return "SimulatePrincipalPolicy";
    }
}
