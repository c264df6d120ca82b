package io.genericark.consensus;

import static io.genericark.consensus.Trio.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.store.voter.PeerId;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections that are dead without being closed, as after a power loss or a long partition. */
@Tag("long")
class SilentPeersTest {
    @TempDir
    Path root;

    @Test
    void aLeaderReconnectsToASilentFollower() throws Exception {
        try (Trio trio = Trio.stopped(root, 1_000);
                Relay relay = trio.relayTo(trio.ids().getLast())) {
            PeerId leader = startWithTheFirstAsLeader(trio);

            relay.loseConnections();
            trio.submit(leader, "after");

            trio.awaitSame();
            assertThat(trio.journal(trio.ids().getLast()).commands()).containsExactly("before", "after");
        }
    }

    /** The other peer cannot win: its priority is lower. */
    @Test
    void aCandidateReconnectsToASilentVoter() throws Exception {
        try (Trio duo = Trio.ofTwo(root, 1_000, UnaryOperator.identity());
                Relay relay = duo.relayTo(duo.ids().getLast())) {
            PeerId candidate = startWithTheFirstAsLeader(duo);
            long term = duo.peer(candidate).view().term();

            relay.loseConnections();

            await().atMost(LIMIT).until(() -> duo.peer(candidate).view().term() > term);
            assertThat(duo.submit(candidate, "after")).isEqualTo("2");
        }
    }

    private static PeerId startWithTheFirstAsLeader(Trio trio) throws Exception {
        PeerId first = trio.ids().getFirst();
        trio.prefer(first);
        trio.startAll();
        await().atMost(LIMIT).until(() -> trio.leader().equals(first));
        trio.submit(first, "before");
        trio.awaitSame();
        return first;
    }
}
