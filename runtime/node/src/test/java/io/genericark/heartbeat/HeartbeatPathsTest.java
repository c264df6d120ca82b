package io.genericark.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.codec.FormatLevels;
import io.genericark.heartbeat.Datagram.Ack;
import io.genericark.heartbeat.Datagram.Hearing;
import io.genericark.heartbeat.Datagram.Heartbeat;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.heartbeat.HeartbeatPaths.Self;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HeartbeatPathsTest {
    private static final ClusterKeys KEYS = ClusterKeys.of(ClusterKey.of("0123456789abcdef0123456789abcdef"));
    private static final Heartbeat ROUND_1 = new Heartbeat("node-a", 7, 1, Hearing.HEARS_YOU_NOT, 0);

    private final List<AutoCloseable> open = new ArrayList<>();
    private final BlockingQueue<Datagram> heardByA = new LinkedBlockingQueue<>();
    private final BlockingQueue<Datagram> heardByB = new LinkedBlockingQueue<>();
    private final InetSocketAddress[] atA = {free(), free()};
    private final InetSocketAddress[] atB = {free(), free()};

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    @Test
    void aHeartbeatOverTwoPathsIsHeardOnceAndCountedOnBoth() throws Exception {
        HeartbeatPaths a = nodeA();
        HeartbeatPaths b = nodeB();
        a.send("node-b", ROUND_1);
        assertThat(next(heardByB)).isEqualTo(ROUND_1);
        awaitHeard(b, 0, "node-a", 1);
        awaitHeard(b, 1, "node-a", 1);
        a.send("node-b", new Heartbeat("node-a", 7, 2, Hearing.HEARS_YOU_NOT, 0));
        assertThat(next(heardByB)).isEqualTo(new Heartbeat("node-a", 7, 2, Hearing.HEARS_YOU_NOT, 0));
    }

    @Test
    void anAcknowledgementGivesTheRoundTripOfItsPath() throws Exception {
        HeartbeatPaths a = nodeA();
        HeartbeatPaths b = nodeB();
        a.send("node-b", ROUND_1);
        next(heardByB);
        Ack ack = new Ack("node-b", 3, 7, 1, 1);
        b.send("node-a", ack);
        assertThat(next(heardByA)).isEqualTo(ack);
        awaitHeard(a, 0, "node-b", 1);
        assertThat(peer(a, 0, "node-b").roundTripNanos()).isPresent();
    }

    @Test
    void aReplayedHeartbeatIsDroppedAndDoesNotMakeAPathLookAlive() throws Exception {
        HeartbeatPaths b = nodeB();
        ByteBuffer recorded = new DatagramCodec(KEYS, "c1", "node-a", new Incarnations()).encode("node-b", ROUND_1);
        inject(recorded, atB[0]);
        next(heardByB);
        inject(recorded, atB[0]);
        awaitDropped(b, 0, DropCause.REPLAYED);
        assertThat(peer(b, 0, "node-a").heard()).isEqualTo(1);
        assertThat(heardByB).isEmpty();
    }

    @Test
    void aRecordedHeartbeatDoesNotCountAgainAfterItsReceiverWasRestarted() throws Exception {
        Incarnations knownToA = new Incarnations();
        knownToA.hear("node-b", 3);
        Heartbeat hearing = new Heartbeat("node-a", 7, 1, Hearing.HEARS_YOU, 0);
        ByteBuffer recorded = new DatagramCodec(KEYS, "c1", "node-a", knownToA).encode("node-b", hearing);
        HeartbeatPaths before = nodeB();
        before.send("node-a", new Heartbeat("node-b", 3, 1, Hearing.HEARS_YOU_NOT, 0));
        inject(recorded, atB[0]);
        assertThat(next(heardByB)).isEqualTo(hearing);
        before.close();
        nodeB().send("node-a", new Heartbeat("node-b", 4, 1, Hearing.HEARS_YOU_NOT, 0));
        inject(recorded, atB[0]);
        assertThat(next(heardByB)).isEqualTo(ROUND_1);
    }

    @Test
    void twoNodesThatHearEachOtherSaySo() throws Exception {
        HeartbeatPaths a = nodeA();
        HeartbeatPaths b = nodeB();
        b.send("node-a", new Heartbeat("node-b", 3, 1, Hearing.HEARS_YOU_NOT, 0));
        next(heardByA);
        Heartbeat hearing = new Heartbeat("node-a", 7, 1, Hearing.HEARS_YOU, 0);
        a.send("node-b", hearing);
        assertThat(next(heardByB)).isEqualTo(hearing);
    }

    @Test
    void noiseAndStrangersAreCountedPerCauseAndThePathGoesOn() throws Exception {
        HeartbeatPaths b = nodeB();
        inject(ByteBuffer.wrap(new byte[90]), atB[0]);
        inject(ByteBuffer.wrap(new byte[1_400]), atB[0]);
        inject(
                new DatagramCodec(KEYS, "c1", "node-x", new Incarnations())
                        .encode("node-b", new Heartbeat("node-x", 1, 1, Hearing.HEARS_YOU_NOT, 1)),
                atB[0]);
        awaitDropped(b, 0, DropCause.NOT_ARK);
        awaitDropped(b, 0, DropCause.WRONG_SIZE);
        awaitDropped(b, 0, DropCause.UNKNOWN_SENDER);
        nodeA().send("node-b", ROUND_1);
        assertThat(next(heardByB)).isEqualTo(ROUND_1);
    }

    @Test
    void aNodeThatIsNotAPeerIsAnsweredWhereItGreetsFromUntilThePeersAreKnown() throws Exception {
        BlockingQueue<Datagram> heardByC = new LinkedBlockingQueue<>();
        InetSocketAddress[] atC = {free(), free()};
        HeartbeatPaths c = start("node-c", atC, "node-b", atB, new HeartbeatListener() {
            @Override
            public void heard(Datagram datagram, long at) {
                heardByC.add(datagram);
            }

            @Override
            public boolean answers(Hello stranger) {
                return stranger.standing() == Standing.WITH_LEADER;
            }
        });
        HeartbeatPaths a = start("node-a", atA, "node-c", atC, (datagram, at) -> heardByA.add(datagram));
        a.send("node-c", hello("node-a", Standing.EMPTY));
        awaitDropped(c, 0, DropCause.UNKNOWN_SENDER);
        a.send("node-c", hello("node-a", Standing.WITH_LEADER));
        assertThat(next(heardByC)).isEqualTo(hello("node-a", Standing.WITH_LEADER));
        next(heardByC); // over the other path
        c.send("node-a", hello("node-c", Standing.EMPTY));
        assertThat(next(heardByA)).isEqualTo(hello("node-c", Standing.EMPTY));

        c.peers(0, Map.of("node-b", atB[0]));
        assertThat(c.statistics().getFirst().peers()).containsOnlyKeys("node-b");
    }

    @Test
    void aHelloThatIsNotAdmittedDoesNotHideThoseOfThePeer() throws Exception {
        HeartbeatPaths b = start("node-b", atB, "node-a", atA, new HeartbeatListener() {
            @Override
            public void heard(Datagram datagram, long at) {
                heardByB.add(datagram);
            }

            @Override
            public boolean admits(Datagram datagram, InetSocketAddress sender, InetSocketAddress expected, long at) {
                return sender.equals(expected);
            }
        });
        var build = new Datagram.Build(5, "1.2");
        HeartbeatPaths clone = start("node-a", new InetSocketAddress[] {free(), free()}, "node-b", atB, (_, _) -> {});
        clone.news().publish("clone");
        clone.send("node-b", hello("node-a", Standing.EMPTY, 9, Hello.NONE, build));
        Hello original = hello("node-a", Standing.WITH_LEADER, 1, Hello.NONE, build);
        nodeA().send("node-b", original);
        assertThat(List.of(next(heardByB), next(heardByB))).containsOnly(original);
        assertThat(b.news().ofPeers()).isEqualTo(Map.of("node-a", new PeerNews.News(1, "")));
    }

    @Test
    void onlyHellosGoToAProbedAddress() throws Exception {
        nodeB();
        HeartbeatPaths a = start("node-a", atA, "node-b", new InetSocketAddress[] {free(), free()}, (_, _) -> {});
        a.probe(0, Map.of("node-b", atB[0]));
        a.send("node-b", ROUND_1);
        a.send("node-b", hello("node-a", Standing.WITHOUT_LEADER));
        assertThat(next(heardByB)).isEqualTo(hello("node-a", Standing.WITHOUT_LEADER));
    }

    private static Hello hello(String from, Standing standing) {
        return hello(from, standing, 1, Hello.NONE, new Datagram.Build(FormatLevels.NEWEST, ""));
    }

    private static Hello hello(String from, Standing standing, long number, UUID log, Datagram.Build build) {
        return new Hello(from, 1, number, new UUID(0, 1), standing, log, Datagram.Welcome.NONE, Hello.NONE, 0, build);
    }

    @Test
    void newsGoWithHellosToPeersWithTheSameLogThatReportTheirVersion() throws Exception {
        var log = new UUID(0, 7);
        var build = new Datagram.Build(5, "1.2");
        HeartbeatPaths a = nodeA();
        HeartbeatPaths b = nodeB();
        b.send("node-a", hello("node-b", Standing.WITH_LEADER, 1, log, build));
        a.news().publish("sent 4713");

        a.send("node-b", hello("node-a", Standing.WITH_LEADER, 1, log, new Datagram.Build(FormatLevels.NEWEST, "")));
        next(heardByB);
        assertThat(b.news().ofPeers()).isEmpty();
        a.send("node-b", hello("node-a", Standing.WITH_LEADER, 2, log, build));
        await().until(() -> !b.news().ofPeers().isEmpty());
        assertThat(b.news().ofPeers()).isEqualTo(Map.of("node-a", new PeerNews.News(1, "sent 4713")));
        a.send("node-b", hello("node-a", Standing.WITH_LEADER, 3, new UUID(0, 8), build));
        await().until(() -> b.news().ofPeers().isEmpty());
    }

    @Test
    void aPathThatCannotBeOpenedIsCountedTheOtherWorksAndItIsOpenedLater() throws Exception {
        DatagramSocket occupied = new DatagramSocket(atA[1]);
        HeartbeatPaths a = nodeA();
        nodeB();
        a.send("node-b", ROUND_1);
        assertThat(next(heardByB)).isEqualTo(ROUND_1);
        assertThat(a.statistics().get(1).open()).isFalse();
        assertThat(a.statistics().get(1).sendFailures()).isEqualTo(1);
        occupied.close();
        await().until(() -> a.statistics().get(1).open());
    }

    @Test
    void thatNoPathCanBeOpenedIsToldAtOnce() throws Exception {
        try (DatagramSocket first = new DatagramSocket(atA[0]);
                DatagramSocket second = new DatagramSocket(atA[1])) {
            assertThat(first.isBound() && second.isBound()).isTrue();
            assertThatThrownBy(this::nodeA)
                    .isInstanceOf(IOException.class)
                    .hasMessageContainingAll("No communication path", atA[0].toString(), "ark.nodes");
        }
    }

    @Test
    void aClosedPathGivesItsPortBack() throws Exception {
        nodeA().close();
        new DatagramSocket(atA[0]).close();
    }

    @Test
    void aListenerThatFailsDoesNotStopThePath() throws Exception {
        BlockingQueue<Datagram> heard = new LinkedBlockingQueue<>();
        start("node-b", atB, "node-a", atA, (datagram, at) -> {
            heard.add(datagram);
            throw new IllegalStateException("thrown by the test");
        });
        HeartbeatPaths a = nodeA();
        a.send("node-b", ROUND_1);
        next(heard);
        a.send("node-b", new Heartbeat("node-a", 7, 2, Hearing.HEARS_YOU_NOT, 0));
        assertThat(next(heard)).isEqualTo(new Heartbeat("node-a", 7, 2, Hearing.HEARS_YOU_NOT, 0));
    }

    private HeartbeatPaths nodeA() throws IOException {
        return start("node-a", atA, "node-b", atB, (datagram, at) -> heardByA.add(datagram));
    }

    private HeartbeatPaths nodeB() throws IOException {
        return start("node-b", atB, "node-a", atA, (datagram, at) -> heardByB.add(datagram));
    }

    private HeartbeatPaths start(
            String self, InetSocketAddress[] at, String peer, InetSocketAddress[] peerAt, HeartbeatListener listener)
            throws IOException {
        List<CommunicationPath> paths = List.of(
                new CommunicationPath(at[0], Map.of(peer, peerAt[0])),
                new CommunicationPath(at[1], Map.of(peer, peerAt[1])));
        HeartbeatPaths started = HeartbeatPaths.open(new Self(self, "c1", KEYS), paths, System::nanoTime, listener);
        open.add(started);
        return started;
    }

    private static Datagram next(BlockingQueue<Datagram> queue) throws InterruptedException {
        Datagram datagram = queue.poll(30, TimeUnit.SECONDS);
        assertThat(datagram).as("a datagram arrives").isNotNull();
        return Objects.requireNonNull(datagram);
    }

    private static void awaitHeard(HeartbeatPaths paths, int path, String from, long times) {
        await().until(() -> peer(paths, path, from).heard() == times);
    }

    private static void awaitDropped(HeartbeatPaths paths, int path, DropCause cause) {
        await().until(() -> paths.statistics().get(path).dropped().getOrDefault(cause, 0L) == 1);
    }

    private static PathStatistics.PeerOnPath peer(HeartbeatPaths paths, int path, String name) {
        return Objects.requireNonNull(paths.statistics().get(path).peers().get(name));
    }

    private static void inject(ByteBuffer bytes, InetSocketAddress to) throws IOException {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.send(bytes.duplicate(), to);
        }
    }

    private static InetSocketAddress free() {
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), socket.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }
}
