package io.genericark.messages;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.messages.CatalogueEntry.Explanation;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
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

    /** The beginning of a template whose first value is the name of a node or a resource, and whose second value is about that. */
    private static final Pattern AFTER_NAME = Pattern.compile("\\{}:? \\{}");

    /** The causes that give a message another number. A service that moves because its owner is lost is ARK2220, and otherwise ARK2201. */
    private static final List<Cause> CAUSES = List.of(
            new Cause("ARK1110", MessageId.NODE_MODE_CHANGED, MessageId.MODE_ONLINE),
            new Cause("ARK1111", MessageId.NODE_MODE_CHANGED, MessageId.MODE_DRAINED),
            new Cause("ARK1112", MessageId.NODE_MODE_CHANGED, MessageId.MODE_MAINTENANCE),
            new Cause("ARK1112", MessageId.NODE_MODE_CHANGED, MessageId.MODE_MAINTENANCE_ON_WINDOWS),
            new Cause("ARK1112", MessageId.NODE_MODE_CHANGED, MessageId.MODE_MAINTENANCE_AND_DRAINED),
            new Cause("ARK1213", MessageId.RELEASING_ALL, MessageId.NODE_STARTING),
            new Cause("ARK1213", MessageId.RELEASING_ALL, MessageId.NODE_LEFT),
            new Cause("ARK2120", MessageId.RESOURCE_OUT_OF_SERVICE, MessageId.START_UNCONFIRMED),
            new Cause("ARK2220", MessageId.SERVICE_MOVED, MessageId.NODE_IS_LOST),
            new Cause("ARK2220", MessageId.SERVICE_MOVED, MessageId.OWNER_RESTARTED),
            new Cause("ARK2220", MessageId.SERVICE_MOVED, MessageId.GIVEN_UP),
            new Cause("ARK2316", MessageId.SWITCHOVER_OPERATION, MessageId.TARGET_MISSED),
            new Cause("ARK2316", MessageId.SWITCHBACK_OPERATION, MessageId.TARGET_MISSED),
            new Cause("ARK2317", MessageId.RESTORE_OPERATION, MessageId.TARGET_MISSED),
            new Cause("ARK2317", MessageId.RESTART_OPERATION, MessageId.TARGET_MISSED));

    private record Cause(String number, MessageId message, MessageId cause) {
        /** Some messages have a place for their cause. It follows the others. */
        Message wording() {
            var sentence = withPlaces(message, 1);
            var values = new ArrayList<>(sentence.values());
            if (sentence.is(MessageId.NODE_MODE_CHANGED, MessageId.RELEASING_ALL, MessageId.SERVICE_MOVED)) {
                values.set(values.size() - 1, withPlaces(cause, values.size()));
                return sentence.withValues(values);
            }
            values.removeIf(Message::isEmpty);
            return Message.of("{}: {}", sentence, withPlaces(cause, values.size() + 1));
        }
    }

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

    /** Returns the number of the message's first sentence, or an empty string if it has none. */
    public static String numberOf(Message message) {
        var first = firstSentence(message);
        var refined = refinedNumber(first, message);
        return refined.isEmpty() ? first.number() : refined;
    }

    /** False if the message has no number, or if its values could give it another one and do not. */
    public static boolean isNumberSettled(Message message) {
        var first = firstSentence(message);
        return (first.is(MessageId.NODE_PROBLEM) || hasCauses(first))
                ? !refinedNumber(first, message).isEmpty()
                : !first.number().isEmpty();
    }

    /** The number that the values give the first sentence, or an empty string. A cause is its last value, or follows it. */
    private static String refinedNumber(Message first, Message message) {
        if (first.is(MessageId.NODE_PROBLEM)) { // it has the same number on its node and in the cluster
            return first.values().isEmpty() ? "" : numberOf(first.values().getLast());
        }
        return beginnings(message)
                .filter(part -> !part.values().isEmpty())
                .flatMap(part -> beginnings(part.values().getLast()))
                .flatMap(part -> CAUSES.stream().filter(each -> first.is(each.message()) && part.is(each.cause())))
                .map(Cause::number)
                .findFirst()
                .orElse("");
    }

    private static boolean hasCauses(Message message) {
        return CAUSES.stream().anyMatch(each -> message.is(each.message()));
    }

    private static Message firstSentence(Message message) {
        return beginnings(message)
                .filter(part -> !part.number().isEmpty() || hasCauses(part))
                .findFirst()
                .orElse(message);
    }

    /** The message, then the sentence that it continues with a reason or advice, and so on. A name before a sentence is skipped. */
    private static Stream<Message> beginnings(Message message) {
        var values = message.values();
        if (values.size() > 1
                && values.getFirst().isLiteral()
                && AFTER_NAME.matcher(message.template()).lookingAt()) {
            return Stream.concat(Stream.of(message), beginnings(values.get(1)));
        }
        var continues =
                !values.isEmpty() && CONTINUATION.matcher(message.template()).lookingAt();
        return Stream.concat(Stream.of(message), continues ? beginnings(values.getFirst()) : Stream.empty());
    }

    /** The messages that have this number, with {@code %1}, {@code %2} for their values. One that only continues another is left out. */
    private static List<Message> wordings(String number) {
        var own = Stream.of(MessageId.values())
                .filter(id -> id.number().equals(number))
                .map(id -> withPlaces(id, 1));
        var caused =
                CAUSES.stream().filter(each -> each.number().equals(number)).map(Cause::wording);
        var all = Stream.concat(own, caused).toList();
        return all.stream()
                .filter(each -> all.stream().noneMatch(other -> continues(each.text(), other.text())))
                .toList();
    }

    private static boolean continues(String longer, String shorter) {
        return Stream.of(": ", ", ", ". ").anyMatch(mark -> longer.startsWith(shorter + mark));
    }

    /** A place that no space precedes is an optional ending, as in {@code failover of {}{}}, and stays empty. */
    private static Message withPlaces(MessageId id, int first) {
        var texts = id.template().split("\\{}", -1);
        var values = new ArrayList<String>();
        var next = first;
        for (var place = 0; place < texts.length - 1; place++) {
            var isOptional = place > 0 && !texts[place].endsWith(" ") && !texts[place].endsWith("(");
            values.add(isOptional ? "" : "%" + next++);
        }
        return Message.of(id, values.toArray());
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
                wordings(head[0]),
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
