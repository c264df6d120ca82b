package io.genericark.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.store.voter.PeerId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Peers that reach each other on several networks. */
@Tag("ci")
class PeerAddressesTest {
    /** The other address is taken by another program for one of the two. */
    @Test
    void aPeerListensOnEveryPathThatItCan(@TempDir Path root) throws Exception {
        InetAddress other = InetAddress.getByName("127.0.0.2");
        try (Trio duo = Trio.ofTwo(
                root,
                1_000,
                settings -> settings.alsoAt(List.of(new InetSocketAddress(other, port(settings, settings.self())))))) {
            ConsensusSettings settings = duo.settings(duo.ids().getFirst());
            int free = port(settings, duo.ids().getFirst());
            int taken = port(settings, duo.ids().getLast());
            try (ServerSocket program = new ServerSocket(taken, 1, other)) {
                duo.startAll();
                assertThat(duo.submit(duo.leader(), "first")).isEqualTo("1");
                new Socket(other, free).close();
                assertThat(program.isBound()).isTrue();
            }
        }
    }

    private static int port(ConsensusSettings settings, PeerId peer) {
        return settings.peers().stream()
                .filter(each -> each.id().equals(peer))
                .findFirst()
                .orElseThrow()
                .port();
    }

    @Test
    void decisionsGoOnWhenConsensusIsToldAnotherPath(@TempDir Path root) throws Exception {
        Map<PeerId, Relay> relays = new LinkedHashMap<>();
        try (Trio trio = Trio.stopped(root, 1_000)) {
            Map<PeerId, List<InetSocketAddress>> first = new LinkedHashMap<>();
            Map<PeerId, List<InetSocketAddress>> second = new LinkedHashMap<>();
            for (ConsensusSettings.Peer peer :
                    trio.settings(trio.ids().getFirst()).peers()) {
                InetSocketAddress direct = new InetSocketAddress(peer.host(), peer.port());
                Relay relay = new Relay(peer);
                relays.put(peer.id(), relay);
                first.put(peer.id(), List.of(relay.address(), direct));
                second.put(peer.id(), List.of(direct, relay.address()));
            }
            trio.startAll();
            trio.reach(first);
            trio.submitMany(trio.follower(), "before", 5);
            assertThat(relays.values()).anyMatch(Relay::wasUsed);

            relays.values().forEach(Relay::silence);
            trio.reach(second);

            assertThat(trio.submit(trio.follower(), "after")).isEqualTo("6");
            trio.awaitSame();
        } finally {
            relays.values().forEach(Relay::close);
        }
    }
}
