package io.genericark.heartbeat;

import io.genericark.heartbeat.Datagram.Ack;
import io.genericark.heartbeat.Datagram.Hearing;
import io.genericark.heartbeat.Datagram.Heartbeat;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.LastWill;
import io.genericark.heartbeat.Datagram.Nack;
import io.genericark.heartbeat.Datagram.NackReason;
import io.genericark.heartbeat.Datagram.Progress;
import io.genericark.heartbeat.DecodeResult.Accepted;
import io.genericark.heartbeat.DecodeResult.Dropped;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.UUID;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a datagram. Not thread-safe (it keeps a MAC for each key); one per thread.
 *
 * <p>Layout, big endian: magic (4), version (1), type (1), cluster (8, the head of its id's SHA-256), fingerprint of the
 * sender's cluster keys (8), sender (length 1 + UTF-8), receiver (likewise), the fields of the record in order (in a
 * heartbeat after the sender's incarnation the receiver's), HMAC-SHA256 over all before it (32) with the first of the cluster
 * keys; the others are accepted, too.
 */
final class DatagramCodec {
    static final int MAX_NAME_BYTES = 63;

    /** The size limit of the news in a datagram, chosen so that the longest hello still fits into one packet. */
    static final int MAX_NEWS_BYTES = 900;

    private static final int HEARTBEAT_BYTES = 4 * Long.BYTES + 1;
    private static final int ACK_BYTES = 4 * Long.BYTES;
    private static final int NACK_BYTES = 2 * Long.BYTES + 1;
    private static final int LAST_WILL_BYTES = Long.BYTES;
    private static final int HELLO_BYTES = 3 * Long.BYTES + 3 * 2 * Long.BYTES + 2;
    private static final int HAS_LEADER = 1;
    private static final int IS_SERVING = 2;
    private static final int PROGRESS_BYTES = 7 * Long.BYTES + 1;
    private static final int HEAD_BYTES = 22;
    private static final int MAC_BYTES = 32;
    private static final int MIN_BYTES = HEAD_BYTES + 2 * (1 + 1) + LAST_WILL_BYTES + MAC_BYTES;
    static final int MAX_BYTES =
            HEAD_BYTES + 3 * (1 + MAX_NAME_BYTES) + HELLO_BYTES + Short.BYTES + MAX_NEWS_BYTES + MAC_BYTES;

    private static final int MAGIC = 0x41524b48; // "ARKH"
    private static final byte VERSION = 2;
    private static final byte HEARTBEAT = 1;
    private static final byte ACK = 2;
    private static final byte NACK = 3;
    private static final byte HELLO = 4;
    private static final byte LAST_WILL = 5;
    private static final byte PROGRESS = 6;
    private static final byte HISTORY = 7;
    private static final byte MOVED = 8;
    private static final byte HEARS = 1;
    private static final byte HEARS_NOT = 0;
    private static final byte OVER = 1;
    private static final byte NO_PROMISE = 0;

    private final ClusterKeys keys;
    private List<ClusterKey> macsOf = List.of();
    private List<Mac> macs = List.of();
    private long fingerprint;
    private final Incarnations incarnations;
    private final long cluster;
    private final String self;

    DatagramCodec(ClusterKeys keys, String clusterId, String self, Incarnations incarnations) {
        this.keys = keys;
        this.incarnations = incarnations;
        this.cluster = head(clusterId);
        this.self = self;
    }

    /** The sealed bytes of {@code datagram} for the node {@code to}, ready to be sent. */
    ByteBuffer encode(String to, Datagram datagram) {
        Mac mac = macs().getFirst();
        ByteBuffer out = ByteBuffer.allocate(MAX_BYTES);
        out.putInt(MAGIC).put(VERSION).put(type(datagram)).putLong(cluster).putLong(fingerprint);
        putName(out, datagram.from());
        putName(out, to);
        switch (datagram) {
            case Heartbeat h ->
                out.putLong(h.incarnation())
                        .putLong(incarnations.of(to))
                        .putLong(h.round())
                        .put(h.hearing() == Hearing.HEARS_YOU ? HEARS : HEARS_NOT)
                        .putLong(h.appliedIndex());
            case Ack a ->
                out.putLong(a.fromIncarnation())
                        .putLong(a.toIncarnation())
                        .putLong(a.round())
                        .putLong(a.votersVersion());
            case Nack n ->
                out.putLong(n.toIncarnation())
                        .putLong(n.round())
                        .put(n.reason() == NackReason.INCARNATION_OVER ? OVER : NO_PROMISE);
            case Datagram.History h -> out.put(h.summary().duplicate());
            case Datagram.Moved m -> out.putLong(m.incarnation());
            case Hello g -> HelloFields.put(out, g);
            case LastWill w -> out.putLong(w.incarnation());
            case Progress p ->
                out.putLong(p.incarnation())
                        .putLong(p.number())
                        .putLong(p.formation().getMostSignificantBits())
                        .putLong(p.formation().getLeastSignificantBits())
                        .putLong(p.appliedIndex())
                        .put((byte) ((p.hasLeader() ? HAS_LEADER : 0) | (p.isServing() ? IS_SERVING : 0)))
                        .putLong(p.diskStuckMillis())
                        .putLong(p.logStuckMillis());
        }
        mac.update(out.array(), 0, out.position());
        return out.put(mac.doFinal()).flip();
    }

