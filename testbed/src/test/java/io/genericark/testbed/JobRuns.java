package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The runs of a job that is due every minute, in the order of their starts, as the job itself has recorded them. */
record JobRuns(List<Run> runs) {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Pattern TIME = Pattern.compile("(\\S+) (\\S+) UTC");

    /** @param lastSeen its last sign of life */
    record Run(String node, Instant began, Instant lastSeen, boolean isComplete) {

        Instant due() {
            return began.truncatedTo(ChronoUnit.MINUTES);
        }
    }

    /** Reads lines of a run's id, its node, the time in milliseconds, and {@code running} or {@code complete}. */
    static JobRuns read(Path file) throws IOException {
        var text = Files.readString(file);
        var runs = new LinkedHashMap<String, Run>();
        text.substring(0, text.lastIndexOf('\n') + 1).lines().forEach(line -> {
            var words = line.split(" ", 4);
            var at = Instant.ofEpochMilli(Long.parseLong(words[2]));
            runs.merge(
                    words[0],
                    new Run(words[1], at, at, words[3].equals("complete")),
                    (first, next) -> new Run(first.node(), first.began(), at, next.isComplete()));
        });
        return new JobRuns(List.copyOf(runs.values()));
    }

    boolean hasCompletedSince(Instant time) {
        return runs.stream().anyMatch(run -> run.isComplete() && run.began().isAfter(time));
    }

    void assertNoneOverlapsOrIsRepeated() {
        assertThat(runs).extracting(Run::due).doesNotHaveDuplicates();
        for (var i = 1; i < runs.size(); i++) {
            assertThat(runs.get(i).began()).isAfter(runs.get(i - 1).lastSeen());
        }
    }

    /** When the runs were due that were skipped or interrupted, between that time and the last complete run. */
    List<Instant> missingSince(Instant time) {
        var complete = runs.stream().filter(Run::isComplete).map(Run::due).toList();
        return Stream.iterate(
                        time.truncatedTo(ChronoUnit.MINUTES).plus(MINUTE),
                        due -> due.isBefore(complete.getLast()),
                        due -> due.plus(MINUTE))
                .filter(due -> !complete.contains(due))
                .toList();
    }

    /** Whether one of these events names the run. "The last runs until" a time count as that one and the one before. */
    static boolean isReported(Instant due, Collection<String> events) {
        return events.stream()
                .filter(text -> text.contains("may have skipped or interrupted"))
                .anyMatch(text -> {
                    var times = TIME.matcher(text)
                            .results()
                            .map(found -> Instant.parse(found.group(1) + "T" + found.group(2) + "Z"))
                            .toList();
                    var first =
                            text.contains("the last runs") ? times.getFirst().minus(MINUTE) : times.getFirst();
                    return !due.isBefore(first) && !due.isAfter(times.getLast());
                });
    }
}
