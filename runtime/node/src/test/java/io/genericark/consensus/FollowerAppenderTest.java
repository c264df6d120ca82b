package io.genericark.consensus;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class FollowerAppenderTest {
    /** So many commands that they would take two minutes if each waited for a regular heartbeat. */
    private static final int COMMANDS = 60;

    @Test
    void aFollowerLearnsOfEachCommitWithoutARegularHeartbeat(@TempDir Path root) throws Exception {
        try (Trio pair = Trio.ofTwo(root, 1_000_000, FollowerAppenderTest::withRareHeartbeats)) {
            pair.startAll();
            var leader = pair.leader();
            var journal = pair.journal(pair.follower());

            await().atMost(Trio.LIMIT).pollInterval(Duration.ofMillis(1)).until(() -> {
                int applied = journal.commands().size();
                if (applied == pair.journal(leader).commands().size()) {
                    pair.submit(leader, "command " + applied);
                }
                return applied >= COMMANDS;
            });
        }
    }

    private static ConsensusSettings withRareHeartbeats(ConsensusSettings usual) {
        return new ConsensusSettings(
                usual.clusterName(),
                usual.group(),
                usual.entry(),
                usual.self(),
                usual.peers(),
                usual.directory(),
                Duration.ofSeconds(4),
                Duration.ofSeconds(6),
                usual.snapshotEvery(),
                usual.retryEvery(),
                usual.keys());
    }
}
