package io.genericark.aws.standin;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Health;
import io.genericark.api.Ownership;
import io.genericark.awssim.faults.Fault;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * For kits whose writes overwrite each other: a failover with writes of up to 5 s, old reads, and a late write of the former owner. In
 * simulated time.
 */
public abstract class LateAnswersContract extends FaultsContract {
    private static final int SEEDS_OF_LEVEL_2 = 5;
    private static final int CHECKS_TO_SETTLE = 6;
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    /** What {@link #target} says once everything leads to this node. */
    protected abstract String ownTarget();

    /** Makes one of the writes that lead clients to the former owner. */
    protected abstract void writeAsFormerOwner(RandomGenerator random);

    /** The regions that the kit writes to. */
    protected List<String> regions() {
        return List.of(ownRegion());
    }

    static LongStream fewSeeds() {
        return LongStream.range(0, SEEDS_OF_LEVEL_2);
    }

    static LongStream otherSeeds() {
        return LongStream.range(SEEDS_OF_LEVEL_2, 200);
    }

    @ParameterizedTest
    @MethodSource("otherSeeds")
    @Tag("long")
    final void lateAnswersWithOtherSeeds(long seed) throws Exception {
        lateAnswersLetTheStandbyTakeOverAndKeepItsClients(seed);
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    final void lateAnswersLetTheStandbyTakeOverAndKeepItsClients(long seed) throws Exception {
        var random = new SplittableRandom(~seed);
        simulate(seed, node -> {
            for (String region : regions()) {
                Duration distance = Duration.ofMillis(region.equals(ownRegion()) ? 50 : 200);
                node.calls.add(Fault.on(region, Fault.ANY).latency(distance));
                Duration ofWrites = Duration.ofMillis(random.nextInt(4_801));
                node.calls.add(Fault.on(region, slowWrites()).latency(ofWrites));
            }
            Duration age = Duration.ofSeconds(random.nextInt(31));
            aws.sim().faults().add(Fault.on(Fault.ANY, Fault.ANY).by(KIT_KEY).stale(age));
            Future<?> lateWrite =
                    node.later(Duration.ofMillis(random.nextInt(10_000)), () -> writeAsFormerOwner(random));

            SimulatedNode.Ending restore = node.restore(Ownership.Cause.FAILOVER, ctx -> ctx.patientFor(PATIENCE));

            assertThat(restore.failure()).isEmpty();
            for (int check = 0; check < CHECKS_TO_SETTLE; check++) {
                assertThat(node.checkAndRepair())
                        .as("at %s", node.now())
                        .isInstanceOfAny(Health.Healthy.class, Health.Drifted.class);
                node.sleep(CHECK_INTERVAL);
            }
            assertThat(lateWrite.state()).isEqualTo(Future.State.SUCCESS);
            assertThat(node.outside(this::target)).isEqualTo(ownTarget());
        });
    }

    /** The pattern of all actions that write. */
    protected String slowWrites() {
        return write();
    }
}
