package io.genericark.node.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.FreePort;
import io.genericark.codec.FormatLevels;
import io.genericark.codec.SubmitResult;
import io.genericark.consensus.ConsensusListener;
import io.genericark.consensus.ConsensusSettings;
import io.genericark.consensus.RatisConsensus;
import io.genericark.consensus.SubmitException;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.state.NodeRole;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ConsensusLogTest {
    private static final NodeId A = new NodeId("node-a");
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path root;

    /** A report can be too long with {@code ark.scripts-dir = /usr/bin}, for example, where every program counts as a kit. */
    @Test
    void whatIsTooLongForTheLogIsSaidAndTheNodeGoesOn() throws Exception {
        var failures = new ArrayList<String>();
        try (var log = new ConsensusLog(
                A.value(), new MachineClocks(), command -> Optional.empty(), () -> FormatLevels.NEWEST)) {
            log.begin(RatisConsensus.start(settings(), new ReplicatedState(), new ConsensusListener() {
                @Override
                public void leaderChanged(PeerId leader) {}

                @Override
                public void failed(String reason) {
                    failures.add(reason);
                }
            }));
            var form = new Command.Form("test", Timing.DEFAULT, new TreeMap<>(java.util.Map.of(A, NodeRole.VOTER)));
            assertThat(log.submit(form, "test", LIMIT).get()).isInstanceOf(SubmitResult.Accepted.class);
            assertThat(log.submit(new Command.Join(A, 1), "test", LIMIT).get())
                    .isInstanceOf(SubmitResult.Accepted.class);

            log.answerWith(question -> new byte[] {question[0], 2});
            assertThat(log.ask(A, new byte[] {1})).containsExactly(1, 2);

            log.propose(report(4_000));
            await().atMost(LIMIT).until(() -> !log.problems().isEmpty());
            assertThat(log.problems())
                    .singleElement()
                    .satisfies(problem -> assertThat(problem.next()).contains("ark.scripts-dir"));
            assertThatThrownBy(() ->
                            log.submit(report(4_000), "an administrator", LIMIT).get())
                    .hasCauseInstanceOf(SubmitException.TooLong.class);

            log.propose(report(10));
            await().atMost(LIMIT).until(() -> log.problems().isEmpty());
            assertThat(failures).isEmpty();
        }
    }

    private static Command report(int count) {
        var kits = new TreeMap<String, KitVersion>();
        for (var i = 0; i < count; i++) {
            kits.put("program-" + i, new KitVersion("1", "0123456789abcdef".repeat(4)));
        }
        return new Command.ReportKits(A, 1, new KitReport(kits, new TreeMap<>()));
    }

    private ConsensusSettings settings() throws IOException {
        int port = FreePort.next();
        var self = new PeerId(A.value());
        return new ConsensusSettings(
                "test",
                ConsensusSettings.groupNamed("test"),
                ConsensusSettings.Entry.VOTER,
                self,
                List.of(new ConsensusSettings.Peer(self, "127.0.0.1", port, 0)),
                root,
                Duration.ofMillis(500),
                Duration.ofMillis(1_000),
                1_000,
                Duration.ofMillis(20),
                ClusterKeys.of(ClusterKey.of("the key of the only node in this test")));
    }
}
