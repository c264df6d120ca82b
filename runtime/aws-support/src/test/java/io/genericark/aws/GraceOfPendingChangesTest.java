package io.genericark.aws;

import static io.genericark.api.KitException.Kind.DENIED;
import static io.genericark.api.KitException.Kind.TRANSIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.Ownership;
import io.genericark.aws.calls.SimulatedTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How long pending changes keep an action running. The pauses after throttling are random, so each case runs with many seeds. */
class GraceOfPendingChangesTest {

    private static final Duration ONE_CALL = Duration.ofMillis(500);
    private static final Duration GRACE = Duration.ofSeconds(3);
    private static final int SEEDS = 20;

    private interface Case {
        void run(ContractContext ctx, ToyKit kit) throws KitException;
    }

    @Test
    void aFailedPendingChangeIsRetriedOnlyDuringTheGracePeriod() {
        withEachSeed((ctx, kit) -> {
            kit.often("b", ToyKit.refused(TRANSIENT));
            kit.where("a", "theirs").where("b", "far").restore(ctx);
            assertThat(sum(ctx.passed())).isLessThanOrEqualTo(GRACE);
            assertThat(kit.writes).contains("a").hasSizeGreaterThan(2);
            assertThat(ctx.warnings()).singleElement().asString().contains("b was not written: TRANSIENT");
        });
    }

    @Test
    void aThrottledPendingChangeIsLeftToTheRepair() {
        withEachSeed((ctx, kit) -> {
            kit.incident("b", ToyKit.throttled()).incident("b", ToyKit.throttled());
            kit.often("c", ToyKit.throttled());
            kit.where("a", "theirs").where("b", "far").where("c", "far").restore(ctx);
            assertThat(kit.world).containsEntry("b", "mine").containsEntry("c", "far");
            assertThat(sum(ctx.passed())).isLessThanOrEqualTo(GRACE);
            assertThat(ctx.warnings()).singleElement().asString().contains("is throttled");
        });
    }

    @Test
    void oneThrottledTableOfAResourceInServiceDelaysNeitherARestoreNorTheCheckAfterARepair() {
        withEachSeed((ctx, kit) -> {
            kit.servesInPart = true;
            kit.often("b", ToyKit.throttled());
            kit.where("a", "theirs").where("b", "theirs").restore(ctx);
            // The grace period begins with the read that shows the resource in service, and that follows the first
            // pause.
            List<Duration> pauses = ctx.passed();
            assertThat(pauses.getFirst()).isLessThan(RetryPolicy.AS_LONG_AS_THERE_IS_TIME.firstPause());
            assertThat(sum(pauses.subList(1, pauses.size()))).isLessThanOrEqualTo(GRACE);

            ctx.passed().clear();
            kit.recover(ctx);
            assertThat(sum(ctx.passed())).isLessThanOrEqualTo(GRACE);
        });
    }

    @Test
    void throttledRewritesDoNotHoldUpARestart() {
        withEachSeed((ctx, kit) -> {
            ctx.owned(new Ownership(
                    Optional.of("node-a"), Optional.of("node-a"), Optional.empty(), Ownership.Cause.START));
            kit.rewrites.add(new ToyKit.Put("a", "theirs", List.of()));
            kit.often("a", ToyKit.throttled());
            kit.where("a", "mine").restore(ctx);
            assertThat(sum(ctx.passed())).isLessThanOrEqualTo(GRACE);
            assertThat(ctx.warnings()).singleElement().asString().contains("is throttled");
        });
    }

    @Test
    void aResourceInServiceLeavesHalfOfAShortTimeoutUnused() {
        withEachSeed((ctx, kit) -> {
            ctx.within(Duration.ofSeconds(2));
            kit.often("b", ToyKit.throttled());
            kit.where("a", "theirs").where("b", "far").restore(ctx);
            assertThat(ctx.timeLeft()).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        });
    }

    @Test
    void checksAndRepairsRepeatTheWarningUntilItsCauseChanges() {
        withEachSeed((ctx, kit) -> {
            kit.remarks.add("c is odd");
            kit.where("a", "theirs").where("b", "far").incident("b", ToyKit.refused(DENIED));
            kit.restore(ctx);
            String refused = String.join("; ", ctx.warnings());
            assertThat(kit.quickCheck(ctx)).isEqualTo(Health.drifted(refused));
            kit.incident("b", ToyKit.refused(DENIED));
            assertThat(warningOfRepair(ctx, kit)).isEqualTo(refused);

            kit.often("b", ToyKit.throttled());
            String throttled = warningOfRepair(ctx, kit);
            assertThat(throttled).contains("is throttled");
            assertThat(kit.quickCheck(ctx)).isEqualTo(Health.drifted(throttled));

            kit.where("d", "far");
            assertThat(kit.quickCheck(ctx)).isEqualTo(Health.drifted("b is far; d is far; c is odd"));
        });
    }

    /** In simulated time, no call exceeds its limit because the machine is busy. */
    private static void withEachSeed(Case scenario) {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedTime time = new SimulatedTime(seed);
            assertThatCode(() -> time.run(() -> {
                        ContractContext ctx =
                                ContractContext.of("toy", List.of(), Map.of()).callsAtMost(ONE_CALL);
                        scenario.run(ctx, new ToyKit(ctx::pass, time));
                        return ctx;
                    }))
                    .as("seed %d", seed)
                    .doesNotThrowAnyException();
        }
    }

    private static String warningOfRepair(ContractContext ctx, ToyKit kit) throws KitException {
        ctx.warnings().clear();
        kit.recover(ctx);
        return String.join("; ", ctx.warnings());
    }

    private static Duration sum(List<Duration> pauses) {
        return pauses.stream().reduce(Duration.ZERO, Duration::plus);
    }
}
