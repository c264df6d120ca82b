package io.genericark.simulation;

import io.genericark.core.Safeguard;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The promises of a {@link ForkWorld} hold for each kind of copy, under a twentieth of {@code ark.seeds}. A failure prints its trace. */
@Tag("ci")
class ForkSimulationTest {
    private static final long SEEDS = Math.ceilDiv(Long.getLong("ark.seeds", 2_000), 20);
    private static final long FIRST_SEEDS = Math.ceilDiv(SEEDS, 5);

    @ParameterizedTest
    @EnumSource(ForkWorld.Copy.class)
    void everyPromiseHolds(ForkWorld.Copy copy) {
        run(copy, 0, FIRST_SEEDS);
    }

    @ParameterizedTest
    @EnumSource(ForkWorld.Copy.class)
    @Tag("long")
    void everyPromiseHoldsForTheRemainingSeeds(ForkWorld.Copy copy) {
        run(copy, FIRST_SEEDS, SEEDS);
    }

    private static void run(ForkWorld.Copy copy, long from, long to) {
        LongStream.range(from, to).forEach(seed -> {
            var trace = Trace.full();
            try {
                new ForkWorld(copy, seed, Safeguard.ALL, trace).run();
            } catch (RuntimeException e) {
                System.out.println(trace);
                throw new AssertionError(copy + ", seed " + seed + ": " + e, e);
            }
        });
    }
}
