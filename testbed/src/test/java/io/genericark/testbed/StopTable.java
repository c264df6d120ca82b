package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Switchback;
import io.genericark.core.state.ClusterState;
import io.genericark.testbed.LabKit.ForcedStop;
import io.genericark.testbed.ServiceLab.Flag;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Each {@link LabKit} with a known stop under each fault, on two real nodes with a store. All kits meet a fault at the same time. */
final class StopTable implements AutoCloseable {

    /** Strikes on node-a. */
    enum Fault {
        CRASH,
        HANG,
        STOP_FAILS,
        SICK_AND_STOP_FAILS,
        STOP_LIES,
        START_FAILS,
        NODE_KILLED,
        /** And then the node is killed. */
        RESTART_BY_HAND
    }

    /** How a cell ends. In all but the last, the service never runs on both nodes. */
    private enum End {
        MOVES,
        /** It may still run on node-a, and the cluster says so. */
        BLOCKS,
        /** Its own check has brought it back. */
        STAYS,
        /** Its kit hides the service from ark, so it may move or be blocked. */
        UNCERTAIN
    }

    /** Whether the nodes can use control groups. */
    enum Groups {
        WITH,
        WITHOUT
    }

    /** Only a first start that fails may wait for its timeout. */
    private static final Policy POLICY = new Policy(
                    1_000, 1, 3_600_000, 15_000, 10_000, 60_000, LocalRecovery.OFF, Switchback.INTELLIGENT)
            .withUnansweredToAct(2);

    private final Groups groups;
    private final ServiceLab lab;
    private final ScriptCluster cluster;

    StopTable(Path root, Groups groups) throws IOException, InterruptedException {
        this.groups = groups;
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
        lab = new ServiceLab(root);
        cluster = new ScriptCluster(
                root, List.of(A, B), "ark.store = \"" + Files.createDirectory(root.resolve("store")) + "\"\n");
        for (var node : List.of(cluster.node(A), cluster.node(B))) {
            lab.install(node, LabKit.withKnownStop());
            if (groups == Groups.WITHOUT) {
                node.installIn(List.of(
                        "unshare", "-m", "sh", "-c", "mount -t tmpfs -r none /sys/fs/cgroup && exec \"$@\"", "-"));
            }
        }
        cluster.start();
        eventually().until(() -> state().store() != null);
    }

    private boolean isTracked(LabKit kit) {
        return switch (kit.forcedStop()) {
            case NOTHING -> false;
            case GROUP -> groups == Groups.WITH;
            case PROCESSES, STEP -> true;
        };
    }

    private End expected(LabKit kit, Fault fault) {
        if (isTracked(kit)) {
            return End.MOVES;
        }
        return switch (fault) {
            case STOP_FAILS, SICK_AND_STOP_FAILS -> End.BLOCKS;
            case STOP_LIES -> kit.is("repairing") ? End.UNCERTAIN : End.BLOCKS;
            case NODE_KILLED, RESTART_BY_HAND -> End.MOVES;
            case CRASH ->
                kit.is("repairing") ? End.STAYS : kit.forcedStop() == ForcedStop.GROUP ? End.UNCERTAIN : End.MOVES;
            case HANG, START_FAILS -> kit.forcedStop() == ForcedStop.GROUP ? End.UNCERTAIN : End.MOVES;
        };
    }

