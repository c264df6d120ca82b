package io.genericark.awssim.model;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The tags of a resource, by key. */
public record Tags(Map<String, String> values) {
    private static final int LARGEST = 50;

    public static final Tags NONE = new Tags(Map.of());

    public Tags {
        values = Map.copyOf(values);
    }

    /** The usual single tag {@code Name}. */
    public static Tags named(String name) {
        return new Tags(Map.of("Name", name));
    }

    public Optional<String> name() {
        return Optional.ofNullable(values.get("Name"));
    }

    /** A copy with the other tags added; they replace tags with the same key. */
    public Tags plus(Map<String, String> others) {
        Map<String, String> all = new TreeMap<>(values);
        all.putAll(others);
        if (all.size() > LARGEST) {
            throw AwsError.badRequest(
                    "TagLimitExceeded", "The maximum number of Tags for a resource has been reached.");
        }
        return new Tags(all);
    }

    /** The tags that are not {@code unwanted}. */
    public Tags without(Predicate<Map.Entry<String, String>> unwanted) {
        Map<String, String> left = new TreeMap<>(values);
        left.entrySet().removeIf(unwanted);
        return new Tags(left);
    }

    /** Sorted by key, so that replies are reproducible. */
    public Map<String, String> sorted() {
        return new TreeMap<>(values);
    }
}
