package io.genericark.kithost.data;

import static java.util.Objects.requireNonNull;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The content of the file {@code ark-mark}. It grows with each start and while the service runs, so a copy of the data soon has an older one
 * than the log. The log never has a newer one than the data itself, because an owner reports a mark only when it is on the disk. Pure.
 *
 * @param series tells the data of one resource from that of any other
 * @param epoch of the owner that wrote it
 * @param count of the marks since that epoch began
 */
record Mark(String series, long epoch, long count) {
    private static final Pattern TEXT = Pattern.compile("ark\\.mark/1 (\\S{1,40}) (\\d{1,18}) (\\d{1,18})");
    private static final Comparator<Mark> AGE =
            Comparator.comparingLong(Mark::epoch).thenComparingLong(Mark::count);

    /** Empty for any other text. */
    static Optional<Mark> parse(String text) {
        var parts = TEXT.matcher(text.strip());
        return parts.matches()
                ? Optional.of(new Mark(
                        requireNonNull(parts.group(1)),
                        Long.parseLong(requireNonNull(parts.group(2))),
                        Long.parseLong(requireNonNull(parts.group(3)))))
                : Optional.empty();
    }

    String text() {
        return "ark.mark/1 " + series + " " + epoch + " " + count;
    }

    /** Whether data with this mark is that which had the recorded one. */
    boolean continues(Mark recorded) {
        return series.equals(recorded.series) && AGE.compare(this, recorded) >= 0;
    }

    /**
     * The mark that an owner writes next.
     *
     * @param newSeries for data of which the log knows nothing, whose old copies may have any mark
     */
    static Mark next(Optional<Mark> found, Optional<Mark> recorded, long epoch, String newSeries) {
        // The log may be about to get a mark that was written under this epoch.
        var series = recorded.or(() -> found.filter(mark -> mark.epoch == epoch))
                .map(Mark::series)
                .orElse(newSeries);
        var latest = Stream.concat(found.stream(), recorded.stream())
                .filter(mark -> mark.series.equals(series))
                .max(AGE)
                .filter(mark -> mark.epoch >= epoch)
                .orElse(new Mark(series, epoch, 0));
        return new Mark(series, latest.epoch, latest.count + 1);
    }
}