    /** Causes these faults, and returns a test for each cell. Those that kill the node must come together. */
    Stream<DynamicTest> cells(Fault... faults) {
        try {
            return strike(faults).stream().map(cell -> DynamicTest.dynamicTest(cell.tag.value(), cell::awaitEnd));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Cell> strike(Fault... faults) throws IOException {
        cluster.start();
        var cells = new ArrayList<Cell>();
        for (var fault : faults) {
            for (var kit : LabKit.withKnownStop()) {
                var cell = new Cell(kit, fault);
                if (!(fault == Fault.START_FAILS
                        && expected(kit, fault) == End.UNCERTAIN)) { // no start has told ark anything yet
                    cells.add(cell);
                }
            }
        }
        for (var cell : cells) {
            cell.start();
        }
        for (var cell : cells) {
            cell.prepare();
        }

        for (var cell : cells) {
            cell.strike();
        }
        if (List.of(faults).contains(Fault.NODE_KILLED)) {
            cluster.node(A).kill();
        }
        return cells;
    }

    private ClusterState state() throws IOException {
        return cluster.node(B).snapshot().state();
    }

    private final class Cell {
        private final LabKit kit;
        private final Fault fault;
        private final Tag tag;
        private final End end;

        Cell(LabKit kit, Fault fault) {
            this.kit = kit;
            this.fault = fault;
            this.tag = new Tag(
                    kit.name() + "-" + fault.name().toLowerCase(Locale.ROOT).replace('_', '-'));
            this.end = expected(kit, fault);
        }

        void start() throws IOException {
            cluster.awaitKit(kit.kit(), List.of(A, B));
            accepted(
                    cluster.node(B),
                    new Command.CreateResource(Resource.of(tag, kit.kit(), tag.value(), new TreeMap<>())
                            .withPolicy(fault == Fault.START_FAILS ? POLICY.withRestoreTimeoutMillis(20_000) : POLICY)
                            .withPriorities(new TreeMap<>(Map.of(A, 1, B, 2)))));
            if (fault == Fault.START_FAILS) {
                lab.set(tag, A, Flag.START_FAILS);
            }
            accepted(cluster.node(B), new Command.Restore(tag, A));
        }

        void prepare() throws IOException {
            if (fault == Fault.START_FAILS) {
                return;
            }
            assertThatCode(() -> cluster.awaitHealthy(tag, A))
                    .as(() -> tag + " has not started on node-a:\n" + cluster.tails())
                    .doesNotThrowAnyException();
            if (fault == Fault.RESTART_BY_HAND) {
                accepted(cluster.node(A), new Command.SetMonitoring(tag, Monitoring.MAINTENANCE));
                eventually().until(this::isLeftAlone);
                lab.restartByHand(tag, A);
                accepted(cluster.node(A), new Command.SetMonitoring(tag, Monitoring.ON));
            }
        }

        private boolean isLeftAlone() throws IOException {
            var snapshot = cluster.node(A).snapshot();
            var resource = snapshot.state().resources().get(tag);
            var local = snapshot.node().resources().get(tag);
            return resource != null
                    && resource.monitoring() == Monitoring.MAINTENANCE
                    && local != null
                    && local.running().isEmpty();
        }

        void strike() throws IOException {
            switch (fault) {
                case CRASH -> lab.crash(tag, A);
                case HANG -> lab.hang(tag, A);
                case STOP_FAILS, STOP_LIES -> {
                    lab.set(tag, A, fault == Fault.STOP_FAILS ? Flag.STOP_FAILS : Flag.STOP_LIES);
                    accepted(cluster.node(B), new Command.Switchover(tag, B, "the test wants it"));
                }
                case SICK_AND_STOP_FAILS -> {
                    lab.set(tag, A, Flag.STOP_FAILS);
                    lab.set(tag, A, Flag.SICK);
                }
                case START_FAILS, NODE_KILLED, RESTART_BY_HAND -> {}
            }
        }

        void awaitEnd() throws IOException {
            switch (end) {
                case MOVES -> {
                    eventually().until(() -> isInServiceOnB() || (isBlocked() && !kit.is("heartbeat")));
                    assertThat(isInServiceOnB())
                            .as("%s", state().placementOf(tag))
                            .isTrue();
                    assertThat(List.of(lab.runs(tag, A), lab.runs(tag, B))).containsExactly(false, true);
                }
                case BLOCKS -> {
                    eventually().until(() -> isInServiceOnB() || isBlocked());
                    assertThat(List.of(lab.runs(tag, A), lab.runs(tag, B))).containsExactly(true, false);
                }
                case STAYS -> {
                    eventually().until(() -> lab.runs(tag, A));
                    assertThat(state().placementOf(tag).owner()).isEqualTo(A);
                }
                case UNCERTAIN -> eventually().until(() -> isInServiceOnB() || isBlocked());
            }
            assertThat(lab.ranTwice(tag) && end != End.UNCERTAIN)
                    .as("it has run on both nodes")
                    .isFalse();
            // so that its checks no longer take the time of the other cells
            accepted(cluster.node(B), new Command.SetPolicy(tag, POLICY.withCheckIntervalMillis(3_600_000)));
        }

        private boolean isInServiceOnB() throws IOException {
            return state().statusOf(tag, B).state().inService();
        }

        private boolean isBlocked() throws IOException {
            return state().placementOf(tag).release().isLeft(tag);
        }
    }

    ScriptCluster cluster() {
        return cluster;
    }

    ServiceLab lab() {
        return lab;
    }

    /** Starts one more service on node-a, with the kit that begins its tag, and returns what the start has printed. */
    String start(Tag tag, String... policies) {
        var kit = LabKit.named(tag.value().split("-", -1)[0]);
        var create = new ArrayList<>(List.of("resource", "create", tag.value(), "--kit", kit.kit()));
        Stream.of(policies).forEach(policy -> create.addAll(List.of("--policy", policy)));
        cluster.awaitKit(kit.kit(), List.of(A, B));
        cluster.node(B).ark(create.toArray(String[]::new));
        return cluster.node(B).ark("resource", "start", tag.value(), "--on", "node-a");
    }

    @Override
    public void close() {
        try (lab) {
            cluster.close();
        }
    }
}
