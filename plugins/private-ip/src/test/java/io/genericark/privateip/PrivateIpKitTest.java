package io.genericark.privateip;

import static io.genericark.aws.standin.SampleNodes.REGION;
import static io.genericark.privateip.OneSubnet.IP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Plannable.Step;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.PolicyWatch;
import io.genericark.aws.standin.SimUnderTest;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.world.SimInstance;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

@Tag("ci")
final class PrivateIpKitTest {

    private static final String KIT_KEY = "AKIAKIT";
    private static final String ASSIGN = "AssignPrivateIpAddresses";

    @RegisterExtension
    static final PolicyWatch POLICY = new PolicyWatch("private-ip", KIT_KEY);

    @AutoClose
    private final SimUnderTest aws = POLICY.watch(new SimUnderTest());

    @AutoClose
    private final AwsClients clients =
            new AwsClients(StaticCredentialsProvider.create(AwsBasicCredentials.create(KIT_KEY, "secret")));

    private final OneSubnet nodes = OneSubnet.in(aws);
    private final SimInstance a = nodes.a();
    private final SimInstance b = nodes.b();
    private final PrivateIpKit kit =
            new PrivateIpKit(new AwsNode(clients, Map.of("AWS_EC2_METADATA_SERVICE_ENDPOINT", nodes.imds(a))), _ -> {});

    @Test
    void theAddressMovesInOneCallAndIsNeverFree() throws KitException {
        kit.restore(on(a));
        kit.remove(on(a));
        assertThat(nodes.holder()).isEqualTo(a.privateIp());

        aws.forgetCalls();
        kit.restore(on(b));
        assertThat(nodes.holder()).isEqualTo(b.privateIp());
        assertThat(aws.calls()).containsOnlyOnce(ASSIGN);
        assertThat(kit.quickCheck(on(a)))
                .isInstanceOfSatisfying(
                        Health.Failed.class,
                        failed -> assertThat(failed.reason()).contains(b.id().value()));

        aws.forgetCalls();
        assertThat(kit.quickCheck(on(b))).isEqualTo(Health.healthy());
        assertThat(aws.calls()).containsExactly("DescribeNetworkInterfaces");
    }

    @Test
    void aNodeInAnotherSubnetIsRefusedWithTheAlternative() throws KitException {
        nodes.assignTo(a);
        SimInstance c =
                nodes.subnet().vpc().subnet("10.0.2.0/24", REGION + "c", "c").instance("c");
        KitException refusal = refused(on(c));
        assertThat(refusal.why()).contains("10.0.2.0/24", "cannot leave its own subnet");
        assertThat(refusal.next()).contains("ec2-routetable");
        assertThat(kit.preflight(on(c)))
                .contains(new Finding(Severity.ERROR, refusal.what(), refusal.why(), refusal.next()));
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.1.10, primary address",
        "10.0.1.11, primary address",
        "10.0.1.3, AWS reserves",
        "10.0.1.255, AWS reserves",
        "10.0.1.77/24, prefix length",
        "10.0.1.*, not an IP address",
        "2001:db8::1, IPv6"
    })
    void anAddressThatCannotMoveIsRefused(String ip, String why) throws KitException {
        assertThat(refused(on(a, "ip=" + ip)).why()).contains(why);
    }

    @Test
    void theInterfaceOfAnotherInstanceIsRefused() throws KitException {
        assertThat(refused(on(a, "eni=" + b.eniId())).why()).contains("not attached to this instance");
    }

    @Test
    void afterALostReplyTheStateIsReadAndNotWrittenAgain() throws KitException {
        aws.sim().faults().add(Fault.on(Fault.ANY, ASSIGN).throttle().times(1));
        aws.sim().faults().add(Fault.on(Fault.ANY, ASSIGN).lostReply().times(1));
        kit.restore(on(a));
        assertThat(nodes.holder()).isEqualTo(a.privateIp());
        assertThat(aws.sim().log().calls(ASSIGN)).hasSize(2);
    }

    @Test
    void aFullInterfaceIsReportedWithWhatToDo() throws KitException {
        aws.sim().faults().add(Fault.on(Fault.ANY, ASSIGN).error("PrivateIpAddressLimitExceeded", 400));
        ContractContext ctx = on(a);
        assertThat(catchThrowableOfType(KitException.class, () -> kit.restore(ctx)))
                .hasMessageContaining("unassign another address");
    }

    @Test
    void warmUpPlanAndPreflightChangeNothing() throws KitException {
        nodes.assignTo(b);
        kit.warmUp();
        assertThat(aws.calls()).isEmpty();
        assertThat(kit.plan(on(a)).steps())
                .extracting(Step::change)
                .containsExactly(
                        b.eniId() + " of " + b.id() + " -> " + a.eniId(), "wait until the instance metadata lists it");
        assertThat(kit.preflight(on(a))).extracting(Finding::severity).containsOnly(Severity.OK);

        aws.sim().faults().add(Fault.on(Fault.ANY, ASSIGN).denied());
        assertThat(kit.preflight(on(a)))
                .filteredOn(finding -> finding.severity() == Severity.ERROR)
                .singleElement()
                .satisfies(finding -> assertThat(finding.why()).contains(ASSIGN, "network-interface/" + a.eniId()));
        assertThat(aws.calls()).doesNotContain(ASSIGN);
    }

    @Test
    void anOrganizationsDenialIsToldFromAMissingPermission() throws KitException {
        aws.sim().world().accounts().restrictRegions(Set.of(REGION));
        assertThat(kit.preflight(on(a))).extracting(Finding::severity).containsOnly(Severity.OK);

        aws.sim().world().accounts().restrictRegions(Set.of());
        assertThat(kit.preflight(on(a)))
                .filteredOn(finding -> finding.severity() != Severity.OK)
                .singleElement()
                .satisfies(finding -> assertThat(finding.severity()).isEqualTo(Severity.UNKNOWN))
                .satisfies(finding ->
                        assertThat(finding.why()).contains("organization").doesNotContain("lacks"));
    }

    @Test
    void aRequestedPreflightSendsTheInvalidRequestOfAMove() throws KitException {
        nodes.assignTo(b);
        assertThat(kit.preflight(on(a).requested()))
                .extracting(Finding::severity)
                .containsOnly(Severity.OK);

        aws.sim().faults().add(Fault.on(Fault.ANY, ASSIGN).denied());
        assertThat(kit.preflight(on(a).requested()))
                .filteredOn(finding -> finding.severity() == Severity.ERROR)
                .singleElement()
                .satisfies(finding -> assertThat(finding.why()).contains("lacks ec2:" + ASSIGN));
        assertThat(aws.sim().log().calls(ASSIGN))
                .hasSize(2)
                .allSatisfy(call ->
                        assertThat(call.parameters()).containsValue("192.0.2.1").doesNotContainValue(IP));
    }

    private ContractContext on(SimInstance node, String... changed) throws KitException {
        return ContractContext.open(kit, IP, nodes.parameters(node, changed));
    }

    private KitException refused(ContractContext ctx) {
        KitException refusal = catchThrowableOfType(KitException.class, () -> kit.restore(ctx));
        assertThat(refusal.kind()).isEqualTo(Kind.DENIED);
        assertThat(aws.calls()).doesNotContain(ASSIGN);
        return refusal;
    }
}
