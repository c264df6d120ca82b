package io.genericark.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminJson;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.Permission;
import io.genericark.audit.AuditEntry.Result;
import io.genericark.audit.AuditTrail;
import io.genericark.codec.SubmitResult;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Rejection;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.logging.LogLine;
import io.genericark.logging.OutputFiles;
import io.genericark.logging.RecentLines;
import io.genericark.timing.Delays;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

class NodeLogsTest {
    private static final NodeId A = new NodeId("node-a");
    private static final NodeId B = new NodeId("node-b");
    private static final NodeId GARBLED = new NodeId("node-c");
    private static final NodeId DEAD = new NodeId("node-d");
    private static final long NOON = 1_800_000_000_000L;

    @TempDir
    private Path dir;

    private final Map<NodeId, NodeLogs> logs = new HashMap<>();
    private PeerRequests a;
    private PeerRequests b;

    @BeforeEach
    void start() {
        var members = new TreeMap<>(
                Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER, GARBLED, NodeRole.VOTER, DEAD, NodeRole.WITNESS));
        var state = ClusterMachine.apply(
                        ClusterState.EMPTY,
                        1,
                        new Submission(new Command.Form("test", Timing.DEFAULT, members), "test", 0))
                .state();
        b = node(B, state, (node, question) -> {
            throw new IOException("asks nobody");
        });
        a = node(A, state, this::ask);
    }

    private PeerRequests node(NodeId self, ClusterState state, PeerRequests.Peers peers) {
        var recent = new RecentLines(dir.resolve(self.value()).resolve("log"));
        recent.accept(LogLine.of(NOON, Level.INFO, "Test", "web: logged by " + self, ""));
        recent.accept(LogLine.of(NOON + 1, Level.ERROR, "Test", "something else", ""));
        var own = new NodeLogs(
                self,
                () -> state,
                Optional.of(recent),
                dir.resolve(self.value()).resolve("output"),
                new AuditTrail(dir.resolve(self.value()).resolve("audit")),
                since -> Delays.NONE);
        logs.put(self, own);
        return new PeerRequests(self, () -> state, peers, request -> switch (request) {
            case AdminRequest.Audit audit -> own.audit(audit);
            case AdminRequest.DaemonOutput output -> own.output(output);
            default -> own.lines((AdminRequest.Logs) request);
        });
    }

    private byte[] ask(NodeId node, byte[] question) throws IOException {
        if (node.equals(B)) {
            return b.answer(question);
        }
        if (node.equals(GARBLED)) {
            return "4711".getBytes(StandardCharsets.UTF_8);
        }
        throw new IOException("Connection refused");
    }

    private static AdminRequest.Logs logs(NodeId node, Level level, String tag) {
        return new AdminRequest.Logs(node, 0, Long.MAX_VALUE, 0, level, tag, 10);
    }

    private static List<String> texts(AdminReply reply) {
        return reply instanceof AdminReply.LogLines found
                ? found.lines().stream().map(LogLine::text).toList()
                : List.of(reply.toString());
    }

    @Test
    void aNodeShowsItsOwnLogAndAsksOthersForTheirs() {
        assertThat(texts(a.ask(logs(A, Level.TRACE, "")))).containsExactly("web: logged by node-a", "something else");
        assertThat(texts(a.ask(logs(B, Level.TRACE, "web")))).containsExactly("web: logged by node-b");
        assertThat(texts(a.ask(logs(B, Level.WARN, "")))).containsExactly("something else");
    }

    @Test
    void aNodeShowsWhatADaemonHasPrintedOnAnother() throws IOException {
        OutputFiles.of(dir.resolve("node-b/output"), "web").append(Instant.ofEpochMilli(NOON), List.of("listening"));

        assertThat(texts(a.ask(new AdminRequest.DaemonOutput(B, new Tag("web"), 0, Long.MAX_VALUE, 0, 10))))
                .containsExactly("listening");
        assertThat(texts(a.ask(new AdminRequest.DaemonOutput(A, new Tag("web"), 0, Long.MAX_VALUE, 0, 10))))
                .isEmpty();
    }

    @Test
    void whoDoesNotAnswerIsNamedWithTheReason() {
        assertThat(a.ask(logs(DEAD, Level.TRACE, "")))
                .hasToString(new AdminReply.Failed(
                                Failure.UNAVAILABLE, Message.of("node-d does not answer: Connection refused"))
                        .toString());
        assertThat(a.ask(logs(GARBLED, Level.TRACE, "")))
                .isInstanceOfSatisfying(
                        AdminReply.Failed.class,
                        failed -> assertThat(failed.text()).startsWith("node-c does not answer: "));
        assertThat(a.ask(logs(new NodeId("node-x"), Level.TRACE, "")))
                .isInstanceOfSatisfying(
                        AdminReply.Failed.class,
                        failed -> assertThat(failed.failure()).isEqualTo(Failure.NOT_FOUND));
    }

    @Test
    void aRequestOfALaterVersionIsAnsweredWithWhatToDo() throws IOException {
        var question = "{\"format\":\"ark.admin/1\",\"is\":\"foretell\",\"node\":\"node-b\"}";

        assertThat(new String(ask(B, question.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8))
                .contains("runs an earlier version of ark", "node-b");
    }

    @Test
    void anotherNodeMayAskForNothingElse() throws IOException {
        var submit = new AdminRequest.Submit(new Command.Remove(new Tag("web")), 1_000);
        for (var question : List.of(submit, logs(A, Level.TRACE, ""))) {
            var answer = ask(B, AdminJson.line(question).getBytes(StandardCharsets.UTF_8));
            assertThat(new String(answer, StandardCharsets.UTF_8)).contains("BAD_REQUEST");
        }
    }

    @Test
    void theReasonOfARequestIsKeptOnOneLine() {
        var fence = new AdminRequest.Fence(B, "it hangs\nagain");
        Objects.requireNonNull(logs.get(A)).ofThisNode().record(NOON, fence, "alice", new AdminReply.Fenced());
        assertThat(a.ask(new AdminRequest.Audit(A, 0, 100)))
                .isInstanceOfSatisfying(
                        AdminReply.Audited.class,
                        found -> assertThat(found.entries())
                                .extracting(entry -> entry.request())
                                .containsExactly("fence node-b; reason: it hangs again"));
    }

    @Test
    void requestsForChangesAreKeptWithTheirResultAndWithoutValues() {
        var audit = Objects.requireNonNull(logs.get(A)).ofThisNode();
        var parameters = new TreeMap<>(Map.of("password", "hunter2", "port", "80"));
        var set = new AdminRequest.Submit(new Command.SetParameters(new Tag("web"), parameters), 1_000);
        var refusal = new Rejection(Rejection.Kind.NOT_FOUND, Message.of("there is no resource web"));
        audit.record(NOON, set, "alice", new AdminReply.Submitted(new SubmitResult.Accepted(7, List.of())));
        audit.record(NOON, set, "bob", new AdminReply.Submitted(new SubmitResult.Refused(8, refusal)));
        audit.record(NOON, new AdminRequest.GetSnapshot(), "bob", new AdminReply.PluginList(List.of()));
        var plugin = new AdminRequest.ChangePlugin(AdminRequest.PluginChange.INSTALL, "/tmp/kit.jar");
        audit.record(NOON, plugin, "bob", new AdminReply.PluginChanged("installed kit 1.0"));
        for (var i = 0; i < 5; i++) {
            audit.denied(NOON + i, set, i == 0 ? "eve" : "user" + i + " (claimed) as eve", Permission.READ);
        }
        audit.denied(NOON, set, "olga", Permission.OPERATE);
        audit.denied(NOON, plugin, "olga", Permission.OPERATE);
        audit.denied(NOON, new AdminRequest.KitFiles(), "olga", Permission.OPERATE);
        audit.denied(NOON, new AdminRequest.RunKit(new Tag("web"), "restore", 1_000), "olga", Permission.OPERATE);
        assertThat(a.ask(new AdminRequest.Audit(A, 0, 100))).isInstanceOfSatisfying(AdminReply.Audited.class, found -> {
            assertThat(found.entries())
                    .extracting(entry -> entry.by() + " " + entry.result() + " " + entry.request())
                    .containsExactly(
                            "alice " + Result.DONE + " set parameters of web: password port",
                            "bob " + Result.REFUSED + " set parameters of web: password port",
                            "bob " + Result.DONE + " install plugin /tmp/kit.jar",
                            "eve " + Result.NOT_PERMITTED + " set parameters of web: password port",
                            "olga " + Result.NOT_PERMITTED + " set parameters of web: password port",
                            "olga " + Result.NOT_PERMITTED + " install plugin /tmp/kit.jar",
                            "olga " + Result.NOT_PERMITTED + " read the files of all kits",
                            "olga " + Result.NOT_PERMITTED + " run restore of web");
            assertThat(found.toString()).doesNotContain("hunter2").contains("there is no resource web");
        });
    }
}
