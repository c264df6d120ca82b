package io.genericark.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Safeguard;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.state.ClusterState;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Owners mark their data, and their reports arrive late, twice or never. */
@Tag("ci")
class DataMarkSeedsTest {
    private static final int FIRST_SEEDS = 8;
    private static final int ALL_SEEDS = 300;

    @Test
    void everyPromiseHoldsInTheFirstSeeds() {
        holds(0, FIRST_SEEDS);
    }

    @Test
    @Tag("long")
    void everyPromiseHoldsInTheRemainingSeeds() {
        holds(FIRST_SEEDS, ALL_SEEDS);
    }

    @Test
    void withoutTheEpochInAReportAnOldCopyBecomesValidAgain() {
        var kept = EnumSet.complementOf(EnumSet.of(Safeguard.WORD_NAMES_EPOCH));

        assertThat(LongStream.range(0, ALL_SEEDS).anyMatch(seed -> goesBack(seed, kept)))
                .isTrue();
    }

    private static void holds(int from, int to) {
        var replaced = 0;
        for (var seed = from; seed < to; seed++) {
            var marks = new MarksNeverGoBack(seed);
            try {
                run(seed, Safeguard.ALL, marks);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
            replaced += marks.wasReplaced ? 1 : 0;
        }
        assertThat(replaced)
                .as("the seeds in which a later owner has marked the data")
                .isGreaterThan((to - from) / 4);
    }

    private static boolean goesBack(long seed, Set<Safeguard> kept) {
        var marks = new MarksNeverGoBack(seed);
        try {
            run(seed, kept, marks);
            return false;
        } catch (Violation violation) {
            return marks.wentBack;
        }
    }

    private static void run(long seed, Set<Safeguard> kept, MarksNeverGoBack marks) {
        var world = new World(Plan.of(seed), kept, Trace.none());
        world.invariants.add(marks);
        world.run();
    }

    /** A mark is the epoch of its owner. If the log went back to an earlier one, a copy of that time would be started. */
    private static final class MarksNeverGoBack implements Invariant {
        private final Chance chance;
        boolean wasReplaced;
        boolean wentBack;

        MarksNeverGoBack(long seed) {
            chance = new Chance(seed);
        }

        @Override
        public void ordered(World world, Machine machine, ActionOrder order) {
            if (!world.isCalm() && chance.happens(0.3)) {
                var report = new Command.ReportMark(
                        machine.id, order.incarnation(), order.epoch(), order.tag(), "" + order.epoch(), "/");
                world.log.propose(machine.id, report);
                world.agenda.in(chance.millis(100, 30_000), () -> {
                    if (!world.isCalm()) {
                        world.log.propose(machine.id, report);
                    }
                });
            }
        }

        @Override
        public void committed(World world, ClusterState before, ClusterState after) {
            after.marks().forEach((tag, mark) -> {
                var earlier = before.marks().get(tag);
                var age = earlier == null ? 0 : Long.parseLong(earlier.text()) - Long.parseLong(mark.text());
                wasReplaced |= age < 0;
                if (age > 0) {
                    wentBack = true;
                    throw new Violation(this, world, "the mark of " + tag + " went from " + earlier + " to " + mark);
                }
            });
        }
    }
}
