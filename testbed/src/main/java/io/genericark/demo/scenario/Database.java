package io.genericark.demo.scenario;

import io.genericark.core.ClusterEvent;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.Ledger;
import io.genericark.demo.cluster.ScenarioFailed;
import io.genericark.demo.cluster.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A database on a disk that follows it; a shared directory stands in for DRBD. The owner dies during writes, once with replication working and
 * once without.
 */
final class Database implements Scenario {
    private static final Tag DISK = new Tag("disk");
    private static final int REFUSED = 5;
    private static final int DEGRADED = 3;

    @Override
    public String name() {
        return "database";
    }

    @Override
    public String promise() {
        return "disk and database follow the service, no acknowledged row is lost, and a node with an outdated copy does not take over";
    }

    @Override
    public String run(DemoCluster cluster) throws IOException {
        var first = cluster.awaitService();
        var directory = Files.createDirectory(cluster.directory().resolve("disk"));
        try (var ledger = new Ledger(directory)) {
            create(cluster, first, directory, ledger);
            ledger.startWriting();
            awaitRows(ledger);
            awaitAllCurrent(cluster, first);

            cluster.kill(first);
            var second = Succession.await(cluster, first);
            requireOrder(cluster, second);
            cluster.start(first);
            cluster.awaitAllJoined();

            dieAlone(cluster, second, first, directory, ledger);

            awaitRows(ledger);
            var lost = ledger.lost();
            if (!lost.isEmpty()) {
                throw new ScenarioFailed("acknowledged rows were lost: " + lost);
            }
            return Succession.moved(first, second) + " rows=" + ledger.acknowledged() + " lost=0";
        }
    }

    private static void create(DemoCluster cluster, NodeId owner, Path directory, Ledger ledger) {
        cluster.nodes().forEach(cluster::awaitKits);
        cluster.order(owner, "ark resource create disk --kit demo-disk --param directory=" + directory);
        cluster.order(owner, "ark resource create db " + ledger.resource());
        cluster.order(owner, "ark resource depend db disk");
        cluster.order(owner, "ark resource start db --on " + owner);
        cluster.order(owner, "ark resource depend web db");
    }

    /** Replication is cut, the owner writes alone and dies. The service has to wait for it. */
    private static void dieAlone(DemoCluster cluster, NodeId owner, NodeId other, Path directory, Ledger ledger)
            throws IOException {
        cluster.timeline().add("demo", "replication is cut; DRBD would call its handler, which gives this command");
        var cut = Files.createFile(directory.resolve("link-down"));
        require(cluster, owner, "ark data outdate disk", 0);
        require(cluster, other, "ark data outdate disk", REFUSED);
        require(cluster, owner, "ark data outdate db", REFUSED);
        awaitRows(ledger);

        cluster.kill(owner);
        cluster.awaitLost(owner, other);
        require(cluster, other, "ark resource start web --on " + other, REFUSED);
        require(cluster, other, "ark data", DEGRADED);

        Files.delete(cut);
        cluster.start(owner);
        var back = cluster.awaitService();
        if (!back.equals(owner)) {
            throw new ScenarioFailed(back + " took over with an outdated copy");
        }
        awaitAllCurrent(cluster, other);
    }

    private static void awaitRows(Ledger ledger) {
        var enough = ledger.acknowledged() + 20;
        Waiting.until("the database acknowledges rows", () -> ledger.acknowledged() >= enough);
    }

    private static void awaitAllCurrent(DemoCluster cluster, NodeId asked) {
        Waiting.until(
                "all copies are current",
                () -> cluster.admin()
                        .snapshot(asked)
                        .filter(reply ->
                                cluster.nodes().stream().allMatch(reply.state().dataOf(DISK)::isCurrentOn))
                        .isPresent());
        require(cluster, asked, "ark data", 0);
    }

    private static void requireOrder(DemoCluster cluster, NodeId owner) {
        var expected = List.of("disk", "db", "web");
        var started =
                Waiting.untilPresent(owner + " answers", () -> cluster.admin().snapshot(owner))
                        .state()
                        .events()
                        .stream()
                        .filter(event -> event.text().contains(" is in service on " + owner))
                        .map(ClusterEvent::subject)
                        .filter(expected::contains)
                        .distinct()
                        .toList();
        if (!started.equals(expected)) {
            throw new ScenarioFailed(owner + " started " + started + " instead of " + expected);
        }
    }

    private static void require(DemoCluster cluster, NodeId node, String command, int code) {
        var said = cluster.ask(node, command);
        if (said.code() != code) {
            throw new ScenarioFailed(command + " ended with " + said.code() + " on " + node + " instead of " + code);
        }
    }
}