    /** Reads {@code in} from its position to its limit. Never throws: what is not genuine is dropped with a cause. */
    DecodeResult decode(ByteBuffer in) {
        if (in.remaining() < MIN_BYTES || in.remaining() > MAX_BYTES) {
            return new Dropped(DropCause.WRONG_SIZE);
        }
        ByteBuffer body = in.slice(in.position(), in.remaining() - MAC_BYTES);
        if (body.getInt() != MAGIC) {
            return new Dropped(DropCause.NOT_ARK);
        }
        if (body.get() != VERSION) {
            return new Dropped(DropCause.OTHER_VERSION);
        }
        byte type = body.get();
        if (body.getLong() != cluster) {
            return new Dropped(DropCause.OTHER_CLUSTER);
        }
        if (!isGenuine(in)) {
            return new Dropped(DropCause.BAD_MAC);
        }

        boolean sameKeys = body.getLong() == fingerprint;
        return fields(type, body, sameKeys);
    }

    private DecodeResult fields(byte type, ByteBuffer body, boolean sameKeys) {
        String from = name(body);
        String to = name(body);
        if (from == null || to == null) {
            return new Dropped(DropCause.MALFORMED);
        }
        if (!to.equals(self)) {
            return new Dropped(DropCause.NOT_FOR_THIS_NODE);
        }
        if (type == HEARTBEAT && body.remaining() == HEARTBEAT_BYTES) {
            return heartbeat(from, body, sameKeys);
        }
        if (type == HISTORY) {
            return new Accepted(new Datagram.History(
                    from, ByteBuffer.allocate(body.remaining()).put(body).flip()));
        }
        if (type == MOVED && body.remaining() == Long.BYTES) {
            return new Accepted(new Datagram.Moved(from, body.getLong()));
        }
        if (type == ACK && body.remaining() == ACK_BYTES) {
            return new Accepted(new Ack(from, body.getLong(), body.getLong(), body.getLong(), body.getLong()));
        }
        if (type == NACK && body.remaining() == NACK_BYTES) {
            return nack(from, body);
        }
        if (type == LAST_WILL && body.remaining() == LAST_WILL_BYTES) {
            return new Accepted(new LastWill(from, body.getLong()));
        }
        if (type == PROGRESS && body.remaining() == PROGRESS_BYTES) {
            return new Accepted(progress(from, body));
        }
        if (type == HELLO && body.remaining() >= HELLO_BYTES) {
            return HelloFields.read(from, body);
        }
        return new Dropped(DropCause.MALFORMED);
    }

    private static DecodeResult nack(String from, ByteBuffer body) {
        long toIncarnation = body.getLong();
        long round = body.getLong();
        byte reason = body.get();
        if (reason != OVER && reason != NO_PROMISE) {
            return new Dropped(DropCause.MALFORMED);
        }
        return new Accepted(new Nack(
                from, toIncarnation, round, reason == OVER ? NackReason.INCARNATION_OVER : NackReason.NO_PROMISE));
    }

    private DecodeResult heartbeat(String from, ByteBuffer body, boolean sameKeys) {
        long incarnation = body.getLong();
        long toIncarnation = body.getLong();
        long round = body.getLong();
        byte hears = body.get();
        if (hears != HEARS && hears != HEARS_NOT) {
            return new Dropped(DropCause.MALFORMED);
        }
        boolean hearsThisOne = hears == HEARS && incarnations.isOwn(toIncarnation);
        Hearing hearing = hearsThisOne ? Hearing.HEARS_YOU : Hearing.HEARS_YOU_NOT;
        return new Accepted(new Heartbeat(from, incarnation, round, hearing, body.getLong()), sameKeys);
    }

    private boolean isGenuine(ByteBuffer in) {
        int macAt = in.limit() - MAC_BYTES;
        byte[] found = new byte[MAC_BYTES];
        in.get(macAt, found);
        for (Mac mac : macs()) {
            mac.update(in.slice(in.position(), macAt - in.position()));
            if (MessageDigest.isEqual(mac.doFinal(), found)) {
                return true;
            }
        }
        return false;
    }

    private List<Mac> macs() {
        List<ClusterKey> inForce = keys.inForce();
        if (!inForce.equals(macsOf)) {
            macs = inForce.stream().map(ClusterKey::newMac).toList();
            macsOf = inForce;
            fingerprint = ClusterKeys.fingerprint(inForce);
        }
        return macs;
    }

    private static byte type(Datagram datagram) {
        return switch (datagram) {
            case Heartbeat heartbeat -> HEARTBEAT;
            case Datagram.History history -> HISTORY;
            case Datagram.Moved moved -> MOVED;
            case Ack ack -> ACK;
            case Nack nack -> NACK;
            case Hello hello -> HELLO;
            case LastWill will -> LAST_WILL;
            case Progress progress -> PROGRESS;
        };
    }

    private static Progress progress(String from, ByteBuffer body) {
        long incarnation = body.getLong();
        long number = body.getLong();
        UUID formation = new UUID(body.getLong(), body.getLong());
        long appliedIndex = body.getLong();
        byte flags = body.get();
        return new Progress(
                from,
                incarnation,
                number,
                formation,
                appliedIndex,
                (flags & HAS_LEADER) != 0,
                body.getLong(),
                body.getLong(),
                (flags & IS_SERVING) != 0);
    }

    static void putName(ByteBuffer out, String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length > MAX_NAME_BYTES) {
            throw new IllegalArgumentException("A name has 1 to " + MAX_NAME_BYTES + " bytes: '" + name + "'");
        }
        out.put((byte) bytes.length).put(bytes);
    }

    static @Nullable String name(ByteBuffer body) {
        int length = body.hasRemaining() ? body.get() : 0;
        if (length <= 0 || length > body.remaining()) {
            return null;
        }
        byte[] bytes = new byte[length];
        body.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static long head(String clusterId) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(clusterId.getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(digest).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java runtime has SHA-256", e);
        }
    }
}
