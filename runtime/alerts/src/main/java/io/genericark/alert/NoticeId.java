package io.genericark.alert;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.zip.CRC32;

/**
 * The name of a notice, the same on every node.
 *
 * @param index of the command that led to it; for what a node notices alone, the time
 * @param code tells the notices of one command apart
 */
public record NoticeId(long index, int code) implements Comparable<NoticeId> {
    private static final Comparator<NoticeId> ORDER =
            Comparator.comparingLong(NoticeId::index).thenComparingInt(NoticeId::code);

    /** @param about a text that tells apart the notices of one command */
    public static NoticeId of(long index, String about) {
        var sum = new CRC32();
        sum.update(about.getBytes(StandardCharsets.UTF_8));
        return new NoticeId(index, (int) sum.getValue());
    }

    /** Reads what {@link #toString} has written; throws an {@link IllegalArgumentException} for everything else. */
    public static NoticeId parse(String text) {
        var mark = text.indexOf('-');
        return new NoticeId(
                Long.parseLong(text.substring(0, Math.max(0, mark))),
                Integer.parseUnsignedInt(text.substring(mark + 1), 16));
    }

    @Override
    public int compareTo(NoticeId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return index + "-" + Integer.toHexString(code);
    }
}
