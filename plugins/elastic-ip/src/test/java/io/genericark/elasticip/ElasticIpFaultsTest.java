package io.genericark.elasticip;

import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.LateAnswersContract;
import io.genericark.aws.standin.SampleNodes;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import software.amazon.awssdk.services.ec2.Ec2Client;

@Tag("ci")
final class ElasticIpFaultsTest extends LateAnswersContract {

    private @Nullable SampleAddress eip;
    private @Nullable SampleNodes nodes;

    @Override
    protected Map<String, String> build(AwsClients operator) {
        AwsClients.Place place = new AwsClients.Place(SampleNodes.REGION, Optional.of(aws.endpoint()));
        Ec2Client ec2 = operator.reader(Ec2Client.class, Ec2Client::builder, place);
        nodes = SampleNodes.build(ec2);
        SampleAddress allocated = SampleAddress.allocate(ec2, "vip").leadingTo(nodes.b());
        eip = allocated;
        return Map.of(
                "eip",
                allocated.publicIp(),
                "endpoint",
                aws.endpoint().toString(),
                "imds",
                aws.imds(nodes.a()).toString());
    }

    @Override
    protected RecoveryKit kit(AwsClients clients, Pause pause) {
        return new ElasticIpKit(new AwsNode(clients, Map.of()), pause);
    }

    @Override
    protected String target() {
        return Objects.requireNonNull(eip).target();
    }

    @Override
    protected String ownTarget() {
        return Objects.requireNonNull(nodes).a().eni();
    }

    @Override
    protected void writeAsFormerOwner(RandomGenerator random) {
        Objects.requireNonNull(eip).leadingTo(Objects.requireNonNull(nodes).b());
    }

    @Override
    protected String readAction() {
        return "DescribeNetworkInterfaces";
    }

    @Override
    protected String write() {
        return "AssociateAddress";
    }
}
