package io.genericark.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.ParameterSpec.Bounds;
import io.genericark.codec.Codec;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.state.ClusterState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class EarlierRepliesTest {

    @Test
    void aFieldThatAnEarlierNodeDoesNotReportIsBlank() {
        var report = NodeReport.blank(new NodeId("a"), NodeReport.Quorum.YES)
                .guard("running")
                .build();
        var reply = new AdminReply.Snapshot(ClusterState.EMPTY, report);
        var earlier = Codec.mapper().readTree(AdminJson.line(reply));
        earlier.withObjectProperty("node").remove(List.of("store", "upgrade"));

        assertThat(AdminJson.reply(earlier.toString())).isEqualTo(reply);
    }

    @Test
    void anEarlierShellGetsNoFieldThatItWouldRefuseUntilTheUpgradeIsFinished() {
        var report = NodeReport.blank(new NodeId("a"), NodeReport.Quorum.YES)
                .unprotectedSince(new TreeMap<>(Map.of(new Tag("web"), 5L)))
                .build();
        var reply = new AdminReply.Snapshot(ClusterState.EMPTY, report);

        assertThat(AdminJson.line(reply, 9)).doesNotContain("unprotectedSince");
        assertThat(AdminJson.reply(AdminJson.line(reply, 9)))
                .isEqualTo(new AdminReply.Snapshot(ClusterState.EMPTY, report.withUnprotectedSince(new TreeMap<>())));
        assertThat(AdminJson.reply(AdminJson.line(reply, 10))).isEqualTo(reply);
    }

    @Test
    void theRangeOfAParameterIsSentOnlyWhenTheUpgradeIsFinished() {
        var reply = kitWithAPortIn(new Bounds.Range(1, 65_535));

        assertThat(AdminJson.line(reply, 10)).doesNotContain("range");
        assertThat(AdminJson.reply(AdminJson.line(reply, 10))).isEqualTo(kitWithAPortIn(null));
        assertThat(AdminJson.reply(AdminJson.line(reply, 11))).isEqualTo(reply);
    }

    private static AdminReply kitWithAPortIn(Bounds.@Nullable Range range) {
        var port = new AdminReply.Parameter("port", "INTEGER", true, "", "", List.of(), false, range);
        var kit = new AdminReply.Kit("web", "1", "", "", List.of(), List.of(), List.of(port), 1, 1, 1, 1, 0);
        return new AdminReply.KitList(List.of(kit), List.of(), List.of());
    }
}
