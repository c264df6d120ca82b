package io.genericark.aws.vip.observe;

import io.genericark.aws.vip.observe.PlaceReader.Contents;
import io.genericark.aws.vip.observe.PlaceReader.Failed;
import io.genericark.aws.vip.observe.PlaceReader.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the reads of one place have found for one resource. Thread-safe; never blocks.
 *
 * <p>A read that is too slow for its action goes on in the background, one at a time. Checks use its result until the next one ends, and
 * one repair may write by it. So a place of any speed is repaired, although no action waits for it.
 */
final class PlaceMemory {

    /** The age from which a result is no longer used. EC2's own answers may be as old. */
    private static final Duration OLDEST = Duration.ofMinutes(5);

    private static final int MOST_DOUBLINGS = 4;

    private Optional<Contents> known = Optional.empty();
    private Optional<Result> latest = Optional.empty();
    private @Nullable PlaceRead running;
    /** The last read that ended in the background. */
    private @Nullable PlaceRead ended;

    private boolean usedForWriting;
    private boolean slow;
    private int incomplete;
    private int skipped;

    /** The objects that the place had when it could last be read, so that the next read asks for them at once. */
    synchronized Optional<Contents> known() {
        return known;
    }

    /** The result of the last read that an action has waited for. */
    synchronized Optional<Result> latest() {
        return latest;
    }

    /** Whether the last read took longer than an action waits. */
    synchronized boolean isSlow() {
        return slow;
    }

    /** In how many observations in a row the place was not read. */
    synchronized int skipped() {
        return skipped;
    }

    synchronized void skip() {
        skipped++;
    }

    /** The grace period, doubled for each incomplete read in a row. */
    synchronized Duration patience(Duration grace) {
        return grace.multipliedBy(1L << Math.min(incomplete, MOST_DOUBLINGS));
    }

    /** Takes the result of the background read, if that has ended. */
    synchronized void collect(Duration grace) {
        PlaceRead read = running;
        if (read != null && read.result().isPresent()) {
            running = null;
            ended = read;
            usedForWriting = false;
            learn(read.result().get());
            if (slow && read.duration().compareTo(grace) < 0) {
                slow = false;
                latest = read.result();
            }
        }
    }

    /** Records a read that has ended while an action waited for it. */
    synchronized void answered(Result result) {
        slow = false;
        skipped = 0;
        latest = Optional.of(result);
        learn(result);
        if (isComplete(result)) {
            forgetBackground();
        }
    }

    /** Records the read of a survey, which may have waited longer than other actions do. */
    synchronized void surveyed(Result result) {
        if (!slow) {
            skipped = 0;
            latest = Optional.of(result);
        }
        learn(result);
    }

    /** Records a read that no action waits for any longer. It goes on, unless an older one does. */
    synchronized void late(PlaceRead read) {
        slow = true;
        if (running == null) {
            running = read;
        } else {
            read.cancel();
        }
    }

    synchronized void keepReading(Supplier<PlaceRead> start) {
        if (running == null) {
            running = start.get();
        }
    }

    /**
     * The result of the last background read. Only one plan is written by it, because it does not show those writes. Neither would the
     * read that runs now.
     */
    synchronized Optional<Contents> background(Purpose purpose) {
        PlaceRead read = ended;
        if (read == null
                || read.age().compareTo(OLDEST) > 0
                || !(read.result().orElseThrow() instanceof Contents contents)) {
            return Optional.empty();
        }
        if (purpose == Purpose.CHECK) {
            return Optional.of(contents);
        }
        if (usedForWriting) {
            return Optional.empty();
        }
        usedForWriting = true;
        cancelRunning();
        return Optional.of(contents);
    }

    /** Records what a plan was made from, where that is not the result of the action's own read. */
    synchronized void used(Contents contents) {
        latest = Optional.of(contents);
    }

    /** Forgets the background reads, and returns for how long the place has kept one waiting. */
    synchronized Duration forgetBackground() {
        Duration waited = running == null ? Duration.ZERO : running.age();
        cancelRunning();
        ended = null;
        return waited;
    }

    private void cancelRunning() {
        if (running != null) {
            running.cancel();
            running = null;
        }
    }

    private void learn(Result result) {
        incomplete = isComplete(result) ? 0 : incomplete + 1;
        if (result instanceof Contents contents && (contents.isComplete() || known.isEmpty())) {
            known = Optional.of(contents);
        }
    }

    /** Whether another read would find no more. */
    static boolean isComplete(Result result) {
        return switch (result) {
            case Contents contents -> contents.isComplete();
            case Failed _ -> false;
        };
    }
}
