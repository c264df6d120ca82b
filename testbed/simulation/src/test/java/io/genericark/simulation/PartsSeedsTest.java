package io.genericark.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Safeguard;
import java.util.ArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link PartsRun}. {@code -Dark.case=N} runs one seed, and prints its trace if it fails. */
@Tag("ci")
class PartsSeedsTest {
    @Test
    void aPartStaysDownOnlyIfNoNodeCouldRunMore() {
        play(LongStream.range(0, 4));
    }

    @Test
    @Tag("long")
    void thatHoldsForMoreSeeds() {
        play(LongStream.range(4, 40));
    }

    private static void play(LongStream seeds) {
        var only = Long.getLong("ark.case");
        var failures = new ArrayList<String>();
        (only == null ? seeds : LongStream.of(only)).forEach(seed -> {
            var trace = only == null ? Trace.none() : Trace.full();
            try {
                new PartsRun(seed, Safeguard.ALL, trace).run();
            } catch (Violation found) {
                System.out.print(trace);
                failures.add("-Dark.case=" + seed + ": " + found.getMessage());
                System.out.println(failures.getLast());
            }
        });
        assertThat(failures).isEmpty();
    }
}
