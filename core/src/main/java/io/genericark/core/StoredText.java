package io.genericark.core;

/** Measures and shortens the texts that the replicated state keeps. Replicas decide by these results, so a change needs a {@code Feature}. */
public final class StoredText {
    /** Ends a text that was shortened. */
    public static final String MARK = " [...]";

    /** No value of a message gets less, so tags and names stay whole. */
    private static final int LEAST_PER_VALUE = 90;

    /** A message with more values is a list, and is shortened as one text. */
    private static final int MOST_VALUES = 20;

    private StoredText() {}

    /** The size of the text as JSON in UTF-8, or slightly more. */
    public static long bytes(String text) {
        var bytes = 0L;
        for (var i = 0; i < text.length(); i++) {
            bytes += bytes(text.charAt(i));
        }
        return bytes;
    }

    private static int bytes(char c) {
        if (c < 0x80) {
            return c < ' ' ? 6 : c == '"' || c == '\\' ? 2 : 1;
        }
        return c < 0x800 ? 2 : 3;
    }

    public static long bytes(Message message) {
        var bytes = bytes(message.template());
        for (var value : message.values()) {
            bytes += bytes(value);
        }
        return bytes;
    }

    /** The text itself if it has at most so many bytes; otherwise its beginning and the {@link #MARK}. */
    public static String shortened(String text, long most) {
        if (bytes(text) <= most) {
            return text;
        }
        var end = 0;
        for (var left = most - MARK.length(); left >= bytes(text.charAt(end)); end++) {
            left -= bytes(text.charAt(end));
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(end)) ? Math.max(0, end - 1) : end) + MARK;
    }

    /** Shortens a message to about {@code most} bytes. Only its values are cut, so that it keeps its ids and can be translated. */
    public static Message shortened(Message message, long most) {
        var excess = bytes(message) - most;
        var values = message.values();
        if (excess <= 0 || (values.isEmpty() && !message.name().isEmpty())) {
            return message;
        }
        if (values.isEmpty() || values.size() > MOST_VALUES) {
            return message.withText(shortened(message.text(), most));
        }
        var share = Math.max(LEAST_PER_VALUE, most / values.size());
        var shorter = values.stream().map(value -> shortened(value, Math.max(share, bytes(value) - excess)));
        return message.withValues(shorter.toList());
    }

    /** Whether the stored text is the whole one, or a shortened form of it. */
    public static boolean standsFor(String stored, String whole) {
        var from = 0;
        var found = 0;
        for (var mark = stored.indexOf(MARK); mark >= 0; mark = stored.indexOf(MARK, from)) {
            var at = whole.indexOf(stored.substring(from, mark), found);
            if (at < 0 || (from == 0 && at > 0)) {
                return false;
            }
            found = at + mark - from;
            from = mark + MARK.length();
        }
        return from == 0 ? stored.equals(whole) : whole.endsWith(stored.substring(from));
    }
}
