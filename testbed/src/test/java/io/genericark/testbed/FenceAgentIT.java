package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.awaitAnswer;
import static io.genericark.testbed.TestCluster.eventually;
import static io.genericark.testing.Prerequisites.requireFile;
import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's unmodified fence_ipmilan powers a node off through OpenIPMI's simulator. */
@Tag("long")
class FenceAgentIT {
    private static final String KIT = "fence:ipmilan";
    private static final String WRONG_PASSWORD = "wrong-0815";
    private static final String READY = "fencing with fence:ipmilan, before a takeover: ready";

    @BeforeAll
    static void requirePrograms() {
        requireFile(Path.of("/usr/sbin/fence_ipmilan"), "fence-agents");
        requireProgram("ipmitool", "ipmitool");
        requireProgram("ipmi_sim", "openipmi");
    }

    @Test
    void theCheckFindsWrongSettingsAndWithTheRightOnesTheOwnerIsOffBeforeTheTakeover(@TempDir Path root)
            throws Throwable {
        var secrets = Files.createDirectory(root.resolve("secrets"));
        secret(secrets.resolve("wrong"), WRONG_PASSWORD);
        secret(secrets.resolve("ipmi"), ManagementBoard.PASSWORD);
        try (var a = new ManagementBoard(root.resolve("board-a"));
                var b = new ManagementBoard(root.resolve("board-b"));
                var c = new ManagementBoard(root.resolve("board-c"));
                var cluster = new TestCluster(root, List.of(A, B, C), "ark.kits.secrets-dir = \"" + secrets + "\"\n")) {
            cluster.withTails(() -> {
                cluster.heal();
                agentsAreDescribedOrRefused(cluster.node(B));
                aWrongPasswordIsFoundByTheCheck(cluster, Map.of(A, a, B, b, C, c));
                aNodeFindsThatItsBoardIsThatOfAnotherMachine(cluster, c);
                assertThat(a.switched()).isEmpty();

                theOwnerIsPoweredOffBeforeTheTakeover(cluster, a);

                assertThat(b.switched()).isEmpty();
                assertThat(c.switched()).isEmpty();
                for (var node : cluster.nodes()) {
                    assertThat(node.logFile()).content().doesNotContain(WRONG_PASSWORD, ManagementBoard.PASSWORD);
                }
            });
        }
    }

    private static void agentsAreDescribedOrRefused(TestNode node) {
        assertThat(node.ark("kit", "show", KIT)).contains("Fence agent for IPMI", "lanplus", "start-again");
        for (var agent : List.of("scsi", "kdump", "heuristics_ping")) {
            assertThat(node.ark("cluster", "set", "fencing", "fence:" + agent)).contains("cannot be used for fencing");
        }
    }

    private static void aWrongPasswordIsFoundByTheCheck(TestCluster cluster, Map<NodeId, ManagementBoard> boards) {
        var words = new ArrayList<>(List.of("--mode", "before", "login=" + ManagementBoard.USER));
        words.addAll(List.of("password=secret:wrong", "lanplus=1", "cipher=3", "verbose=yes", "start-again=true"));
        boards.forEach(
                (id, board) -> words.addAll(List.of(id + "/ip=" + board.host(), id + "/ipport=" + board.port())));

        assertThat(set(cluster, words))
                .contains("fencing is set, but not ready", "node-b could not shut node-a down", "password")
                .doesNotContain(WRONG_PASSWORD, "is never shut down");
        awaitAnswer(cluster.node(C), "status", "not ready");
    }

    private static void aNodeFindsThatItsBoardIsThatOfAnotherMachine(TestCluster cluster, ManagementBoard ofC)
            throws IOException {
        ofC.showPower(0);
        assertThat(set(cluster, List.of("password=secret:ipmi")))
                .contains("node-c is never shut down", "although that node runs")
                .doesNotContain("could not shut");

        ofC.showPower(1);
        assertThat(set(cluster, List.of("timeout=2m"))).contains(READY);
    }

    /** Nothing on the owner can release its service, which would run on next to its successor. */
    private static void theOwnerIsPoweredOffBeforeTheTakeover(TestCluster cluster, ManagementBoard board)
            throws IOException {
        var owner = cluster.node(A);
        board.powers(owner);

        owner.killWith(owner.guard().orElseThrow(), owner.kitHost().orElseThrow());
        cluster.awaitInService(B);

        assertThat(board.switched()).containsExactly("off", "on");
        eventually().until(owner::isGone);
        assertThat(cluster.words()).containsExactly("start node-b");
        cluster.assertOneOwnerAtATime();
        awaitAnswer(cluster.node(B), "status", "powered off by node-");
    }

    private static String set(TestCluster cluster, List<String> parameters) {
        var words = new ArrayList<>(List.of("cluster", "set", "fencing", KIT, "--timeout", "4m"));
        words.addAll(parameters);
        return cluster.node(B).ark(words.toArray(String[]::new));
    }

    private static void secret(Path file, String text) throws IOException {
        Files.writeString(file, text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
}
