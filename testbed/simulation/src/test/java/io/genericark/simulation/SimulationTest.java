package io.genericark.simulation;

import static org.junit.jupiter.api.Assertions.fail;

import io.genericark.core.Safeguard;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Every promise holds in every run. {@code -Dark.seeds=N} runs N seeds, and a quarter as many each with a store and with a {@link CombinedPlan}; or N
 * seeds that start with {@code ark.firstSeed}. It uses {@code ark.threads} threads (0: one for each core), and continues after failures. {@code -Dark.seed=N} replays one seed
 * and prints its trace. Level 1 of the tests runs the first 20 seeds and 2 combined ones. Level 2 runs every tenth block of each kind of seed, and level 3 the rest.
 */
class SimulationTest {
    private static final int BLOCK = 20;
    private static final int FIRST_BLOCKS = 1;
    private static final int FIRST_COMBINED = 2;
    private static final int SAMPLE_STRIDE = 25;
    private static final SeedCount COUNT = new SeedCount();
    // worlds share nothing, so they can run in parallel
    private static final ExecutorService WORKERS = Executors.newFixedThreadPool(
            threads(), Thread.ofPlatform().name("worlds-", 0).daemon().factory());

    @TestFactory
    Stream<DynamicTest> everyPromiseHoldsForTheFirstSeeds() {
        var one = Long.getLong("ark.seed");
        return one != null
                ? Stream.of(DynamicTest.dynamicTest("-Dark.seed=" + one, () -> replay(one)))
                : begin(Stream.concat(allBlocks().limit(FIRST_BLOCKS), combined(0, FIRST_COMBINED)));
    }

    @TestFactory
    @Tag("ci")
    @ExtendWith(IdlePriority.class)
    Stream<DynamicTest> everyPromiseHoldsForASampleOfTheOtherSeeds() {
        return otherBlocks(Block::isSample);
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> everyPromiseHoldsForTheRemainingSeeds() {
        return otherBlocks(block -> !block.isSample());
    }

    private static Stream<DynamicTest> otherBlocks(Predicate<Block> isChosen) {
        if (Long.getLong("ark.seed") != null) {
            return Stream.empty();
        }
        var others = Stream.concat(allBlocks().skip(FIRST_BLOCKS), combined(FIRST_COMBINED, Long.MAX_VALUE));
        return begin(others.filter(isChosen));
    }

    private static Stream<Block> allBlocks() {
        var first = Long.getLong("ark.firstSeed");
        var seeds = Long.getLong("ark.seeds", 2_000);
        return first != null
                ? blocks(first, seeds)
                : Stream.of(
                                blocks(0, seeds),
                                blocks(StorePlan.FIRST_SEED, seeds / 4),
                                blocks(UnfinishedOperations.FIRST_SEED, seeds / 10),
                                blocks(UnfinishedOperations.FIRST_SEED_WITH_DATABASE, seeds / 40),
                                blocks(MixedSystems.FIRST_SEED, seeds / 20),
                                blocks(ReplicatedDatabase.FIRST_SEED, seeds / 10),
                                blocks(ReplicatedDatabase.FIRST_SEED_WITH_RESTARTS, seeds / 40),
                                blocks(StorePlan.FIRST_SEED + ReplicatedDatabase.FIRST_SEED, seeds / 20))
                        .flatMap(range -> range);
    }

    /** A part of the seeds of the {@link CombinedPlan}. */
    private static Stream<Block> combined(long from, long to) {
        var seeds = Long.getLong("ark.firstSeed") != null ? 0 : Math.min(to, Long.getLong("ark.seeds", 2_000) / 4);
        return blocks(CombinedPlan.FIRST_SEED + from, Math.max(0, seeds - from));
    }

    private static Stream<Block> blocks(long first, long seeds) {
        var end = first + seeds;
        return LongStream.range(0, Math.ceilDiv(seeds, BLOCK))
                .mapToObj(b ->
                        new Block(first + b * BLOCK, Math.min(end, first + (b + 1) * BLOCK), b % SAMPLE_STRIDE == 0));
    }

    private static int threads() {
        var wanted = Integer.getInteger("ark.threads", 1);
        return wanted > 0 ? wanted : Runtime.getRuntime().availableProcessors();
    }

    /** @param isSample whether level 2 runs it; the first block of each kind of seed is one */
    private record Block(long from, long to, boolean isSample) {
        List<String> failures() {
            return LongStream.range(from, to)
                    .mapToObj(SimulationTest::failureOf)
                    .filter(f -> !f.isEmpty())
                    .toList();
        }
    }

    /** Queues all blocks before the first is awaited. */
    private static Stream<DynamicTest> begin(Stream<Block> blocks) {
        return blocks.map(SimulationTest::begin).toList().stream();
    }

    private static DynamicTest begin(Block block) {
        var running = WORKERS.submit(block::failures);
        return DynamicTest.dynamicTest("seeds from " + block.from(), () -> await(running));
    }

    private static void await(Future<List<String>> running) throws InterruptedException, ExecutionException {
        var failures = running.get();
        if (!failures.isEmpty()) {
            fail(String.join("\n", failures));
        }
    }

    private static World world(long seed, Trace trace) {
        var world = new World(Plan.of(seed), Safeguard.ALL, trace);
        world.kitsMislead = true;
        world.managesParts = true;
        world.kitsDeclare = world.plan.seed() % 2 == 1;
        world.firstFormatLevel = FormatUpgrade.firstLevel(seed);
        return world;
    }

    /** Runs a seed and describes its failure; empty when every promise held. */
    private static String failureOf(long seed) {
        var world = world(seed, Trace.none());
        try {
            world.run();
            COUNT.held(world.steps);
            return "";
        } catch (RuntimeException | AssertionError e) {
            COUNT.failed(seed, world.steps);
            return "-Dark.seed=" + seed + " (mvn -Psoak -Dark.seed=" + seed + " replays it): " + e;
        }
    }

    private static void replay(long seed) {
        var trace = Trace.full();
        var world = world(seed, trace);
        try {
            world.run();
            COUNT.held(world.steps);
        } catch (RuntimeException | AssertionError e) {
            COUNT.failed(seed, world.steps);
            throw e;
        } finally {
            System.out.println(world.plan + "\n" + trace);
        }
    }

    @AfterAll
    static void sayHowMuch() throws IOException {
        WORKERS.shutdownNow();
        System.out.println(COUNT);
        COUNT.write();
    }
}
