package io.genericark.aws.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.KitException;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.standin.SimUnderTest;
import io.genericark.awssim.faults.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

class DirectConnectApiTest {
    private static final String REGION = "ap-northeast-1";
    private static final String ACTION = "DescribeDirectConnectGatewayAssociations";
    private static final Fault.Scope READ = Fault.on(REGION, ACTION);
    private static final List<CidrBlock> ALLOWED = List.of(CidrBlock.parse("10.99.0.0/24"));

    @AutoClose
    private final SimUnderTest aws = new SimUnderTest();

    @AutoClose
    private final AwsClients clients = new AwsClients(
            StaticCredentialsProvider.create(AwsBasicCredentials.create("AKIATESTTESTTESTTEST", "secret")));

    /** So long that no attempt on a busy machine times out. */
    private Duration longestCall = Duration.ofMinutes(2);

    @Test
    void theAllowedPrefixesOfATransitGatewayAreRead() throws KitException {
        assertThat(allowedPrefixes()).containsExactly(ALLOWED);
    }

    static Stream<Fault> passingFaults() {
        return Stream.of(READ.throttle(), READ.error("InternalError", 500), READ.lostReply());
    }

    @ParameterizedTest
    @MethodSource("passingFaults")
    void aReadIsRepeatedAfterAFaultThatMayPass(Fault fault) throws KitException {
        aws.sim().faults().add(fault.times(1));

        assertThat(allowedPrefixes()).containsExactly(ALLOWED);
    }

    @Test
    void aReadThatHangsIsRepeated() throws KitException {
        longestCall = Duration.ofSeconds(1);
        aws.sim().faults().add(READ.hang().times(1));

        assertThat(allowedPrefixes()).containsExactly(ALLOWED);
    }

    @Test
    void aDeniedReadIsNotRepeated() {
        aws.sim().faults().add(READ.denied().times(1));

        assertThatThrownBy(this::allowedPrefixes).hasMessageContaining("directconnect:" + ACTION);
    }

    @Test
    void aReadThatKeepsFailingEndsWithTheErrorOfAws() {
        aws.sim().faults().add(READ.error("InternalError", 500));

        assertThatThrownBy(this::allowedPrefixes).hasMessageContaining("InternalError");
    }

    private List<List<CidrBlock>> allowedPrefixes() throws KitException {
        var gateway = aws.sim().world().region(REGION).transitGateway("hub");
        gateway.directConnect(List.of("10.99.0.0/24"), "192.168.0.0/16");
        var place = new AwsClients.Place(REGION, Optional.of(aws.endpoint()));
        return clients
                .directConnect(place, CallBounds.of(() -> Duration.ofMinutes(5), longestCall))
                .associations(gateway.id().value())
                .stream()
                .map(DirectConnectApi.Association::allowedPrefixes)
                .toList();
    }
}
