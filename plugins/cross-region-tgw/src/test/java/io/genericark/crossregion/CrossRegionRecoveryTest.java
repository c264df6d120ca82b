package io.genericark.crossregion;

import io.genericark.api.ContractContext;
import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.api.RecoveryKitContract;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.RequestBudget;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.SimUnderTest;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/** What every kit promises, on aws-sim with three regions. */
@Tag("ci")
final class CrossRegionRecoveryTest extends RecoveryKitContract {

    private static final int NO_LIMIT = 1_000_000;
    private static final String SECOND_VIP = "10.99.0.11/32";

    @AutoClose
    private final SimUnderTest aws = new SimUnderTest();

    @AutoClose
    private final AwsClients clients = new AwsClients(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("AKIATESTTESTTESTTEST", "secret")));

    private final CrossRegionKit kit =
            new CrossRegionKit(new AwsNode(clients, Map.of()), time -> {}, () -> new RequestBudget(NO_LIMIT, NO_LIMIT));
    private final SampleNet net;
    private final ContractContext resource;

    CrossRegionRecoveryTest() throws KitException {
        net = SampleNet.mesh(aws.sim().world(), clients, aws.endpoint())
                .leadingToA(SampleNet.VIP)
                .leadingToA(SECOND_VIP);
        resource = resource("vip", SampleNet.VIP);
    }

    private ContractContext resource(String tag, String vip) throws KitException {
        return ContractContext.open(
                kit,
                tag,
                Map.of(
                        "vip",
                        vip,
                        "endpoint",
                        aws.endpoint().toString(),
                        "imds",
                        aws.imds(net.b.standIn()).toString()));
    }

    @Override
    protected RecoveryKit kit() {
        return kit;
    }

    @Override
    protected ContractContext resource() {
        return resource;
    }

    @Override
    protected Optional<ContractContext> secondResource() throws KitException {
        return Optional.of(resource("vip-2", SECOND_VIP));
    }

    @Override
    protected void breakResource() {
        net.b
                .table()
                .deleteRoute(SampleNet.VIP)
                .route(SampleNet.VIP, net.b.gateway().id());
    }

    @Override
    protected void hinderTheNextRestore() {
        net.b.transitTable().deleteRoute(SampleNet.VIP);
        net.c.table().deleteRoute(SampleNet.VIP);
    }

    @Override
    protected boolean isLeftToTheNextNode() {
        return true;
    }
}
