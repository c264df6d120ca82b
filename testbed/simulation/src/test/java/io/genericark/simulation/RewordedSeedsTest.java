package io.genericark.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Safeguard;
import io.genericark.testing.RewordedCore;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RewordedSeedsTest {
    private static final int SEEDS = Math.ceilDiv(Integer.getInteger("ark.seeds", 2_000), 10);
    private static final int FIRST_SEEDS = Math.ceilDiv(SEEDS, 10);

    /** Every command in the log of a seed, and the state at its end. */
    static final class Decisions implements Function<Long, List<String>> {
        @Override
        public List<String> apply(Long seed) {
            var world = new World(Plan.of(seed), Safeguard.ALL, Trace.none());
            world.run();
            return Stream.concat(world.log.entries().stream(), Stream.of(world.log.newest()))
                    .map(Object::toString)
                    .toList();
        }
    }

    @Test
    void everySeedDecidesAsBeforeWhenEveryMessageIsReworded() throws ReflectiveOperationException {
        assertDecideAsBefore(0, FIRST_SEEDS);
    }

    @Test
    void soDoTheRemainingSeeds() throws ReflectiveOperationException {
        assertDecideAsBefore(FIRST_SEEDS, SEEDS);
    }

    private static void assertDecideAsBefore(int from, int to) throws ReflectiveOperationException {
        var reworded = new RewordedCore().copyOf(Decisions.class);
        var kinds = List.of(0L, StorePlan.FIRST_SEED, CombinedPlan.FIRST_SEED, ReplicatedDatabase.FIRST_SEED);

        for (var i = from; i < to; i++) {
            var seed = kinds.get(i % kinds.size()) + i / kinds.size();
            var before = new Decisions().apply(seed);
            var after = reworded.apply(seed);

            assertThat(after).as("seed %d has other words", seed).isNotEqualTo(before);
            assertThat(after.stream().map(RewordedCore::plain))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(before);
        }
    }
}
