package io.genericark.aws.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.model.DescribeRouteTablesResponse;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteTable;

class CallRecorderTest {
    @Test
    void findsValuesThatTheSdkLacksAtAnyDepth() {
        var route = Route.builder()
                .state("dormant")
                .origin("CreateRoute")
                .gatewayId("local")
                .build();
        var answer = DescribeRouteTablesResponse.builder()
                .routeTables(RouteTable.builder().routes(route).build())
                .build();

        assertThat(CallRecorder.unknownValues(answer)).containsExactly("Route.state = dormant");
    }

    @Test
    void aLineNamesNoAccountResourceOrAddress() {
        var call = new MeasuredCall(
                "A",
                MeasuredCall.Use.WRITE,
                "r",
                2,
                -7,
                3,
                4,
                "HTTP 400 Of123456789012",
                Set.of(MeasuredCall.Anomaly.DENIED),
                List.of("of 123456789012 rtb-0a1b2c3d arn:aws:s3:::b 10.0.0.1 a\tb", "HTTP 503"));

        assertThat(MeasuredCall.parse(call.line().strip())).isEqualTo(call);
        assertThat(call.code()).isEqualTo("HTTP 400 *");
        assertThat(call.unexpected()).containsExactly("of * * * * a*b", "HTTP 503");
    }
}
