package io.genericark.alert;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An alert for one destination, as a file of the outbox.
 *
 * @param origin which part of the node has put it there
 */
public record OutboxEntry(Origin origin, NoticeId notice, String destination) {
    /** The order in which entries are sent. */
    public static final Comparator<OutboxEntry> ORDER = Comparator.comparing(OutboxEntry::notice)
            .thenComparing(OutboxEntry::origin)
            .thenComparing(OutboxEntry::destination);

    private static final Pattern NAME = Pattern.compile("(cluster|node|test)_(\\d{1,18}-[0-9a-f]{1,8})_(.+)\\.json");

    /** What the alert is about. */
    public enum Origin {
        /** The alert is about the cluster, so only one node sends it. */
        CLUSTER,
        /** The alert is about this node alone. */
        NODE,
        /** The alert reports nothing: it only tries the destination. */
        TEST
    }

    static Optional<OutboxEntry> of(Path file) {
        var name = NAME.matcher(String.valueOf(file.getFileName()));
        return name.matches()
                ? Optional.of(new OutboxEntry(
                        Origin.valueOf(Objects.requireNonNull(name.group(1)).toUpperCase(Locale.ROOT)),
                        NoticeId.parse(Objects.requireNonNull(name.group(2))),
                        Objects.requireNonNull(name.group(3))))
                : Optional.empty();
    }

    String fileName() {
        return origin.name().toLowerCase(Locale.ROOT) + "_" + notice + "_" + destination + ".json";
    }
}
