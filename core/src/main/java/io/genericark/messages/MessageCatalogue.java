package io.genericark.messages;

import io.genericark.core.LegacyTexts;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.messages.CatalogueEntry.Explanation;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The numbers of events, problems and alerts, with cause and action. Read from {@code catalogue.txt} on first use. Thread-safe. */
public final class MessageCatalogue {
    private static final String PREFIX = "ARK";
    private static final Pattern ON_NODE = Pattern.compile("on [^ ]+, ");

    private final SortedMap<String, CatalogueEntry> entries = new TreeMap<>();

    /** The most specific first. */
    private final List<Wording> wordings = new ArrayList<>();

    private record Wording(Template template, CatalogueEntry entry) {}

    private static final class Shipped {
        static final MessageCatalogue CATALOGUE =
                new MessageCatalogue(new String(Resources.read("catalogue.txt"), StandardCharsets.UTF_8));
    }

    /** Throws an {@link IllegalArgumentException} for an entry that is incomplete, and for a number that is used twice. */
    MessageCatalogue(String file) {
        for (var block : file.split("\n\n", -1)) {
            var lines = block.lines().filter(line -> !line.startsWith("#")).toList();
            if (!lines.isEmpty()) {
                add(entry(lines));
            }
        }
        wordings.sort(Comparator.comparingInt(wording -> -wording.template().length()));
    }

    public static MessageCatalogue get() {
        return Shipped.CATALOGUE;
    }

    /** The number of the message with this English text; empty if it has none. */
    public static String numberOf(String message) {
        return get().entryOf(message).map(CatalogueEntry::number).orElse("");
    }

    /** A message with a code keeps its number in any wording. */
    public static String numberOf(Message message) {
        return numberOf(LegacyTexts.worded(message).text());
    }

    /** The text as a line of a log: behind its number, if it has one. */
    public static String numbered(String message) {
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

    /** The entry of the message with this English text. A problem of a node has the same one on that node and in the cluster. */
    public Optional<CatalogueEntry> entryOf(String message) {
        var node = ON_NODE.matcher(message);
        return node.lookingAt() ? find(message.substring(node.end())).or(() -> find(message)) : find(message);
    }

    private Optional<CatalogueEntry> find(String message) {
        for (var wording : wordings) {
            if (wording.template().begins(message)) {
                return Optional.of(wording.entry());
            }
        }
        return Optional.empty();
    }

    private void add(CatalogueEntry entry) {
        if (entries.put(entry.number(), entry) != null) {
            throw new IllegalArgumentException(entry.number() + " is used twice");
        }
        entry.templates().forEach(template -> wordings.add(new Wording(new Template(template), entry)));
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
        var values = new ArrayList<String>();
        for (var line : lines) {
            if (line.startsWith(label) && !line.substring(label.length()).isBlank()) {
                values.add(line.substring(label.length()));
            }
        }
        if (values.isEmpty()) {
            throw new IllegalArgumentException(lines.getFirst() + " has no " + name);
        }
        return values;
    }
}
