package io.genericark.alert;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;

/**
 * What a node tells all others about alerts, so that any of them can go on when it is gone.
 *
 * @param settings a checksum of the destinations, which are the same on every node
 * @param delivered by destination
 * @param incidents a word for each one that is open
 */
public record SharedProgress(String settings, SortedMap<String, DeliveryProgress> delivered, List<String> incidents) {
    private static final String INCIDENT = "@";

    public SharedProgress {
        delivered = Collections.unmodifiableSortedMap(new TreeMap<>(delivered));
        incidents = List.copyOf(incidents);
    }

    public SharedProgress(String settings, SortedMap<String, DeliveryProgress> delivered) {
        this(settings, delivered, List.of());
    }

    public static String checksum(List<Destination> destinations) {
        var sum = new CRC32();
        sum.update(AlertsFile.text(destinations).getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(sum.getValue());
    }

    /** One line of at most so many characters: if need be without the longest lists of notices beyond, and with only the first incidents. */
    public String text(int longest) {
        var shown = new TreeMap<>(delivered);
        var longestFirst = delivered.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        each -> -each.getValue().beyond().size()))
                .toList();
        for (var each : longestFirst) {
            if (text(shown).length() > longest) {
                shown.put(each.getKey(), DeliveryProgress.upTo(each.getValue().upTo()));
            }
        }
        var text = text(shown);
        for (var incident : incidents) {
            var word = " " + INCIDENT + incident;
            if (text.length() + word.length() <= longest) {
                text.append(word);
            }
        }
        return text.toString();
    }

    private StringBuilder text(SortedMap<String, DeliveryProgress> shown) {
        var text = new StringBuilder(settings);
        shown.forEach((name, each) -> text.append(' ').append(name).append('=').append(each));
        return text;
    }

    /** Parses the progress that a peer has shared; empty for any other text, such as what another version may send. */
    public static Optional<SharedProgress> parse(String text) {
        var words = List.of(text.split(" ", -1));
        var delivered = new TreeMap<String, DeliveryProgress>();
        var incidents = new ArrayList<String>();
        try {
            for (var word : words.subList(1, words.size())) {
                if (word.startsWith(INCIDENT)) {
                    incidents.add(word.substring(INCIDENT.length()));
                } else {
                    var mark = word.indexOf('=');
                    delivered.put(
                            word.substring(0, Math.max(0, mark)), DeliveryProgress.parse(word.substring(mark + 1)));
                }
            }
        } catch (IllegalArgumentException other) {
            return Optional.empty();
        }
        return words.getFirst().isEmpty()
                ? Optional.empty()
                : Optional.of(new SharedProgress(words.getFirst(), delivered, incidents));
    }
}
