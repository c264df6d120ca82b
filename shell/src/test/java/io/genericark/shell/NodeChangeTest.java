package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.NodeAddress;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.Time;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeChangeTest {
    private static final NodeId D = new NodeId("node-d");

    @TempDir
    private Path dir;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(dir.resolve("admin.sock"));
        List.of(FakeCluster.A, FakeCluster.B, FakeCluster.C)
                .forEach(n -> cluster.submit(new Command.ConfirmVoters(n, 1, 1)));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private Ran ark(String... args) {
        return Ran.ark(dir.resolve("admin.sock"), args);
    }

    private String status() {
        return ark("status").out().replaceAll("\\s+", " ");
    }

    @Test
    void aNodeThatIsBeingAddedIsShownWithWhatFinishesAndWhatUndoesIt() {
        var ran = ark("node", "add", "node-d", "10.0.0.4", "--consensus", "10.9.0.4:7400", "--timeout", "1s");
        assertThat(ran.code()).isEqualTo(Exit.WAITED_TOO_LONG.code());
        assertThat(ran.err()).contains("node-d is being added and must run to receive the log");
        assertThat(cluster.state().reconfiguration().addresses())
                .containsEntry(D, new NodeAddress("10.9.0.4:7400", List.of("10.0.0.4")));
        assertThat(status()).contains("systemctl start ark on node-d; to undo it: ark node remove node-d");

        cluster.submit(new Command.AddVoter(D, NodeRole.VOTER));
        cluster.submit(new Command.Join(D, 1));
        assertThat(status()).doesNotContain("to undo it");
    }

    @Test
    void aRemovalAsksFirstAndCanBeUndone() {
        assertThat(ark("node", "remove", "node-c").code()).isNotZero();
        assertThat(ark("node", "remove", "node-c", "--yes", "--no-wait").code()).isZero();
        assertThat(status()).contains("node-c is being removed", "to undo it: ark node add node-c");
        assertThat(ark("node", "add", "node-c").out()).contains("node-c is a node of the cluster");
        assertThat(cluster.state().reconfiguration().nodes()).isNull();
    }

    @Test
    void aNodeThatEndsForItsOwnRemovalSendsTheOperatorToAnotherOne() {
        var untilTheNodeEnds = new Time() {
            @Override
            public long nowMillis() {
                return 0;
            }

            @Override
            public void pause(long millis) {
                cluster.answerNext(new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.of("it ends")));
            }
        };

        var ran = Ran.as(
                Console.Person.NOBODY,
                untilTheNodeEnds,
                dir.resolve("admin.sock"),
                "node",
                "remove",
                "node-b",
                "--yes");

        assertThat(ran.code()).isEqualTo(Exit.UNREACHABLE.code());
        assertThat(ran.err()).contains("this node was being removed", "on another node: ark node list");
    }

    @Test
    void aReplacementNamesBothNodesAndAnAddressIsSetByName() {
        assertThat(ark("node", "replace", "node-c", "node-d", "10.0.0.4", "--no-wait")
                        .out())
                .contains("node-d is being added", "and replaces node-c");
        assertThat(ark("node", "set", "node-a", "address=10.0.0.9").out()).contains("node-a is now reached at");
        assertThat(ark("node", "set", "node-a", "port=7").code()).isEqualTo(Exit.USAGE.code());
    }
}
