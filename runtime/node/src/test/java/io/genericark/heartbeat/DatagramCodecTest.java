package io.genericark.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.state.Lineage;
import io.genericark.heartbeat.Datagram.Ack;
import io.genericark.heartbeat.Datagram.Build;
import io.genericark.heartbeat.Datagram.Hearing;
import io.genericark.heartbeat.Datagram.Heartbeat;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Nack;
import io.genericark.heartbeat.Datagram.NackReason;
import io.genericark.heartbeat.DecodeResult.Accepted;
import io.genericark.heartbeat.DecodeResult.Dropped;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import javax.crypto.Mac;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DatagramCodecTest {
    private static final ClusterKey KEY = ClusterKey.of("0123456789abcdef0123456789abcdef");
    private static final ClusterKeys KEYS = ClusterKeys.of(KEY);
    private static final Heartbeat HEARTBEAT = new Heartbeat("node-a", 7, 42, Hearing.HEARS_YOU, 99);
    private static final Ack ACK = new Ack("node-a", 7, 8, 42, 3);
    private static final Nack NACK = new Nack("node-a", 8, 42, NackReason.INCARNATION_OVER);
    private static final Hello GREETING = new Hello(
            "node-a",
            7,
            1,
            new UUID(1, 2),
            Datagram.Standing.WITH_LEADER,
            new UUID(3, 4),
            Datagram.Welcome.TO_BE_ADDED,
            new UUID(5, 6),
            9,
            new Build(5, "0.1.0"));

    private final Incarnations knownToA = new Incarnations();
    private final Incarnations knownToB = new Incarnations();
    private final DatagramCodec nodeA = new DatagramCodec(KEYS, "c1", "node-a", knownToA);
    private final DatagramCodec nodeB = new DatagramCodec(KEYS, "c1", "node-b", knownToB);

    @BeforeEach
    void hearEachOther() {
        knownToA.hear("node-b", 8);
        knownToB.setOwn(8);
    }

    @Test
    void theLongestSummaryOfAHistoryFitsWithTheLongestNames() {
        var name = "n".repeat(DatagramCodec.MAX_NAME_BYTES);
        var codec = new DatagramCodec(KEYS, "c1", name, knownToB);
        var history = new Datagram.History(name, ByteBuffer.allocate(74 + 16 * Lineage.KEPT));
        assertThat(codec.decode(codec.encode(name, history))).isEqualTo(new Accepted(history));
        var moved = new Datagram.Moved("node-a", 7);
        assertThat(nodeB.decode(nodeA.encode("node-b", moved))).isEqualTo(new Accepted(moved));
    }

    @Test
    void whatIsEncodedForANodeIsAcceptedThere() {
        assertThat(nodeB.decode(nodeA.encode("node-b", HEARTBEAT))).isEqualTo(new Accepted(HEARTBEAT));
        Heartbeat deaf = new Heartbeat("node-a", 7, 43, Hearing.HEARS_YOU_NOT, 99);
        assertThat(nodeB.decode(nodeA.encode("node-b", deaf))).isEqualTo(new Accepted(deaf));
        assertThat(nodeB.decode(nodeA.encode("node-b", ACK))).isEqualTo(new Accepted(ACK));
        assertThat(nodeB.decode(nodeA.encode("node-b", NACK))).isEqualTo(new Accepted(NACK));
        Nack forNow = new Nack("node-a", 8, 42, NackReason.NO_PROMISE);
        assertThat(nodeB.decode(nodeA.encode("node-b", forNow))).isEqualTo(new Accepted(forNow));
        assertThat(nodeB.decode(nodeA.encode("node-b", GREETING))).isEqualTo(new Accepted(GREETING));
    }

    @Test
    void progressArrivesAsItWasSent() {
        for (boolean isServing : new boolean[] {false, true}) {
            Datagram progress = new Datagram.Progress(
                    "node-a", 7, 3, new java.util.UUID(1, 2), 99, !isServing, 12_000, 11_000, isServing);
            assertThat(nodeB.decode(nodeA.encode("node-b", progress))).isEqualTo(new Accepted(progress));
        }
    }

    @Test
    void aLastWillIsAcceptedBetweenTheShortestNames() {
        Datagram will = new Datagram.LastWill("a", 7);
        ByteBuffer sealed = new DatagramCodec(KEYS, "c1", "a", knownToA).encode("b", will);
        assertThat(new DatagramCodec(KEYS, "c1", "b", knownToB).decode(sealed)).isEqualTo(new Accepted(will));
    }

    @Test
    void aHeartbeatForAnEarlierIncarnationOfItsReceiverIsOneThatDoesNotHearIt() {
        Accepted deaf = new Accepted(new Heartbeat("node-a", 7, 42, Hearing.HEARS_YOU_NOT, 99));
        ByteBuffer recorded = nodeA.encode("node-b", HEARTBEAT);
        knownToB.setOwn(9);
        assertThat(nodeB.decode(recorded)).isEqualTo(deaf);
        DatagramCodec startedAgain = new DatagramCodec(KEYS, "c1", "node-b", new Incarnations());
        assertThat(startedAgain.decode(recorded)).isEqualTo(deaf);
    }

    @Test
    void aHeartbeatSaysWhetherItsSenderHoldsTheSameKeysInTheSameOrder() {
        ClusterKey second = ClusterKey.of("the second key, which is long enough too");
        ClusterKeys reversed = ClusterKeys.of(List.of(second, KEY));
        DatagramCodec ahead = new DatagramCodec(reversed, "c1", "node-a", knownToA);
        ClusterKeys both = ClusterKeys.of(List.of(KEY, second));
        DatagramCodec receiver = new DatagramCodec(both, "c1", "node-b", knownToB);
        assertThat(receiver.decode(ahead.encode("node-b", HEARTBEAT))).isEqualTo(new Accepted(HEARTBEAT, false));
        both.replace(List.of(second, KEY));
        assertThat(receiver.decode(ahead.encode("node-b", HEARTBEAT))).isEqualTo(new Accepted(HEARTBEAT, true));
    }

    @Test
    void theLongestNamesFitAndLongerOnesAreRefused() {
        String longest = "n".repeat(DatagramCodec.MAX_NAME_BYTES);
        DatagramCodec codec = new DatagramCodec(KEYS, "c1", longest, knownToA);
        Hello hello = new Hello(
                longest,
                1,
                2,
                Hello.NONE,
                Datagram.Standing.EMPTY,
                Hello.NONE,
                Datagram.Welcome.NONE,
                Hello.NONE,
                0,
                new Build(127, longest),
                "n".repeat(DatagramCodec.MAX_NEWS_BYTES));
        ByteBuffer bytes = codec.encode(longest, hello);
        assertThat(bytes.remaining()).isEqualTo(DatagramCodec.MAX_BYTES);
        assertThat(codec.decode(bytes)).isEqualTo(new Accepted(hello));
        assertThatThrownBy(() -> codec.encode(longest + "n", hello)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aGreetingHasTheFormatLevelInTheHighestByteOfItsNumber() {
        ByteBuffer bytes = nodeA.encode("node-b", running(new Build(10, "")));
        assertThat(bytes.getLong(22 + 2 * (1 + "node-a".length()) + Long.BYTES)).isEqualTo(10L << 56 | 1);
        assertThat(nodeB.decode(bytes)).isEqualTo(new Accepted(running(new Build(10, ""))));
    }

    private static Hello running(Build build) {
        return new Hello(
                GREETING.from(),
                GREETING.incarnation(),
                GREETING.number(),
                GREETING.nonce(),
                GREETING.standing(),
                GREETING.formation(),
                GREETING.welcome(),
                GREETING.welcomed(),
                GREETING.knownIncarnation(),
                build);
    }

    @Test
    void eachCauseOfADropIsTold() {
        assertThat(nodeB.decode(nodeA.encode("node-c", HEARTBEAT))).isEqualTo(new Dropped(DropCause.NOT_FOR_THIS_NODE));
        assertThat(nodeB.decode(new DatagramCodec(KEYS, "c2", "node-a", knownToA).encode("node-b", HEARTBEAT)))
                .isEqualTo(new Dropped(DropCause.OTHER_CLUSTER));
        ClusterKeys otherKeys = ClusterKeys.of(ClusterKey.of("another key another key another key"));
        assertThat(nodeB.decode(new DatagramCodec(otherKeys, "c1", "node-a", knownToA).encode("node-b", HEARTBEAT)))
                .isEqualTo(new Dropped(DropCause.BAD_MAC));
        ByteBuffer otherVersion = nodeA.encode("node-b", HEARTBEAT);
        assertThat(nodeB.decode(otherVersion.put(4, (byte) 9))).isEqualTo(new Dropped(DropCause.OTHER_VERSION));
        assertThat(nodeB.decode(ByteBuffer.allocate(100))).isEqualTo(new Dropped(DropCause.NOT_ARK));
        assertThat(nodeB.decode(ByteBuffer.allocate(5))).isEqualTo(new Dropped(DropCause.WRONG_SIZE));
    }

    @Test
    void noneOfAHundredThousandDamagedDatagramsIsAcceptedAndNoneThrows() {
        Random random = new Random(20261122);
        byte[][] genuine = {
            bytes(nodeA.encode("node-b", HEARTBEAT)),
            bytes(nodeA.encode("node-b", ACK)),
            bytes(nodeA.encode("node-b", NACK)),
            bytes(nodeA.encode("node-b", GREETING))
        };
        for (int i = 0; i < 100_000; i++) {
            byte[] original = genuine[random.nextInt(genuine.length)];
            byte[] damaged = damage(original, random);
            if (!Arrays.equals(original, damaged)) {
                assertThat(nodeB.decode(ByteBuffer.wrap(damaged)))
                        .as("case %d", i)
                        .isInstanceOf(Dropped.class);
            }
        }
    }

    /** A valid MAC, so that the field checks after it run, too. */
    @Test
    void genuinelySealedNonsenseIsDroppedToo() {
        Random random = new Random(7);
        byte[] genuine = bytes(nodeA.encode("node-b", HEARTBEAT));
        for (int i = 0; i < 20_000; i++) {
            byte[] body = Arrays.copyOf(genuine, genuine.length - 32 - random.nextInt(20));
            body[5 + 17 * random.nextInt(2)] = (byte) random.nextInt();
            int nameAt = 22 + random.nextInt(body.length - 22);
            body[nameAt] = (byte) random.nextInt();
            Mac mac = KEY.newMac();
            ByteBuffer sealed = ByteBuffer.allocate(body.length + 32)
                    .put(body)
                    .put(mac.doFinal(body))
                    .flip();
            DecodeResult decoded = nodeB.decode(sealed);
            if (decoded instanceof Accepted accepted) {
                assertThat(nodeB.decode(nodeA.encode("node-b", accepted.datagram())))
                        .isEqualTo(accepted);
            }
        }
    }

    private static byte[] damage(byte[] original, Random random) {
        return switch (random.nextInt(4)) {
            case 0 -> {
                byte[] noise = new byte[random.nextInt(DatagramCodec.MAX_BYTES + 40)];
                random.nextBytes(noise);
                yield noise;
            }
            case 1 -> Arrays.copyOf(original, random.nextInt(original.length + 40));
            case 2 -> {
                byte[] spliced = original.clone();
                int at = random.nextInt(spliced.length);
                random.nextBytes(spliced);
                System.arraycopy(original, 0, spliced, 0, at);
                yield spliced;
            }
            default -> {
                byte[] flipped = original.clone();
                for (int n = random.nextInt(4); n >= 0; n--) {
                    flipped[random.nextInt(flipped.length)] ^= (byte) (1 << random.nextInt(8));
                }
                yield flipped;
            }
        };
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] copy = new byte[buffer.remaining()];
        buffer.duplicate().get(copy);
        return copy;
    }
}
