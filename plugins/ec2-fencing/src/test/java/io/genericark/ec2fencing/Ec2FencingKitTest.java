package io.genericark.ec2fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.genericark.api.ContractContext;
import io.genericark.api.KitException;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.AwsUnderTest.Trouble;
import io.genericark.aws.standin.PolicyWatch;
import io.genericark.aws.standin.SampleNodes;
import io.genericark.aws.standin.SimUnderTest;
import io.genericark.awssim.AwsSimOptions;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.model.Instance;
import io.genericark.awssim.model.KmsKey;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.Volume;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.SimInstance;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** Node b shuts node a down. Time passes only in the pauses of the kit. */
@Tag("ci")
final class Ec2FencingKitTest {

    private static final String KIT_KEY = "AKIATESTTESTTESTTEST";

    @RegisterExtension
    static final PolicyWatch POLICY = new PolicyWatch("ec2-fencing", KIT_KEY);

    private Instant now = Instant.EPOCH;
    private final AwsWorld world = new AwsWorld(() -> now, 1);
    private final SimUnderTest aws = POLICY.watch(new SimUnderTest(world, AwsSimOptions.DEFAULTS));
    private final AwsClients clients =
            new AwsClients(StaticCredentialsProvider.create(AwsBasicCredentials.create(KIT_KEY, "secret")));
    private final AwsClients operator = new AwsClients(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("AKIAOPERATOROPERATOR", "secret")));
    private Ec2Client ec2;
    private SampleNodes nodes;
    private ContractContext ctx;

    @BeforeEach
    void build() throws KitException {
        ec2 = operator.reader(
                Ec2Client.class,
                Ec2Client::builder,
                new AwsClients.Place(SampleNodes.REGION, Optional.of(aws.endpoint())));
        nodes = SampleNodes.build(ec2);
        world.stopDelay(Duration.ofSeconds(90));
        ctx = context(nodes.a().instance());
    }

    @AfterEach
    void end() {
        clients.close();
        operator.close();
        aws.close();
    }

    private ContractContext context(String instance) throws KitException {
        return context(instance, "false");
    }

    private ContractContext context(String instance, String startAgain) throws KitException {
        return ContractContext.open(
                        kit(),
                        "fence:node-a",
                        Map.of(
                                "instance-id",
                                instance,
                                "start-again",
                                startAgain,
                                "endpoint",
                                aws.endpoint().toString(),
                                "imds",
                                aws.imds(nodes.b()).toString()))
                .named("node-a")
                .on("node-b")
                .within(Duration.ofMinutes(10));
    }

    private Ec2FencingKit kit() {
        return new Ec2FencingKit(new AwsNode(clients, Map.of()), time -> {
            ctx.pass(time);
            now = now.plus(time);
        });
    }

    private String state() {
        return ec2.describeInstances(r -> r.instanceIds(nodes.a().instance()))
                .reservations()
                .getFirst()
                .instances()
                .getFirst()
                .state()
                .nameAsString();
    }

    private KitException refusal() {
        KitException thrown = catchThrowableOfType(KitException.class, () -> kit().fence(ctx));
        assertThat(thrown).isNotNull();
        return thrown;
    }

    private List<Finding> problems() throws KitException {
        return kit().fenceCheck(ctx).stream()
                .filter(finding -> finding.severity() != Severity.OK)
                .toList();
    }

    @Test
    @DisplayName("it returns when the instance is stopped, however long that takes")
    void stops() throws KitException {
        kit().fence(ctx);
        assertThat(state()).isEqualTo("stopped");
        assertThat(ctx.passed().size()).isBetween(90, 92);
    }

    @Test
    @DisplayName("an instance that does not stop in time is not confirmed off")
    void stuck() {
        world.stopDelay(Duration.ofHours(1));
        assertThat(refusal()).hasMessageContaining("stopping");
    }

    @Test
    void aRefusedStopIsNoConfirmation() {
        aws.disturb("StopInstances", Trouble.DENIED, 1);
        assertThat(refusal().kind()).isEqualTo(KitException.Kind.DENIED);
    }

    @Test
    void aThrottledStopIsRepeatedAndAnUnansweredOneIsFollowedByReads() throws KitException {
        aws.disturb("StopInstances", Trouble.THROTTLED, 2);
        aws.disturb("StopInstances", Trouble.REPLY_LOST, 100);
        kit().fence(ctx);
        assertThat(state()).isEqualTo("stopped");
        assertThat(ctx.passed().size()).isBetween(100, 104);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void readsFromBeforeTheLastStartAreNoConfirmation(int failedStops) throws KitException {
        aws.sim()
                .faults()
                .add(Fault.on(Fault.ANY, "StopInstances")
                        .error("InternalError", 500)
                        .times(failedStops));
        var instance = world.region(SampleNodes.REGION)
                .instance(new InstanceId(nodes.a().instance()))
                .stop();
        aws.sim().faults().add(Fault.on(Fault.ANY, Fault.ANY).by(KIT_KEY).stale(Duration.ofSeconds(30)));
        instance.start();

        kit().fence(ctx);

        assertThat(state()).isEqualTo("stopped");
    }

    @Test
    void anInstanceThatEc2NoLongerListsIsOffForANodeThatHasSeenIt() throws KitException {
        Ec2FencingKit witness = kit();
        witness.fenceCheck(ctx);
        ec2.terminateInstances(r -> r.instanceIds(nodes.a().instance()));
        now = now.plus(Duration.ofHours(2));

        witness.fence(ctx);

        assertThat(refusal().next()).contains("ark node confirm-lost node-a");
    }

    @Test
    @DisplayName("an empty answer is no confirmation")
    void unknownInstance() throws KitException {
        ctx = context("i-0123456789abcdef0");
        assertThat(refusal()).hasMessageContaining("EC2 shows no such instance");
        assertThat(aws.calls()).doesNotContain("StopInstances");
    }

    @Test
    @DisplayName("a terminated instance is off")
    void terminated() throws KitException {
        ec2.terminateInstances(r -> r.instanceIds(nodes.a().instance()));
        kit().fence(ctx);
        assertThat(aws.calls()).doesNotContain("StopInstances");
        assertThat(problems()).singleElement().asString().contains("is terminated", "node-a/instance-id=");
    }

    @Test
    @DisplayName("a node never stops its own instance")
    void own() throws KitException {
        aws.sim().imds(new InstanceId(nodes.b().instance())).throttle(3);
        ctx = context(nodes.b().instance());
        assertThat(refusal()).hasMessageContaining("it is the instance of node-b, not of node-a");
        assertThat(problems()).singleElement().extracting(Finding::severity).isEqualTo(Severity.ERROR);
    }

    @Test
    @DisplayName("nothing is stopped when the gate is closed")
    void gate() {
        ctx.gateClosesAfter(0);
        assertThat(refusal()).hasMessageContaining("gate");
        assertThat(state()).isEqualTo("running");
    }

    @Test
    @DisplayName("the check stops nothing, and finds a missing permission and stop protection")
    void check() throws KitException {
        assertThat(problems()).isEmpty();
        assertThat(state()).isEqualTo("running");
        ec2.modifyInstanceAttribute(r -> r.instanceId(nodes.a().instance()).disableApiStop(value -> value.value(true)));
        aws.disturb("StopInstances", Trouble.DENIED, 1);
        assertThat(problems())
                .extracting(Finding::what)
                .containsExactly("stop protection of " + nodes.a().instance(), "ec2:StopInstances");
    }

    @Test
    @DisplayName("each node checks that its own instance id is right")
    void identity() throws KitException {
        ctx.on("node-a");
        assertThat(problems())
                .singleElement()
                .satisfies(finding -> assertThat(finding.next())
                        .startsWith("check that this machine is node-a")
                        .endsWith("node-a/instance-id=" + nodes.b().instance()));
        ctx = context(nodes.b().instance()).named("node-b");
        assertThat(problems()).isEmpty();
    }

    @Test
    @DisplayName("on request the instance is started again, after it was off")
    void offAndOn() throws KitException {
        ctx = context(nodes.a().instance(), "true");
        assertThat(problems()).isEmpty();
        kit().fence(ctx);
        assertThat(ctx.passed().size()).isBetween(90, 92);
        assertThat(state()).isIn("pending", "running");
    }

    @Test
    @DisplayName("an instance that cannot be started again is confirmed off, and the check warns of that")
    void offOnly() throws KitException {
        ctx = context(nodes.a().instance(), "true");
        aws.disturb("StartInstances", Trouble.DENIED, 2);
        assertThat(problems()).singleElement().extracting(Finding::severity).isEqualTo(Severity.WARNING);
        kit().fence(ctx);
        assertThat(state()).isEqualTo("stopped");
    }

    @Test
    void aSpotInstanceIsAWarningAndItsRefusalIsExplained() throws KitException {
        target().market(Instance.Market.ONE_TIME_SPOT);
        aws.sim()
                .faults()
                .add(Fault.on(Fault.ANY, "StopInstances")
                        .error("DryRunOperation", 412)
                        .times(1));

        assertThat(problems()).singleElement().satisfies(it -> {
            assertThat(it.severity()).isEqualTo(Severity.WARNING);
            assertThat(it.why()).contains("Spot Instance", "one-time");
        });
        assertThat(refusal().kind()).isEqualTo(KitException.Kind.DENIED);
        assertThat(refusal().next()).contains("On-Demand", "persistent");
    }

    @Test
    void startingAgainNeedsTheKeysOfTheVolumes() throws KitException {
        var volume = world.region(SampleNodes.REGION)
                .volume(target().describe().zone(), Volume.MultiAttach.OFF)
                .attach(target(), "/dev/xvda")
                .encrypt(KmsKey.Access.NONE);
        assertThat(problems()).as("without start-again").isEmpty();

        ctx = context(nodes.a().instance(), "true");
        assertThat(problems())
                .extracting(it -> it.severity() + " " + it.what())
                .containsExactly("WARNING kms:CreateGrant on " + volume.keyArn());
        kit().fence(ctx);
        assertThat(state()).isEqualTo("stopped");

        volume.encrypt(KmsKey.Access.BY_IAM);
        assertThat(problems()).isEmpty();
    }

    private SimInstance target() {
        return world.region(SampleNodes.REGION)
                .instance(new InstanceId(nodes.a().instance()));
    }
}
