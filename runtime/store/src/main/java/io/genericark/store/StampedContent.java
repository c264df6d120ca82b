package io.genericark.store;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Content as it is stored: after one line with a random stamp, and with that of the write before. So no two writes store the same bytes, and
 * a writer recognises its own write, even if somebody has replaced it already.
 *
 * <p>The version of an object is what its service compares, and the two stamps.
 *
 * @param content read-only
 */
public record StampedContent(String stamp, String previous, ByteBuffer content) {
    private static final String FORMAT = "ark.store/1";
    private static final String NONE = "00000000-0000-0000-0000-000000000000";
    private static final String STAMP = "([0-9a-f-]{" + NONE.length() + "})";
    private static final Pattern FIRST_LINE = Pattern.compile(FORMAT + " " + STAMP + " " + STAMP + "\n");
    private static final Pattern VERSION = Pattern.compile("(.*) " + STAMP + " " + STAMP);
    private static final int LINE_LENGTH = FORMAT.length() + 2 * (1 + NONE.length()) + 1;

    public StampedContent {
        content = content.asReadOnlyBuffer();
    }

    /** The first content of an object. */
    public static StampedContent first(ByteBuffer content) {
        return new StampedContent(UUID.randomUUID().toString(), NONE, content);
    }

    /** Content that is to replace a version. */
    public static StampedContent over(String version, ByteBuffer content) {
        Matcher matcher = VERSION.matcher(version);
        String previous = matcher.matches() ? String.valueOf(matcher.group(2)) : NONE;
        return new StampedContent(UUID.randomUUID().toString(), previous, content);
    }

    /** The opposite of {@link #bytes}; empty if the bytes are something else. */
    public static Optional<StampedContent> read(ByteBuffer bytes) {
        if (bytes.remaining() < LINE_LENGTH) {
            return Optional.empty();
        }
        ByteBuffer line = bytes.slice(bytes.position(), LINE_LENGTH);
        Matcher matcher = FIRST_LINE.matcher(StandardCharsets.ISO_8859_1.decode(line));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        ByteBuffer rest = bytes.slice(bytes.position() + LINE_LENGTH, bytes.remaining() - LINE_LENGTH);
        return Optional.of(
                new StampedContent(String.valueOf(matcher.group(1)), String.valueOf(matcher.group(2)), rest));
    }

    /** What is stored. */
    public ByteBuffer bytes() {
        byte[] line = (FORMAT + " " + stamp + " " + previous + "\n").getBytes(StandardCharsets.ISO_8859_1);
        return ByteBuffer.allocate(line.length + content.remaining())
                .put(line)
                .put(content.duplicate())
                .flip();
    }

    /** The version of an object with this content. */
    public String version(String compared) {
        return compared + " " + stamp + " " + previous;
    }

    /** What the service compares, of a version. */
    public static String compared(String version) {
        Matcher matcher = VERSION.matcher(version);
        return matcher.matches() ? String.valueOf(matcher.group(1)) : version;
    }

    /** Whether a version of the stored object is the one that this very write has produced. */
    public boolean isOf(String version) {
        return version.endsWith(" " + stamp + " " + previous);
    }

    /** Whether the version has replaced this very write. */
    public boolean isBefore(String version) {
        return version.endsWith(" " + stamp);
    }
}
