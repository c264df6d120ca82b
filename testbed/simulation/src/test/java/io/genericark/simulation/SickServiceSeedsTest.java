package io.genericark.simulation;

import io.genericark.core.Safeguard;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link SickServiceRun}. {@code -Dark.case=N} runs one seed, and prints its trace if it fails. */
@Tag("ci")
class SickServiceSeedsTest {
    @Test
    void aServiceThatAStopAndAStartWouldCureIsBackWithinItsBound() {
        play(LongStream.range(0, 8), 2);
    }

    @Test
    @Tag("long")
    void thatHoldsOverDays() {
        play(LongStream.range(100, 106), 48);
    }

    private static void play(LongStream seeds, int hours) {
        var only = Long.getLong("ark.case");
        (only == null ? seeds : LongStream.of(only)).forEach(seed -> {
            var trace = only == null ? Trace.none() : Trace.full();
            try {
                new SickServiceRun(seed, Safeguard.ALL, trace).run(hours * SickServiceRun.HOUR);
            } catch (Violation found) {
                System.out.print(trace);
                throw new AssertionError("-Dark.case=" + seed, found);
            }
        });
    }
}
