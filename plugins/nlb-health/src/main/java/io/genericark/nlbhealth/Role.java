package io.genericark.nlbhealth;

import io.genericark.api.ReplicaWatcher.Replica;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What this node is for a replicated database, and how it answers probes that ask for that. Pure.
 *
 * @param replica empty on the primary
 */
record Role(Optional<Replica> replica) {
    static final Role PRIMARY = new Role(Optional.empty());
    static final Set<String> PATHS = Set.of("/primary", "/replica", "/read-only");

    private static final List<String> UNITS = List.of("", "kB", "MB", "GB");
    private static final Pattern LAG = Pattern.compile("lag=(\\d{1,18}$|\\d{1,9})(kB|MB|GB|)");

    /** An answer to a probe. */
    record Answer(int status, String body) {}

    /** The answer to a probe of this path. Empty if the primary answers it as it does without roles; a standby refuses such probes. */
    Optional<Answer> answer(String path, @Nullable String query) {
        if (replica.isEmpty()) {
            return Optional.of(new Answer(path.equals("/replica") ? 503 : 200, "primary"))
                    .filter(_ -> PATHS.contains(path));
        }
        Replica copy = replica.get();
        if (!copy.following()) {
            return Optional.of(new Answer(503, "standby that does not follow"));
        }
        if (!path.equals("/replica") && !path.equals("/read-only")) {
            return Optional.of(new Answer(503, "replica"));
        }
        return Optional.of(query == null ? new Answer(200, "replica") : withinLag(copy, query));
    }

    private static Answer withinLag(Replica copy, String query) {
        Matcher given = LAG.matcher(query);
        if (!given.matches()) {
            return new Answer(400, "the only parameter is lag, such as lag=1048576 or lag=16MB");
        }
        long number = Long.parseLong(Objects.requireNonNull(given.group(1)));
        long limit = number << (10 * UNITS.indexOf(Objects.requireNonNull(given.group(2))));
        return copy.lag().orElse(Long.MAX_VALUE) <= limit
                ? new Answer(200, "replica")
                : new Answer(503, "replica that is too far behind");
    }
}
