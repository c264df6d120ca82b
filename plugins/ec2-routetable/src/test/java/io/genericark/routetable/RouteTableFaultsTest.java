package io.genericark.routetable;

import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.LateAnswersContract;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import software.amazon.awssdk.services.ec2.Ec2Client;

@Tag("ci")
final class RouteTableFaultsTest extends LateAnswersContract {

    private @Nullable SampleVpc vpc;

    @Override
    protected Map<String, String> build(AwsClients operator) {
        AwsClients.Place place = new AwsClients.Place(SampleVpc.REGION, Optional.of(aws.endpoint()));
        SampleVpc built = SampleVpc.build(operator.reader(Ec2Client.class, Ec2Client::builder, place));
        built.leadingTo(built.b());
        vpc = built;
        return Map.of(
                "vip",
                SampleVpc.VIP,
                "endpoint",
                aws.endpoint().toString(),
                "imds",
                aws.imds(built.a().standIn()).toString());
    }

    @Override
    protected RecoveryKit kit(AwsClients clients, Pause pause) {
        return new RouteTableKit(new AwsNode(clients, Map.of()), pause);
    }

    @Override
    protected String target() {
        return String.join(" ", Objects.requireNonNull(vpc).targets());
    }

    @Override
    protected String ownTarget() {
        SampleVpc built = Objects.requireNonNull(vpc);
        return String.join(
                " ", Collections.nCopies(built.tables().size(), built.a().eni().value()));
    }

    @Override
    protected void writeAsFormerOwner(RandomGenerator random) {
        SampleVpc built = Objects.requireNonNull(vpc);
        String table = built.tables().get(random.nextInt(built.tables().size())).value();
        built.ec2()
                .replaceRoute(r -> r.routeTableId(table)
                        .destinationCidrBlock(SampleVpc.VIP)
                        .networkInterfaceId(built.b().eni().value()));
    }

    @Override
    protected String readAction() {
        return "DescribeNetworkInterfaces";
    }

    @Override
    protected String write() {
        return "ReplaceRoute";
    }

    @Override
    protected boolean needsSeveralWrites() {
        return true;
    }
}
