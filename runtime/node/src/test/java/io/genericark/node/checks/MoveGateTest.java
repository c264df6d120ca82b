package io.genericark.node.checks;

import static io.genericark.node.checks.CheckedCluster.A;
import static io.genericark.node.checks.CheckedCluster.B;
import static io.genericark.node.checks.CheckedCluster.C;
import static io.genericark.node.checks.CheckedCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.NodeCheck.Verdict;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Switchback;
import io.genericark.core.state.HealthVerdict.Grade;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service leaves a node that has lost its gateway, and stays if all nodes have, whatever the phases and delays of their checks. */
@Tag("ci")
class MoveGateTest {
    private static final HealthCheck BROKEN = () -> {
        throw new IOException("the resolver is down");
    };

    private final Set<NodeId> cut = new HashSet<>();
    private boolean isGatewayDown;

    /** Two or three nodes that have been healthy for a while. */
    private CheckedCluster cluster(long seed, Duration interval) {
        cut.clear();
        isGatewayDown = false;
        var cluster = new CheckedCluster(seed, interval, seed % 2 == 0 ? List.of(A, B) : List.of(A, B, C));
        cluster.checks = node -> Map.of("ping", seed % 4 < 2 ? ping(node).overlapping() : ping(node));
        cluster.runMillis(cluster.random.nextLong(10_000, 20_000));
        return cluster;
    }

    private CheckedCluster cluster(long seed) {
        return cluster(seed, Duration.ofSeconds(5));
    }

    private HealthCheck ping(NodeId node) {
        return () -> isGatewayDown || cut.contains(node) ? Verdict.sick("no reply") : Verdict.healthy();
    }

    private void cutUntilSick(CheckedCluster cluster) {
        cut.add(A);
        while (!cluster.grades().contains(Grade.SICK)) {
            cluster.runMillis(10);
        }
    }

    int seeds() {
        return 60;
    }

