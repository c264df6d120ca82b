package io.genericark.guard;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * What the guard sends to the other nodes when its node has died and everything is released, so that they take over without waiting for the
 * lease. Whoever has these bytes can make them take over: they go through the guard's pipe only, and into no log.
 *
 * @param longestCallMillis how long a call that a kit has sent may still take effect
 * @param callsFile tells whether such a call may be under way: {@link io.genericark.release.CallsInFlight}
 * @param datagrams sealed by the node, for each address of each peer
 */
public record LastWill(long longestCallMillis, Path callsFile, Map<InetSocketAddress, ByteBuffer> datagrams) {
    /** A will that sends nothing. */
    public static final LastWill NONE = new LastWill(0, Path.of("/"), Map.of());

    /** Copies the map. */
    public LastWill {
        datagrams = Map.copyOf(datagrams);
    }

    /** {@code MILLIS FILE ADDRESS,PORT,BASE64 ...} */
    String format() {
        return longestCallMillis + " "
                + LineEscape.of(callsFile.toAbsolutePath().toString())
                + datagrams.entrySet().stream()
                        .map(each -> " "
                                + Objects.requireNonNull(each.getKey().getAddress())
                                        .getHostAddress() + "," + each.getKey().getPort() + ","
                                + base64(each.getValue()))
                        .collect(Collectors.joining());
    }

    private static String base64(ByteBuffer datagram) {
        byte[] bytes = new byte[datagram.remaining()];
        datagram.duplicate().get(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** The opposite of {@link #format}; an IllegalArgumentException says what is wrong. */
    static LastWill parse(String text) {
        List<String> words = List.of(text.split(" ", -1));
        if (words.size() < 2) {
            throw new IllegalArgumentException("no time, or no file");
        }
        Map<InetSocketAddress, ByteBuffer> datagrams = new HashMap<>();
        for (String word : words.subList(2, words.size())) {
            String[] parts = word.split(",", -1);
            if (parts.length != 3) {
                throw new IllegalArgumentException("a datagram needs an address, a port and its bytes");
            }
            datagrams.put(
                    new InetSocketAddress(InetAddress.ofLiteral(parts[0]), Integer.parseInt(parts[1])),
                    ByteBuffer.wrap(Base64.getDecoder().decode(parts[2])));
        }
        return new LastWill(Long.parseLong(words.getFirst()), Path.of(LineEscape.text(words.get(1))), datagrams);
    }

    @Override
    public String toString() {
        return "last will for " + datagrams.keySet();
    }
}
