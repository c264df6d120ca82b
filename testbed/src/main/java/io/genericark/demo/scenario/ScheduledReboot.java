package io.genericark.demo.scenario;

import io.genericark.awssim.imds.Notices;
import io.genericark.core.DurationText;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.HealthVerdict.Grade;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.ScenarioFailed;
import io.genericark.demo.cluster.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/** EC2 announces a reboot of the owner's machine, and then carries it out. */
final class ScheduledReboot implements Scenario {
    private static final Duration LEAD_TIME = Duration.ofMinutes(30);

    @Override
    public String name() {
        return "scheduled-reboot";
    }

    @Override
    public String promise() {
        return "the service leaves before the machine goes down";
    }

    @Override
    public String settings() {
        return "ark.health { ec2-events = on, interval = 1s, hold = 5s, lead-time = " + LEAD_TIME.toMinutes() + "m }\n";
    }

    @Override
    public String run(DemoCluster cluster) throws IOException {
        var owner = cluster.awaitService();
        var other = Succession.other(cluster, owner).orElseThrow();
        var notices = cluster.aws().notices(cluster.aws().vpc().instance(owner));

        announce(cluster, notices, owner, Duration.ofDays(14));
        await(cluster, other, owner, Grade.ANNOUNCED);
        requireOn(cluster, owner, "two weeks before the reboot");

        announce(cluster, notices, owner, LEAD_TIME);
        var successor = Succession.await(cluster, owner);
        Takeover.requireAllLeadTo(cluster, successor);
        var epoch = state(cluster, successor).epoch();

        cluster.timeline().add("demo", "the time of the reboot has come");
        cluster.kill(owner);
        cluster.awaitLost(owner, successor);
        notices.clear();
        cluster.start(owner);
        await(cluster, successor, owner, Grade.HEALTHY);
        requireOn(cluster, successor, "after the reboot");
        if (state(cluster, successor).epoch() != epoch) {
            throw new ScenarioFailed("the reboot restarted the service");
        }
        return Succession.moved(owner, successor);
    }

    private static void announce(DemoCluster cluster, Notices notices, NodeId node, Duration ahead) {
        var time = Instant.now().plus(ahead).truncatedTo(ChronoUnit.SECONDS);
        cluster.timeline()
                .add(
                        "demo",
                        "EC2 schedules a reboot of " + node + " for " + time + ", "
                                + DurationText.in(ahead.toMillis()));
        notices.clear();
        notices.schedule("system-reboot", time, time.plus(Duration.ofHours(2)));
    }

    private static void await(DemoCluster cluster, NodeId asked, NodeId node, Grade grade) {
        Waiting.until(
                node + " is " + grade.word(),
                () -> Objects.requireNonNull(state(cluster, asked).nodes().get(node))
                                .health()
                                .grade()
                        == grade);
    }

    private static void requireOn(DemoCluster cluster, NodeId expected, String when) {
        var owner = cluster.awaitService();
        if (!owner.equals(expected)) {
            throw new ScenarioFailed("the service moved to " + owner + " " + when);
        }
    }

    private static ClusterState state(DemoCluster cluster, NodeId asked) {
        return Waiting.untilPresent(asked + " answers", () -> cluster.admin().snapshot(asked))
                .state();
    }
}
