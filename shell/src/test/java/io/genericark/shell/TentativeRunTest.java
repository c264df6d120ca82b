package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.CommandRunner;
import io.genericark.admin.Permission;
import io.genericark.admin.ProtectionCache;
import io.genericark.logging.LogLine;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.NodeLogReader;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

/** The limits of a command that runs inside a node. */
class TentativeRunTest {
    private static final int LINE = 4_000;

    private final SteppedTime time = new SteppedTime();
    private final List<AdminRequest> asked = new ArrayList<>();

    @Test
    void aFewLinesOfTheLogAreReadInTheNode() {
        assertThat(run(this::longLine, node -> readLog(node, 100))).hasValue(0);
    }

    @Test
    void aLongLogIsLeftToTheClientBeforeItFillsTheHeap() {
        assertThat(run(this::longLine, node -> readLog(node, 10_000))).isEmpty();
        assertThat(asked).hasSizeLessThanOrEqualTo(TentativeRun.MOST_BYTES / LINE + 1);
    }

    @Test
    void aSlowCommandIsLeftToTheClientBeforeThatGivesUp() {
        Supplier<AdminReply> slowly = () -> {
            time.pause(TentativeRun.LONGEST_MILLIS + 1);
            return Samples.oneKit("ocf:heartbeat:IPaddr2");
        };
        Consumer<NodeAccess> twice = node -> {
            node.kitsFor("ocf:heartbeat:IPaddr2");
            node.kitsFor("ocf:heartbeat:IPaddr2");
        };

        assertThat(run(slowly, twice)).isEmpty();
        assertThat(asked).hasSize(1);
    }

    private AdminReply longLine() {
        return new AdminReply.LogLines(List.of(new LogLine(1, 1, Level.INFO, "", "x".repeat(LINE), "")), true, 1);
    }

    private static void readLog(NodeAccess node, int count) {
        new NodeLogReader(node, 0, Level.INFO, "").latest(FakeCluster.A, count);
    }

    private OptionalInt run(Supplier<AdminReply> replies, Consumer<NodeAccess> command) {
        var caller = new CommandRunner.Caller() {
            @Override
            public AdminReply ask(AdminRequest request) {
                asked.add(request);
                return replies.get();
            }

            @Override
            public Permission permission() {
                return Permission.CHANGE;
            }

            @Override
            public void print(AdminReply.Printed output) {}

            @Override
            public void awaitEvent(long afterIndex, long millis) {}

            @Override
            public boolean isGone() {
                return false;
            }
        };
        var request = new AdminRequest.Run(List.of(), 80, "NONE", "ASCII", "ENGLISH", "UTC", false);
        return new TentativeRun(request, caller, new ProtectionCache(), time).run((node, _) -> {
            try {
                command.accept(node);
                return 0;
            } catch (CommandFailure e) {
                return e.exit().code();
            }
        });
    }
}
