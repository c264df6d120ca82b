package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.Progress;
import io.genericark.shell.view.ReconfigurationView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSetTest {
    private static final List<NodeId> NODES = List.of(FakeCluster.A, FakeCluster.B, FakeCluster.C);

    @TempDir
    private Path dir;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(dir.resolve("admin.sock"));
        confirm();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private Ran ark(String... args) {
        return Ran.ark(dir.resolve("admin.sock"), args);
    }

    private void confirm() {
        NODES.forEach(n ->
                cluster.submit(new Command.ConfirmVoters(n, 1, cluster.state().votersVersion())));
    }

    private void agree(Timing timing) {
        NODES.forEach(n -> cluster.submit(new Command.AnswerTiming(n, 1, timing, "")));
    }

    private Progress progress(Timing wanted) {
        return ReconfigurationView.timing(new ClusterSnapshot(cluster.state(), cluster.report(), 0), wanted);
    }

    @Test
    void theTimingIsAProfileOrThePresentOneWithChanges() {
        ark("cluster", "set", "timing", "wan", "--no-wait");
        agree(Timing.WAN);
        assertThat(cluster.state().timing()).isEqualTo(Timing.WAN);
        confirm();
        ark("cluster", "set", "timing", "lease=4s,fence=1s", "--no-wait");
        agree(new Timing(1_000, 4_000, 1_000, 10_000));
        assertThat(cluster.state().timing()).isEqualTo(new Timing(1_000, 4_000, 1_000, 10_000));
    }

    @Test
    void whatIsNoTimingIsNamed() {
        for (var wrong : List.of("slow", "leese=4s", "lease=4", "drift=x")) {
            var ran = ark("cluster", "set", "timing", wrong);
            assertThat(ran.code()).isEqualTo(Exit.USAGE.code());
            assertThat(ran.err()).contains("'", "nothing was changed. Next: give a profile");
        }
        assertThat(cluster.state().reconfiguration().timing()).isNull();
    }

    @Test
    void aChangeThatWaitsForANodeIsShownWithTheCommandThatWithdrawsIt() {
        var ran = ark("cluster", "set", "timing", "wan", "--timeout", "1s");
        assertThat(ran.code()).isEqualTo(Exit.WAITED_TOO_LONG.code());
        assertThat(ran.err()).contains("waits for the answer of node-a node-b node-c");
        var withdraw = "ark cluster set timing heartbeat=250ms lease=1500ms fence=500ms drift=0.01";
        assertThat(ark("status").out().replaceAll("\\s+", " ")).contains("waits for the answer of node-a", withdraw);
        assertThat(ark(withdraw.substring(4).split(" ")).code()).isZero();
        assertThat(cluster.state().reconfiguration().timing()).isNull();
    }

    @Test
    void theCommandEndsWhenTheNextChangeIsPossibleOrWithTheReasonOfANodeThatCannotWorkWithIt() {
        ark("cluster", "set", "timing", "fast", "--no-wait");
        agree(Timing.FAST);
        assertThat(progress(Timing.FAST)).isInstanceOf(Progress.Going.class);
        confirm();
        assertThat(progress(Timing.FAST)).isInstanceOf(Progress.Done.class);
        ark("cluster", "set", "timing", "wan", "--no-wait");
        cluster.submit(new Command.AnswerTiming(FakeCluster.C, 1, Timing.WAN, "its watchdog takes 60 s"));
        assertThat(progress(Timing.WAN))
                .isInstanceOf(Progress.Failed.class)
                .satisfies(p -> assertThat(p.text()).contains("node-c cannot work with", "its watchdog takes 60 s"));
    }
}
