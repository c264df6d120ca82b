package io.genericark.heartbeat;

import io.genericark.heartbeat.Datagram.Build;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.heartbeat.Datagram.Welcome;
import io.genericark.heartbeat.DecodeResult.Accepted;
import io.genericark.heartbeat.DecodeResult.Dropped;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a hello, in bytes. The highest byte of its number is the format level of the sender.
 * After them come the version in words and the news (length 2 + UTF-8); both may be missing, and what follows them is ignored.
 */
final class HelloFields {
    /** Indexed by their byte values. */
    private static final List<Standing> STANDINGS =
            List.of(Standing.EMPTY, Standing.WITHOUT_LEADER, Standing.WITH_LEADER);

    private static final List<Welcome> WELCOMES =
            List.of(Welcome.NONE, Welcome.AS_FOUNDER, Welcome.TO_BE_ADDED, Welcome.NOT_A_NODE);

    private static final int LEVEL_SHIFT = 56;
    private static final long NUMBER = (1L << LEVEL_SHIFT) - 1;

    private HelloFields() {}

    static void put(ByteBuffer out, Hello g) {
        long level = g.build().formatLevel();
        out.putLong(g.incarnation()).putLong(level << LEVEL_SHIFT | g.number()).putLong(g.knownIncarnation());
        put(out, g.nonce());
        put(out, g.formation());
        put(out, g.welcomed());
        out.put((byte) STANDINGS.indexOf(g.standing())).put((byte) WELCOMES.indexOf(g.welcome()));
        if (!g.build().version().isEmpty()) {
            DatagramCodec.putName(out, g.build().version());
            byte[] news = g.news().getBytes(StandardCharsets.UTF_8);
            out.putShort((short) news.length).put(news);
        }
    }

    static DecodeResult read(String from, ByteBuffer body) {
        long incarnation = body.getLong();
        long levelAndNumber = body.getLong();
        long known = body.getLong();
        UUID nonce = uuid(body);
        UUID formation = uuid(body);
        UUID welcomed = uuid(body);
        int standing = body.get();
        int welcome = body.get();
        if (standing < 0 || standing >= STANDINGS.size() || welcome < 0 || welcome >= WELCOMES.size()) {
            return new Dropped(DropCause.MALFORMED);
        }
        String version = body.hasRemaining() ? DatagramCodec.name(body) : "";
        String news = news(body);
        if (version == null || news == null) {
            return new Dropped(DropCause.MALFORMED);
        }
        return new Accepted(new Hello(
                from,
                incarnation,
                levelAndNumber & NUMBER,
                nonce,
                STANDINGS.get(standing),
                formation,
                WELCOMES.get(welcome),
                welcomed,
                known,
                new Build((int) (levelAndNumber >>> LEVEL_SHIFT), version),
                news));
    }

    private static @Nullable String news(ByteBuffer body) {
        if (body.remaining() < Short.BYTES) {
            return "";
        }
        int length = body.getShort();
        if (length < 0 || length > body.remaining()) {
            return null;
        }
        byte[] bytes = new byte[length];
        body.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static void put(ByteBuffer out, UUID id) {
        out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    private static UUID uuid(ByteBuffer body) {
        return new UUID(body.getLong(), body.getLong());
    }
}
