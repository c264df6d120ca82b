package io.genericark.alert;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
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
 */
public record SharedProgress(String settings, SortedMap<String, DeliveryProgress> delivered) {
    public SharedProgress {
        delivered = Collections.unmodifiableSortedMap(new TreeMap<>(delivered));
    }

    public static String checksum(List<Destination> destinations) {
        var sum = new CRC32();
        sum.update(AlertsFile.text(destinations).getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(sum.getValue());
    }

    /** One line of at most so many characters, if need be without the notices beyond. */
    public String text(int longest) {
        var text = text();
        if (text.length() <= longest) {
            return text;
        }
        var shorter = new TreeMap<String, DeliveryProgress>();
        delivered.forEach((name, each) -> shorter.put(name, DeliveryProgress.upTo(each.upTo())));
        return new SharedProgress(settings, shorter).text();
    }

    private String text() {
        var text = new StringBuilder(settings);
        delivered.forEach(
                (name, each) -> text.append(' ').append(name).append('=').append(each));
        return text.toString();
    }

    /** Empty for anything else, such as what another version may tell. */
    public static Optional<SharedProgress> parse(String text) {
        var words = List.of(text.split(" ", -1));
        var delivered = new TreeMap<String, DeliveryProgress>();
        try {
            for (var word : words.subList(1, words.size())) {
                var mark = word.indexOf('=');
                delivered.put(word.substring(0, Math.max(0, mark)), DeliveryProgress.parse(word.substring(mark + 1)));
            }
        } catch (IllegalArgumentException other) {
            return Optional.empty();
        }
        return words.getFirst().isEmpty()
                ? Optional.empty()
                : Optional.of(new SharedProgress(words.getFirst(), delivered));
    }
}
