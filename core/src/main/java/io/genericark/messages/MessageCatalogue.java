package io.genericark.messages;

import io.genericark.core.Message;
import io.genericark.core.MessageCause;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.messages.CatalogueEntry.Explanation;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The numbers of events, problems and alerts, with cause and action. Read from {@code catalogue.txt} on first use. Thread-safe. */
public final class MessageCatalogue {
    private static final String PREFIX = "ARK";

    /** The beginning of a template whose first value is a whole sentence, followed by a reason or advice. */
    private static final Pattern CONTINUATION = Pattern.compile("\\{}(?:[:;.,] | \\(|\\z)");

    private final SortedMap<String, CatalogueEntry> entries = new TreeMap<>();

    private static final class Shipped {
        static final MessageCatalogue CATALOGUE =
                new MessageCatalogue(new String(Language.resource("catalogue.txt"), StandardCharsets.UTF_8));
    }

    /** Throws an {@link IllegalArgumentException} for an entry that is incomplete, and for a number that is used twice. */
    MessageCatalogue(String file) {
        for (var block : file.split("\n\n", -1)) {
            var lines = block.lines().filter(line -> !line.startsWith("#")).toList();
            if (!lines.isEmpty()) {
                add(entry(lines));
            }
        }
    }

    public static MessageCatalogue get() {
        return Shipped.CATALOGUE;
    }

    /** Does the work of the first {@link #numberOf} in advance. */
    public static void loadNumbers() {
        var _ = numberOf(Message.of(MessageId.SERVICE_MOVED));
    }

    /** Returns the number of the message's first sentence, or an empty string if it has none. */
    public static String numberOf(Message message) {
        var first = firstSentence(message);
        var id = first.id();
        if (id == MessageId.NODE_PROBLEM
                && !first.values().isEmpty()) { // it has the same number on its node and in the cluster
            var own = numberOf(first.values().getLast());
            return own.isEmpty() ? id.number() : own;
        }
        if (id != null && !MessageCause.canRenumber(id)) {
            return id.number();
        }
        var byCause = numberByCause(message);
        return byCause.isPresent() ? byCause.get() : TextNumbers.SHIPPED.of(message); // it may have an earlier wording
    }

    /** The number that a {@link MessageCause} gives the message. The cause is the last value of its first sentence, or follows that sentence. */
    static Optional<String> numberByCause(Message message) {
        var id = firstSentence(message).id();
        return id == null
                ? Optional.empty()
                : beginnings(message)
                        .filter(part -> !part.values().isEmpty())
                        .flatMap(part -> beginnings(part.values().getLast()))
                        .flatMap(part -> MessageCause.of(part).flatMap(cause -> cause.numberOf(id)).stream())
                        .findFirst();
    }

    private static Message firstSentence(Message message) {
        return beginnings(message).filter(part -> part.id() != null).findFirst().orElse(message);
    }

    /** The message, then the sentence that it continues with a reason or advice, and so on. */
    private static Stream<Message> beginnings(Message message) {
        var continues = !message.values().isEmpty()
                && CONTINUATION.matcher(message.template()).lookingAt();
        return Stream.concat(
                Stream.of(message), continues ? beginnings(message.values().getFirst()) : Stream.empty());
    }

    /** Returns the number of a text that was stored without its template, or an empty string if it has none. */
    static String numberOf(String text) {
        return TextNumbers.SHIPPED.of(text);
    }

    /** The text as a line of a log: behind its number, if it has one. */
    public static String numbered(Message message) {
        return (numberOf(message) + " " + message).strip();
    }

    /** All entries, in the order of their numbers. */
    public List<CatalogueEntry> entries() {
        return List.copyOf(entries.values());
    }

    /** @param number in any case and width, with or without {@code ARK} */
    public Optional<CatalogueEntry> entry(String number) {
        var typed = Normalizer.normalize(number, Normalizer.Form.NFKC).strip().toUpperCase(Locale.ROOT);
        return Optional.ofNullable(entries.get(typed.startsWith(PREFIX) ? typed : PREFIX + typed));
    }

    private void add(CatalogueEntry entry) {
        if (entries.put(entry.number(), entry) != null) {
            throw new IllegalArgumentException(entry.number() + " is used twice");
        }
    }

    private static CatalogueEntry entry(List<String> lines) {
        var head = lines.getFirst().split(" ", -1);
        if (head.length != 2 || !head[0].startsWith(PREFIX)) {
            throw new IllegalArgumentException("not a number and a severity: " + lines.getFirst());
        }
        return new CatalogueEntry(
                head[0],
                Severity.valueOf(head[1].toUpperCase(Locale.ROOT)),
                TextNumbers.SHIPPED.beginnings(head[0]),
                explanation(lines, "cause", "action"),
                explanation(lines, "cause.ja", "action.ja"));
    }

    private static Explanation explanation(List<String> lines, String cause, String action) {
        return new Explanation(String.join(" ", field(lines, cause)), String.join(" ", field(lines, action)));
    }

    private static List<String> field(List<String> lines, String name) {
        var label = name + ": ";
        var values = lines.stream()
                .filter(line -> line.startsWith(label))
                .map(line -> line.substring(label.length()))
                .filter(value -> !value.isBlank())
                .toList();
        if (values.isEmpty()) {
            throw new IllegalArgumentException(lines.getFirst() + " has no " + name);
        }
        return values;
    }
}
