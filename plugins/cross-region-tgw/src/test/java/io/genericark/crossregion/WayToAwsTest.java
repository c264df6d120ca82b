package io.genericark.crossregion;

import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.calls.RequestBudget;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.LateAnswersContract;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class WayToAwsTest extends LateAnswersContract {

    private @Nullable SampleNet net;

    @Override
    protected Map<String, String> build(AwsClients operator) {
        SampleNet built =
                SampleNet.mesh(aws.sim().world(), operator, aws.endpoint()).leadingToA(SampleNet.VIP);
        net = built;
        return Map.of(
                "vip",
                "10.99.0.10",
                "endpoint",
                aws.endpoint().toString(),
                "imds",
                aws.imds(built.b.standIn()).toString());
    }

    @Override
    protected RecoveryKit kit(AwsClients clients, Pause pause) {
        return new CrossRegionKit(
                new AwsNode(clients, Map.of()),
                pause,
                () -> new RequestBudget(50, 5, clients.scheduler()::nanos, pause));
    }

    @Override
    protected String ownRegion() {
        return Objects.requireNonNull(net).b.region().name();
    }

    @Override
    protected String target() {
        return Objects.requireNonNull(net).targets(SampleNet.VIP).toString();
    }

    @Override
    protected String ownTarget() {
        SampleNet built = Objects.requireNonNull(net);
        return built.allTo(built.b).toString();
    }

    @Override
    protected void writeAsFormerOwner(RandomGenerator random) {
        SampleNet built = Objects.requireNonNull(net);
        SampleNet.Corner corner =
                built.corners().get(random.nextInt(built.corners().size()));
        if (corner.equals(built.a)) {
            corner.table().replaceRoute(SampleNet.VIP, built.a.node().eniId());
        } else {
            corner.transitTable().replaceRoute(SampleNet.VIP, built.peering("a" + corner.name()));
        }
    }

    @Override
    protected List<String> regions() {
        return Objects.requireNonNull(net).corners().stream()
                .map(corner -> corner.region().name())
                .toList();
    }

    @Override
    protected String slowWrites() {
        return "Replace*";
    }

    @Override
    protected String readAction() {
        return "DescribeNetworkInterfaces";
    }

    @Override
    protected String write() {
        return "ReplaceRoute";
    }
}