    private void forEachSeed(Consumer<CheckedCluster> test) {
        for (var seed = 0; seed < seeds(); seed++) {
            var cluster = cluster(seed);
            try {
                test.accept(cluster);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ":\n" + String.join("\n", cluster.events), e);
            }
        }
    }

    /** Outages of any length, most of them about as long as the nodes need to notice one. Each node sees the gateway in between. */
    private void flap(CheckedCluster cluster, int outages) {
        for (var i = 0; i < outages; i++) {
            isGatewayDown = true;
            cluster.runMillis(cluster.random.nextLong(cluster.random.nextInt(4) == 0 ? 120_000 : 15_000));
            isGatewayDown = false;
            cluster.runMillis(cluster.random.nextLong(10_000, cluster.random.nextBoolean() ? 20_000 : 90_000));
        }
    }

    @Test
    void withoutTheGateTheOwnerThatNoticesFirstGivesItsServiceAway() {
        var moves = LongStream.range(0, 20).filter(seed -> {
            var cluster = cluster(seed);
            cluster.isGated = false;
            flap(cluster, 3);
            return cluster.hasMoved();
        });
        assertThat(moves.count()).isGreaterThan(5);
    }

    @Test
    void theServiceStaysWhileTheGatewayFlapsForAll() {
        forEachSeed(cluster -> {
            flap(cluster, 8);
            assertThat(cluster.hasMoved()).isFalse();
        });
    }

    @Test
    void theServiceStaysWhenAStandbyRestartsAroundAnOutage() {
        forEachSeed(cluster -> {
            var stop = cluster.random.nextLong(40_000);
            cluster.in(stop, () -> cluster.stop(B));
            cluster.in(stop + cluster.random.nextLong(1, 40_000), () -> cluster.start(B));
            cluster.runSeconds(20);
            isGatewayDown = true;
            cluster.runMillis(cluster.random.nextLong(5_000, 90_000));
            isGatewayDown = false;
            cluster.runSeconds(120);
            assertThat(cluster.hasMoved()).isFalse();
        });
    }

    @Test
    void theServiceLeavesTheNodeWhoseGatewayIsCutAtTheFirstAttempt() {
        forEachSeed(cluster -> {
            cut.add(A);
            cluster.runSeconds(40);
            assertThat(cluster.placement().next()).isEqualTo(B);
            assertThat(cluster.events).noneMatch(event -> event.contains("does not move"));
        });
    }

    @Test
    void soonAfterOutagesForAllTheNodesAreHealthyAndHandOverAgain() {
        forEachSeed(cluster -> {
            for (var outage = 0; outage < 4; outage++) {
                isGatewayDown = true;
                cluster.runSeconds(40);
                assertThat(cluster.grades()).containsOnly(Grade.SICK);
                isGatewayDown = false;
                cluster.runSeconds(80);
                assertThat(cluster.grades()).containsOnly(Grade.HEALTHY);
            }
            cut.add(A);
            cluster.runSeconds(40);
            assertThat(cluster.placement().next()).isEqualTo(B);
        });
    }

    @Test
    void theServiceLeavesAnOwnerThatStaysCutOffWhenTheGatewayReturns() {
        forEachSeed(cluster -> {
            isGatewayDown = true;
            cluster.runSeconds(40);
            cut.add(A);
            isGatewayDown = false;
            cluster.runSeconds(110);
            assertThat(cluster.hasMoved()).isTrue();
        });
    }

    /** The owner refuses while its check passes, and each refusal doubles the pause of the move. */
    @Test
    void aLastingFaultDoesNotWaitForThePausesThatShortOnesHaveCaused() {
        var cluster = cluster(0);
        while (cluster.placement().move() == null || cluster.placement().move().retries() < 5) {
            cut.add(A);
            while (cluster.placement().preparing().isEmpty()) {
                cluster.runMillis(100);
            }
            cut.clear();
            cluster.runSeconds(15);
            assertThat(cluster.hasMoved()).isFalse();
        }
        assertThat(cluster.events)
                .containsOnlyOnce("web does not move to b: the health check ping no longer finds a sick");

        cut.add(A);
        cluster.runSeconds(40);
        assertThat(cluster.hasMoved()).isTrue();
    }

    @Test
    void aMoveDoesNotWaitForTheIntervalOfTheChecks() {
        var cluster = cluster(0, Duration.ofMinutes(10));
        cutUntilSick(cluster);
        cluster.runSeconds(25);
        assertThat(cluster.hasMoved()).isTrue();
    }

    /** In simulated time. The owner's runs take 3 s, as those of a ping without an answer. */
    @Test
    void aHandoverWaitsForNothingButTheRunsThatItNeeds() {
        forEachSeed(cluster -> {
            cluster.checks = node -> Map.of("ping", ping(node).overlapping());
            cluster.shortestRunMillis = 3_000;
            cluster.quick = Set.of(B, C);
            cluster.logDelayMillis = 10;
            cutUntilSick(cluster);
            // The core's next proposal, two runs a second apart on the target, and one run on the owner.
            cluster.runMillis(500 + 1_000 + 3_000 + 500);
            assertThat(cluster.hasMoved()).isTrue();
        });
    }

    @Test
    void aFaultShorterThanOneRunDoesNotMakeTheTargetSick() {
        forEachSeed(cluster -> {
            cluster.checks = node -> Map.of("ping", ping(node).overlapping());
            cluster.shortestRunMillis = 3_000;
            cluster.logDelayMillis = 10;
            cutUntilSick(cluster);
            cluster.runMillis(cluster.random.nextLong(3_000));
            isGatewayDown = true;
            cluster.runMillis(2_900);
            isGatewayDown = false;
            cluster.runSeconds(40);

            assertThat(cluster.grades().stream().skip(1)).containsOnly(Grade.HEALTHY);
            assertThat(cluster.hasMoved()).isTrue();
        });
    }

    /** A run gives its verdict at its end, so a slow run and a quick one after it could see the same moment. */
    @Test
    void theTwoPassesOfTheTargetAreASecondApart() {
        forEachSeed(cluster -> {
            var passes = new ArrayList<Long>();
            cluster.longestRunMillis = 1_500;
            cluster.logDelayMillis = 10;
            cluster.checks = node -> Map.of("ping", () -> {
                var move = cluster.placement().move();
                if (move != null && move.to().equals(node) && move.awaited().containsKey(node)) {
                    passes.add(cluster.nowMillis());
                }
                return ping(node).run();
            });
            cutUntilSick(cluster);
            cluster.runSeconds(20);

            assertThat(cluster.hasMoved()).isTrue();
            assertThat(passes.getLast() - passes.get(passes.size() - 2)).isGreaterThanOrEqualTo(1_000);
        });
    }

    @Test
    void anIntervalBelowASecondDoesNotDelayAHandover() {
        var cluster = cluster(0, Duration.ofMillis(300));
        cluster.longestRunMillis = 1;
        cluster.logDelayMillis = 10;
        cutUntilSick(cluster);
        cluster.runSeconds(4);
        assertThat(cluster.hasMoved()).isTrue();
    }

    @Test
    void aGatewayThatAnswersOnlyForAMomentDoesNotPassTwiceOnTheTarget() {
        forEachSeed(cluster -> {
            cluster.longestRunMillis = 1;
            cluster.logDelayMillis = 10;
            cutUntilSick(cluster);
            cluster.runMillis(900);
            isGatewayDown = true;
            cluster.runSeconds(60);
            assertThat(cluster.hasMoved()).isFalse();
        });
    }

    @Test
    void checksThatAreSlowerThanAnAttemptStillMoveTheServiceButNotInAnOutageForAll() {
        forEachSeed(cluster -> {
            cluster.shortestRunMillis = 5_000;
            cluster.longestRunMillis = 20_000;
            isGatewayDown = true;
            cluster.runSeconds(100);
            isGatewayDown = false;
            cluster.runSeconds(150);
            assertThat(cluster.hasMoved()).isFalse();

            cut.add(A);
            cluster.runSeconds(150);
            assertThat(cluster.hasMoved()).isTrue();
        });
    }

    @Test
    void aTargetThatCannotRunTheSameCheckIsNotKnownToBeBetter() {
        var cluster = cluster(0);
        cluster.checks = node -> Map.of("ping", node.equals(B) ? BROKEN : ping(node));
        cut.add(A);
        cluster.runSeconds(120);

        assertThat(cluster.hasMoved()).isFalse();
        assertThat(cluster.events)
                .containsOnlyOnce(
                        "web does not move to b: b has no result of the health check ping: the resolver is down");
    }

    @Test
    void aTargetThatLacksTheCheckAndHasAnotherBrokenOneTakesTheService() {
        var cluster = cluster(0);
        cluster.checks = node -> node.equals(B) ? Map.of("raid", BROKEN) : Map.of("ping", ping(node));
        cut.add(A);
        cluster.runSeconds(40);
        assertThat(cluster.hasMoved()).isTrue();
    }

    @Test
    void aTargetThatAnotherCheckFindsSickJustNowDoesNotTakeTheService() {
        forEachSeed(cluster -> {
            cluster.checks = node -> node.equals(A) ? Map.of("ping", ping(node)) : Map.of("units", ping(node));
            isGatewayDown = true;
            cluster.runSeconds(60);
            assertThat(cluster.hasMoved()).isFalse();
        });
    }

    @Test
    void aSwitchbackWaitsForTheChecksOfTheRestartedNodeButAnOperatorDoesNot() {
        var cluster = cluster(0);
        cluster.commit(new Command.SetPolicy(WEB, Policy.DEFAULT.withSwitchback(Switchback.AUTOMATIC)));
        cluster.checks = _ -> Map.of("ping", BROKEN);
        cluster.commit(new Command.Switchover(WEB, B, "", KitOverride.NOTHING));
        cluster.runSeconds(5);
        cluster.commit(new Command.Released(A, 1, cluster.placement().epoch(), WEB));
        cluster.commit(new Command.Report(B, 1, cluster.placement().epoch(), WEB, ResourceState.ISP, ""));
        assertThat(cluster.placement().owner()).isEqualTo(B);

        cluster.start(A);
        cluster.runSeconds(20);
        assertThat(cluster.hasMoved()).isFalse();

        cluster.checks = node -> Map.of("ping", ping(node));
        cluster.runSeconds(40);
        assertThat(cluster.placement().next()).isEqualTo(A);
    }
}
