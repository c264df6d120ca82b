package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.aws.calls.MeasuredCall;
import io.genericark.aws.calls.MeasuredCall.Use;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.shell.view.CallRow;
import io.genericark.shell.view.NodeRegions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What {@code ark doctor} concludes from regions. */
class RegionsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    private final NodeRegions two = new NodeRegions(Map.of(A, "eu-west-1", B, "eu-north-1"));

    @Test
    void onlyTheLeaseOfWanIsEnoughForSeveralRegions() {
        assertThat(two.timing("c", Timing.STORE, "")).isPresent();
        assertThat(two.timing("c", Timing.WAN, "")).isEmpty();
        assertThat(two.only(List.of(A)).timing("c", Timing.FAST, "")).isEmpty();
    }

    @Test
    void theThirdVoteMustBeInAThirdRegion() {
        assertThat(two.majority("c", 2, Optional.empty())).hasSize(2);
        assertThat(two.majority("c", 3, Optional.of("eu-west-1")))
                .extracting(row -> row.text().text())
                .containsExactly("the cluster does not survive the loss of region eu-west-1: it has 2 of the 3 votes");
        assertThat(two.majority("c", 3, Optional.of("eu-central-1"))).isEmpty();
        assertThat(two.majority("c", 3, Optional.empty())).isEmpty();
    }

    @Test
    void theRegionInWhichANodeIsFencedCountsBeforeItsSite() {
        var fencing = new FencingSettings(
                "ec2-fencing",
                FencingMode.AFTER,
                1_000,
                new TreeMap<>(Map.of("region", "us-gov-west-1")),
                new TreeMap<>(Map.of(
                        A, new TreeMap<>(Map.of("instance-id", "i-1")), B, new TreeMap<>(Map.of("region", "auto")))));

        assertThat(NodeRegions.declared(Map.of(A, "eu-west-1", B, "ap-southeast-2"), fencing)
                        .regions())
                .isEqualTo(Map.of(A, "us-gov-west-1", B, "ap-southeast-2"));
    }

    @Test
    void allReadsOfAnotherRegionShareOneLimit() {
        var calls = List.of(
                new MeasuredCall("DescribeVpcs", Use.READ, "own", 1, 0, 10, 3_000, "", Set.of(), List.of()),
                new MeasuredCall("DescribeVpcs", Use.READ, "far", 1, 0, 900, 3_000, "", Set.of(), List.of()),
                new MeasuredCall("DescribeRouteTables", Use.READ, "far", 1, 0, 800, 3_000, "", Set.of(), List.of()),
                new MeasuredCall(
                        "SearchTransitGatewayRoutes", Use.READ, "far", 1, 900, 900, 3_000, "", Set.of(), List.of()),
                new MeasuredCall(
                        "ReplaceRoute (dry run)", Use.DRY_RUN, "far", 1, 1_800, 900, 1_000, "", Set.of(), List.of()));

        assertThat(CallRow.ofOtherRegions("kit", calls, Optional.of("own")))
                .containsExactly(new CallRow("kit", "all reads", "far", 3, 0, 1_800, 3_000, List.of()))
                .allMatch(CallRow::nearsLimit);
    }
}
