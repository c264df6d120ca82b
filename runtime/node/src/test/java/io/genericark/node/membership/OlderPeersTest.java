package io.genericark.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.heartbeat.Datagram;
import io.genericark.heartbeat.Datagram.Build;
import io.genericark.heartbeat.Datagram.Hearing;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.heartbeat.Datagram.Welcome;
import org.junit.jupiter.api.Test;

class OlderPeersTest {
    private static final long SECOND = 1_000_000_000L;

    private final OlderPeers peers = new OlderPeers();
    private long now;

    private void seconds(int count, Datagram... each) {
        for (var i = 0; i < count; i++) {
            now += SECOND;
            for (var datagram : each) {
                peers.hear(datagram, now);
            }
        }
    }

    private static Datagram heartbeat(String from) {
        return new Datagram.Heartbeat(from, 1, 1, Hearing.HEARS_YOU, 1);
    }

    private static Datagram hello(String from) {
        return new Hello(
                from, 1, 1, Hello.NONE, Standing.EMPTY, Hello.NONE, Welcome.NONE, Hello.NONE, 0, Build.UNREPORTED);
    }

    @Test
    void aPeerThatNeverGreetsIsNamedWithWhatToDo() {
        seconds(20, heartbeat("node-a"), heartbeat("node-b"), hello("node-b"));
        assertThat(peers.find(now)).as("it may be opening its log").isEmpty();
        seconds(20, heartbeat("node-a"), heartbeat("node-b"), hello("node-b"));
        assertThat(peers.find(now)).singleElement().satisfies(problem -> {
            assertThat(problem.what()).isEqualTo("node-a runs an older version of ark");
            assertThat(problem.next()).startsWith("stop ark on all nodes, install the same version everywhere");
        });
    }

    @Test
    void aPeerThatIsOffOrWasUpgradedIsNotNamed() {
        seconds(40, heartbeat("node-a"));
        seconds(5);
        assertThat(peers.find(now)).isEmpty();
        seconds(5, heartbeat("node-a"));
        assertThat(peers.find(now)).as("it has just started").isEmpty();
        seconds(40, heartbeat("node-a"), hello("node-a"));
        assertThat(peers.find(now)).isEmpty();
    }
}
