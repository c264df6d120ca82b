package io.genericark.messages;

import io.genericark.core.LegacyTexts;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.messages.CatalogueEntry.Explanation;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The numbers of events, problems and alerts, with cause and action. Read from {@code catalogue.txt} on first use. Thread-safe. */
public final class MessageCatalogue {
    private static final String PREFIX = "ARK";

    /** A problem of a node has the same number on that node and in the cluster. */
    private static final Pattern ON_NODE = Pattern.compile("^on [^ ]+, ");

    private final SortedMap<String, CatalogueEntry> entries = new TreeMap<>();

    /** The numbers by template. */
    private final Map<String, String> numbers = new HashMap<>();

    private static final class Shipped {
        static final MessageCatalogue CATALOGUE =
                new MessageCatalogue(new String(Language.resource("catalogue.txt"), StandardCharsets.UTF_8));
        static final MessageParser PARSER = new MessageParser(CATALOGUE.numbers.keySet());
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

    /** Empty if it has no number. A message with a code keeps its number in any wording, and no literal decides it. */
    public static String numberOf(Message message) {
        var worded = LegacyTexts.worded(message);
        var number = get().lookUp(worded);
        return number.isPresent() ? number.get() : numberOf(withoutForeignText(worded));
    }

    /** For a text that has arrived without its template. */
    public static String numberOf(String text) {
        return Shipped.PARSER
                .beginning(ON_NODE.matcher(text).replaceFirst(""))
                .or(() -> Shipped.PARSER.beginning(text))
                .map(get().numbers::get)
                .orElse("");
    }

    /** The number of the longest template that is the first clauses of the message. */
    private Optional<String> lookUp(Message message) {
        var first = message.firstPart();
        if (first.values().isEmpty() && !first.isLiteral() && !numbers.containsKey(first.template())) {
            return Optional.empty();
        }
        return message.forms().stream()
                .filter(form -> !form.isLiteral())
                .map(form -> ON_NODE.matcher(form.template()).replaceFirst(""))
                .flatMap(key ->
                        MessageParser.END_OF_CLAUSE.matcher(key).results().map(end -> key.substring(0, end.start())))
                .filter(numbers::containsKey)
                .max(Comparator.comparingInt(String::length))
                .map(numbers::get);
    }

    /** Earlier versions send some words of a sentence, such as a state, as values. So only a literal of one word is kept. */
    private static String withoutForeignText(Message message) {
        return message.isLiteral() && !Message.unstructured(message.template()).isLiteral()
                ? "?"
                : message.filled(MessageCatalogue::withoutForeignText);
    }

    /** The text as a line of a log: behind its number, if it has one. */
    public static String numbered(Message message) {
        return (numberOf(message) + " " + message).strip();
    }

    /** In the order of their numbers. */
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
        entry.templates().forEach(template -> numbers.put(template, entry.number()));
    }

    private static CatalogueEntry entry(List<String> lines) {
        var head = lines.getFirst().split(" ", -1);
        if (head.length != 2 || !head[0].startsWith(PREFIX)) {
            throw new IllegalArgumentException("not a number and a severity: " + lines.getFirst());
        }
        return new CatalogueEntry(
                head[0],
                Severity.valueOf(head[1].toUpperCase(Locale.ROOT)),
                field(lines, "text"),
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
