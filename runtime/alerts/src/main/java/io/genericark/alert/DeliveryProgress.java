package io.genericark.alert;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The alerts that a destination has received or no longer needs. An immutable value.
 *
 * @param upTo every notice up to this log index
 * @param beyond further ones: an earlier notice is not due yet, or did not arrive yet
 */
public record DeliveryProgress(long upTo, SortedSet<NoticeId> beyond) {
    public DeliveryProgress {
        beyond = Collections.unmodifiableSortedSet(new TreeSet<>(beyond));
    }

    public static DeliveryProgress upTo(long index) {
        return new DeliveryProgress(index, new TreeSet<>());
    }

    public boolean includes(NoticeId id) {
        return id.index() <= upTo || beyond.contains(id);
    }

    public DeliveryProgress with(NoticeId id) {
        return includes(id) ? this : and(new DeliveryProgress(upTo, new TreeSet<>(java.util.Set.of(id))));
    }

    /** The union of both: a notice counts as delivered if either has it. */
    public DeliveryProgress and(DeliveryProgress other) {
        var most = Math.max(upTo, other.upTo);
        return new DeliveryProgress(
                most,
                Stream.concat(beyond.stream(), other.beyond.stream())
                        .filter(id -> id.index() > most)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Reads what {@link #toString} has written; throws an {@link IllegalArgumentException} for everything else. */
    static DeliveryProgress parse(String text) {
        var parts = text.split("\\+", -1);
        return new DeliveryProgress(
                Long.parseLong(parts[0]),
                Stream.of(parts).skip(1).map(NoticeId::parse).collect(Collectors.toCollection(TreeSet::new)));
    }

    @Override
    public String toString() {
        return upTo + beyond.stream().map(id -> "+" + id).collect(Collectors.joining());
    }
}
