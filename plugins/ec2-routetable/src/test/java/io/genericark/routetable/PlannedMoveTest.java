package io.genericark.routetable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.genericark.api.ContractContext;
import io.genericark.api.KitException;
import io.genericark.api.MovePreparation;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.SampleNodes;
import io.genericark.aws.standin.SimUnderTest;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.model.SourceDestCheck;
import io.genericark.awssim.world.PacketResult;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimRouteTable;
import io.genericark.awssim.world.SimSubnet;
import io.genericark.awssim.world.SimVpc;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** A planned move from node-a to node-b is refused exactly if it would lose a client. {@code -Dark.denialSeeds=200} runs 200 seeds. */
@Tag("ci")
final class PlannedMoveTest {

    private static final String REGION = SampleNodes.REGION;
    private static final String ADDRESS = "10.99.0.10";
    private static final String WRITE = "ReplaceRoute";

    @AutoClose
    private final SimUnderTest aws = new SimUnderTest();

    @AutoClose
    private final AwsClients clients = new AwsClients(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("AKIATESTTESTTESTTEST", "secret")));

    private final SimVpc vpc = aws.sim().world().region(REGION).vpc("10.0.0.0/16");
    private final List<SimSubnet> subnets = new ArrayList<>();
    private final SimSubnet ofNodes = subnet();
    private final SimInstance a = ofNodes.instance("node-a").sourceDestCheck(SourceDestCheck.OFF);
    private final SimInstance b = ofNodes.instance("node-b").sourceDestCheck(SourceDestCheck.OFF);
    private final SimInstance c = ofNodes.instance("node-c").sourceDestCheck(SourceDestCheck.OFF);
    private final SimRouteTable home = vpc.routeTable().associate(ofNodes).route(SampleVpc.VIP, a);

    @Test
    void aDeniedTableOfClientsRefusesTheMoveAndIsNamedWithItsStatement() throws KitException {
        used(a);
        String denied = deny(used(a));

        KitException refusal = refusal();

        assertThat(Objects.requireNonNull(refusal).what())
                .contains("would cut off", subnets.getLast().id().value());
        assertThat(refusal.why()).contains(denied, "lacks ec2:ReplaceRoute");
        assertThat(refusal.next())
                .contains(
                        "\"Action\": \"ec2:ReplaceRoute\"",
                        "arn:aws:ec2:" + REGION + ":123456789012:route-table/" + denied);
    }

    @Test
    void tablesThatNoSubnetUsesRefuseNothing() throws KitException {
        deny(vpc.mainRouteTable().route(SampleVpc.VIP, a));
        for (int i = 0; i < 3; i++) {
            deny(vpc.routeTable().route(SampleVpc.VIP, a));
        }
        assertThat(refusal()).isNull();

        subnet(); // which gets the main table
        assertThat(refusal()).hasMessageContaining(vpc.mainRouteTable().id().value());
    }

    @Test
    void aTableThatAnEarlierMoveHasLeftBehindRefusesNothing() throws KitException {
        deny(used(c));
        assertThat(refusal()).isNull();
    }

    @Test
    void aDryRunNamesThePresentTargetSoThatItMovesNothingEvenIfItIsCarriedOut() throws KitException {
        ContractContext ctx = target();
        kit(ctx).preflight(ctx);
        kit(ctx).prepareMove(ctx);

        assertThat(aws.sim().log().calls(WRITE))
                .hasSize(2)
                .allSatisfy(call -> assertThat(call.parameters())
                        .containsEntry("NetworkInterfaceId", a.eniId().value()));
    }

    @Test
    void manyTablesAreTriedAtThePaceOfTheQuotaWhichIsFullAgainForTheRestore() throws KitException {
        for (int i = 1; i < 59; i++) {
            used(a);
        }
        ContractContext ctx = target();

        kit(ctx).prepareMove(ctx);

        assertThat(aws.sim().log().calls(WRITE)).hasSize(59);
        assertThat(ctx.passed()).containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofMillis(9800));
    }

    @Test
    void anUrgentMoveWaitsForNoQuotaAndLeavesItToTheRestore() throws KitException {
        for (int i = 1; i < 100; i++) {
            used(a);
        }
        ContractContext ctx = target().urgent();

        kit(ctx).prepareMove(ctx);

        assertThat(aws.sim().log().calls(WRITE)).hasSize(1);
        assertThat(ctx.passed()).isEmpty();
    }

    @Test
    void anUrgentMoveStillFindsADeniedTableAmongFew() throws KitException {
        String denied = deny(used(a));

        assertThat(refusal(target().urgent())).hasMessageContaining(denied);
    }

    @Test
    void dryRunsThatUseUpTheQuotaAndTheTimeRefuseNothing() throws KitException {
        for (int i = 1; i < 36; i++) {
            used(a);
        }
        ContractContext first = target();
        kit(first).prepareMove(first);
        var tried = aws.sim().log().calls(WRITE);
        tried.subList(16, tried.size())
                .forEach(call -> aws.sim()
                        .faults()
                        .add(Fault.on(REGION, WRITE)
                                .throttle()
                                .about(String.valueOf(call.parameters().get("RouteTableId")))));
        ContractContext ctx = target();
        var kit = new RouteTableKit(
                new AwsNode(clients, Map.of("AWS_EC2_METADATA_DISABLED", "true")), _ -> ctx.within(Duration.ZERO));

        assertThatCode(() -> kit.prepareMove(ctx)).doesNotThrowAnyException();
    }

    @Test
    void aForcedDrainMayLoseClientsButNotAllOfThem() throws KitException {
        deny(used(a));
        assertThat(refusal(target().forced())).isNull();

        deny(home);
        deny(vpc.mainRouteTable());
        aws.sim().faults().add(Fault.on(REGION, "CreateRoute").denied());
        assertThat(refusal(target().forced())).hasMessageContaining("cannot write to " + REGION);
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("ark.denialSeeds", 20));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aMoveIsRefusedExactlyIfItWouldLoseAClient(long seed) throws KitException {
        deny(new SplittableRandom(seed));
        List<SimSubnet> served = reaching(a);

        KitException refusal = refusal();
        assertThat(reaching(a)).isEqualTo(served);
        ContractContext forced = target();
        KitException failure =
                catchThrowableOfType(KitException.class, () -> kit(forced).restore(forced));

        assertThat(refusal == null)
                .as("refusal: %s; restore: %s", refusal, failure)
                .isEqualTo(failure == null && reaching(b).containsAll(served));
    }

    /** Builds used, unused and outdated tables, and denies some writes. */
    private void deny(SplittableRandom random) {
        List<SimRouteTable> tables =
                new ArrayList<>(List.of(home, vpc.mainRouteTable().route(SampleVpc.VIP, a)));
        for (int more = random.nextInt(7); more > 0; more--) {
            tables.add(
                    switch (random.nextInt(6)) {
                        case 0, 1 -> vpc.routeTable().route(SampleVpc.VIP, a);
                        case 2 -> used(random.nextBoolean() ? b : c);
                        default -> used(a);
                    });
        }
        if (random.nextBoolean()) {
            subnet();
        }
        tables.stream().filter(_ -> random.nextInt(5) == 0).forEach(this::deny);
        if (random.nextInt(4) == 0) {
            b.sourceDestCheck(SourceDestCheck.ON);
        }
        if (random.nextInt(4) == 0) {
            aws.sim()
                    .faults()
                    .add(Fault.on(REGION, "ModifyNetworkInterfaceAttribute").denied());
        }
        if (random.nextInt(3) == 0) {
            aws.sim().faults().add(Fault.on(REGION, WRITE).throttle().times(2));
        }
        Map.of("node-a", a, "node-c", c).forEach(this::tag);
    }

    private void tag(String name, SimInstance node) {
        URI endpoint = aws.endpoint();
        clients.reader(Ec2Client.class, Ec2Client::builder, new AwsClients.Place(REGION, Optional.of(endpoint)))
                .createTags(request -> request.resources(node.eniId().value())
                        .tags(software.amazon.awssdk.services.ec2.model.Tag.builder()
                                .key("ark:node")
                                .value(name)
                                .build()));
    }

    private List<SimSubnet> reaching(SimInstance node) {
        return subnets.stream()
                .filter(subnet -> subnet.packet(ADDRESS) instanceof PacketResult.Delivered it
                        && it.eni().equals(node.eniId()))
                .toList();
    }

    private SimSubnet subnet() {
        subnets.add(vpc.subnet("10.0." + subnets.size() + ".0/24", REGION + "a"));
        return subnets.getLast();
    }

    private SimRouteTable used(SimInstance leadingTo) {
        return vpc.routeTable().associate(subnet()).route(SampleVpc.VIP, leadingTo);
    }

    private String deny(SimRouteTable table) {
        aws.sim().faults().add(Fault.on(REGION, WRITE).denied().about(table.id().value()));
        return table.id().value();
    }

    private @Nullable KitException refusal() throws KitException {
        return refusal(target());
    }

    private @Nullable KitException refusal(ContractContext ctx) {
        return catchThrowableOfType(KitException.class, () -> kit(ctx).prepareMove(ctx));
    }

    private RouteTableKit kit(ContractContext ctx) {
        return new RouteTableKit(new AwsNode(clients, Map.of("AWS_EC2_METADATA_DISABLED", "true")), ctx::pass);
    }

    private ContractContext target() throws KitException {
        Map<String, String> parameters = Map.of(
                "vip",
                ADDRESS,
                "endpoint",
                aws.endpoint().toString(),
                "region",
                REGION,
                "eni",
                b.eniId().value());
        return ContractContext.of("vip", RouteTableSettings.SPECS, parameters)
                .on("node-b")
                .within(Duration.ofMinutes(2))
                .moving(new MovePreparation.Move(MovePreparation.Side.TARGET, "node-a"));
    }
}
